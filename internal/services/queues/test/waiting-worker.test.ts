import { expect, it } from 'vitest';
import { createWorld, type HeldJob, type World } from './world.ts';

/** A queue whose first job is delayed, and has not used the cache. */
async function createQuietWorld(): Promise<World> {
  const world = await createWorld(1, {}, { segmentBytes: 1024 * 1024 });
  await world.clock.until(world.add([{ value: 'later', id: 'taken', delayMs: 3_600_000 }]));
  await world.clock.advance(1500);
  return world;
}

async function fetchNext(world: World): Promise<HeldJob[]> {
  await world.waitForJobs(5000);
  return await world.fetch('worker', 10);
}

async function statesOf(world: World): Promise<string[]> {
  return (await world.clock.until(world.list())).map(({ value, state }) => `${value}: ${state}`);
}

it('one write stores new jobs and the leases of a worker that waits', async () => {
  await using world = await createQuietWorld();
  const { clock, disk } = world;
  const writes = disk.operationCounts.write;
  const fetching = fetchNext(world);
  const jobs = [{ value: 'duplicate', id: 'taken' }, { value: 'new' }, { value: 'not due', delayMs: 60_000 }];
  expect(await clock.until(Promise.all([world.add(jobs), fetching]))).toMatchObject([
    [false, true, true],
    [{ value: 'new' }],
  ]);
  expect(disk.operationCounts.write).toBe(writes + 1);
  world.failOver();
  expect(await statesOf(world)).toEqual(['later: delayed', 'new: active', 'not due: delayed']);
});

it('neither the worker nor a request gets the job before it is stored', async () => {
  await using world = await createQuietWorld();
  const { clock } = world;
  world.hangDisk(1000);
  const calls: Promise<unknown>[] = [fetchNext(world), world.add([{ value: 'new', id: 'a' }])];
  await clock.advance(100);
  calls.push(world.request('get', { id: 'a' }));
  expect(await Promise.race([...calls, clock.advance(800).then(() => 'all wait')])).toBe('all wait');
  expect(await clock.until(Promise.all(calls))).toMatchObject([[{ value: 'new' }], [true], { jobs: [{ origin: 1 }] }]);
  expect(world.logger.lines).toEqual([]);
});

it.each([0, 60_000])('a job with a delay of %i ms that the disk refuses leaves nothing behind', async (delayMs) => {
  await using world = await createQuietWorld();
  const { clock, disk } = world;
  disk.failNext({ operation: 'write', code: 'DISK_FULL' });
  const fetching = fetchNext(world).catch(() => []);
  const adding = world.add([{ value: 'refused', id: 'taken', replace: true, delayMs }]);
  await expect(clock.until(adding)).rejects.toThrow();
  expect(await clock.until(fetching)).toEqual([]);
  await clock.advance(3000);
  await clock.until(world.add([{ value: 'next' }]));
  expect(await statesOf(world)).toEqual(['later: delayed', 'next: waiting']);
});

it('keeps serving requests while the disk goes on refusing jobs', async () => {
  await using world = await createQuietWorld();
  const { clock, disk } = world;
  disk.setCapacity(disk.usedBytes);
  for (const _ of [1, 2]) {
    await clock.advance(3000);
    void world.waitForJobs(5000);
    await expect(clock.until(world.add([{ value: 'refused' }]))).rejects.toThrow();
  }
  expect(await statesOf(world)).toEqual(['later: delayed']);
});
