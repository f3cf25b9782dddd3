import { errorName } from '@streambus/kafka';
import { type Partition, PartitionError } from '@streambus/replication';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ProduceLatency } from '../services/produce-latency.ts';
import { PartitionOutcome, ProduceWaits } from './produce-waits.ts';

const stored = { onAcknowledged() {}, whenStored: async () => {} } as unknown as Partition;

function start() {
  const clock = createManualClock();
  const latency = new ProduceLatency(clock);
  const waits = new ProduceWaits(clock, latency);
  const ended: string[] = [];
  function request(name: string, timeoutMs: number, partitions = 1): PartitionOutcome[] {
    const outcomes = Array.from(
      { length: partitions },
      (_, index) => new PartitionOutcome({ index, errorCode: 0, baseOffset: 0 }),
    );
    for (const outcome of outcomes) outcome.awaitReplicated(stored, 1);
    const errors = (): string => outcomes.map(({ response }) => errorName(response.errorCode)).join(' ');
    void waits.wait(outcomes, timeoutMs)?.then(() => ended.push(`${name} ${errors()}`));
    return outcomes;
  }
  return { clock, latency, ended, request };
}

it('ends each request at its own deadline, whatever the order of the others', async () => {
  const { clock, ended, request } = start();
  request('late', 300);
  const [quick] = request('acknowledged', 50);
  request('early', 100);
  request('middle', 200);
  quick?.resolve();
  await clock.advance(99);
  expect(ended).toEqual(['acknowledged NONE']);
  for (const name of ['early', 'middle', 'late']) {
    ended.length = 0;
    await clock.advance(100);
    expect(ended).toEqual([`${name} REQUEST_TIMED_OUT`]);
  }
});

it('keeps the first result of each partition, and no timer once nothing waits', async () => {
  const { clock, ended, request } = start();
  const [first, second, third] = request('one', 100, 3);
  first?.resolve();
  second?.reject(new PartitionError('PARTITION_NOT_LEADER', 'moved'));
  second?.resolve();
  await clock.settle();
  expect([ended, clock.pendingTimers]).toEqual([[], 1]);
  third?.resolve();
  await clock.settle();
  expect([ended, clock.pendingTimers]).toEqual([['one NONE NOT_LEADER_OR_FOLLOWER NONE'], 0]);
});

const repeat = (length: number, waitMs: number): number[] => Array.from({ length }, () => waitMs);

it.each([
  ['slow requests after a quick one', true, [2, ...repeat(20, 20)]],
  ['a small variation', false, [2, ...repeat(50, 14)]],
  ['a single slow request', false, [2, 80]],
  ['quick requests after slow ones', false, [2, ...repeat(20, 50), ...repeat(20, 2)]],
  ['brokers that have always been distant', false, [80, ...repeat(20, 160)]],
  ['a delay that has lasted for minutes', false, [2, ...repeat(5000, 80)]],
])('%s: congestion is %s while producers are active', (_, isCongested, waitsMs) => {
  let nowMs = 0;
  const { clock, latency, request } = start();
  clock.monotonicMs = () => nowMs;
  for (const waitMs of waitsMs) {
    const [outcome] = request('ended', 1000);
    nowMs += waitMs;
    outcome?.resolve();
  }
  expect(latency.isCongested).toBe(isCongested);
  nowMs += 100;
  expect(latency.isCongested).toBe(false);
  request('waiting', 1000);
  expect(latency.isCongested).toBe(isCongested);
});

it('reports no congestion while the broker has CPU time left, as when its disk has become slow', () => {
  let nowMs = 0;
  let idleMs = 0;
  const { clock, latency, request } = start();
  Object.assign(clock, { monotonicMs: () => nowMs, idleMs: () => idleMs });
  const isCongestedAfter = (waitMs: number, idleShare: number): boolean => {
    const [outcome] = request('ended', 1000);
    nowMs += waitMs;
    idleMs += idleShare * waitMs;
    outcome?.resolve();
    return latency.isCongested;
  };
  isCongestedAfter(2, 0);
  const idleShares = [0.9, 0.4, 0.2, 0, 0.4];
  expect(idleShares.map((share) => isCongestedAfter(200, share))).toEqual([false, false, true, true, false]);
});
