import { connect, type Transaction } from '@streambus/client';
import { apis } from '@streambus/kafka';
import {
  type BrokerProcesses,
  fileHeavySettings,
  makeTemporaryDirectory,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { kafkajsClient } from '../src/index.ts';
import { createTopic, requireNone } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const partitions = 3;
const later = { 'streambus.delay-ms': '3000' };

function create(brokers: BrokerProcesses, id: number, topic: string): Promise<void> {
  const configs = { 'streambus.delay.enable': 'true' };
  return createTopic(brokers.of(id).port, topic, partitions, { replicationFactor: brokers.ids.length, configs });
}

async function deleteTopic(port: number, name: string): Promise<void> {
  const request = { topics: [], topicNames: [name], timeoutMs: 30_000 };
  const { responses } = await withWireConnection(port, (connection) => connection.call(apis.deleteTopics, 4, request));
  requireNone(`topic ${name} cannot be deleted`, responses[0]?.errorCode);
}

async function sendToAll(cluster: Pick<Transaction, 'send'>, topic: string, value: string): Promise<void> {
  for (let partition = 0; partition < partitions; partition++)
    await cluster.send(topic, { partition, value: `${value} ${partition}`, headers: later });
}

async function valuesOf(brokers: BrokerProcesses, topic: string): Promise<string[]> {
  const found = await kafkajsClient.read(brokers.of(1).bootstrap, topic, partitions);
  return found.map(({ value }) => value ?? '').toSorted();
}

it.each([1, 3])(
  '%i brokers deliver what was sent before one was killed, and nothing of a deleted topic',
  async (count) => {
    await using directory = await makeTemporaryDirectory();
    const variation = count > 1 ? { firstId: 0, linkDelayMs: 10, settings: fileHeavySettings } : {};
    await using brokers = await startBrokerProcesses({ dataDir: directory.path, count, ...variation });
    await using cluster = connect(brokers.bootstrap);
    await create(brokers, 1, 'committed');
    await create(brokers, 1, 'deleted');
    await sendToAll(cluster, 'deleted', 'old');
    // The partitions have these records until the transaction is committed, and their next leaders must find them.
    await cluster.transaction('mailer', async (transaction) => {
      await sendToAll(transaction, 'committed', 'job');
      for (const id of brokers.ids) {
        await brokers.of(id).kill();
        if (count > 1 && id === 1) {
          await deleteTopic(brokers.of(2).port, 'deleted');
          await create(brokers, 2, 'deleted');
        }
        await brokers.start(id);
      }
    });
    if (count > 1) await sendToAll(cluster, 'deleted', 'new');
    expect(await valuesOf(brokers, 'committed')).toEqual(['job 0', 'job 1', 'job 2']);
    const wanted = count > 1 ? ['new 0', 'new 1', 'new 2'] : ['old 0', 'old 1', 'old 2'];
    expect(await valuesOf(brokers, 'deleted')).toEqual(wanted);
  },
);
