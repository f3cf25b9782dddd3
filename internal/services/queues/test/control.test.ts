import { allJobStates, jobHeaders } from '@streambus/kafka';
import { jobControlFromLevel } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { checkCapacity } from '../src/check-jobs.ts';
import type { ShownState } from '../src/table/job-rows.ts';
import { JobTable } from '../src/table/job-table.ts';
import { day, disruptions, keyed, stepsOf } from './steps.ts';
import { accept, createWorld, lockMs, reject, release, renew, type World } from './world.ts';

const maskOf = (...states: ShownState[]): number =>
  states.reduce((mask, state) => mask | (1 << allJobStates.indexOf(state)), 0);
const key = Buffer.from('a');

async function page(world: World, target: Parameters<World['request']>[1] = {}): Promise<string> {
  return (await stepsOf(world).show('page', target)).map(({ value }) => value).join(' ');
}

describe.each(disruptions.filter(([name]) => name !== 'a move'))('after %s', (_name, disrupt) => {
  it('a stored job has its add id, its kept id, its key and its start', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, request, show, runAll } = stepsOf(world);
    const jobs = keyed('a1 a2 a3', { keepMs: day, keepId: true }).map((job) => ({ ...job, addId: `add-${job.id}` }));
    await add(...jobs);
    const starts: unknown[] = [];
    for (const type of [accept, reject, release]) {
      const job = await fetchOne();
      starts.unshift((await request('get', { id: job.value })).jobs?.[0]?.startedMs);
      if (type === release) await request('abort', { id: job.value });
      await acknowledge(job, type);
    }
    await disrupt(world);
    expect(starts).not.toContain(0);
    expect(await request('page', { key })).toMatchObject({
      jobs: starts.map((startedMs) => ({ startedMs })),
      totals: [0, 0, 0, 1, 1, 1],
    });
    expect(await show('get', { id: 'a3', showsCancelled: false })).toEqual([]);
    expect(await show('list', { state: 'completed' })).toMatchObject([{ value: 'a1' }]);
    expect(await show('get', { id: 'a2', addId: 'add-a2' })).toMatchObject([{ value: 'a2', state: 'failed' }]);
    expect(await show('get', { id: 'a1', addId: 'add-a2' })).toEqual([]);
    expect(await add(...jobs.map((job) => ({ ...job, replace: true })))).toEqual([false, false, false]);
    expect(await add(...keyed('a1 a2 a3'))).toEqual([false, false, true]);
    await disrupt(world);
    expect(await runAll()).toBe('a3');
    expect(await add(...keyed('a1 a2', { replace: true }))).toEqual([true, true]);
  });

  it.each(['waiting', 'active'])('the abort of a job that is %s supersedes the failure of its id', async (state) => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, request } = stepsOf(world);
    await add({ value: 'old', id: 'a' });
    await acknowledge(await fetchOne(), reject);
    await add({ value: 'new', id: 'a', keepMs: day });
    const job = state === 'active' ? await fetchOne() : undefined;
    await request('abort', { id: 'a' });
    if (job !== undefined) await acknowledge(job, release);
    await disrupt(world);
    expect(await request('retry', { state: 'failed' })).toMatchObject({ changed: 0, skipped: 1 });
  });

  it.each([true, false])(
    'a replaced job keeps its id and result if its replacement is cancelled: %s',
    async (isCancelled) => {
      await using world = await createWorld(1);
      const { add, fetchOne, acknowledge, request, show } = stepsOf(world);
      const old = { value: 'old', id: 'a', keepMs: day, keepId: true };
      await add(old);
      const job = await fetchOne();
      await add({ ...old, value: 'new', replace: true, delayMs: day });
      if (isCancelled) await request('cancel', { id: 'a' });
      await acknowledge(job, accept);
      await disrupt(world);
      expect([await show('page', {}), await add(old)]).toMatchObject([
        [{ value: isCancelled ? 'old' : 'new' }],
        [false],
      ]);
    },
  );

  it('the job of a transaction supersedes a failure from before its commit', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, request, runAll } = stepsOf(world);
    const producer = { producerId: 7, producerEpoch: 0 };
    await world.clock.until(
      world.add([{ value: 'new', id: 'a', delayMs: day }], { ...producer, baseSequence: 0, isTransactional: true }),
    );
    await add({ value: 'old', id: 'a' });
    await acknowledge(await fetchOne(), reject);
    world.partition.endTransaction({ ...producer, coordinatorEpoch: 0, committed: true });
    await world.clock.advance(100);
    await disrupt(world);
    await request('promote', { id: 'a' });
    expect(await runAll()).toBe('new');
    expect(await request('retry', { state: 'failed' })).toMatchObject({ changed: 0, skipped: 1 });
  });
});

describe('an abort', () => {
  it.each([accept, release, reject, 'expiry'] as const)(
    'outlasts a failover, and takes the place of the outcome %s',
    async (type) => {
      await using world = await createWorld(1);
      const { add, fetchOne, acknowledge, request, get, runAll } = stepsOf(world);
      await add(...keyed('a1 a2', { keepMs: day }));
      const job = await fetchOne();
      await acknowledge(job, renew, { output: Buffer.from('50') });
      const cancelled = {
        state: 'cancelled',
        output: '50',
        error: 'the job was cancelled',
        timeMs: world.clock.wallTimeMs(),
      };
      expect(await request('abort', { id: 'a1' })).toMatchObject({ changed: 1 });
      world.failOver();
      expect(await get('a1')).toMatchObject(cancelled);
      expect(await request('abort', { id: 'a1' })).toMatchObject({ changed: 0, skipped: 1 });
      const share = await world.share();
      expect(['worker', 'other'].map((member) => share.cancelledOffsets?.(member, []))).toEqual([[job.offset], []]);
      expect(await request('list', { state: 'active' })).toMatchObject({ jobs: [] });
      expect(await runAll()).toBe('');
      const { deliveries } = await world.share();
      if (type !== 'expiry')
        deliveries.acknowledge(
          'worker',
          [{ firstOffset: job.offset, lastOffset: job.offset, acknowledgeTypes: [type] }],
          world.clock.monotonicMs(),
        );
      await world.clock.advance(type === 'expiry' ? lockMs + 100 : 100);
      expect(await runAll()).toBe('a2');
      expect(await get('a1')).toMatchObject(cancelled);
    },
  );

  it('takes a running job and its replacement, which the id then names', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, request, get } = stepsOf(world);
    await add({ value: 'old', id: 'a' });
    await fetchOne();
    await add({ value: 'new', id: 'a', replace: true, keepMs: day });
    expect(await request('abort', { id: 'a' })).toMatchObject({ changed: 2 });
    expect(await get('a')).toMatchObject({ value: 'new', state: 'cancelled' });
  });

  it.each([0, day])('is reported to a worker that has completed the job, with keepMs %i', async (keepMs) => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, request } = stepsOf(world);
    await add({ value: 'a', id: 'a', keepMs }, { value: 'b', keepMs });
    const [first, second] = [await fetchOne(), await fetchOne()];
    await request('abort', { id: 'a' });
    for (const job of [first, second]) await acknowledge(job, accept);
    if (keepMs > 0) world.failOver();
    await request('describe');
    const both = { firstOffset: first.offset, lastOffset: second.offset, acknowledgeTypes: [accept] };
    expect((await world.share()).cancelledOffsets?.('worker', [both])).toEqual([first.offset]);
  });

  it('frees the id for a job that starts after the lease', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, request, runAll } = stepsOf(world);
    await add({ value: 'old', id: 'a' });
    const job = await fetchOne();
    await request('abort', { id: 'a' });
    expect(await add({ value: 'new', id: 'a' })).toEqual([true]);
    expect(await runAll()).toBe('');
    await acknowledge(job, release);
    expect(await runAll()).toBe('new');
  });

  it.each([
    [accept, 'completed', 0],
    [release, 'cancelled', 1],
  ])('waits for the outcome %i that is being written', async (type, state, changed) => {
    await using world = await createWorld(1);
    const { add, fetchOne, request, get } = stepsOf(world);
    await add({ value: 'a', id: 'a', keepMs: day });
    const acknowledging = (await fetchOne()).acknowledge(type);
    expect(await request('abort', { id: 'a' })).toMatchObject({ changed });
    await acknowledging;
    expect(await get('a')).toMatchObject({ state });
  });
});

it.each(['active', 'failed'])(
  'a repeated pair of replacements ends with the later one, although that is %s',
  async (state) => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get } = stepsOf(world);
    const pair = ['first', 'second'].map((value) => ({ value, addId: value, id: 'a', replace: true }));
    await add(...pair);
    const job = await fetchOne();
    if (state === 'failed') await acknowledge(job, reject);
    await add(...pair);
    expect(await get('a')).toMatchObject({ value: 'second', state: 'waiting' });
  },
);

it.each([false, true])(
  'an open transaction does not fill the queue by repeating an id; replace: %s',
  async (replace) => {
    await using world = await createWorld(1, { 'streambus.queue.max.jobs': '2' });
    const { add } = stepsOf(world);
    const [job, producer] = [
      { value: 'a', id: 'a', replace },
      { producerId: 7, producerEpoch: 0 },
    ];
    await add(job);
    await world.clock.until(world.add([job, job, job], { ...producer, baseSequence: 0, isTransactional: true }));
    await add({ value: 'b' });
    await expect(add({ value: 'c' })).rejects.toThrow('it has 2 unfinished');
    world.partition.endTransaction({ ...producer, coordinatorEpoch: 0, committed: true });
    await world.clock.advance(100);
    await expect(add({ value: 'c' })).rejects.toThrow('it has 2 unfinished');
  },
);

it('charges many uncommitted records to the budget, even if none is a new job', async () => {
  await using world = await createWorld(1);
  const check = (records: number, brokerRoom: number) => {
    const limits = {
      maxJobs: 1,
      maxBytes: 1,
      dropsRepeats: true,
      brokerRoom,
      brokerBytes: 1,
      largestQueue: () => 'jobs',
    };
    return checkCapacity('jobs', new Uint8Array(), new JobTable(1), limits, world.clock, records);
  };
  expect([await check(1000, 0), await check(1001, 1001), await check(1001, 1000)]).toMatchObject([
    0,
    1001,
    { code: 'POLICY_VIOLATION' },
  ]);
});

it('a cancelled backlog does not evict the results of other keys', async () => {
  await using world = await createWorld(1, { 'streambus.queue.completed.max.jobs': '2' });
  const { add, request, runAll } = stepsOf(world);
  await add(...keyed('b1', { keepMs: day }));
  await runAll();
  await add(...keyed('a1 a2 a3', { keepMs: day }));
  await request('abort', { key });
  await world.clock.advance(2000);
  expect(await request('count')).toEqual({ totals: [0, 0, 0, 0, 1, 1] });
});

it('an add id repeats only an add of the same id', async () => {
  await using world = await createWorld(1);
  const jobs = ['a', 'b', 'a'].map((id) => ({ value: id, id, addId: 'request', replace: true }));
  expect(await stepsOf(world).add(...jobs)).toEqual([true, true, false]);
});

it('a failed job keeps its id only for its keepMs', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, request } = stepsOf(world);
  const job = { value: 'a', id: 'a', keepMs: 5000, keepId: true };
  await add(job);
  await acknowledge(await fetchOne(), reject);
  for (const isIdKept of [true, false]) {
    await world.clock.advance(3000);
    expect([await request('get', { id: 'a' }), await add(job)]).toMatchObject([{ jobs: [{ isIdKept }] }, [!isIdKept]]);
  }
});

it('jobs that keep their id fill the queue instead of being evicted, until they expire', async () => {
  await using world = await createWorld(1, {
    'streambus.queue.completed.max.jobs': '0',
    'streambus.queue.max.jobs': '2',
  });
  const { add, runAll } = stepsOf(world);
  await add(...keyed('a1 a2', { keepMs: 5000, keepId: true }));
  await runAll();
  await world.clock.advance(2000);
  expect(await add(...keyed('a1'))).toEqual([false]);
  await expect(add(...keyed('a3'))).rejects.toThrow(/is full.*2 completed jobs with keepId/);
  await world.clock.advance(4100);
  expect(await add(...keyed('a1 a3'))).toEqual([true, true]);
  await expect(add(...keyed('a4', { keepId: true }))).rejects.toThrow('needs the headers');
});

it('promises nothing that an earlier broker would break', async () => {
  await using world = await createWorld(1, {}, { level: jobControlFromLevel - 1 });
  const { add, request } = stepsOf(world);
  await expect(add(...keyed('a1', { keepMs: day, keepId: true }))).rejects.toThrow('level 19');
  expect((await request('abort', { id: 'a1' })).errorMessage).toContain('level 19');
  expect(await add({ value: 'a', addId: 'a' }, { value: 'a', addId: 'a' })).toEqual([true, true]);
});

it('pages, cancels and deletes by key, state and age', async () => {
  await using world = await createWorld(1);
  const { add, request, runAll } = stepsOf(world);
  await add(...keyed('a1 b1', { keepMs: day }));
  await runAll();
  await world.clock.advance(10);
  const endedBeforeMs = world.clock.wallTimeMs();
  await add(...keyed('a2', { keepMs: day }));
  await runAll();
  await add(...keyed('a3 b2'), ...keyed('a4', { delayMs: day }), { value: 'none' });
  const { nextOffset: fromOffset = -1 } = await request('page', { key, limit: 3 });
  expect([await page(world, { key, fromOffset }), await page(world, { key, skip: 1 })]).toEqual(['a1', 'a3 a2 a1']);
  expect(await page(world, { states: maskOf('waiting') })).toBe('none b2 a3');
  expect((await request('cancel', { endedBeforeMs })).errorMessage).toContain('does not support endedBeforeMs');
  await request('cancel', { key, states: maskOf('waiting', 'delayed') });
  await request('delete', { key, state: 'completed', endedBeforeMs });
  await request('delete', { id: 'b1', states: maskOf('failed') });
  expect(await page(world)).toBe('none b2 a2 b1');
  await request('delete', { id: 'b1', states: maskOf('completed') });
  expect(await request('count')).toEqual({ totals: [2, 0, 0, 0, 1, 0] });
  expect(await request('count', { key })).toEqual({ totals: [0, 0, 0, 0, 1, 0] });
});

it('a fetch has jobs of one priority', async () => {
  await using world = await createWorld(1);
  const { add, startAll } = stepsOf(world);
  await add(...keyed('a b', { priority: 'low' }), ...keyed('c d', { priority: 'high' }));
  expect([await startAll(), await startAll()]).toEqual(['c d', 'a b']);
});

it('the runs of a serial schedule do not overlap, and other jobs of their key pass them', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, runAll } = stepsOf(world);
  const headers = { [jobHeaders.serial]: 'true', [jobHeaders.schedule]: 'nightly' };
  await add(...keyed('a1 a2 a3', { keyConcurrency: 5, headers }), ...keyed('a4', { keyConcurrency: 5 }));
  await fetchOne('first');
  world.failOver();
  expect(await runAll()).toBe('a4');
  await world.clock.until(world.lose('first', 'left'));
  expect(await runAll()).toBe('a1 a2 a3');
});
