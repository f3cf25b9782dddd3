import { apis } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { readBatches } from './read-batches.ts';

const partition = { topic: 'orders', topicId: '', partition: 0, leader: 1, replicas: [1], inSyncReplicas: [1] };
const entry = { partitionIndex: 0, errorCode: 0, lastStableOffset: 10 };
const bytes = Uint8Array.of(1, 2, 3);

const responseOf = (records: Uint8Array | null) => ({
  errorCode: 0,
  throttleTimeMs: 0,
  responses: [{ partitions: [{ ...entry, records }] }],
});
const throttled = { errorCode: 0, throttleTimeMs: 4000, responses: [] };

/** Reads from a leader whose disk begins at offset 5, and which repeats its last response. Timers fire at once. */
function read(offset: number, responses: readonly object[]) {
  let [nowMs, fetches] = [0, 0];
  const clock: Pick<Clock, 'monotonicMs' | 'setTimer'> = {
    monotonicMs: () => nowMs,
    setTimer(delayMs, callback) {
      nowMs += delayMs;
      return nodeClock.setTimer(0, callback);
    },
  };
  const respond = (key: number) =>
    key === apis.listOffsets.key
      ? { topics: [{ name: 'orders', partitions: [{ ...entry, offset: 5 }] }] }
      : (responses[fetches++] ?? responses.at(-1));
  const cluster: ClusterClient = { brokerId: 1, call: async (_, api) => respond(api.key) as never };
  return readBatches(cluster, clock as Clock, partition, offset, 1000);
}

it.each([
  ['remote storage', responseOf(null), 'REQUEST_TIMED_OUT'],
  ['a quota', throttled, 'THROTTLING_QUOTA_EXCEEDED'],
])('waits for %s, and fails after the timeout', async (_, empty, code) => {
  expect(await read(2, [empty, empty, responseOf(bytes)])).toMatchObject({ bytes });
  await expect(read(2, [empty])).rejects.toMatchObject({ status: 503, code });
});

it.each([7, 10])('does not wait at the local offset %i, from which on there are no records', async (offset) => {
  expect((await read(offset, [responseOf(null)]))?.bytes).toHaveLength(0);
});
