"""Transactions of librdkafka, by confluent-kafka."""

from contextlib import closing

from serve_transactions import serve_transactions, bootstrap, mover, output, partitions, topic
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition


def open_producer(transactional_id):
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": transactional_id})
    producer.init_transactions(60)
    return producer


def end(producer, is_commit):
    if is_commit:
        producer.commit_transaction(60)
    else:
        producer.abort_transaction(60)


class Client:
    producer = None

    def write(self, first, count, is_commit):
        self.producer = self.producer or open_producer(topic)
        self.producer.begin_transaction()
        for value in range(first, first + count):
            for partition in partitions:
                self.producer.produce(topic, str(value), partition=partition)
        # An aborted transaction has to have records, not just an intention to send them.
        self.producer.flush(60)
        end(self.producer, is_commit)

    def move(self, count, is_commit):
        # The producer first: it ends what a previous one has left open, so that the group's offsets are final.
        producer = open_producer(mover)
        settings = {"bootstrap.servers": bootstrap, "group.id": mover, "auto.offset.reset": "earliest"}
        consumer = Consumer({**settings, "enable.auto.commit": False, "session.timeout.ms": 6000})
        with closing(consumer):
            consumer.subscribe([topic])
            producer.begin_transaction()
            moved, offsets = [], {}
            while len(moved) < count:
                for message in consumer.consume(count - len(moved), timeout=1):
                    if message.error():
                        raise KafkaException(message.error())
                    partition, value = message.partition(), message.value()
                    producer.produce(output, value, partition=partition)
                    offsets[partition] = TopicPartition(topic, partition, message.offset() + 1)
                    moved.append(f"{partition}:{message.offset()}:{value.decode()}")
            producer.send_offsets_to_transaction(list(offsets.values()), consumer.consumer_group_metadata(), 60)
            end(producer, is_commit)
        return moved


serve_transactions(Client())
