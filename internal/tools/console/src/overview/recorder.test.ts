import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { GroupStates, TopicState } from './read-activity.ts';
import { intervalMs, Recorder } from './recorder.ts';
import { SeriesSet } from './series-set.ts';

const all = (): boolean => true;

function orders(end: number | undefined, changes: Partial<TopicState> = {}): TopicState {
  const flags = { isQueue: false, isOffline: false, isUnderReplicated: false, hasSingleReplica: false };
  return { name: 'orders', id: 'a', startOffsets: [0], endOffsets: [end], ...flags, ...changes };
}

function lagOf(lag: number | null, unavailable: readonly number[] = []): GroupStates {
  return { listed: [], lags: [{ group: 'audit', topic: 'orders', lag }], unavailable };
}

/** Takes a sample of each state; the second one follows the first after 2 s. */
async function record(topics: readonly TopicState[][], groups: readonly GroupStates[] = [], seesAllTopics = true) {
  const clock = createManualClock();
  let count = 0;
  const recorder = new Recorder(clock, () => {
    const [index, state] = [count, topics[count++]];
    return state && { seesAllTopics, topics: async () => state, groups: async () => groups[index] ?? lagOf(0) };
  });
  await recorder.read(all);
  await clock.advance(topics.length * intervalMs);
  return recorder.read(all);
}

describe('the history', () => {
  it('has the rate between samples, and gaps where a leader or coordinator did not respond', async () => {
    const topics = [500, 520, 620, undefined, 700, 700].map((end) => [orders(end)]);
    const { throughput, lag } = await record(topics, [lagOf(5), lagOf(null), lagOf(7, [2]), lagOf(9)]);
    expect(throughput.total).toEqual([null, 10, 10, null, null, 0]);
    expect(lag.total).toEqual([5, null, null, 9, 0, 0]);
    expect(lag.largest).toEqual([{ name: 'audit', values: [5, null, 7, 9, 0, 0] }]);
  });

  it('counts new, recreated and mirrored topics from their first record', async () => {
    const mirrored = orders(1e9 + 50, { id: 'c', startOffsets: [1e9] });
    const { throughput } = await record([[], [orders(200)], [orders(30, { id: 'b' })], [mirrored]]);
    expect(throughput.total).toEqual([null, 100, 3, 5]);
  });

  it('does not count the old records of a topic that a new ACL reveals', async () => {
    const { throughput } = await record([[], [orders(1e6)], [orders(1e6 + 10)]], [], false);
    expect(throughput.total).toEqual([null, null, 1]);
  });

  it('keeps one hour, and its order when the wall clock jumps', async () => {
    const clock = createManualClock();
    const recorder = new Recorder(clock, () => ({
      seesAllTopics: true,
      topics: async () => [orders(clock.monotonicMs())],
      groups: async () => lagOf(clock.monotonicMs()),
    }));
    await recorder.read(all);
    await clock.advance(2002_000);
    clock.setWallTime(clock.wallTimeMs() - 86_400_000);
    await clock.advance(2000_000);
    const { timesMs, throughput, lag } = await recorder.read(all);
    recorder.stop();
    const ago = Array.from({ length: 361 }, (_, index) => (360 - index) * intervalMs);
    expect(timesMs).toEqual(ago.map((ms) => clock.wallTimeMs() - ms));
    expect(lag.total).toEqual(ago.map((ms) => clock.monotonicMs() - ms));
    expect(new Set(throughput.total)).toEqual(new Set([1000]));
  });

  it('keeps the largest series at its limit, and says so until those samples have expired', () => {
    const set = new SeriesSet(2, 2);
    set.add([{ topic: 'small', value: 1 }], true);
    const large = [20, 30].map((value) => ({ topic: `large-${value}`, value }));
    set.add([{ topic: 'small', value: 1 }, ...large], true);
    expect(set.read(2, all)).toMatchObject({ total: [0, 50], isTruncated: true });
    set.add(large, true);
    set.add(large, true);
    expect(set.read(2, all)).toMatchObject({ total: [50, 50], isTruncated: false });
  });
});
