/**
 * Results, progress, keys, priorities and holds under faults, with the real client and share handlers, in virtual time.
 * At full size: JOB_FEATURE_SEEDS=2000
 *
 * Invariants, whose numbers begin the violations:
 * 1. No lease in the log exceeds the limit of its key, or starts during a hold.
 * 2. No job overtakes a due, earlier job of its key and priority, or a startable job of a higher priority.
 * 3. Under one leader, a continuously startable key waits for at most one turn of each other key of its priority.
 * 4. An attempt sees the last confirmed progress or a later one. Ended attempts change nothing.
 * 5. A completed job never runs again, and has the result of the attempt that completed it.
 * 6. `get` never shows an older job of an id while a newer one is stored.
 * 7. A replay from the floor of any checkpoint gives the leader's jobs, outputs and holds.
 * 8. After healing, every `result` settles and every key drains. After expiry, memory returns to its baseline.
 * 9. Completed jobs cause no refusal, and unused features change no byte of the log.
 */
import { jobFeaturesFromLevel } from '@streambus/metadata';
import { beforeAll, expect, it, vi } from 'vitest';
import { QueueLog } from '../../../src/log/queue-log.ts';
import { changeTypes } from '../../../src/log/state-batch.ts';
import { JobTable } from '../../../src/table/job-table.ts';
import { RowHeap } from '../../../src/table/row-heap.ts';
import { StartOrder } from '../../../src/table/start-order.ts';
import { distort } from './distort.ts';
import { simulate } from './simulate.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['JOB_FEATURE_SEEDS'] ?? 60) }, (_, index) => firstSeed + index);

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));

const seenInAll = new Map<string, number>();

it.each(seeds)('the invariants hold (TEST_SEED=%i)', async (seed) => {
  const { violations, seen } = await simulate(seed);
  for (const [event, count] of seen) seenInAll.set(event, count + (seenInAll.get(event) ?? 0));
  expect(violations.slice(0, 5)).toEqual([]);
});

it.runIf(seeds.length >= 60)('those runs have met each kind of event', () => {
  console.info(Object.fromEntries(seenInAll));
  const moves = ['waiting', 'delayed', 'failed', 'completed'].map((state) => `moves of ${state} jobs`);
  const events = ['leases', 'leases of old workers', 'progress', 'results', 'holds of keys', 'holds of the queue'];
  expect([...seenInAll.keys()]).toEqual(expect.arrayContaining([...moves, ...events, 'commits', 'aborts', 'listings']));
});

it.each(seeds.filter((_, index) => index % 30 === 0))(
  'plain jobs leave the same log as below the level of the features (TEST_SEED=%i)',
  async (seed) => {
    const before = await simulate(seed, { hasFeatures: false, level: jobFeaturesFromLevel - 1 });
    const after = await simulate(seed, { hasFeatures: false });
    expect([...before.violations, ...after.violations].slice(0, 5)).toEqual([]);
    expect(Buffer.concat(after.batches).equals(Buffer.concat(before.batches))).toBe(true);
  },
);

const [log, order] = [QueueLog.prototype, StartOrder.prototype];
const bugs: readonly (readonly [invariant: number, bug: string, plant: () => Disposable])[] = [
  [
    1,
    'a key admits one job too many',
    () => distort(order, 'add', (row, priority, key, limit) => [row, priority, key, limit + 1]),
  ],
  [
    1,
    'a backoff does not hold the key',
    () => distort(log, 'change', (offset, change) => [offset, { ...change, holds: 0 }]),
  ],
  [2, 'priorities are ignored', () => distort(order, 'add', (row, _, key, limit) => [row, 0, key, limit])],
  [
    2,
    'a moved job goes to the end of its key',
    () => distort(JobTable.prototype, 'add', (job, features) => [{ ...job, origin: job.offset }, features]),
  ],
  // Only turns are fractions.
  [
    3,
    'the oldest job starts instead of the next key',
    () => distort(RowHeap.prototype, 'add', (row, time) => [row, Number.isInteger(time) ? time : row]),
  ],
  [
    4,
    'a move loses the progress',
    () => distort(log, 'move', (jobs) => [jobs.map((job) => (job.isCompleted ? job : { ...job, output: null }))]),
  ],
  [
    5,
    'a job gets the result of the previous one',
    () => {
      let last: Uint8Array | null | undefined;
      return distort(log, 'change', (offset, change) => {
        if (change.type !== changeTypes.completed || !change.output) return [offset, change];
        const output = last ?? change.output;
        last = change.output;
        return [offset, { ...change, output }];
      });
    },
  ],
  [
    7,
    'a move loses the result',
    () => distort(log, 'move', (jobs) => [jobs.map((job) => (job.isCompleted ? { ...job, output: null } : job))]),
  ],
];

it.each(bugs)('invariant %i finds a planted bug: %s', async (invariant, _, plant) => {
  using _planted = plant();
  let isFound = false;
  for (let seed = 1; seed <= 40 && !isFound; seed++)
    isFound = (await simulate(seed)).violations.some((violation) => violation.startsWith(`${invariant}:`));
  expect(isFound).toBe(true);
});
