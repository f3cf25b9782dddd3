import { jobHolds } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { day, disruptions, keyed, stepsOf, withHeaders } from './steps.ts';
import { accept, createWorld, lockMs, reject, release } from './world.ts';

const minute = 60_000;

describe.each(disruptions)('after %s', (_name, disrupt) => {
  it('the jobs of a key start in order, and keys take turns', async () => {
    await using world = await createWorld(1);
    const { add, runAll } = stepsOf(world);
    await add(...keyed('a1 a2 a3 a4 b1 b2'), { value: 'x' }, ...keyed('c1'));
    await disrupt(world);
    expect(await runAll()).toBe('a1 b1 x c1 a2 b2 a3 a4');
  });

  it('the highest priority starts first, also within a key', async () => {
    await using world = await createWorld(1);
    const { add, runAll } = stepsOf(world);
    await add({ value: 'low', priority: 'low' }, ...keyed('a1'), { value: 'normal', priority: 'normal' });
    await add({ value: 'high', priority: 'high' }, ...keyed('a2 a3', { priority: 'high' }));
    await disrupt(world);
    const order = (await runAll()).split(' ');
    expect(order.filter((value) => value.startsWith('a'))).toEqual(['a2', 'a3', 'a1']);
    const groups = [order.slice(0, 3).sort(), order.slice(3, 5).sort(), order.slice(5)];
    expect(groups).toEqual([['a2', 'a3', 'high'], ['a1', 'normal'], ['low']]);
  });

  it.each([
    ['a backoff', { releaseDelayMs: minute }],
    ['RetryAfter', { releaseDelayMs: minute, isUnused: true }],
    ['a crash', undefined],
  ])('a job that runs alone in its key holds it through %s', async (_cause, fields) => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, runAll, get } = stepsOf(world);
    await add(...keyed('a1 a2 b1'));
    const job = await fetchOne();
    if (fields !== undefined) await acknowledge(job, release, fields);
    else {
      // The delay after the second crash outlasts every disruption.
      await world.clock.advance(lockMs + 6000);
      await add(...keyed('a1', { priority: 'high' }));
      await stepsOf(world).request('cancel', { id: 'b1' });
      await fetchOne();
      await world.clock.advance(lockMs + 100);
      await add(...keyed('b1'));
    }
    await disrupt(world);
    expect([await runAll(), await get('a1'), await get('a2')]).toMatchObject([
      'b1',
      { state: 'delayed', holds: jobHolds.key },
      { state: 'waiting', isHeld: true },
    ]);
    await world.clock.advance(minute);
    expect(await runAll()).toBe('a1 a2');
  });

  it('a hold of the queue stops all jobs until its job is due', async () => {
    await using world = await createWorld(1);
    const { add, fetch, acknowledge, runAll, request } = stepsOf(world);
    await add({ value: 'limited', id: 'limited' }, { value: 'prefetched' }, { value: 'urgent', priority: 'low' });
    const [limited, prefetched] = await fetch(2);
    if (limited === undefined || prefetched === undefined) throw new Error('two jobs start');
    const untilMs = world.clock.wallTimeMs() + minute;
    await acknowledge(limited, release, { releaseDelayMs: minute, isUnused: true, holds: jobHolds.queue });
    expect(await acknowledge(prefetched, accept)).toBeUndefined();
    await disrupt(world);
    await world.clock.advance(untilMs - 100 - world.clock.wallTimeMs());
    const described = await request('describe');
    expect([await runAll(), described]).toMatchObject(['', { heldJobs: 1, heldUntilMs: untilMs }]);
    expect(described.oldestWaitingMs).toBeGreaterThan(minute - 200);
    const { holds = [] } = await request('holds');
    expect(holds.map((hold) => ({ ...hold, id: Buffer.from(hold.id ?? []).toString() }))).toEqual([
      { key: null, origin: 0, id: 'limited', untilMs, waiting: 1 },
    ]);
    await world.clock.advance(100);
    expect(await runAll()).toBe('limited urgent');
  });
});

describe('a key', () => {
  it('has no more active jobs than the next one allows, across a failover', async () => {
    await using world = await createWorld(1);
    const { add, startAll } = stepsOf(world);
    await add(...keyed('a1 a2 a3', { keyConcurrency: 2 }), ...keyed('b1 b2'), ...keyed('b3', { keyConcurrency: 9 }));
    expect(await startAll()).toBe('a1 a2 b1');
    world.failOver();
    expect(await startAll()).toBe('');
  });

  it('is not blocked by a job that is not due, or has failed for good', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, runAll, request } = stepsOf(world);
    await add(...keyed('a1', { delayMs: minute }), ...keyed('a2 a3'));
    await acknowledge(await fetchOne(), reject);
    expect(await runAll()).toBe('a3');
    await add(...keyed('a4'));
    await request('retry', { id: 'a2' });
    await world.clock.advance(minute);
    expect(await runAll()).toBe('a1 a2 a4');
  });

  it('with several active jobs is held only on request, from the acknowledgement on', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, startAll, request } = stepsOf(world);
    await add(...keyed('a1 a2 a3', { keyConcurrency: 5 }), { value: 'x', delayMs: 1000 });
    await acknowledge(await fetchOne(), release, { releaseDelayMs: minute });
    const writing = (await fetchOne()).acknowledge(release, { releaseDelayMs: minute, holds: jobHolds.key });
    expect(await startAll()).toBe('');
    await world.clock.until(writing);
    await world.clock.advance(1000);
    expect([await startAll(), await request('describe')]).toMatchObject(['x', { heldJobs: 1, heldUntilMs: 0 }]);
  });

  it.each([
    [1, '', 'a1 a2'],
    [2, 'a2', 'a1'],
  ])(
    'waits for the replaced job of its next one only if that runs alone; concurrency: %i',
    async (keyConcurrency, before, after) => {
      await using world = await createWorld(1);
      const { add, fetchOne, acknowledge, runAll } = stepsOf(world);
      await add({ value: 'old', id: 'a1' });
      const old = await fetchOne();
      await add(...keyed('a1 a2', { replace: true, keyConcurrency }));
      expect(await runAll()).toBe(before);
      await acknowledge(old, accept);
      expect(await runAll()).toBe(after);
    },
  );

  it('keeps its order when more jobs fall due than one turn promotes', async () => {
    await using world = await createWorld(1, {}, { segmentBytes: 1e6 });
    const { add, fetch } = stepsOf(world);
    await add(...keyed('a1', { delayMs: 2000 }), ...keyed('a2'));
    await add(...Array.from({ length: 9000 }, () => ({ value: 'x', delayMs: 1000, priority: 'low' })));
    world.freeze(day);
    await world.clock.advance(3000);
    let jobs = await fetch(1);
    while (jobs.length === 0) jobs = await fetch(1);
    expect(jobs).toMatchObject([{ value: 'a1' }]);
    await world.clock.advance(day);
  });

  it('is listed while it has a backlog, the largest first', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, request, runAll, acknowledge } = stepsOf(world);
    const keys = Array.from({ length: 30 }, (_, index) => String((index * 7) % 30));
    await add(...keyed('a1'), ...keys.flatMap((key) => new Array(Number(key)).fill({ value: '', key })));
    const job = await fetchOne();
    const listed = async () => (await request('keys')).keys?.map(({ key, waiting }) => `${key}:${waiting}`).join(' ');
    expect(await listed()).toBe('29:29 28:28 27:27 26:26 25:25 24:24 23:23');
    expect(world.figures()).toMatchObject([{ waitingKeys: 29 }]);
    await acknowledge(job, accept);
    await request('cancel', { state: 'waiting' });
    expect([await runAll(), await listed()]).toEqual(['', '']);
  });

  it('gets the jobs of a transaction from its commit on, without duplicates', async () => {
    await using world = await createWorld(1);
    const { add, runAll } = stepsOf(world);
    const { clock, partition } = world;
    for (const [producerId, committed] of [
      [1, false],
      [2, true],
    ] as const) {
      const options = { producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true };
      await clock.until(world.add(keyed('a1 a2 a2', { keepMs: day }).map(withHeaders), options));
      await add(...keyed('a0'));
      expect(await runAll()).toBe('a0');
      world.failOver();
      partition.endTransaction({ producerId, producerEpoch: 0, coordinatorEpoch: 0, committed });
      await clock.advance(100);
      expect(await runAll()).toBe(committed ? 'a1 a2' : '');
    }
  });
});

it.each(['promote', 'cancel'] as const)('%s ends the hold of a job', async (action) => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, runAll, request } = stepsOf(world);
  await add({ value: 'first', id: 'first' }, { value: 'second' });
  await acknowledge(await fetchOne(), release, { releaseDelayMs: day, holds: jobHolds.queue });
  expect(await runAll()).toBe('');
  await request(action, { id: 'first' });
  expect(await runAll()).toBe(action === 'cancel' ? 'second' : 'first second');
});

describe.each(['active', 'delayed'])('the replacement of a job that is %s', (state) => {
  it.each([false, true])('inherits its hold of the queue; failover: %s', async (failsOver) => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, runAll, get } = stepsOf(world);
    await add({ value: 'old', id: 'a' }, { value: 'other' });
    const job = await fetchOne();
    const hold = () => acknowledge(job, release, { isUnused: true, releaseDelayMs: 10_000, holds: jobHolds.queue });
    const debounced = (value: string) => ({ value, id: 'a', replace: true, delayMs: 1000 });
    if (state === 'delayed') await hold();
    await add(debounced('first'), debounced('second'));
    await add(debounced('last'));
    if (state === 'active') await hold();
    await world.clock.advance(5000);
    if (failsOver) world.failOver();
    expect([await runAll(), await get('a')]).toMatchObject(['', { value: 'last', holds: jobHolds.queue }]);
    await world.clock.advance(5000);
    expect((await runAll()).split(' ').sort()).toEqual(['last', 'other']);
  });
});

it('a job that has held the queue resumes before the backlog, also after a failover', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, runAll } = stepsOf(world);
  for (const value of ['a', 'b', 'c', 'd']) await add({ value });
  for (const job of [await fetchOne(), await fetchOne()])
    await acknowledge(job, release, { isUnused: true, releaseDelayMs: 1000, holds: jobHolds.queue });
  world.failOver();
  await world.clock.advance(2000);
  expect(await runAll()).toBe('a b c d');
});

it('limits the active jobs of all keys together, and follows a change of that limit', async () => {
  await using world = await createWorld(1, { 'streambus.queue.max.active.jobs': '2' });
  const { add, startAll } = stepsOf(world);
  await add(...keyed('a1 b1 c1 d1'));
  expect([await startAll(), await startAll()]).toEqual(['a1 b1', '']);
  world.configure('streambus.queue.max.active.jobs', '3');
  expect(await startAll()).toBe('c1');
});

it('a hold of the key delays only a job that has no key', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, runAll } = stepsOf(world);
  await add({ value: 'first' }, { value: 'second' });
  await acknowledge(await fetchOne(), release, { releaseDelayMs: day, holds: jobHolds.key });
  expect(await runAll()).toBe('second');
});

it('a job does not share a fetch with an earlier one of its key that was moved behind it', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, request, startAll } = stepsOf(world);
  await add(...keyed('a1', { keyConcurrency: 5, delayMs: 2500 }), ...keyed('a2', { keyConcurrency: 5 }));
  const second = await fetchOne();
  await add({ value: 'x'.repeat(10_000), id: 'filler' });
  await request('cancel', { id: 'filler' });
  await world.clock.advance(2600);
  await acknowledge(second, release, { isUnused: true });
  expect([await startAll(), await startAll()]).toEqual(['a1', 'a2']);
});

it('a page keeps only its own jobs of a large batch in memory', async () => {
  await using world = await createWorld(1);
  const { add, request } = stepsOf(world);
  await add({ value: 'x'.repeat(200_000) }, ...keyed('a1'));
  const { jobs = [] } = await request('page', { limit: 1 });
  expect(jobs.map(({ value }) => String(value))).toEqual(['a1']);
  expect(jobs[0]?.value?.buffer.byteLength).toBeLessThan(100_000);
});

it('the backlog of a key whose oldest job is active is moved, so that it does not keep the log', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, request, runAll } = stepsOf(world);
  await add(...keyed('a1 a2 a3'));
  const job = await fetchOne();
  await add({ value: 'x'.repeat(10_000), id: 'filler' });
  await request('cancel', { id: 'filler' });
  await world.clock.advance(2000);
  await acknowledge(job, accept);
  await world.clock.advance(2000);
  await world.clock.until(world.applyRetention());
  expect([world.partition.earliestOffset > 3, await runAll()]).toEqual([true, 'a2 a3']);
});

it.each([false, true])(
  'a job keeps its place if a leader whose clock is behind moves it (failover: %s)',
  async (failsOver) => {
    await using world = await createWorld(1);
    const { add, request, runAll } = stepsOf(world);
    await add(...keyed('a1'));
    world.clock.setWallTime(world.clock.wallTimeMs() - minute);
    await add({ value: 'x'.repeat(10_000), id: 'filler' });
    await request('cancel', { id: 'filler' });
    await world.clock.advance(3000);
    expect((await request('get', { fromOffset: 0 })).jobs, 'the job at its first offset').toEqual([]);
    if (failsOver) world.failOver();
    await add(...keyed('a2'));
    expect(await runAll()).toBe('a1 a2');
  },
);
