import { batchIsControl, decodeRecords, jobHolds, jobLimits, nextBatch } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { day, disruptions, type FeatureJob, stepsOf } from './steps.ts';
import { accept, createWorld, lockMs, reject, release, renew, type World } from './world.ts';

const bytes = (text: string): Buffer => Buffer.from(text);

async function complete(world: World, job: FeatureJob, result?: string): Promise<void> {
  const { add, acknowledge, fetchOne } = stepsOf(world);
  await add(job);
  await acknowledge(await fetchOne(), accept, { output: result === undefined ? null : bytes(result) });
}

async function completedValues(world: World): Promise<string[]> {
  return (await stepsOf(world).show('list', { state: 'completed' })).map(({ value }) => value);
}

/** The versions of the control records in the log. */
async function versionsOf({ clock, partition }: World): Promise<Set<number | undefined>> {
  const versions = new Set<number | undefined>();
  const { chunks } = await clock.until(
    Promise.resolve(partition.read({ fromOffset: 0, maxBytes: 1e6, minOneBatch: true })),
  );
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) {
      const batch = chunk.subarray(at, nextBatch(chunk, at));
      if (batchIsControl(batch)) for (const { value } of decodeRecords(batch)) versions.add(value?.[1]);
    }
  return versions;
}

describe.each(disruptions)('after %s', (_name, disrupt) => {
  it('a completed job has its result, never runs again, and stays for keepMs', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get, request, startAll } = stepsOf(world);
    await add({ value: 'report', id: 'a', keepMs: 60_000 });
    await acknowledge(await fetchOne('first'), release, { failure: 'timeout' });
    const job = await fetchOne('second');
    await acknowledge(job, renew, { output: bytes('1') });
    const completedMs = world.clock.wallTimeMs();
    await acknowledge(job, accept, { output: bytes('{"url":1}') });
    await disrupt(world);
    const facts = { state: 'completed', output: '{"url":1}', attempts: 1, worker: 'second', timeMs: completedMs };
    expect(await get('a')).toMatchObject({ ...facts, error: undefined });
    expect(await request('describe')).toMatchObject({ keptJobs: 1, bytes: 0 });
    expect(await startAll()).toBe('');
    await world.clock.advance(completedMs + 59_900 - world.clock.wallTimeMs());
    expect(await get('a')).toBeDefined();
    await world.clock.advance(100);
    expect(await get('a')).toBeUndefined();
    await world.clock.advance(1100);
    expect(await request('describe')).toMatchObject({ keptJobs: 0 });
  });

  it('the id of a completed job is free, and its next job has removed it', async () => {
    await using world = await createWorld(1);
    const { add, get, runAll } = stepsOf(world);
    await complete(world, { value: 'old', id: 'a', keepMs: day });
    await complete(world, { value: 'other', id: 'b', keepMs: day });
    await disrupt(world);
    expect(await add({ value: 'new', id: 'a' })).toEqual([true]);
    expect(await runAll()).toBe('new');
    await disrupt(world);
    expect([await get('a'), await completedValues(world)]).toEqual([undefined, ['other']]);
  });

  it('a failure that a later job has superseded is only listed', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get, show, request, runAll } = stepsOf(world);
    for (const id of ['a', 'b']) {
      await add({ value: `old ${id}`, id });
      await acknowledge(await fetchOne(), reject);
    }
    await disrupt(world);
    await complete(world, { value: 'new a', id: 'a', replace: true });
    await disrupt(world);
    expect([await get('a'), (await get('b'))?.state]).toEqual([undefined, 'failed']);
    expect(await show('list', { state: 'failed' })).toMatchObject([{ isSuperseded: true }, { isSuperseded: false }]);
    expect(await request('retry', { state: 'failed' })).toMatchObject({ changed: 1, skipped: 1 });
    expect(await runAll()).toBe('old b');
  });

  it('a later job that is cancelled supersedes no failure', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get, request } = stepsOf(world);
    await add({ value: 'old', id: 'a' });
    await acknowledge(await fetchOne(), reject);
    await add({ value: 'new', id: 'a', delayMs: day });
    await disrupt(world);
    await request('cancel', { id: 'a' });
    await disrupt(world);
    expect(await get('a')).toMatchObject({ value: 'old', state: 'failed' });
    expect(await request('retry', { state: 'failed' })).toMatchObject({ changed: 1 });
  });

  it('every action by id takes the job that get shows', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get, show, request, runAll } = stepsOf(world);
    await add({ value: 'old', id: 'a', key: 'tenant' });
    await acknowledge(await fetchOne(), reject);
    await complete(world, { value: 'new', id: 'a', keepMs: day }, '1');
    await disrupt(world);
    expect(await request('retry', { id: 'a' })).toMatchObject({ changed: 0 });
    expect(await request('delete', { id: 'a' })).toMatchObject({ changed: 1 });
    expect([await get('a'), await show('list', { state: 'failed' })]).toMatchObject([undefined, [{ value: 'old' }]]);

    await complete(world, { value: 'newer', id: 'a', keepMs: day }, '2');
    expect(await request('retry', { id: '@0-0' })).toMatchObject({ changed: 1 });
    await disrupt(world);
    expect(await get('a')).toMatchObject({ value: 'old', state: 'waiting' });
    expect([await runAll(), await get('a')]).toEqual(['old', undefined]);
  });

  it('every later attempt gets the last progress, and a replacement none', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get, show, request } = stepsOf(world);
    await add({ value: 'export', id: 'a', key: 'tenant' });
    const first = await fetchOne();
    for (const page of ['1', '2']) await acknowledge(first, renew, { output: bytes(page), attempt: 1 });
    await world.clock.advance(lockMs + 100);
    await disrupt(world);
    await world.clock.advance(lockMs);
    const second = await fetchOne();
    expect([first.hasProgress, second.hasProgress]).toEqual([false, true]);
    expect(await show('get', { fromOffset: second.offset })).toMatchObject([{ output: '2', crashes: 1 }]);
    await acknowledge(second, reject);
    await disrupt(world);
    await request('retry', { id: 'a' });
    expect(await get('a')).toMatchObject({ state: 'waiting', output: '2' });
    await add({ value: 'export', id: 'a', replace: true });
    expect([(await fetchOne()).hasProgress, (await get('a'))?.output]).toEqual([false, undefined]);
  });
});

it('get shows the replacement of an active job, also if its transaction has stored it before that job', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, get, request } = stepsOf(world);
  const producer = { producerId: 1, producerEpoch: 0 };
  const options = { ...producer, baseSequence: 0, isTransactional: true };
  await world.clock.until(world.add([{ value: 'new', id: 'a', replace: true }], options));
  await add({ value: 'old', id: 'a' });
  await fetchOne();
  world.partition.endTransaction({ ...producer, coordinatorEpoch: 0, committed: true });
  await world.clock.advance(100);
  expect(await request('describe')).toMatchObject({ counts: [1, 1, 0, 0, 0] });
  expect(await get('a')).toMatchObject({ value: 'new', state: 'waiting' });
  world.failOver();
  expect(await get('a')).toMatchObject({ value: 'new', state: 'waiting' });
});

describe('progress', () => {
  it('of an attempt that has ended is refused', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get } = stepsOf(world);
    await add({ value: 'export', id: 'a' });
    const job = await fetchOne();
    await acknowledge(job, renew, { output: bytes('1'), attempt: 1 });
    await acknowledge(job, release);
    const late = () => acknowledge(job, renew, { output: bytes('late'), attempt: 1 });
    expect(await late()).toBe('INVALID_RECORD_STATE');
    await fetchOne();
    expect([await late(), (await get('a'))?.output]).toEqual(['INVALID_RECORD_STATE', '1']);
  });

  it('leaves the lease to its worker across a failover, also of a job that was replaced', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, startAll, get } = stepsOf(world);
    await add({ value: 'old', id: 'a' });
    const job = await fetchOne();
    await add({ value: 'new', id: 'a', replace: true });
    await acknowledge(job, renew, { output: bytes('1') });
    world.failOver();
    expect([await startAll(), await get('a')]).toMatchObject(['', { value: 'new', output: undefined }]);
    await world.clock.advance(lockMs + 100);
    expect(await startAll()).toBe('new');
  });
});

describe('a result', () => {
  it('that cannot be stored completes the job without one, and says why', async () => {
    await using world = await createWorld(1);
    const { add, fetchOne, acknowledge, get } = stepsOf(world);
    const largest = 'x'.repeat(jobLimits.resultBytes);
    await complete(world, { value: '', id: 'largest', keepMs: day }, largest);
    await complete(world, { value: '', id: 'larger', keepMs: day }, `${largest}x`);
    await add({ value: '', id: 'circular', keepMs: day });
    await acknowledge(await fetchOne(), accept, { failure: 'not JSON' });
    expect([await get('largest'), await get('larger'), await get('circular')]).toMatchObject([
      { state: 'completed', output: largest, error: undefined },
      { state: 'completed', output: undefined, error: 'the result has 65537 bytes; the limit is 65536' },
      { state: 'completed', output: undefined, error: 'not JSON' },
    ]);
  });

  it('is that of the first acceptance, which may be repeated', async () => {
    await using world = await createWorld(1);
    const { add, fetch, acknowledge, show } = stepsOf(world);
    await add(...['a', 'b', 'c'].map((value) => ({ value, keepMs: day })));
    const jobs = await fetch();
    const accepted = jobs.map((job) =>
      job.acknowledge(accept, { output: job.value === 'b' ? null : bytes(job.value) }),
    );
    await world.clock.until(Promise.all(accepted));
    for (const job of jobs) expect(await acknowledge(job, accept, { output: bytes('again') })).toBeUndefined();
    expect((await show('list', { state: 'completed' })).map(({ output }) => output)).toEqual(['a', undefined, 'c']);
  });
});

describe('completed jobs', () => {
  it('are searched, and cleared without touching others', async () => {
    await using world = await createWorld(1);
    const { add, show, request, runAll } = stepsOf(world);
    for (const value of ['a', 'b', 'c']) await complete(world, { value, keepMs: day }, `"to ${value}@shop"`);
    await add({ value: 'waiting' });
    expect(await show('search', { state: 'completed', text: 'B@SHOP' })).toMatchObject([{ value: 'b' }]);
    expect(await request('delete', { state: 'completed' })).toMatchObject({ changed: 3 });
    expect([await completedValues(world), await runAll()]).toEqual([[], 'waiting']);
  });

  it('are hidden from older clients', async () => {
    await using world = await createWorld(1);
    const { request } = stepsOf(world);
    await complete(world, { value: 'a', id: 'a', keepMs: day });
    for (const id of ['a', '@0-0']) {
      expect(await request('get', { id, showsCompleted: false })).toEqual({ jobs: [] });
      expect(await request('delete', { id, showsCompleted: false })).toMatchObject({ changed: 0 });
    }
    expect(await request('describe')).toMatchObject({ counts: [0, 0, 0, 0, 1], keptJobs: 1 });
  });

  it.each([
    ['streambus.queue.completed.max.jobs', '2'],
    ['streambus.queue.completed.max.bytes', '2500'],
  ])('never fill a queue, and those nearest expiry go at %s', async (setting, limit) => {
    await using world = await createWorld(1, { [setting]: limit, 'streambus.queue.max.jobs': '1' });
    for (const days of [3, 1, 4, 2]) await complete(world, { value: `${days}`, keepMs: days * day }, 'x'.repeat(1000));
    await world.clock.advance(1100);
    expect(await completedValues(world)).toEqual(['3', '4']);
    expect(world.figures()).toMatchObject([{ kept: 2, evicted: 2, outcomes: { completed: 4 } }]);
  });

  it('stay until the controller confirms their limit', async () => {
    await using world = await createWorld(1, { 'streambus.queue.completed.max.jobs': '0' });
    world.controller.read = () => new Promise(() => {});
    await complete(world, { value: 'a', keepMs: day });
    await world.clock.advance(3000);
    expect(await completedValues(world)).toEqual(['a']);
  });
});

describe('the log', () => {
  it('keeps version 0 until a job needs more', async () => {
    await using world = await createWorld(1, {}, { segmentBytes: 1e6 });
    const { add, fetchOne, acknowledge } = stepsOf(world);
    await add({ value: 'plain' });
    await acknowledge(await fetchOne(), release, { releaseDelayMs: 10, holds: jobHolds.key });
    await world.clock.advance(100);
    await acknowledge(await fetchOne(), accept, { output: bytes('not kept') });
    expect(await versionsOf(world)).toEqual(new Set([0]));
    await complete(world, { value: 'kept', keepMs: day });
    expect(await versionsOf(world)).toEqual(new Set([0, 1]));
  });

  it('gets nothing that an older broker cannot read below level 16', async () => {
    await using world = await createWorld(1, {}, { segmentBytes: 1e6, level: 15 });
    const { add, fetchOne, acknowledge } = stepsOf(world);
    for (const options of [{ keepMs: 1 }, { key: 'a' }, { priority: 'high' }])
      await expect(add({ value: '', ...options })).rejects.toThrow('need metadata level 16');
    await add({ value: 'plain' });
    const job = await fetchOne();
    expect(await acknowledge(job, renew, { output: bytes('1') })).toBe('INVALID_RECORD_STATE');
    await acknowledge(job, release, { releaseDelayMs: 1000, holds: jobHolds.queue });
    expect(await versionsOf(world)).toEqual(new Set([0]));
  });
});

it.each([
  [{ keepMs: 367 * day }, 'streambus.job.keep.ms is "31708800000"; it must be an integer from 0 to 31622400000'],
  [{ keepMs: -1 }, 'streambus.job.keep.ms is "-1"'],
  [{ key: '' }, 'streambus.job.key has 0 bytes; it must have 1 to 255'],
  [{ key: 'ä'.repeat(128) }, 'streambus.job.key has 256 bytes'],
  [{ key: 'a', keyConcurrency: 0 }, 'it must be an integer from 1 to 10000'],
  [{ key: 'a', keyConcurrency: 10_001 }, 'it must be an integer from 1 to 10000'],
  [{ keyConcurrency: 2 }, 'needs the header streambus.job.key'],
  [{ priority: '1' }, 'streambus.job.priority is "1"; it must be one of high, normal, low'],
])('refuses a job with %j', async (options, message) => {
  await using world = await createWorld(1);
  await expect(stepsOf(world).add({ value: '', ...options })).rejects.toThrow(message);
});

it('finds a failed job by the cause of its error', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, acknowledge, show } = stepsOf(world);
  await add({ value: 'a' });
  const stack = 'at deliver\nCaused by: Error: connect ECONNREFUSED';
  await acknowledge(await fetchOne(), reject, { failure: JSON.stringify({ message: 'fetch failed', stack }) });
  expect([await show('search', { text: 'econnrefused' }), await show('search', { text: 'deliver' })]).toMatchObject([
    [{ value: 'a' }],
    [],
  ]);
});
