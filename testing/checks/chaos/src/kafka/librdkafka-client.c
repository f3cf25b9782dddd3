/*
 * A client of librdkafka that is left alone with a cluster, and writes down what it was told: the lines of history-lines.ts. SIGTERM ends it.
 *
 *   librdkafka-client produce   BOOTSTRAP NAME TOPIC PARTITIONS [TOPIC PARTITIONS]...   an idempotent producer
 *   librdkafka-client subscribe BOOTSTRAP NAME GROUP TOPIC PARTITIONS [...]             a member of a group that comes and goes
 *   librdkafka-client assign    BOOTSTRAP NAME GROUP TOPIC PARTITIONS [...]             reads all partitions alone, from offset 0
 *   librdkafka-client rewind    BOOTSTRAP NAME GROUP TOPIC PARTITIONS [...]             reads each partition's first record repeatedly
 *
 * Where CLIENT_RACK is set consumers read from the copies in that rack.
 */
#include "librdkafka-common.h"
#include <signal.h>

#define MAX_PLACES 64

/* A partition, and the offset behind the last record that was handled; -1 while there is none. */
struct place {
  const char *topic;
  int32_t partition;
  int64_t next;
  int is_owned;
};

static struct place places[MAX_PLACES];
static int place_count;
static const char *group;
/* Whether the group uses the protocol of KIP-848. */
static int is_newer;
static volatile sig_atomic_t is_ending;
static int is_committing;
static int is_closing;

static void end(int signal) {
  (void)signal;
  is_ending = 1;
}

/* What goes wrong on the way is librdkafka's to mend; what it cannot mend is a finding. */
static void on_error(rd_kafka_t *client, int code, const char *reason, void *opaque) {
  (void)opaque;
  if (code != RD_KAFKA_RESP_ERR__FATAL) return;
  char error[MAX_ERROR];
  rd_kafka_resp_err_t cause = rd_kafka_fatal_error(client, error, sizeof error);
  fprintf(stderr, "%s\n", reason);
  die(rd_kafka_err2name(cause), error);
}

static void on_delivery(rd_kafka_t *client, const rd_kafka_message_t *message, void *opaque) {
  (void)client;
  (void)opaque;
  printf("sent %lld %s/%d %.*s ", now_ns(), rd_kafka_topic_name(message->rkt), message->partition, (int)message->len,
         (const char *)message->payload);
  /* Where the response was lost and a later batch is acknowledged, this one is too, and its offset is unknown. */
  if (!message->err) printf("acknowledged %lld\n", message->offset < 0 ? -1LL : (long long)message->offset);
  else if (rd_kafka_message_status(message) == RD_KAFKA_MSG_STATUS_NOT_PERSISTED)
    printf("rejected %s\n", rd_kafka_err2name(message->err));
  else printf("unknown %s\n", rd_kafka_err2name(message->err));
}

static void send_some(rd_kafka_t *client, const char *topic, int32_t partition, int count) {
  static long number;
  char value[128];
  for (int i = 0; i < count; i++) {
    int length = snprintf(value, sizeof value, "%s:%ld", name, number);
    rd_kafka_resp_err_t error =
        rd_kafka_producev(client, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                          RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_VALUE(value, length), RD_KAFKA_V_END);
    /* Not taken, so not sent: the number is free again. */
    if (error == RD_KAFKA_RESP_ERR__QUEUE_FULL) return;
    if (error) die("a record was not taken", rd_kafka_err2str(error));
    number++;
  }
}

static int produce(const char *bootstrap) {
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  set(conf, "enable.idempotence", "true");
  // Before 2.3.0, librdkafka counts a request that a disconnection interrupted as stored. If it was not, the correct
  // OUT_OF_ORDER_SEQUENCE_NUMBER for the request behind it ends the producer (librdkafka#4438).
  if (rd_kafka_version() < 0x02030000) set(conf, "max.in.flight.requests.per.connection", "1");
  rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
  rd_kafka_conf_set_error_cb(conf, on_error);
  rd_kafka_t *client = create(RD_KAFKA_PRODUCER, conf, bootstrap);
  while (!is_ending) {
    struct place *place = &places[rand() % place_count];
    send_some(client, place->topic, place->partition, 1 + rand() % 10);
    for (double until = now_ms() + rand() % 40; now_ms() < until;) rd_kafka_poll(client, 5);
    fflush(stdout);
  }
  rd_kafka_flush(client, 60000);
  if (rd_kafka_outq_len(client) > 0) die("some records were not delivered", "60 s after all was whole");
  rd_kafka_destroy(client);
  return 0;
}

static struct place *find_place(const char *topic, int32_t partition) {
  for (int i = 0; i < place_count; i++) {
    if (places[i].partition == partition && strcmp(places[i].topic, topic) == 0) return &places[i];
  }
  die("a partition that was not requested", topic);
  return NULL;
}

static void note(const char *event, const rd_kafka_topic_partition_list_t *assigned) {
  if (is_closing || assigned->cnt == 0) return;
  printf("%s %lld %s %s ", event, now_ns(), name, group);
  for (int i = 0; i < assigned->cnt; i++) {
    struct place *place = find_place(assigned->elems[i].topic, assigned->elems[i].partition);
    place->next = -1;
    place->is_owned = strcmp(event, "assigned") == 0;
    printf("%s%s/%d", i == 0 ? "" : ",", assigned->elems[i].topic, assigned->elems[i].partition);
  }
  printf("\n");
}

/* What a member has lost may belong to another one already. */
static void note_end(rd_kafka_t *client, const rd_kafka_topic_partition_list_t *partitions) {
  note(rd_kafka_assignment_lost(client) ? "lost" : "revoked", partitions);
}

/*
 * A member owns nothing from the moment that it closes. The callbacks of a closing librdkafka do not tell: it may leave
 * the group before the one that revokes, and may call the one that assigns for partitions that it ignores and never revokes.
 */
static void begin_closing(rd_kafka_t *client) {
  rd_kafka_topic_partition_list_t *owned = rd_kafka_topic_partition_list_new(place_count);
  for (int i = 0; i < place_count; i++) {
    if (places[i].is_owned) rd_kafka_topic_partition_list_add(owned, places[i].topic, places[i].partition);
  }
  if (is_newer) note_end(client, owned);
  rd_kafka_topic_partition_list_destroy(owned);
  is_closing = 1;
}

/*
 * Gives each partition its committed offset, or 0, so that librdkafka need not ask for the beginning. If such a request waits
 * for a dead leader, librdkafka asks again when the outdated response comes, and moves a partition that it is reading back.
 */
static void find_starts(rd_kafka_t *client, rd_kafka_topic_partition_list_t *partitions) {
  if (is_closing || partitions->cnt == 0) return;
  int has_failed = rd_kafka_committed(client, partitions, 5000) != RD_KAFKA_RESP_ERR_NO_ERROR;
  for (int i = 0; i < partitions->cnt; i++) {
    rd_kafka_topic_partition_t *one = &partitions->elems[i];
    if (has_failed || one->err) one->offset = RD_KAFKA_OFFSET_STORED;
    else if (one->offset < 0) one->offset = 0;
    one->err = RD_KAFKA_RESP_ERR_NO_ERROR;
  }
}

/* The newer protocol moves single partitions. */
static void on_incremental(rd_kafka_t *client, int is_assigned, rd_kafka_topic_partition_list_t *partitions) {
  if (is_assigned) {
    note("assigned", partitions);
    find_starts(client, partitions);
    rd_kafka_error_destroy(rd_kafka_incremental_assign(client, partitions));
    return;
  }
  note_end(client, partitions);
  rd_kafka_error_destroy(rd_kafka_incremental_unassign(client, partitions));
}

static void on_rebalance(rd_kafka_t *client, rd_kafka_resp_err_t error, rd_kafka_topic_partition_list_t *partitions,
                         void *opaque) {
  (void)opaque;
  int is_assigned = error == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
  if (is_newer) {
    on_incremental(client, is_assigned, partitions);
    return;
  }
  for (int i = 0; i < place_count; i++) places[i].next = -1;
  if (!is_assigned) {
    rd_kafka_assign(client, NULL);
    return;
  }
  /* Before it asks where the group has committed. */
  note("assigned", partitions);
  find_starts(client, partitions);
  rd_kafka_assign(client, partitions);
}

static void on_commit(rd_kafka_t *client, rd_kafka_resp_err_t error, rd_kafka_topic_partition_list_t *offsets,
                      void *opaque) {
  (void)client;
  (void)opaque;
  is_committing = 0;
  if (error || offsets == NULL) return;
  for (int i = 0; i < offsets->cnt; i++) {
    const rd_kafka_topic_partition_t *one = &offsets->elems[i];
    if (one->err) continue;
    printf("committed %lld %s %s/%d %lld\n", now_ns(), group, one->topic, one->partition, (long long)one->offset);
  }
}

/* One at a time: of two that are repeated the earlier one may come last. */
static void commit(rd_kafka_t *client) {
  if (is_committing) return;
  rd_kafka_topic_partition_list_t *offsets = rd_kafka_topic_partition_list_new(place_count);
  for (int i = 0; i < place_count; i++) {
    if (places[i].next < 0) continue;
    rd_kafka_topic_partition_list_add(offsets, places[i].topic, places[i].partition)->offset = places[i].next;
  }
  if (offsets->cnt > 0 && rd_kafka_commit(client, offsets, 1) == RD_KAFKA_RESP_ERR_NO_ERROR) is_committing = 1;
  rd_kafka_topic_partition_list_destroy(offsets);
}

static void handle(const rd_kafka_message_t *message) {
  /* Errors of partitions are mended by librdkafka; where it goes on is what counts. */
  if (message->err) {
    fprintf(stderr, "%s\n", rd_kafka_message_errstr(message));
    return;
  }
  const char *topic = rd_kafka_topic_name(message->rkt);
  printf("read %lld %s %s %s/%d %lld %.*s\n", now_ns(), name, group, topic, message->partition,
         (long long)message->offset, (int)message->len, (const char *)message->payload);
  find_place(topic, message->partition)->next = message->offset + 1;
}

static void join(rd_kafka_t *client, int is_alone) {
  rd_kafka_topic_partition_list_t *wanted = rd_kafka_topic_partition_list_new(place_count);
  for (int i = 0; i < place_count; i++) {
    int32_t partition = is_alone ? places[i].partition : RD_KAFKA_PARTITION_UA;
    if (!is_alone && places[i].partition > 0) continue;
    rd_kafka_topic_partition_list_add(wanted, places[i].topic, partition)->offset = 0;
  }
  if (is_alone) note("assigned", wanted);
  rd_kafka_resp_err_t error = is_alone ? rd_kafka_assign(client, wanted) : rd_kafka_subscribe(client, wanted);
  if (error) die("it cannot join", rd_kafka_err2str(error));
  rd_kafka_topic_partition_list_destroy(wanted);
}

/* One member, from its joining to its leaving. */
static void consume(const char *bootstrap, int is_alone, double life_ms) {
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  set(conf, "group.id", group);
  set(conf, "enable.auto.commit", "false");
  set(conf, "auto.offset.reset", "earliest");
  set(conf, "check.crcs", "true");
  if (is_newer) set(conf, "group.protocol", "consumer");
  /* Who is gone without a word holds the others up for no longer than brokers allow by default. */
  if (!is_newer) set(conf, "session.timeout.ms", "6000");
  if (!is_newer) set(conf, "heartbeat.interval.ms", "500");
  if (getenv("CLIENT_RACK") != NULL) set(conf, "client.rack", getenv("CLIENT_RACK"));
  rd_kafka_conf_set_rebalance_cb(conf, on_rebalance);
  rd_kafka_conf_set_offset_commit_cb(conf, on_commit);
  rd_kafka_conf_set_error_cb(conf, on_error);
  rd_kafka_t *client = create(RD_KAFKA_CONSUMER, conf, bootstrap);
  rd_kafka_poll_set_consumer(client);
  is_committing = is_closing = 0;
  join(client, is_alone);
  double until = now_ms() + life_ms, commit_at = 0;
  while (!is_ending && now_ms() < until) {
    rd_kafka_message_t *message = rd_kafka_consumer_poll(client, 50);
    if (message != NULL) {
      handle(message);
      rd_kafka_message_destroy(message);
    } else fflush(stdout);
    if (now_ms() < commit_at) continue;
    commit(client);
    commit_at = now_ms() + 200;
  }
  begin_closing(client);
  rd_kafka_consumer_close(client);
  rd_kafka_destroy(client);
  fflush(stdout);
}

/*
 * Tests ListOffsets. Each round needs a new client, because librdkafka takes the beginning of a partition from its last
 * Fetch response if it has one. A partition stops after one record, so the jump back that find_starts avoids cannot show.
 * A round ends only when every partition has delivered its record, so a lookup that never succeeds is a finding too.
 */
static void read_first_records(const char *bootstrap) {
  rd_kafka_conf_t *conf = rd_kafka_conf_new();
  set(conf, "auto.offset.reset", "earliest");
  set(conf, "max.partition.fetch.bytes", "1024");
  rd_kafka_conf_set_error_cb(conf, on_error);
  rd_kafka_t *client = create(RD_KAFKA_CONSUMER, conf, bootstrap);
  rd_kafka_queue_t *queue = rd_kafka_queue_new(client);
  rd_kafka_topic_t *topics[MAX_PLACES];
  for (int i = 0; i < place_count; i++) {
    topics[i] = rd_kafka_topic_new(client, places[i].topic, NULL);
    printf("assigned %lld %s %s %s/%d\n", now_ns(), name, group, places[i].topic, places[i].partition);
    if (rd_kafka_consume_start_queue(topics[i], places[i].partition, RD_KAFKA_OFFSET_BEGINNING, queue) != 0)
      die("it cannot start", rd_kafka_err2str(rd_kafka_last_error()));
  }
  for (int waiting = place_count; waiting > 0; fflush(stdout)) {
    rd_kafka_poll(client, 0);
    rd_kafka_message_t *message = rd_kafka_consume_queue(queue, 100);
    if (message == NULL) continue;
    handle(message);
    if (!message->err) {
      if (message->offset != 0) die("the earliest offset is not 0", rd_kafka_topic_name(message->rkt));
      rd_kafka_consume_stop(message->rkt, message->partition);
      waiting--;
    }
    rd_kafka_message_destroy(message);
  }
  /* Limits the rate of new connections. */
  rd_kafka_poll(client, 200);
  rd_kafka_queue_destroy(queue);
  for (int i = 0; i < place_count; i++) rd_kafka_topic_destroy(topics[i]);
  rd_kafka_destroy(client);
}

int main(int count, char **words) {
  if (count < 6) return 2;
  const char *mode = words[1], *bootstrap = words[2];
  int at = 4, is_producer = strcmp(mode, "produce") == 0, is_alone = strcmp(mode, "assign") == 0;
  name = words[3];
  if (!is_producer) group = words[at++];
  for (; at + 1 < count; at += 2) {
    for (int partition = 0; partition < atoi(words[at + 1]) && place_count < MAX_PLACES; partition++) {
      places[place_count++] = (struct place){.topic = words[at], .partition = partition, .next = -1};
    }
  }
  is_newer = getenv("CLIENT_GROUP_PROTOCOL") != NULL;
  signal(SIGTERM, end);
  for (const char *letter = name; *letter != '\0'; letter++) srand((unsigned)(rand() + *letter));
  if (is_producer) return produce(bootstrap);
  while (!is_ending) {
    if (strcmp(mode, "rewind") == 0) read_first_records(bootstrap);
    else consume(bootstrap, is_alone, is_alone ? 1e12 : 5000 + rand() % 15000);
  }
  return 0;
}
