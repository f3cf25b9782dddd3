"""Transactions of aiokafka."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from serve_transactions import respond, respond_error, bootstrap, mover, output, partitions, run, topic


def create_producer(transactional_id):
    return AIOKafkaProducer(bootstrap_servers=bootstrap, transactional_id=transactional_id)


async def end(producer, is_commit):
    if is_commit:
        await producer.commit_transaction()
    else:
        await producer.abort_transaction()


class Client:
    producer = None

    async def write(self, first, count, is_commit):
        if self.producer is None:
            self.producer = create_producer(topic)
            await self.producer.start()
        await self.producer.begin_transaction()
        sent = [
            await self.producer.send(topic, str(value).encode(), partition=partition)
            for value in range(first, first + count)
            for partition in partitions
        ]
        await asyncio.gather(*sent)
        await end(self.producer, is_commit)

    async def move(self, count, is_commit):
        # The producer first: it ends what a previous one has left open, so that the group's offsets are final.
        async with create_producer(mover) as producer, AIOKafkaConsumer(
            topic,
            bootstrap_servers=bootstrap,
            group_id=mover,
            isolation_level="read_committed",
            auto_offset_reset="earliest",
            enable_auto_commit=False,
            session_timeout_ms=6000,
        ) as consumer:
            await producer.begin_transaction()
            moved, offsets, sent = [], {}, []
            while len(moved) < count:
                for records in (await consumer.getmany(timeout_ms=1000, max_records=count - len(moved))).values():
                    for record in records:
                        sent.append(await producer.send(output, record.value, partition=record.partition))
                        offsets[TopicPartition(topic, record.partition)] = record.offset + 1
                        moved.append(f"{record.partition}:{record.offset}:{record.value.decode()}")
            await asyncio.gather(*sent)
            await producer.send_offsets_to_transaction(offsets, mover)
            await end(producer, is_commit)
            return moved


async def main():
    client = Client()
    while line := await asyncio.to_thread(sys.stdin.readline):
        try:
            respond(await run(client, line))
        except Exception as error:
            respond_error(error)


asyncio.run(main())
