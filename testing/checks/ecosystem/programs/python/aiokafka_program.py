"""The client program of aiokafka."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.abc import AbstractTokenProvider
from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.helpers import create_ssl_context
from serve_commands import respond, respond_error, authorities, bootstrap, mechanism, parse, partitions, password, topic, user


class TokenProvider(AbstractTokenProvider):
    async def token(self):
        return password


connection = {"bootstrap_servers": bootstrap}
if mechanism:
    connection |= {"security_protocol": "SASL_SSL", "ssl_context": create_ssl_context(cafile=authorities)}
    connection |= {"sasl_mechanism": mechanism, "sasl_plain_username": user, "sasl_plain_password": password}
    if mechanism == "OAUTHBEARER":
        connection |= {"sasl_oauth_token_provider": TokenProvider()}


class Client:
    async def start(self):
        self.admin = AIOKafkaAdminClient(**connection)
        self.producer = AIOKafkaProducer(**connection, enable_idempotence=True, compression_type="snappy")
        self.consumer = None
        await self.admin.start()
        await self.producer.start()

    async def create(self, retention_ms):
        new = NewTopic(topic, len(partitions), 3, topic_configs={"retention.ms": str(retention_ms)})
        await self.admin.create_topics([new])

    async def describe(self):
        found = (await self.admin.describe_topics([topic]))[0]["partitions"]
        resource = ConfigResource(ConfigResourceType.TOPIC, topic, configs={"retention.ms": None})
        responses = await self.admin.describe_configs([resource])
        value = responses[0].resources[0][4][0][1]
        return [len(found), len(found[0]["replicas"]), value]

    async def alter(self, retention_ms):
        await self.admin.alter_configs(
            [ConfigResource(ConfigResourceType.TOPIC, topic, configs={"retention.ms": str(retention_ms)})]
        )

    async def produce(self, first, count):
        sent = [
            await self.producer.send(topic, str(value).encode(), partition=partition)
            for value in range(first, first + count)
            for partition in partitions
        ]
        await asyncio.gather(*sent)

    async def consume(self, count):
        if self.consumer is None:
            self.consumer = AIOKafkaConsumer(
                topic,
                **connection,
                group_id=topic,
                auto_offset_reset="earliest",
                enable_auto_commit=False,
            )
            await self.consumer.start()
        records = []
        while len(records) < count:
            for found in (await self.consumer.getmany(timeout_ms=1000, max_records=count - len(records))).values():
                records += [f"{record.partition}:{record.offset}:{record.value.decode()}" for record in found]
        await self.consumer.commit()
        return records

    async def committed(self):
        return [await self.consumer.committed(TopicPartition(topic, partition)) for partition in partitions]

    async def search(self, time_ms):
        found = await self.consumer.offsets_for_times({TopicPartition(topic, partition): time_ms for partition in partitions})
        return [found[TopicPartition(topic, partition)].offset for partition in partitions]

    async def delete(self):
        # It has no call that deletes a group.
        await self.consumer.stop()
        await self.admin.delete_topics([topic])

    async def topics(self):
        return await self.admin.list_topics()


async def main():
    client = Client()
    await client.start()
    while line := await asyncio.to_thread(sys.stdin.readline):
        name, arguments = parse(line)
        try:
            respond(await getattr(client, name)(*arguments))
        except Exception as error:
            respond_error(error)


asyncio.run(main())
