/*
 * An application that produces steadily through librdkafka with its default settings, and tells of each record what became of it.
 *
 *   librdkafka-stream BOOTSTRAP TOPIC PARTITIONS INTERVAL_US
 *
 * It gives librdkafka one record every INTERVAL_US, to partitions 0 to PARTITIONS - 1 in turn, until its stdin ends. A line "N" on stdin gives it
 * one more for each of the partitions 0 to N - 1 at once. A line of its own for each record:
 *
 *   PARTITION SENT_US RESPONSE_US          acknowledged; times are those of CLOCK_MONOTONIC
 *   PARTITION SENT_US RESPONSE_US ERROR    failed in librdkafka: what an application calls an error
 */
#include <librdkafka/rdkafka.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char *topic;

static long long now_us(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000LL + time.tv_nsec / 1000;
}

static void die(const char *what, const char *why) {
  fprintf(stderr, "%s: %s\n", what, why);
  exit(1);
}

/* The record's opaque is when it was given to librdkafka. */
static void on_delivery(rd_kafka_t *client, const rd_kafka_message_t *message, void *opaque) {
  (void)client;
  (void)opaque;
  printf("%d %lld %lld", message->partition, (long long)(size_t)message->_private, now_us());
  if (message->err) printf(" %s", rd_kafka_err2name(message->err));
  putchar('\n');
}

static void produce(rd_kafka_t *client, int partition) {
  static char value[100];
  for (;;) {
    rd_kafka_resp_err_t error =
        rd_kafka_producev(client, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                          RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_VALUE(value, sizeof value),
                          RD_KAFKA_V_OPAQUE((void *)(size_t)now_us()), RD_KAFKA_V_END);
    if (!error) return;
    if (error != RD_KAFKA_RESP_ERR__QUEUE_FULL) die("produce", rd_kafka_err2str(error));
    rd_kafka_poll(client, 5);
  }
}

int main(int count, char **arguments) {
  if (count != 5) die(arguments[0], "BOOTSTRAP TOPIC PARTITIONS INTERVAL_US");
  topic = arguments[2];
  int partitions = atoi(arguments[3]);
  long long interval_us = atoll(arguments[4]);
  char error[512];
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  if (rd_kafka_conf_set(conf, "bootstrap.servers", arguments[1], error, sizeof error) != RD_KAFKA_CONF_OK)
    die("bootstrap.servers", error);
  /* For looking closely, as in `debug=broker,metadata`: no other setting leaves its default. */
  const char *debug = getenv("LIBRDKAFKA_DEBUG");
  // Brokers are lost on purpose; the library would tell of each.
  rd_kafka_conf_set(conf, debug == NULL ? "log_level" : "debug", debug == NULL ? "0" : debug, error, sizeof error);
  rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
  rd_kafka_t *client = rd_kafka_new(RD_KAFKA_PRODUCER, conf, error, sizeof error);
  if (client == NULL) die("rd_kafka_new", error);
  struct pollfd commands = {.fd = STDIN_FILENO, .events = POLLIN};
  long long due_us = now_us();
  for (int next = 0;;) {
    for (; due_us <= now_us(); due_us += interval_us, next = (next + 1) % partitions) produce(client, next);
    rd_kafka_poll(client, 1);
    fflush(stdout);
    if (poll(&commands, 1, 0) <= 0) continue;
    char line[32];
    ssize_t length = read(STDIN_FILENO, line, sizeof line - 1);
    if (length <= 0) break;
    line[length] = '\0';
    for (int partition = 0, all = atoi(line); partition < all; partition++) produce(client, partition);
  }
  rd_kafka_flush(client, 60000);
  fflush(stdout);
  rd_kafka_destroy(client);
  return 0;
}
