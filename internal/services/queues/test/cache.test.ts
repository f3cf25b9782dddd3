import { expect, it, vi } from 'vitest';
import { withHeaders } from './steps.ts';
import { accept, createWorld, gzip, type NewJob, release, type World } from './world.ts';

const jobBytes = 1000;
const budgetBytes = 1024 * 1024;
/** With small segments, housekeeping would read jobs too, to move them. */
const options = { jobCacheBytes: budgetBytes, segmentBytes: 64 * 1024 * 1024 };

/** Adds batches of 100 jobs, whose values begin with their delays. */
async function addJobs({ clock, add }: World, delays: readonly number[], batch = {}): Promise<void> {
  const jobs = delays.map((delayMs): NewJob => ({ value: `${delayMs} `.padEnd(jobBytes, '.'), delayMs }));
  for (let first = 0; first < jobs.length; first += 100) await clock.until(add(jobs.slice(first, first + 100), batch));
}

function countBytesRead({ partition }: World): { bytes: number } {
  const counter = { bytes: 0 };
  const read = partition.read.bind(partition);
  vi.spyOn(partition, 'read').mockImplementation(async (request) => {
    const result = await read(request);
    for (const chunk of result.chunks) counter.bytes += chunk.length;
    return result;
  });
  return counter;
}

/** Completes the jobs that are due. @returns their offsets */
async function drain(world: World): Promise<number[]> {
  const offsets: number[] = [];
  for (;;) {
    const jobs = await world.clock.until(world.fetch('worker', 100));
    expect(world.cacheBytes()).toBeLessThanOrEqual(budgetBytes);
    if (jobs.length === 0) return offsets;
    offsets.push(...jobs.map(({ offset }) => offset));
    await world.clock.until(Promise.all(jobs.map((job) => job.acknowledge(accept))));
  }
}

const count = 2000;
const scattered = Array.from({ length: count }, (_, index) => 10_000 + ((index * 617) % count) * 10);

// The jobs have twice the size of the budget, of which a cache reads ahead half.
it.each([
  ['in order', scattered.toSorted((one, other) => one - other), 1.2],
  ['in another order', scattered, 6],
])('reads a backlog that falls due %s only a few times', async (_name, delays, mostReads) => {
  await using world = await createWorld(1, {}, options);
  await addJobs(world, delays);
  await world.clock.advance(40_000);
  const read = countBytesRead(world);
  expect(new Set(await drain(world)).size).toBe(count);
  expect(read.bytes / (count * jobBytes)).toBeLessThan(mostReads);
});

it('reads ahead for a worker that takes scattered jobs as they fall due', async () => {
  await using world = await createWorld(1, {}, options);
  await addJobs(world, scattered);
  const read = countBytesRead(world);
  let done = 0;
  for (let step = 0; step < 100; step++) {
    await world.clock.advance(400);
    done += (await drain(world)).length;
  }
  expect(done).toBe(count);
  expect(read.bytes / (count * jobBytes)).toBeLessThan(6);
});

it('holds no finished jobs while a worker keeps fetching', async () => {
  await using world = await createWorld(1, {}, options);
  await addJobs(world, Array(300).fill(0));
  expect(await drain(world)).toHaveLength(300);
  await world.clock.advance(1000);
  expect(await drain(world)).toEqual([]);
  expect(world.cacheBytes()).toBe(0);
});

it('holds the next job of a compressed batch without its neighbors, also for its retry', async () => {
  await using world = await createWorld(1, {}, options);
  const { clock } = world;
  await addJobs(world, [3_600_000, 0, ...Array(98).fill(3_600_000)], { codec: gzip });
  const [job] = await clock.until(world.fetch('worker', 100));
  expect(world.cacheBytes()).toBeLessThan(2 * jobBytes);
  const read = countBytesRead(world);
  await clock.until(job?.acknowledge(release) ?? Promise.resolve(undefined));
  expect(await clock.until(world.fetch('worker', 100))).toMatchObject([{ offset: 1, value: job?.value, attempt: 2 }]);
  expect(read.bytes).toBeLessThan(jobBytes);
  await clock.advance(62_000);
  expect(world.cacheBytes()).toBe(0);
});

it('delivers jobs that are larger than the budget, one at a time', async () => {
  await using world = await createWorld(1, {}, { jobCacheBytes: 100 });
  await addJobs(world, [0, 0, 0]);
  expect(await drain(world)).toEqual([0, 1, 2]);
});

// As above, the jobs have twice the size of the budget. Each key has 20 of them, and the cache room for five.
it.each([
  ['interleaved', (index: number) => index % 100, 1.5],
  ['one after the other', (index: number) => Math.floor(index / 20), 6],
])('reads the backlogs of keys that were added %s only a few times', async (_name, keyOf, mostReads) => {
  await using world = await createWorld(1, {}, options);
  const value = '.'.repeat(jobBytes);
  const jobs = Array.from({ length: count }, (_, index) => withHeaders({ value, key: `${keyOf(index)}` }));
  for (let first = 0; first < count; first += 100) await world.clock.until(world.add(jobs.slice(first, first + 100)));
  const read = countBytesRead(world);
  expect(new Set(await drain(world)).size).toBe(count);
  expect(read.bytes / (count * jobBytes)).toBeLessThan(mostReads);
});
