/* The chaos client, closed after a heartbeat has assigned partitions and before librdkafka knows the name of their topic. */
#include <librdkafka/rdkafka.h>

static rd_kafka_t *new_observed(rd_kafka_type_t type, rd_kafka_conf_t *conf, char *error, size_t size);
static void close_and_resume(rd_kafka_t *client);
#define rd_kafka_new new_observed
#define rd_kafka_consumer_close close_and_resume
#include "../../src/kafka/librdkafka-client.c"
#undef rd_kafka_new
#include <semaphore.h>

static sem_t close_requested;

/* Runs in librdkafka's main thread, and holds it until the request to close is in its queue. */
static void on_log(const rd_kafka_t *client, int level, const char *facility, const char *text) {
  fprintf(stderr, "%s\n", text);
  if (is_ending || strstr(text, "Metadata not found for the assigned topic id") == NULL) return;
  is_ending = 1;
  sem_wait(&close_requested);
}

static rd_kafka_t *new_observed(rd_kafka_type_t type, rd_kafka_conf_t *conf, char *error, size_t size) {
  sem_init(&close_requested, 0, 0);
  set(conf, "debug", "cgrp");
  rd_kafka_conf_set_log_cb(conf, on_log);
  return rd_kafka_new(type, conf, error, size);
}

static void close_and_resume(rd_kafka_t *client) {
  rd_kafka_queue_t *queue = rd_kafka_queue_new(client);
  rd_kafka_error_destroy(rd_kafka_consumer_close_queue(client, queue));
  sem_post(&close_requested);
  while (!rd_kafka_consumer_closed(client)) rd_kafka_queue_poll_callback(queue, 10);
  rd_kafka_queue_destroy(queue);
}
