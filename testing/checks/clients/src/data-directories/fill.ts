import { apis, compressionTypes, createCompression, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import {
  commitOffset,
  createTopic,
  encodeSequenced,
  findCoordinator,
  initProducerId,
  leaderOf,
  produce,
} from '../wire-calls.ts';
import { withWireConnection } from '../wire-connection.ts';
import { fillGroups } from './groups.ts';
import { fillSecurity } from './security.ts';
import type { Ports } from './settled.ts';

const compression = createCompression();
const keep = { 'retention.ms': '-1' };

/** Stores something of every kind that a data directory can have; README.md beside the directories lists it. */
export async function fill(ports: Ports): Promise<void> {
  const [port = 0] = ports.values();
  const create = (name: string, partitions: number, configs: Readonly<Record<string, string>>): Promise<void> =>
    createTopic(port, name, partitions, { replicationFactor: ports.size, configs });
  await create('plain', 3, keep);
  await create('sequenced', 1, { ...keep, 'max.message.bytes': '500000' });
  await create('compacted', 1, { 'cleanup.policy': 'compact', 'segment.bytes': '16384' });
  await create('trimmed', 1, keep);
  await create('gone', 1, keep);
  await fillPlain(ports);
  await fillSequenced(ports);
  await fillCompacted(ports);
  await send(ports, 'trimmed', 0, encodeRecordBatch(Array.from({ length: 50 }, (_, index) => recordOf(index))));
  await send(ports, 'gone', 0, encodeRecordBatch([recordOf(1)]));
  await deleteSome(ports);
  await commitOffsets(ports);
  await fillSecurity(port);
  await fillGroups(ports);
}

/** Stores a little more, after a restart. */
export async function fillMore(ports: Ports): Promise<void> {
  for (const partition of [0, 1, 2]) {
    await send(ports, 'plain', partition, encodeRecordBatch([recordOf(1000 + partition)]));
  }
}

/** The record of a number. */
export function recordOf(number: number): RecordInput {
  const headers = number % 10 === 0 ? [{ key: 'number', value: String(number) }] : [];
  return { key: `k${number}`, value: `value number ${number}`, headers, timestamp: 1_700_000_000_000 + number };
}

/** Produces a batch to the leader, which a new topic may not have yet. */
async function send(ports: Ports, topic: string, partition: number, records: Uint8Array): Promise<void> {
  const [port = 0] = ports.values();
  const leader = await leaderOf(port, topic, partition);
  await withWireConnection(ports.get(leader) ?? port, (connection) => produce(connection, topic, partition, records));
}

async function fillPlain(ports: Ports): Promise<void> {
  for (const type of compressionTypes) {
    const codec = await compression.load(type);
    for (const partition of [0, 1, 2]) {
      const records = Array.from({ length: 100 }, (_, index) => recordOf(3 * index + partition));
      await send(ports, 'plain', partition, encodeRecordBatch(records, { codec }));
    }
  }
}

/** Two idempotent producers, each with several batches. */
async function fillSequenced(ports: Ports): Promise<void> {
  const [port = 0] = ports.values();
  for (const name of ['one', 'two']) {
    const producerId = await withWireConnection(port, initProducerId);
    for (const first of [0, 10, 20]) {
      const values = Array.from({ length: 10 }, (_, index) => `${name}:${first + index}`);
      await send(ports, 'sequenced', 0, encodeSequenced(producerId, first, values));
    }
  }
}

/** Forty keys with eight revisions; the first five are deleted in the end. */
async function fillCompacted(ports: Ports): Promise<void> {
  const keys = Array.from({ length: 40 }, (_, index) => `k${index + 1}`);
  for (let revision = 1; revision <= 8; revision++) {
    const records = keys.map((key) => ({ key, value: `revision ${revision} ${'x'.repeat(100)}` }));
    await send(ports, 'compacted', 0, encodeRecordBatch(records, { timestamp: 1_700_000_000_000 + revision }));
  }
  const deleted = keys.slice(0, 5).map((key) => ({ key, value: null }));
  await send(ports, 'compacted', 0, encodeRecordBatch(deleted, { timestamp: Date.now() }));
}

async function deleteSome(ports: Ports): Promise<void> {
  const [port = 0] = ports.values();
  const leader = ports.get(await leaderOf(port, 'trimmed', 0)) ?? port;
  await withWireConnection(leader, async (connection) => {
    const topics = [{ name: 'trimmed', partitions: [{ partitionIndex: 0, offset: 20 }] }];
    const response = await connection.call(apis.deleteRecords, 1, { topics, timeoutMs: 30_000 });
    if (response.topics[0]?.partitions[0]?.errorCode !== 0) throw new Error('records cannot be deleted');
    const deleted = await connection.call(apis.deleteTopics, 4, { topicNames: ['gone'], timeoutMs: 30_000 });
    if (deleted.responses[0]?.errorCode !== 0) throw new Error('a topic cannot be deleted');
  });
}

async function commitOffsets(ports: Ports): Promise<void> {
  const [port = 0] = ports.values();
  for (const [group, offset] of [
    ['readers', 500],
    ['billing', 123],
  ] as const) {
    const coordinator = await withWireConnection(port, async (connection) => {
      const response = await connection.call(apis.findCoordinator, 2, { key: group, keyType: 0 });
      return response.port;
    });
    await withWireConnection(coordinator, async (connection) => {
      await findCoordinator(connection, group);
      await commitOffset(connection, group, 'plain', offset);
    });
  }
}
