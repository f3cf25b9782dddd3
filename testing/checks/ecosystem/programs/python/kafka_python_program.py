"""The client program of kafka-python."""

from serve_commands import serve_commands, authorities, bootstrap, mechanism, partitions, password, topic, user
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import ConfigResource, ConfigResourceType
from kafka.net.sasl.oauth import AbstractTokenProvider


class TokenProvider(AbstractTokenProvider):
    def token(self):
        return password


connection = {"bootstrap_servers": bootstrap.split(",")}
if mechanism:
    connection |= {"security_protocol": "SASL_SSL", "ssl_cafile": authorities}
    connection |= {"sasl_mechanism": mechanism, "sasl_plain_username": user, "sasl_plain_password": password}
    if mechanism == "OAUTHBEARER":
        connection |= {"sasl_oauth_token_provider": TokenProvider()}


class Client:
    def __init__(self):
        self.admin = KafkaAdminClient(**connection)
        self.producer = KafkaProducer(**connection, enable_idempotence=True, compression_type="gzip")
        self.consumer = KafkaConsumer(
            **connection, group_id=topic, auto_offset_reset="earliest", enable_auto_commit=False
        )

    def create(self, retention_ms):
        options = {"num_partitions": len(partitions), "replication_factor": 3, "configs": {"retention.ms": str(retention_ms)}}
        self.admin.create_topics({topic: options})

    def describe(self):
        found = self.admin.describe_topics([topic])[0]["partitions"]
        resource = ConfigResource(ConfigResourceType.TOPIC, topic)
        configs = self.admin.describe_configs([resource])["topic"][topic]
        return [len(found), len(found[0]["replica_nodes"]), configs["retention.ms"]["value"]]

    def alter(self, retention_ms):
        self.admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, topic, {"retention.ms": str(retention_ms)})])

    def produce(self, first, count):
        sent = [
            self.producer.send(topic, str(value).encode(), partition=partition)
            for value in range(first, first + count)
            for partition in partitions
        ]
        self.producer.flush()
        for future in sent:
            future.get(timeout=60)

    def consume(self, count):
        # Not before the topic is there, as that would create it.
        if not self.consumer.subscription():
            self.consumer.subscribe([topic])
        records = []
        while len(records) < count:
            # kafka-python 3.0 can stay in a rebalance forever if that ends between two polls.
            for found in self.consumer.poll(timeout_ms=60_000, max_records=count - len(records)).values():
                records += [f"{record.partition}:{record.offset}:{record.value.decode()}" for record in found]
        self.consumer.commit()
        return records

    def committed(self):
        return [self.consumer.committed(TopicPartition(topic, partition)) for partition in partitions]

    def search(self, time_ms):
        found = self.consumer.offsets_for_times({TopicPartition(topic, partition): time_ms for partition in partitions})
        return [found[TopicPartition(topic, partition)].offset for partition in partitions]

    def delete(self):
        self.consumer.close()
        # The first admin client goes on sending changes to the broker that it began with, even if that is lost.
        self.admin = KafkaAdminClient(**connection)
        self.admin.delete_groups([topic])
        self.admin.delete_topics([topic])

    def topics(self):
        return self.admin.list_topics()


serve_commands(Client())
