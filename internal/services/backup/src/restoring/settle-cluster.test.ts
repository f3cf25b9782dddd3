import {
  batchIsControl,
  createCompression,
  delaysTopicName,
  encodeRecordBatch,
  encodeTransactionMarker,
  transactionsTopicName,
} from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import { emptyState } from '@streambus/metadata';
import { partitionKey, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { SavedPosition } from '../format/positions.ts';
import type { DelayedRecordsFormat, RestoredPartition } from './restore-records.ts';
import { RestoredLog } from './restored-log.ts';
import { settleCluster } from './settle-cluster.ts';

const completeMs = 100_000;

type IsThere = Parameters<DelayedRecordsFormat['findLostDeliveries']>[1];
type Origin = Parameters<Parameters<DelayedRecordsFormat['findAbortedRecords']>[1]>[2];

/**
 * Settles a partition with a complete, a late and an open transaction of producer 7, which ends at offset 9.
 *
 * @param queued - the offsets and origins of the records in the queue
 */
async function settle(
  queued: readonly (readonly [number, Origin])[],
  { savedMs = completeMs, isDelivered = false, compacted = 0, savedEnd = 0, deliveredMs = 0 } = {},
  onQueue = async (_isThere: IsThere): Promise<void> => {},
) {
  const clock = createManualClock();
  const disk = createMemoryDisk({ directories: ['/topics'] });
  const compression = createCompression();
  const ports = { disk, clock, compression, logger: silentLogger, resources: createLogResources({ disk }) };
  const restored = (topic: string): RestoredPartition => {
    const options = { directory: `/topics/${topic}`, segmentBytes: 4096, startOffset: 0, transactionsSinceMs: 10 };
    const place = { key: partitionKey(topic, 0), topic, topicId: topic, partition: 0 };
    const position = { completeMs: savedMs } as SavedPosition;
    return {
      ...place,
      startOffset: 0,
      segments: [],
      configs: new Map(),
      position,
      log: new RestoredLog(options, ports),
    };
  };
  const [jobs, queue, coordinator] = [restored('jobs'), restored(delaysTopicName), restored(transactionsTopicName)];
  await clock.until(coordinator.log.open());
  const producer = { producerId: 7, producerEpoch: 0 };
  const held = () => encodeRecordBatch([{ key: 'held', value: null }], { isControl: true });
  const others = () => encodeRecordBatch([{ value: 'x' }], { ...producer, baseSequence: 0, isTransactional: true });
  const commit = (timeMs: number) =>
    encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed: true, decidedMs: timeMs }, timeMs);
  const batches = [
    held(),
    others(),
    commit(completeMs - 1),
    held(),
    others(),
    commit(completeMs + 1),
    held(),
    others(),
    encodeRecordBatch([{ value: 'last' }], { producerId: 8, producerEpoch: 0, baseSequence: 3, timestamp: 9 }),
  ];
  for (const batch of batches) await clock.until(jobs.log.appendBatch(batch));
  if (compacted > 0) await clock.until(queue.log.fillTo(compacted));
  await clock.until(queue.log.appendBatch(encodeRecordBatch([{ key: 'k', value: 'v' }], { timestamp: completeMs })));
  let aborted: readonly number[] = [];
  const settled = settleCluster([jobs, queue, coordinator], emptyState(), completeMs, {
    clock,
    findDeliveredRecords: async (_batches, offsets) => (isDelivered && offsets.has(3) ? [8] : []),
    compression,
    correctTime: async (_key, _offset, timeMs) => timeMs,
    savedEnd: async () => savedEnd,
    clockSkewMs: 1,
    async findLostDeliveries(_read, isThere, _sinceMs, onCompacted) {
      await onQueue(isThere);
      if (compacted > 0) onCompacted(jobs, deliveredMs, compacted - 1);
      return [];
    },
    holdsRecordsOf: (batch, producerId) => batchIsControl(batch) && producerId === 7,
    async findAbortedRecords(_records, isAborted) {
      aborted = queued.filter(([offset, origin]) => isAborted(jobs, offset, origin)).map(([offset]) => offset);
      return aborted.map((offset) => ({ key: String(offset), value: null }));
    },
  });
  const { problems } = await clock.until(settled);
  expect(queue.log.endOffset).toBe(compacted + 1 + aborted.length);
  await clock.until(Promise.all([jobs, queue, coordinator].map(({ log }) => log.close())));
  return { aborted, problems };
}

it('removes the delayed records of late and open transactions from their queue', async () => {
  expect(await settle([0, 3, 6].map((offset) => [offset, 7]))).toEqual({ aborted: [3, 6], problems: [] });
});

it('removes transactional delayed records beyond the saved end of their partition, and keeps the others', async () => {
  const queued = [
    [8, 5],
    [9, 5],
    [10, 'plain'],
    [11, 7],
  ] as const;
  expect(await settle(queued)).toEqual({ aborted: [8, 9, 11], problems: [] });
});

it('keeps and names delayed records beyond the saved end whose transaction may have been committed in time', async () => {
  const kept = { aborted: [], problems: [expect.stringContaining('jobs-0: kept delayed records from beyond')] };
  expect(await settle([[9, 'unknown']])).toEqual(kept);
  expect(await settle([[9, 5]], { savedMs: completeMs - 1 })).toEqual(kept);
});

it('names the delivered records of an aborted transaction', async () => {
  const { problems } = await settle([], { isDelivered: true });
  expect(problems).toEqual([expect.stringMatching(/^jobs-0: an aborted transaction is not atomic.* offsets 8$/)]);
});

it('names a partition whose unsaved deliveries compaction may have removed from the queue', async () => {
  const lost = { compacted: 2, savedEnd: 1, deliveredMs: completeMs + 1 };
  expect((await settle([], lost)).problems).toEqual([expect.stringMatching(/^jobs-0: delayed records may be missing/)]);
  for (const safe of [{ compacted: 0 }, { savedEnd: 2 }, { deliveredMs: completeMs - 1 }])
    expect((await settle([], { ...lost, ...safe })).problems).toEqual([]);
});

it('finds a delivery that has arrived long after the timestamp of its batch', async () => {
  const found: boolean[] = [];
  await settle([], {}, async (isThere) => {
    for (const batch of [{}, { firstSequence: 4 }, { producerId: 9 }])
      found.push(await isThere({ topicId: 'jobs', partition: 0, producerId: 8, firstSequence: 3, ...batch }, true));
  });
  expect(found).toEqual([true, false, false]);
});
