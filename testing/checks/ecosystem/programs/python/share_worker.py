"""A worker of a share group with librdkafka, by confluent-kafka, until it is killed.

It prints a line for each record that it has accepted. The line of a record whose commit failed ends with "unconfirmed": the
broker may have stored the commit and been killed before it responded. Every seventh record is given back once.
"""

import sys

from confluent_kafka import AcknowledgeType, KafkaException, ShareConsumer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, ResourceType

bootstrap, topic = sys.argv[1:3]
oldest = ConfigEntry("share.auto.offset.reset", "earliest", incremental_operation=AlterConfigOpType.SET)
resource = ConfigResource(ResourceType.GROUP, topic, incremental_configs=[oldest])
admin = AdminClient({"bootstrap.servers": bootstrap})
for future in admin.incremental_alter_configs([resource]).values():
    future.result()
consumer = ShareConsumer(
    {"bootstrap.servers": bootstrap, "group.id": topic, "share.acknowledgement.mode": "explicit"}
)
consumer.subscribe([topic])
while True:
    accepted = []
    for message in consumer.poll(0.5):
        if message.error():
            raise KafkaException(message.error())
        if int(message.value()) % 7 == 0 and message.delivery_count() == 1:
            consumer.acknowledge(message, AcknowledgeType.RELEASE)
        else:
            consumer.acknowledge(message)
            accepted.append(message)
    results = consumer.commit_sync(30)
    failed = {partition.partition for partition, error in results.items() if error is not None}
    for message in accepted:
        outcome = ["unconfirmed"] if message.partition() in failed else []
        print(message.value().decode(), message.delivery_count(), *outcome, flush=True)
