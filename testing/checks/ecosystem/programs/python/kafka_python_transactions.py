"""Transactions of kafka-python."""

from contextlib import closing

from serve_transactions import serve_transactions, bootstrap, mover, output, partitions, topic
from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition


def open_producer(transactional_id):
    producer = KafkaProducer(bootstrap_servers=bootstrap, transactional_id=transactional_id)
    producer.init_transactions()
    return producer


def end(producer, is_commit):
    if is_commit:
        producer.commit_transaction()
    else:
        producer.abort_transaction()


class Client:
    producer = None

    def write(self, first, count, is_commit):
        self.producer = self.producer or open_producer(topic)
        self.producer.begin_transaction()
        for value in range(first, first + count):
            for partition in partitions:
                self.producer.send(topic, str(value).encode(), partition=partition)
        # An aborted transaction has to have records, not just an intention to send them.
        self.producer.flush(60)
        end(self.producer, is_commit)

    def move(self, count, is_commit):
        # The producer first: it ends what a previous one has left open, so that the group's offsets are final.
        with closing(open_producer(mover)) as producer, closing(
            KafkaConsumer(
                topic,
                bootstrap_servers=bootstrap,
                group_id=mover,
                isolation_level="read_committed",
                auto_offset_reset="earliest",
                enable_auto_commit=False,
                session_timeout_ms=6000,
            )
        ) as consumer:
            producer.begin_transaction()
            moved, offsets = [], {}
            while len(moved) < count:
                # kafka-python 3.0 can stay in a rebalance forever if that ends between two polls.
                for records in consumer.poll(timeout_ms=60_000, max_records=count - len(moved)).values():
                    for record in records:
                        producer.send(output, record.value, partition=record.partition)
                        at = TopicPartition(topic, record.partition)
                        offsets[at] = OffsetAndMetadata(record.offset + 1, "", -1)
                        moved.append(f"{record.partition}:{record.offset}:{record.value.decode()}")
            producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
            end(producer, is_commit)
        return moved


serve_transactions(Client())
