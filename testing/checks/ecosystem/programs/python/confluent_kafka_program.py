"""The client program of librdkafka, by confluent-kafka."""

import time

from serve_commands import serve_commands, authorities, bootstrap, mechanism, partitions, password, topic, user
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic

try:
    from confluent_kafka.admin import AlterConfigOpType, ConfigEntry
except ImportError:
    # Before 2.2 settings could only be replaced together.
    AlterConfigOpType = ConfigEntry = None


connection = {"bootstrap.servers": bootstrap}
if mechanism:
    connection |= {"security.protocol": "SASL_SSL", "ssl.ca.location": authorities}
    if mechanism == "OAUTHBEARER":
        connection |= {"sasl.mechanisms": mechanism, "oauth_cb": lambda _: (password, time.time() + 300)}
    else:
        connection |= {"sasl.mechanisms": mechanism, "sasl.username": user, "sasl.password": password}


class Client:
    def __init__(self):
        self.admin = AdminClient(connection)
        self.producer = Producer(
            {**connection, "enable.idempotence": True, "compression.type": "lz4", "linger.ms": 1}
        )
        self.consumer = Consumer(
            {**connection, "group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": False}
        )
        self.is_subscribed = False

    def create(self, retention_ms):
        new = NewTopic(topic, len(partitions), 3, config={"retention.ms": str(retention_ms)})
        self.admin.create_topics([new])[topic].result()

    def describe(self):
        found = self.admin.list_topics(topic, timeout=30).topics[topic]
        resource = ConfigResource(ConfigResource.Type.TOPIC, topic)
        configs = self.admin.describe_configs([resource])[resource].result()
        return [len(found.partitions), len(found.partitions[0].replicas), configs["retention.ms"].value]

    def alter(self, retention_ms):
        if AlterConfigOpType is None:
            resource = ConfigResource(ConfigResource.Type.TOPIC, topic, set_config={"retention.ms": str(retention_ms)})
            self.admin.alter_configs([resource])[resource].result()
            return
        entry = ConfigEntry("retention.ms", str(retention_ms), incremental_operation=AlterConfigOpType.SET)
        resource = ConfigResource(ConfigResource.Type.TOPIC, topic, incremental_configs=[entry])
        self.admin.incremental_alter_configs([resource])[resource].result()

    def produce(self, first, count):
        errors = []
        for value in range(first, first + count):
            for partition in partitions:
                self.producer.produce(
                    topic, str(value), partition=partition, on_delivery=lambda error, _: error and errors.append(error)
                )
        if self.producer.flush(60) > 0 or errors:
            raise KafkaException(f"not delivered: {errors}")

    def consume(self, count):
        # Not before the topic is there, as that would be an error.
        if not self.is_subscribed:
            self.consumer.subscribe([topic])
            self.is_subscribed = True
        records = []
        while len(records) < count:
            for message in self.consumer.consume(count - len(records), timeout=1):
                if message.error():
                    raise KafkaException(message.error())
                records.append(f"{message.partition()}:{message.offset()}:{message.value().decode()}")
        self.consumer.commit(asynchronous=False)
        return records

    def committed(self):
        return [found.offset for found in self.consumer.committed([TopicPartition(topic, each) for each in partitions])]

    def search(self, time_ms):
        asked = [TopicPartition(topic, partition, time_ms) for partition in partitions]
        return [found.offset for found in self.consumer.offsets_for_times(asked)]

    def delete(self):
        self.consumer.close()
        self.admin.delete_consumer_groups([topic])[topic].result()
        self.admin.delete_topics([topic])[topic].result()

    def topics(self):
        return list(self.admin.list_topics(timeout=30).topics)


serve_commands(Client())
