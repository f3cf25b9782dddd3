import { jobHolds } from '@streambus/kafka';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type RowState, rowStates } from './job-rows.ts';
import { JobTable } from './job-table.ts';

interface Job {
  readonly row: number;
  readonly key: string | undefined;
  readonly limit: number;
  readonly priority: number;
  state: RowState;
  holds: number;
  isReserved: boolean;
}

/** The rules, without any index. */
function startable(jobs: readonly Job[]): Job[] {
  if (jobs.some(({ holds }) => holds === jobHolds.queue)) return [];
  return jobs.filter((job) => {
    if (job.state !== rowStates.waiting || job.isReserved) return false;
    const ofKey = job.key === undefined ? [] : jobs.filter(({ key }) => key === job.key);
    const isBefore = (other: Job): boolean => (other.priority - job.priority || other.row - job.row) < 0;
    const blocks = (other: Job): boolean =>
      other.holds === jobHolds.key ||
      (other.state === rowStates.waiting && isBefore(other)) ||
      (other.state === rowStates.delayed && other.isReserved);
    return !ofKey.some(blocks) && ofKey.filter(({ state }) => state === rowStates.active).length < job.limit;
  });
}

it.each([1, 2, 3, 4])(
  'starts the highest priority that may start, and no key twice before another (seed %i)',
  (seed) => {
    const random = createSeededRandom(seed);
    const pick = <Value>(values: readonly Value[]): Value => values[random.below(values.length)] as Value;
    const table = new JobTable(seed);
    let jobs: Job[] = [];
    /** For each key that may start a job, the keys of its priority that have started one since. */
    const passedBy = new Map<string, Set<string>>();
    const setState = (job: Job, state: RowState): void => {
      Object.assign(job, { state, holds: jobHolds.none, isReserved: false });
      table.setState(job.row, state);
    };
    const add = (offset: number): void => {
      const [key, limit, priority] = [
        pick(['a', 'a', 'b', 'c', 'd', undefined]),
        pick([1, 1, 3]),
        pick([-1, 0, 0, 0, 1]),
      ];
      const place = { offset, batchOffset: offset, origin: offset, logBytes: 0, sizeBytes: 1 };
      const features = { keepMs: 1, key: key ? Buffer.from(key) : undefined, keyConcurrency: limit, priority };
      const row = table.add({ ...place, id: undefined, timeMs: offset, maxAttempts: 0 }, features);
      const job = { row, key, limit, priority, state: rowStates.uncommitted, holds: 0, isReserved: false };
      jobs.push(job);
      setState(job, pick([rowStates.waiting, rowStates.waiting, rowStates.delayed]));
    };
    const change = (job: Job): void => {
      const next = pick(['remove', 'complete', 'wait', 'wait', 'delay', 'fail', 'reserve'] as const);
      if (next === 'remove' || next === 'complete') {
        if (next === 'complete') table.complete(job.row, 0, 0);
        table.remove(job.row);
        jobs = jobs.filter((each) => each !== job);
      } else if (next === 'reserve') {
        table.reserve(job.row);
        job.isReserved = true;
      } else setState(job, { wait: rowStates.waiting, delay: rowStates.delayed, fail: rowStates.failed }[next]);
      if (next !== 'delay') return;
      job.holds = random.below(40) === 0 ? jobHolds.queue : pick([jobHolds.none, jobHolds.none, jobHolds.key]);
      table.order.setHold(job.row, job.holds);
    };
    let starts = 0;
    for (let step = 0; step < 3000; step++) {
      const candidates = startable(jobs);
      const highest = Math.min(...candidates.map(({ priority }) => priority));
      const first = candidates.find(({ row }) => row === table.nextWaiting());
      expect([table.nextWaiting(), first?.priority ?? highest]).toEqual([first?.row, highest]);
      const turnOf = ({ key, row, priority }: Job): string => `${key ?? row} ${priority}`;
      const turns = new Set(candidates.map(turnOf));
      for (const turn of passedBy.keys()) if (!turns.has(turn)) passedBy.delete(turn);
      const action = random.below(10);
      if (action < 3 && first !== undefined) {
        for (const other of candidates.filter((job) => job !== first && job.priority === highest && job.key)) {
          const passed = passedBy.get(turnOf(other)) ?? new Set();
          expect(passed.has(turnOf(first)), `${turnOf(first)} passes ${turnOf(other)} twice`).toBe(false);
          passedBy.set(turnOf(other), passed.add(turnOf(first)));
        }
        passedBy.delete(turnOf(first));
        setState(first, rowStates.active);
        starts++;
      } else if (jobs.length < 15) add(step);
      else change(pick(jobs));
    }
    expect(starts).toBeGreaterThan(200);
    for (const { row } of jobs) table.remove(row);
    const { order } = table;
    expect([order.keys.size, order.activeKeys.size, order.holds.size, order.waitingKeys, order.memoryBytes]).toEqual([
      0, 0, 0, 0, 0,
    ]);
  },
);
