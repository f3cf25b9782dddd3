import { makeTemporaryDirectory, skipMissing, startBrokerProcess } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { expect, it } from 'vitest';
import { javaCommand, pythonCommand } from '../src/index.ts';
import { GroupMembers } from './support/group-members.ts';

const partitionCount = 6;

it('a group changes to group.protocol=consumer and back, one member at a time', {
  timeout: 600_000,
}, async (context) => {
  const consumer = await javaCommand('GroupMember', 'clients.xml', '-Dkafka.version=4.4.0').catch((thrown) =>
    skipMissing(context, thrown),
  );
  const librdkafka = await pythonCommand('group_member.py', 'newest.txt').catch((thrown) =>
    skipMissing(context, thrown),
  );
  const classic = { ...consumer, parameters: ['-Dgroup.protocol=classic', ...consumer.parameters] };
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ command: 'dev', dataDir: directory.path });
  const kafka = new kafkajs.Kafka({ brokers: [broker.bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const admin = kafka.admin();
  await admin.connect();
  const topic = 'migrated';
  await admin.createTopics({ topics: [{ topic, numPartitions: partitionCount }] });
  await admin.disconnect();
  const partitions = Array.from({ length: partitionCount }, (_, partition) => `${topic}-${partition}`);
  const producer = kafka.producer();
  await producer.connect();
  const sent: string[] = [];
  const send = async (): Promise<void> => {
    const values = Array.from({ length: 100 }, (_, index) => `v${sent.length + index}`);
    await producer.send({
      topic,
      messages: values.map((value, index) => ({ partition: index % partitionCount, value })),
    });
    sent.push(...values);
  };

  await using members = new GroupMembers(consumer, broker.bootstrap, 'migrated');
  await send();
  const first = members.startAs(classic, topic);
  const second = members.startAs(classic, topic);
  await members.untilShared(partitions, [first, second]);
  const third = members.start(topic);
  await members.untilShared(partitions, [first, second, third]);
  await send();
  await members.stop(first);
  const fourth = members.startAs(librdkafka, topic);
  await members.untilShared(partitions, [second, third, fourth]);
  await members.stop(second);
  await members.untilShared(partitions, [third, fourth]);
  await send();
  const fifth = members.startAs(classic, topic);
  await members.untilShared(partitions, [third, fourth, fifth]);
  await members.stop(third);
  await members.stop(fourth);
  await members.untilShared(partitions, [fifth]);
  const sixth = members.startAs(classic, topic);
  await members.untilShared(partitions, [fifth, sixth]);
  await send();
  await expect.poll(() => members.unread(sent), { timeout: 60_000 }).toEqual([]);
  await members.stop(fifth);
  await members.stop(sixth);
  await producer.disconnect();
  members.checkOwners();
});
