import { readSurvivingRecords as api } from '@streambus/broker-api';
import { decodeRequest, decodeRequestHeader, encodeRecordBatch, encodeResponse, stampBatch } from '@streambus/kafka';
import { createManualClock, createMemoryDisk, createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { ReplicaRebuilds } from './replica-rebuilds.ts';

const lost = { name: 'orders', topicId: 'id', partition: 0, lacks: 'everything' } as const;

/** Rebuilds an empty replica that had four records. The other replica has this many batches of two records. */
async function appendsWith(batches: number, awaitsFiles: boolean): Promise<number> {
  const clock = createManualClock();
  const partition = {
    folder: '/topics/orders/id/0',
    logEndOffset: 0,
    becomeFollower() {},
    nextFetch: () => ({ fetchOffset: partition.logEndOffset, currentLeaderEpoch: 1, lastFetchedEpoch: -1 }),
    takeAnswer: vi.fn(async () => {
      partition.logEndOffset += 2;
      return { kind: 'appended' };
    }),
  };
  const batchAt = (offset: number): Uint8Array => {
    const batch = encodeRecordBatch([{ value: 'a' }, { value: 'b' }], { timestamp: 0 });
    stampBatch(batch, 0, offset, 0);
    return batch;
  };
  const recordsAt = (offset: number) => (offset < 2 * batches ? batchAt(offset) : null);
  const partitions = [{ replicas: [1, 2], eligibleReplicas: [], lostReplicas: [{ brokerId: 1 }], leaderEpoch: 1 }];
  const state = {
    topics: new Map([['orders', { topicId: 'id', partitions }]]),
    brokers: new Map([[1, { status: 'active' }]]),
  };
  const rebuilds = new ReplicaRebuilds({
    nodeId: 1,
    topicsDirectory: '/topics',
    store: { state, electUncleanLeaders: async () => {} },
    peers: {
      async call(_: number, sent: readonly Uint8Array[]) {
        const frame = Buffer.concat(sent).subarray(4);
        const { fromOffset } = decodeRequest(api, 0, frame, decodeRequestHeader(frame).bodyStart);
        return Buffer.concat(encodeResponse(api, 0, 0, { highWatermark: 0, records: recordsAt(fromOffset) }));
      },
    },
    ownReplicas: { isComplete: () => false, openSurviving: async () => partition, markRebuilt() {} },
    journal: { lastKeptFrames: () => (awaitsFiles ? batchAt(2) : undefined) },
    // With entries in the journal, the saved high watermark is behind them.
    memory: { of: () => ({ highWatermark: awaitsFiles ? 0 : 4 }) },
    disk: createMemoryDisk(),
    clock,
    logger: createRecordingLogger(),
  } as never);
  rebuilds.add(lost);
  await clock.advance(5000);
  await rebuilds.stop();
  return partition.takeAnswer.mock.calls.length;
}

it.each([
  { batches: 1, awaitsFiles: true, appends: 0 },
  { batches: 2, awaitsFiles: true, appends: 2 },
  { batches: 1, awaitsFiles: false, appends: 1 },
])('appends $appends of $batches batches if the journal awaits the files: $awaitsFiles', async (row) => {
  expect(await appendsWith(row.batches, row.awaitsFiles)).toBe(row.appends);
});
