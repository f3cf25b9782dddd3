import {
  batchDeleteHorizon,
  compressionTypes,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  encodeTransactionMarker,
  nextBatch,
  recordSection,
  retainRecords,
  stampBatch,
} from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { createReplicas, registration } from './replicas.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 10_000;
const settings = testSettings({
  log: { segmentBytes: 300 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs },
  mirroredBy: 'old',
});
const producer = { producerId: 7, producerEpoch: 0 };
const timestamp = 5;

// A compacted partition loads the codecs, and the manual clock does not wait for a first import.
beforeAll(() => Promise.allSettled(compressionTypes.map((type) => createCompression().load(type))));

/** Two replicas of a mirrored, compacted partition. */
async function createTarget() {
  const replicas = createReplicas();
  const { clock } = replicas;
  const [leader, follower] = [await replicas.open(1, { settings }), await replicas.open(2, { settings })];
  onTestFinished(async () => void (await clock.until(Promise.all([leader.close(), follower.close()]))));
  leader.becomeLeader(registration({ isr: [1] }));
  follower.becomeFollower({ leaderEpoch: 1, leader: 1 });
  const copy = async (batch: Uint8Array): Promise<void> => {
    stampBatch(batch, 0, leader.logEndOffset, 0);
    expect(leader.copies.append(batch).kind).toBe('copied');
    await clock.until(leader.whenStored(leader.logEndOffset));
  };
  return {
    clock,
    leader,
    follower,
    copy,
    catchUp: () => replicas.catchUp(leader, follower, 2),
    /** Copies a batch that the source's compaction has given a delete horizon, which is about to pass. */
    async copyExpiring(batch: Uint8Array): Promise<void> {
      const deleteHorizonMs = clock.wallTimeMs() + 1;
      const compacted = retainRecords(batch, recordSection(batch), () => true, { deleteHorizonMs }) ?? batch;
      expect(batchDeleteHorizon(compacted)).toBe(deleteHorizonMs);
      await copy(compacted);
      await clock.advance(1);
    },
    async compact(replica: Partition, other?: Partition): Promise<void> {
      for (let index = 0; index < 6; index++) await copy(encodeRecordBatch([{ key: 'other', value: 'x'.repeat(40) }]));
      const options = { maxKeyBytes: 100_000, ...(other && { othersCompactedOffset: other.compactedOffset }) };
      await clock.until(replica.compact(options));
    },
    async recordsOfKey(replica: Partition) {
      const found: { isTombstone: boolean; timestamp: number }[] = [];
      for (let fromOffset = 0; fromOffset < replica.highWatermark;) {
        const read = await clock.until(Promise.resolve(replica.read({ fromOffset, maxBytes: 1e6, minOneBatch: true })));
        const bytes = Buffer.concat(read.chunks);
        for (let at = 0; at < bytes.length; at = nextBatch(bytes, at))
          for (const { key, value, timestamp } of decodeRecords(bytes, at))
            if (Buffer.from(key ?? []).toString() === 'key') found.push({ isTombstone: value === null, timestamp });
        fromOffset = read.nextOffset;
      }
      return found;
    },
  };
}

const tombstone = (): Uint8Array => encodeRecordBatch([{ key: 'key', value: null }], { timestamp });

it.each([
  {
    what: 'tombstone',
    first: () => encodeRecordBatch([{ key: 'key', value: 'old' }]),
    second: tombstone,
    last: { isTombstone: true },
  },
  {
    what: 'transaction marker',
    first: () =>
      encodeRecordBatch([{ key: 'key', value: 'new' }], { ...producer, baseSequence: 0, isTransactional: true }),
    second: () => encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed: true }, timestamp),
    last: { isTombstone: false },
  },
])('keeps a copied $what for a replica that is down, whatever its delete horizon', async ({ first, second, last }) => {
  const target = await createTarget();
  const { leader, follower, clock } = target;
  await target.copy(first());
  await target.catchUp();
  await target.copyExpiring(second());
  for (let round = 0; round < 3; round++) {
    await target.compact(leader, follower);
    await clock.advance(2 * deleteRetentionMs);
  }
  await target.catchUp();
  follower.becomeLeader(registration({ leaderEpoch: 2, partitionEpoch: 2, isr: [2] }));
  await clock.settle();
  expect((await target.recordsOfKey(follower)).at(-1)).toMatchObject(last);
  expect(follower.lastStableOffset).toBe(follower.logEndOffset);
});

it('keeps a copied tombstone for delete.retention.ms after it has removed the old value', async () => {
  const target = await createTarget();
  const { leader, clock } = target;
  await target.copy(encodeRecordBatch([{ key: 'key', value: 'old' }]));
  await target.copyExpiring(tombstone());
  for (let round = 0; round < 3; round++) await target.compact(leader);
  expect(await target.recordsOfKey(leader)).toEqual([{ isTombstone: true, timestamp }]);
  await clock.advance(deleteRetentionMs);
  await target.compact(leader);
  expect(await target.recordsOfKey(leader)).toEqual([]);
});
