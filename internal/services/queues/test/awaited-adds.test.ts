import { delay } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { accept, createWorld, type World } from './world.ts';

const createSlowWorld = (diskDelayMs: number) => createWorld(1, {}, { segmentBytes: 1024 * 1024, diskDelayMs });

/** Awaits one add after the other. */
async function addInTurn(world: World, count: number): Promise<void> {
  for (let index = 0; index < count; index++) {
    await delay(world.clock, 0.2);
    await world.add([{ value: `${index}` }]);
  }
}

/** Completes each job at once. @returns the pending result of the last one, which resolves with its error code */
async function work(world: World, count: number): Promise<{ last: Promise<string | undefined> }> {
  let last: Promise<string | undefined> = Promise.resolve(undefined);
  for (let left = count; left > 0;) {
    if (!(await world.share()).hasRecords) await world.waitForJobs(5000);
    const jobs = await world.fetch('worker', 10);
    for (const job of jobs) last = job.acknowledge(accept).catch(({ code }) => code);
    left -= jobs.length;
  }
  return { last };
}

async function run(world: World, count: number): Promise<{ last: Promise<string | undefined> }> {
  const [worked] = await world.clock.until(Promise.all([work(world, count), addInTurn(world, count)]));
  return worked;
}

async function writesPerJob(world: World): Promise<number> {
  const before = world.disk.operationCounts.write;
  await run(world, 200);
  return (world.disk.operationCounts.write - before) / 200;
}

it('one write stores a job, and the leases and results of those before', async () => {
  await using world = await createSlowWorld(2);
  expect(await writesPerJob(world)).toBeLessThan(1.1);
});

it.each([0.3, 20])('results have their own writes if a write takes %d ms', async (diskDelayMs) => {
  await using world = await createSlowWorld(diskDelayMs);
  expect(await writesPerJob(world)).toBeGreaterThan(1.4);
});

it('stores the last result when the caller has stopped', async () => {
  await using world = await createSlowWorld(2);
  const { last } = await run(world, 20);
  expect(await world.clock.until(last, { limitMs: 5 })).toBeUndefined();
  world.failOver();
  expect(await world.clock.until(world.list())).toEqual([]);
});

it('a former leader confirms no result that waits for an add', async () => {
  await using world = await createSlowWorld(2);
  const [{ last }] = await world.clock.until(Promise.all([work(world, 18), addInTurn(world, 19)]));
  await world.clock.advance(1);
  world.failOver();
  expect(await world.clock.until(last)).toBe('PARTITION_NOT_LEADER');
});
