/*
 * Drives a broker through librdkafka, and prints one line of JSON.
 *
 *   librdkafka-bench produce BOOTSTRAP TOPIC RECORD_BYTES DURATION_MS   as fast as it can, acks=all
 *   librdkafka-bench paced   BOOTSTRAP TOPIC RECORD_BYTES DURATION_MS   RECORDS_PER_SECOND (default 1000), acks=all, idempotent
 *   librdkafka-bench sustain BOOTSTRAP TOPIC RECORD_BYTES DURATION_MS   like paced (0 for no limit), but prints a line for each second
 *   librdkafka-bench fill    BOOTSTRAP TOPIC RECORD_BYTES BYTES         so many bytes, in batches of 64 KiB
 *   librdkafka-bench consume BOOTSTRAP TOPIC RECORDS DURATION_MS        from the beginning, until RECORDS were read
 *   librdkafka-bench tail    BOOTSTRAP TOPIC RECORDS DURATION_MS        from the end, until RECORDS were read
 *   librdkafka-bench version                                            prints the version of librdkafka
 *
 * A number of partitions may follow: records go to each of them in turn, and come from all of them. Default: 1. For `paced` and `sustain`
 * the records per second may follow it.
 *
 * CLIENT_PROPERTIES in the environment has further properties of librdkafka, `key=value`, one on each line. They override those of the mode.
 * With `enable.partition.eof=true`, a consumer also ends when it has reached the end of each partition.
 *
 * librdkafka sends a request for each partition. Without idempotence it has any number of them in flight, and Apache Kafka handles one of a connection
 * at a time, so that they queue for seconds at a thousand records per second. An idempotent producer has at most five in flight, and larger batches.
 */
#include <librdkafka/rdkafka.h>
#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define MAX_SAMPLES 4000000

static double samples[MAX_SAMPLES];
static size_t sample_count;
static size_t delivered;
static size_t failed;
static int partitions = 1;
static double records_per_second = 1000;

static double now_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1e3 + time.tv_nsec / 1e6;
}

/* Of all threads. */
static double processor_ms(void) {
  return clock() * 1e3 / CLOCKS_PER_SEC;
}

static void die(const char *what, const char *why) {
  fprintf(stderr, "%s: %s\n", what, why);
  exit(1);
}

static void set(rd_kafka_conf_t *conf, const char *key, const char *value) {
  char error[512];
  if (rd_kafka_conf_set(conf, key, value, error, sizeof error) != RD_KAFKA_CONF_OK) die(key, error);
}

static void set_all(rd_kafka_conf_t *conf, char *properties) {
  for (char *line = strtok(properties, "\n"); line != NULL; line = strtok(NULL, "\n")) {
    char *value = strchr(line, '=');
    if (value == NULL) die(line, "is not key=value");
    *value = 0;
    set(conf, line, value + 1);
  }
}

/* The record's opaque is when it was given to librdkafka, in microseconds. */
static void on_delivery(rd_kafka_t *client, const rd_kafka_message_t *message, void *opaque) {
  (void)client;
  (void)opaque;
  if (message->err) {
    failed++;
    return;
  }
  delivered++;
  if (sample_count < MAX_SAMPLES) samples[sample_count++] = now_ms() - (double)(size_t)message->_private / 1e3;
}

static int ascending(const void *a, const void *b) {
  double left = *(const double *)a, right = *(const double *)b;
  return (left > right) - (left < right);
}

static double percentile(const double *sorted, size_t count, double share) {
  if (count == 0) return 0;
  size_t at = (size_t)((double)count * share);
  return sorted[at < count ? at : count - 1];
}

/* Gives librdkafka a record; waits while it has no room. key: NULL for none. planned_ms: where its latency begins; 0 for when it is accepted. */
static void give_planned(rd_kafka_t *client, const char *topic, int partition, size_t *key, void *value,
                         size_t record_bytes, double planned_ms) {
  for (;;) {
    void *sent = (void *)(size_t)((planned_ms > 0 ? planned_ms : now_ms()) * 1e3);
    rd_kafka_resp_err_t error = rd_kafka_producev(client, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                                                  RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                                                  RD_KAFKA_V_KEY(key, (key == NULL ? 0 : sizeof *key)),
                                                  RD_KAFKA_V_VALUE(value, record_bytes), RD_KAFKA_V_OPAQUE(sent),
                                                  RD_KAFKA_V_END);
    if (!error) return;
    if (error != RD_KAFKA_RESP_ERR__QUEUE_FULL) die("produce", rd_kafka_err2str(error));
    rd_kafka_poll(client, 5);
  }
}

static void give(rd_kafka_t *client, const char *topic, int partition, void *value, size_t record_bytes) {
  give_planned(client, topic, partition, NULL, value, record_bytes, 0);
}

/* interval_ms: between two records; 0 for none. */
static int produce(rd_kafka_t *client, const char *topic, size_t record_bytes, double duration_ms, double interval_ms) {
  char *value = malloc(record_bytes);
  if (value == NULL) die("malloc", "no memory");
  memset(value, 'x', record_bytes);
  /* The first records find the brokers and the partitions' leaders: the clock starts after them. They stay in the topic, so a reader meets them. */
  for (int partition = 0; partition < partitions; partition++) give(client, topic, partition, value, record_bytes);
  rd_kafka_flush(client, 30000);
  sample_count = 0;
  double started = now_ms(), processor = processor_ms();
  for (size_t count = 0; now_ms() - started < duration_ms; count++) {
    /* Who is late is late: the next records are not put off. */
    while (now_ms() - started < (double)count * interval_ms) rd_kafka_poll(client, 1);
    give(client, topic, (int)(count % (size_t)partitions), value, record_bytes);
    rd_kafka_poll(client, 0);
  }
  rd_kafka_flush(client, 30000);
  double elapsed = now_ms() - started;
  processor = processor_ms() - processor;
  qsort(samples, sample_count, sizeof *samples, ascending);
  printf("{\"records\":%zu,\"failed\":%zu,\"elapsedMs\":%.3f,\"processorMs\":%.3f,\"p50Ms\":%.3f,\"p99Ms\":%.3f,"
         "\"p999Ms\":%.3f}\n",
         delivered, failed, elapsed, processor, percentile(samples, sample_count, 0.5),
         percentile(samples, sample_count, 0.99), percentile(samples, sample_count, 0.999));
  free(value);
  return failed == 0 ? 0 : 1;
}

/* The latencies of the records that were planned for one second. Bucket n counts those of up to 1.01^n microseconds. */
#define BUCKETS 2000
#define BUCKET_FACTOR 1.01
static struct second {
  unsigned records, buckets[BUCKETS];
  double worst_ms;
} *seconds;
static double first_second_ms;
static volatile sig_atomic_t stop_requested;

static void request_stop(int signal_number) {
  (void)signal_number;
  stop_requested = 1;
}

static void on_sustained_delivery(rd_kafka_t *client, const rd_kafka_message_t *message, void *opaque) {
  (void)client;
  (void)opaque;
  if (message->err) die("delivery", rd_kafka_err2str(message->err));
  if (seconds == NULL) return;
  double planned_ms = (double)(size_t)message->_private / 1e3, latency_ms = now_ms() - planned_ms;
  struct second *second = &seconds[(size_t)(fmax(0, planned_ms - first_second_ms) / 1e3)];
  second->records++;
  second->buckets[(size_t)fmin(BUCKETS - 1, ceil(log(fmax(1, latency_ms * 1e3)) / log(BUCKET_FACTOR)))]++;
  second->worst_ms = fmax(second->worst_ms, latency_ms);
}

/*
 * A latency begins at the planned time of the send, so a stall counts for every record that it holds up, also outside the client's queue.
 * Every tenth record has one of 100,000 keys, and goes to TOPIC-compacted.
 * The line "started" marks the beginning of the schedule. SIGTERM ends the schedule with the current second.
 */
static int sustain(rd_kafka_t *client, const char *topic, size_t record_bytes, double duration_ms) {
  char compacted[256], *value = calloc(1, record_bytes);
  size_t second_count = (size_t)ceil(duration_ms / 1e3);
  struct second *all = calloc(second_count, sizeof *all);
  if (value == NULL || all == NULL) die("calloc", "no memory");
  snprintf(compacted, sizeof compacted, "%s-compacted", topic);
  for (size_t key = 0; key < (size_t)partitions; key++) {
    give(client, topic, (int)key, value, record_bytes);
    give_planned(client, compacted, RD_KAFKA_PARTITION_UA, &key, value, record_bytes, 0);
  }
  if (rd_kafka_flush(client, 60000)) die("flush", "the first records were not acknowledged");
  seconds = all;
  signal(SIGTERM, request_stop);
  puts("started");
  fflush(stdout);
  first_second_ms = now_ms();
  for (size_t count = 0;; count++) {
    if (stop_requested) duration_ms = fmin(duration_ms, ceil((now_ms() - first_second_ms) / 1e3) * 1e3);
    double planned_ms = records_per_second > 0 ? first_second_ms + (double)count * 1e3 / records_per_second : now_ms();
    if (planned_ms - first_second_ms >= duration_ms - 0.001) break;
    while (now_ms() < planned_ms) rd_kafka_poll(client, 1);
    size_t key = (size_t)rand() % 100000;
    int partition = (int)((count - count / 10) % (size_t)partitions);
    if (count % 10 == 9) give_planned(client, compacted, RD_KAFKA_PARTITION_UA, &key, value, record_bytes, planned_ms);
    else give_planned(client, topic, partition, NULL, value, record_bytes, planned_ms);
    rd_kafka_poll(client, 0);
  }
  if (rd_kafka_flush(client, 300000)) die("flush", "the last records were not acknowledged");
  second_count = (size_t)ceil(duration_ms / 1e3);
  for (struct second *second = all; second < all + second_count; second++) {
    int bucket = 0;
    for (unsigned seen = second->buckets[0]; seen < second->records * 0.99;) seen += second->buckets[++bucket];
    printf("{\"records\":%u,\"p99Ms\":%.2f,\"worstMs\":%.2f}\n", second->records,
           fmin(second->worst_ms, pow(BUCKET_FACTOR, bucket) / 1e3), second->worst_ms);
  }
  free(value);
  return 0;
}

/* Batches are as large for a slow broker as for a fast one, so that what is read from both is the same. */
static int fill(rd_kafka_t *client, const char *topic, size_t record_bytes, size_t bytes) {
  char *value = malloc(record_bytes);
  if (value == NULL) die("malloc", "no memory");
  memset(value, 'x', record_bytes);
  size_t records = bytes / record_bytes, in_batch = 65536 / record_bytes;
  for (size_t count = 0; count < records; count++) {
    give(client, topic, (int)(count / in_batch % (size_t)partitions), value, record_bytes);
    rd_kafka_poll(client, 0);
  }
  rd_kafka_flush(client, 60000);
  printf("{\"records\":%zu,\"failed\":%zu}\n", delivered, failed);
  free(value);
  return failed == 0 ? 0 : 1;
}

static void start_at(rd_kafka_t *client, const char *topic, int64_t from) {
  rd_kafka_topic_partition_list_t *assigned = rd_kafka_topic_partition_list_new(partitions);
  for (int partition = 0; partition < partitions; partition++)
    rd_kafka_topic_partition_list_add(assigned, topic, partition)->offset = from;
  rd_kafka_assign(client, assigned);
  rd_kafka_topic_partition_list_destroy(assigned);
}

/* Polling for each record would cost librdkafka about a third of its rate. */
#define CONSUME_BATCH 1000

static int consume(rd_kafka_t *client, const char *topic, size_t records, double duration_ms, int64_t from) {
  start_at(client, topic, from);
  size_t count = 0, bytes = 0;
  double started = 0, ended = 0, begun = now_ms(), processor = 0;
  int behind = partitions;
  char reached_end[partitions];
  memset(reached_end, 0, sizeof reached_end);
  rd_kafka_queue_t *queue = rd_kafka_queue_get_consumer(client);
  rd_kafka_message_t *messages[CONSUME_BATCH];
  while (now_ms() - begun < duration_ms && count < records && behind > 0) {
    /* A call waits until its batch is full, so it asks for no more than remains. The first record starts the clock. */
    size_t wanted = count == 0 ? 1 : records - count < CONSUME_BATCH ? records - count : CONSUME_BATCH;
    ssize_t received = rd_kafka_consume_batch_queue(queue, 10, messages, wanted);
    if (received < 0) die("consume", rd_kafka_err2str(rd_kafka_last_error()));
    size_t count_before = count;
    for (ssize_t index = 0; index < received; index++) {
      rd_kafka_message_t *message = messages[index];
      if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
        if (!reached_end[message->partition]) behind--;
        reached_end[message->partition] = 1;
      } else if (message->err) {
        die("consume", rd_kafka_message_errstr(message));
      } else {
        count++;
        bytes += message->len;
      }
      rd_kafka_message_destroy(message);
    }
    if (count == count_before) continue;
    ended = now_ms();
    if (count_before == 0) {
      started = ended;
      processor = processor_ms();
    }
  }
  rd_kafka_queue_destroy(queue);
  double elapsed = ended - started;
  printf("{\"records\":%zu,\"bytes\":%zu,\"elapsedMs\":%.3f,\"processorMs\":%.3f}\n", count, bytes, elapsed,
         processor_ms() - processor);
  rd_kafka_consumer_close(client);
  return 0;
}

static rd_kafka_t *open_client(rd_kafka_type_t type, rd_kafka_conf_t *conf) {
  if (getenv("CLIENT_PROPERTIES") != NULL) {
    char *properties = strdup(getenv("CLIENT_PROPERTIES"));
    set_all(conf, properties);
    free(properties);
  }
  char error[512];
  rd_kafka_t *client = rd_kafka_new(type, conf, error, sizeof error);
  if (client == NULL) die("rd_kafka_new", error);
  return client;
}

static rd_kafka_conf_t *configure(const char *bootstrap) {
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  set(conf, "bootstrap.servers", bootstrap);
  return conf;
}

static rd_kafka_t *open_consumer(const char *bootstrap) {
  rd_kafka_conf_t *conf = configure(bootstrap);
  set(conf, "group.id", "bench");
  set(conf, "enable.auto.commit", "false");
  /* A client with full queues fetches again after a second: small records would measure that. */
  set(conf, "queued.min.messages", "10000000");
  set(conf, "queued.max.messages.kbytes", "1000000");
  return open_client(RD_KAFKA_CONSUMER, conf);
}

int main(int count, char **arguments) {
  if (count == 2 && strcmp(arguments[1], "version") == 0) return puts(rd_kafka_version_str()) < 0;
  if (count < 6 || count > 8)
    die(arguments[0], "MODE BOOTSTRAP TOPIC NUMBER DURATION_MS [PARTITIONS [RECORDS_PER_SECOND]]");
  if (count > 6) partitions = atoi(arguments[6]);
  if (count > 7) records_per_second = strtod(arguments[7], NULL);
  const char *mode = arguments[1], *bootstrap = arguments[2], *topic = arguments[3];
  size_t number = strtoull(arguments[4], NULL, 10);
  double duration_ms = strtod(arguments[5], NULL);
  int tails = strcmp(mode, "tail") == 0;
  if (tails || strcmp(mode, "consume") == 0) {
    rd_kafka_t *client = open_consumer(bootstrap);
    int result = consume(client, topic, number, duration_ms, tails ? RD_KAFKA_OFFSET_END : 0);
    rd_kafka_destroy(client);
    return result;
  }
  int fills = strcmp(mode, "fill") == 0, sustains = strcmp(mode, "sustain") == 0;
  int paced = strcmp(mode, "paced") == 0;
  rd_kafka_conf_t *conf = configure(bootstrap);
  set(conf, "acks", "all");
  set(conf, "linger.ms", "5");
  if (paced) set(conf, "enable.idempotence", "true");
  /* An idempotent producer spins while it waits for responses, which would take a core from the brokers. */
  if (sustains) set(conf, "max.in.flight", "5");
  set(conf, "queue.buffering.max.messages", fills ? "1000000" : "20000");
  if (fills) {
    set(conf, "linger.ms", "1000");
    set(conf, "batch.size", "65536");
  }
  rd_kafka_conf_set_dr_msg_cb(conf, sustains ? on_sustained_delivery : on_delivery);
  rd_kafka_t *client = open_client(RD_KAFKA_PRODUCER, conf);
  int result = fills      ? fill(client, topic, number, (size_t)duration_ms)
               : sustains ? sustain(client, topic, number, duration_ms)
                          : produce(client, topic, number, duration_ms, paced ? 1000 / records_per_second : 0);
  rd_kafka_destroy(client);
  return result;
}
