import { expect, it } from 'vitest';
import { JobMemory } from '../src/table/job-memory.ts';
import { rowStates } from '../src/table/job-rows.ts';
import { JobTable } from '../src/table/job-table.ts';
import { day, type FeatureJob, stepsOf } from './steps.ts';
import { accept, createWorld, reject, type World } from './world.ts';

const segmentBytes = 64 * 1024 * 1024;

/** Runs 1,000 jobs in each second. A full broker refuses one, which fails the test. */
async function run(world: World, seconds: number, options: Partial<FeatureJob>, fails: (index: number) => boolean) {
  const { add, fetch } = stepsOf(world);
  for (let second = 0; second < seconds; second++) {
    await add(...Array.from({ length: 1000 }, () => ({ value: '', ...options })));
    const jobs = await fetch(1000);
    await world.clock.until(Promise.all(jobs.map((job, index) => job.acknowledge(fails(index) ? reject : accept))));
    await world.clock.advance(1000);
  }
}

// The budget has room for about 45 pages, and the jobs pass through 78.
it('a few failed jobs among many do not fill the budget', async () => {
  await using world = await createWorld(1, {}, { segmentBytes, jobBytes: 800_000 });
  await run(world, 20, {}, (index) => index % 200 === 0);
  world.failOver();
  const failed = await world.clock.until(world.list());
  expect(new Set(failed.map(({ origin }) => origin)).size).toBe(100);
  expect(new Set(failed.map(({ error }) => error))).toEqual(new Set(['the worker rejected the job']));
});

it('completed jobs go early when the budget is three quarters full, and cause no refusal', async () => {
  await using world = await createWorld(1, {}, { segmentBytes, jobBytes: 800_000 });
  await run(world, 15, { keepMs: day }, () => false);
  const [{ kept = 0, evicted = 0 } = {}] = world.figures();
  expect(kept + evicted).toBe(15_000);
  expect(kept).toBeGreaterThan(4000);
  expect(kept).toBeLessThan(8000);
});

it('memory is linear in keys and completed jobs, and returns to its baseline', () => {
  const peakAndRest = (count: number): readonly [number, number] => {
    const table = new JobTable(7);
    const bytes = (): number => table.rows.memoryBytes + table.order.memoryBytes;
    const rows = Array.from({ length: 3 * count }, (_, offset) => {
      const place = { offset, batchOffset: offset, origin: offset, logBytes: 0, sizeBytes: 2 };
      const features = {
        keepMs: day,
        key: Buffer.from(`${offset % count}`.padStart(9)),
        keyConcurrency: 1,
        priority: 0,
      };
      const row = table.add({ ...place, id: undefined, timeMs: 0, maxAttempts: 0 }, features);
      table.setState(row, rowStates.waiting);
      return row;
    });
    for (const row of rows.slice(0, count)) table.complete(row, 0, 10);
    const peak = bytes();
    for (const row of rows) table.remove(row);
    expect([table.order.keys.size, table.order.size, table.size, table.bytes, table.completedBytes]).toEqual([
      0, 0, 0, 0, 0,
    ]);
    return [peak, bytes()];
  };
  const [[few, afterFew], [many, afterMany]] = [peakAndRest(1000), peakAndRest(10_000)];
  expect(many).toBeLessThanOrEqual(10 * few);
  expect(afterMany).toBe(afterFew);
});

it('keys count against the budget, and plain jobs allocate nothing for them', () => {
  const roomBeside = (key: (offset: number) => Buffer | undefined): number => {
    const [table, memory] = [new JobTable(7), new JobMemory(1_000_000)];
    for (let offset = 0; offset < 256; offset++) {
      const place = { offset, batchOffset: offset, origin: offset, logBytes: 0, sizeBytes: 2 };
      const features = { keepMs: 0, key: key(offset), keyConcurrency: 1, priority: 0 };
      table.add({ ...place, id: undefined, timeMs: 0, maxAttempts: 0 }, features);
    }
    memory.measure([table]);
    return memory.room(false);
  };
  // One page of 14,592 bytes and 256 entries of 16, at 80 bytes for each further job.
  expect(roomBeside(() => undefined)).toBe(12_266);
  expect(roomBeside((offset) => Buffer.from(`${offset}`))).toBeLessThan(11_700);
});

it('takes completed jobs from the queue with the most, and leaves small ones theirs beside any backlog', () => {
  const tableOf = (count: number, state: 'waiting' | 'completed'): JobTable => {
    const table = new JobTable(7);
    for (let offset = 0; offset < count; offset++) {
      const place = { offset, batchOffset: offset, origin: offset, logBytes: 0, sizeBytes: 2 };
      table.setState(table.add({ ...place, id: undefined, timeMs: 0, maxAttempts: 0 }), rowStates[state]);
    }
    return table;
  };
  const memory = new JobMemory(2 ** 20);
  const kept = [tableOf(1, 'completed'), tableOf(5000, 'completed')];
  const sharesBeside = (backlog: number): number[] => {
    memory.measure([...kept, tableOf(backlog, 'waiting')]);
    return kept.map((table) => Math.round(100 * memory.pressureOn(table).keptShare));
  };
  expect([0, 8000, 14_000].map(sharesBeside)).toEqual([
    [100, 100],
    [100, 48],
    [100, 14],
  ]);
});

it('reports a budget as nearly full before it refuses a job', async () => {
  await using world = await createWorld(1, {}, { segmentBytes, jobBytes: 400_000 });
  for (let second = 0; second < 9; second++) {
    await stepsOf(world).add(...Array.from({ length: 500 }, () => ({ value: '' })));
    await world.clock.advance(2000);
  }
  expect(world.usedBytes()).toBeGreaterThan(0.7 * 400_000);
});
