import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OffsetsRecord } from '@streambus/coordinator';
import { consumerProtocolSubscription, encodeMessage } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { encodeGroupKey, encodeGroupValue } from '../src/records/group-records.ts';
import { offsetRecord } from '../src/records/offset-records.ts';
import { recordTypes } from '../src/records/schemas.ts';
import { decodeRecord } from '../src/records/stored-record.ts';
import { createDriverFixture, joinRequest } from './driver-fixture.ts';
import { exampleBytes } from './format-examples.ts';

/** `__consumer_offsets` as the first version wrote it: a record per line, its key and value in hexadecimal. */
const golden = readFileSync(join(import.meta.dirname, 'golden', 'consumer-offsets.txt'), 'utf8');

it('a group’s life writes the records of the first version, byte for byte', async () => {
  const { coordinator, until, log, clock } = createDriverFixture({ minSessionTimeoutMs: 1 });
  await until(coordinator.load(0));
  const subscription = encodeMessage(consumerProtocolSubscription, 1, { topics: ['größe', 'orders'] }, true);
  const protocols = [{ name: 'range', metadata: subscription }];
  const request = joinRequest({ groupId: 'readers', groupInstanceId: 'host-1', protocols });
  const { memberId, generationId } = await until(coordinator.joinGroup(request));
  const member = { groupId: 'readers', generationId, memberId, groupInstanceId: 'host-1' };
  const assignments = [{ memberId, assignment: new Uint8Array([0, 1, 255]) }];
  await until(coordinator.syncGroup({ ...member, protocolType: null, protocolName: null, assignments }));
  const offsets = [
    { partitionIndex: 0, offset: 2 ** 40 + 5, leaderEpoch: 7, metadata: 'größer' },
    { partitionIndex: 258, offset: 0, leaderEpoch: -1, metadata: null },
  ];
  await until(coordinator.commitOffsets({ ...member, topics: [{ name: 'orders', partitions: offsets }] }));
  const lone = { groupId: 'lone', generationId: -1, memberId: '', groupInstanceId: null };
  const largest = [{ partitionIndex: 1, offset: Number.MAX_SAFE_INTEGER, leaderEpoch: 0, metadata: 'x'.repeat(40) }];
  const topics = [{ name: 'größe', partitions: largest }];
  await until(coordinator.commitOffsets({ ...lone, retentionTimeMs: 60_000, topics }));
  // The static member returns under another id, then leaves; its group and the offsets go.
  await until(coordinator.joinGroup({ ...request, apiVersion: 9 }));
  const leaving = [{ memberId: '', groupInstanceId: 'host-1' }];
  await until(coordinator.leaveGroup({ groupId: 'readers', members: leaving }));
  await clock.settle();
  const deleted = [{ name: 'orders', partitionIndexes: [258] }];
  await until(coordinator.deleteOffsets({ groupId: 'readers', topics: deleted }));
  await until(coordinator.deleteGroup('readers'));
  await until(coordinator.close());
  const written = log.batches(0).flatMap(({ records }) => records);
  expect(written.map((record) => `${hexRecord(record)}\n`).join('')).toBe(golden);
});

it('the examples in the description of the format are what is written', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../docs/internals/formats/groups.md'), 'utf8');
  const all = [...page.matchAll(/```hex\n(.*?)```/gs)].map(([, lines = '']) => ({
    key: exampleBytes(lines, 'key'),
    value: exampleBytes(lines, 'value'),
  }));
  // Those of other groups are in tests of their own.
  const examples = all.filter(({ key }) => (key[1] ?? 0) <= recordTypes.groupMetadata);
  const decoded = examples.map((example) => decodeRecord({ offset: 0, ...example }));
  expect(decoded).toMatchObject([
    { kind: 'offset', key: { groupId: 'readers', topic: 'orders', partitionIndex: 2 }, entry: { offset: 42 } },
    { kind: 'group', groupId: 'readers', group: { generation: 5, members: [{ memberId: 'a-1' }] } },
  ]);
  const encoded = decoded.map((record) => {
    if (record.kind === 'offset') return offsetRecord(record.key, record.entry);
    assert(record.kind === 'group' && record.group !== null);
    return { key: encodeGroupKey(record.groupId), value: encodeGroupValue(record.group) };
  });
  expect(encoded.map(hexRecord)).toEqual(examples.map(hexRecord));
});

function hexRecord({ key, value }: OffsetsRecord): string {
  const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
  return `${hex(key)} ${value === null ? 'null' : hex(value)}`;
}
