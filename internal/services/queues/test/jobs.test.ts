import { encodeRecordBatch } from '@streambus/kafka';
import { MetadataError } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { accept, createWorld, gzip, type HeldJob, lockMs, reject, release, type World } from './world.ts';

const day = 86_400_000;
const kafkaClient = { reportsAttempts: false, maxAttempts: 0 };

async function fetchOne({ clock, fetch }: World, limits = {}): Promise<HeldJob> {
  const [job] = await clock.until(fetch('worker', 1, limits));
  if (job === undefined) throw new Error('no job is waiting');
  return job;
}

async function valuesFetched({ clock, fetch }: World): Promise<string[]> {
  return (await clock.until(fetch('worker', 100))).map(({ value }) => value);
}

/** Adds and finishes jobs, until the log has several segments more. */
async function churn(world: World): Promise<void> {
  for (let count = 0; count < 20; count++) {
    await world.clock.until(world.add([{ value: 'x'.repeat(500) }]));
    await world.clock.until((await fetchOne(world)).acknowledge(accept));
  }
  await world.clock.advance(3000);
  await world.clock.until(world.applyRetention());
}

describe('ids', () => {
  it('are taken while a job is delayed, waiting or active, and free once it has failed or is done', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    const isFree = async () => (await clock.until(world.add([{ value: 'a', id: 'ann', delayMs: 1000 }])))[0];
    expect([await isFree(), await isFree()]).toEqual([true, false]);
    for (const type of [reject, accept]) {
      await clock.advance(1000);
      world.failOver();
      expect(await isFree()).toBe(false);
      const job = await fetchOne(world);
      expect(await isFree()).toBe(false);
      await clock.until(job.acknowledge(type));
      expect(await isFree()).toBe(true);
    }
    expect(await clock.until(world.request('retry', { id: 'ann' }))).toMatchObject({ changed: 0, skipped: 1 });
  });

  it('name the job that failed last, also when all failed jobs are retried', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    for (const value of ['first', 'second', 'third']) {
      await clock.until(world.add([{ value, id: 'ann' }]));
      await clock.until((await fetchOne(world)).acknowledge(reject));
    }
    expect(await clock.until(world.request('retry', { state: 'failed' }))).toMatchObject({ changed: 1, skipped: 2 });
    const third = await fetchOne(world);
    await clock.until(third.acknowledge(accept));
    expect(await clock.until(world.request('retry', { state: 'failed' }))).toMatchObject({ changed: 0, skipped: 2 });
    await clock.until(world.request('retry', { id: 'ann' }));
    expect([third.value, ...(await valuesFetched(world))]).toEqual(['third', 'second']);
  });

  it('give a producer the same response when it repeats a batch for the next leader', async () => {
    await using world = await createWorld(1);
    const jobs = ['a', 'b', 'a'].map((id) => ({ value: id, id }));
    const send = () => world.clock.until(world.add(jobs, { producerId: 7, producerEpoch: 0, baseSequence: 0 }));
    expect(await send()).toEqual([true, true, false]);
    await world.clock.advance(2000);
    world.failOver();
    expect(await send()).toEqual([true, true, false]);
    expect(await valuesFetched(world)).toEqual(['a', 'b']);
  });

  it('give that response also if the next leader does not replay the batch', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    const jobs = ['a', 'b', 'a'].map((id) => ({ value: id, id }));
    const send = () => clock.until(world.add(jobs, { producerId: 7, producerEpoch: 0, baseSequence: 0 }));
    expect(await send()).toEqual([true, true, false]);
    for (const value of ['c', 'd']) {
      await clock.until(world.add([{ value }]));
      for (const job of await clock.until(world.fetch('worker', 5))) await clock.until(job.acknowledge(accept));
    }
    world.failOver();
    expect(await send()).toEqual([true, true, false]);
  });

  it.each([undefined, 0, 3000])(
    'let a job replace an active one, which finishes first and is not retried (failover after %s ms)',
    async (failoverMs) => {
      await using world = await createWorld(1);
      const { clock } = world;
      const replace = (value: string) => clock.until(world.add([{ value, id: 'ann', replace: true }]));
      await replace('old');
      await fetchOne(world);
      await replace('cancelled');
      expect(await clock.until(world.request('cancel', { id: 'ann' }))).toMatchObject({ changed: 1, skipped: 1 });
      for (const value of ['outdated', 'new']) expect(await replace(value)).toEqual([true]);
      await clock.until(world.add([{ value: 'other' }]));
      if (failoverMs !== undefined) await clock.advance(failoverMs).then(world.failOver);
      expect((await clock.until(world.fetch('another', 5))).map(({ value }) => value)).toEqual(['other']);
      const states = (await clock.until(world.list())).map(({ value, state }) => `${value} ${state}`);
      expect(states).toEqual(['old active', 'new waiting', 'other active']);
      await clock.until(world.lose('worker', 'left'));
      expect(await valuesFetched(world)).toEqual(['new']);
    },
  );
});

describe('cancel', () => {
  it('does not succeed while a job has a lease, also of the previous leader', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    const cancel = (id: string) => clock.until(world.request('cancel', { id }));
    await clock.until(world.add(['held', 'free'].map((id) => ({ value: id, id }))));
    await fetchOne(world);
    world.failOver();
    expect([await cancel('held'), await cancel('free')]).toMatchObject([{ skipped: 1 }, { changed: 1 }]);
    await clock.advance(lockMs + 100);
    expect(await cancel('held')).toMatchObject({ changed: 1 });
  });

  it('succeeds at once after the worker has left', async () => {
    await using world = await createWorld(1);
    await world.clock.until(world.add([{ value: 'a', id: 'a' }]));
    await fetchOne(world);
    await world.clock.until(world.lose('worker', 'left'));
    expect(await world.clock.until(world.request('cancel', { id: 'a' }))).toMatchObject({ changed: 1 });
  });

  it('reports an unknown outcome if the leader changes during its write', async () => {
    await using world = await createWorld(1);
    const { clock, partition } = world;
    await clock.until(world.add([{ value: 'a', id: 'a' }]));
    const { logEndOffset } = partition;
    const errors = ['a', 'b'].map((id) => world.request('cancel', { id }).catch(({ message }) => message));
    while (partition.logEndOffset === logEndOffset) await clock.advance(0);
    world.failOver();
    expect(await clock.until(Promise.all(errors))).toEqual([
      'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
      'NOT_LEADER_OR_FOLLOWER',
    ]);
    expect(await clock.until(world.list())).toEqual([]);
  });

  it('keeps workers away from a job while it is being stored', async () => {
    await using world = await createWorld(1);
    await world.clock.until(world.add([{ value: 'a', id: 'a' }]));
    const cancelled = world.request('cancel', { id: 'a' });
    await world.clock.settle();
    expect(await valuesFetched(world)).toEqual([]);
    expect(await world.clock.until(cancelled)).toMatchObject({ changed: 1 });
  });
});

describe('attempts', () => {
  it('are not used by failovers, stops and hand-backs, and a backoff survives them', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    await clock.until(world.add([{ value: 'a' }]));
    await fetchOne(world);
    world.failOver();
    await clock.until(world.lose('worker', 'left'));
    await clock.until((await fetchOne(world)).acknowledge(release, { isUnused: true }));
    const job = await fetchOne(world);
    expect(job).toMatchObject({ attempt: 1 });
    await clock.until(job.acknowledge(release, { longReleaseDelayMs: 300 * day, failure: 'HTTP 503' }));
    clock.setWallTime(clock.wallTimeMs() + 300 * day - 1000);
    world.failOver();
    expect(await clock.until(world.list())).toMatchObject([{ state: 'delayed', attempts: 1, error: 'HTTP 503' }]);
    await clock.advance(1000);
    expect(await fetchOne(world)).toMatchObject({ attempt: 2 });
  });

  it("end at the group's delivery limit for Kafka's clients", async () => {
    await using world = await createWorld(1);
    await world.clock.until(world.add([{ value: 'a' }]));
    for (let attempt = 1; attempt <= 3; attempt++)
      await world.clock.until((await fetchOne(world, kafkaClient)).acknowledge(release));
    expect(await world.clock.until(world.list())).toMatchObject([{ state: 'failed', attempts: 3 }]);
    expect(world.figures()).toMatchObject([{ counts: { failed: 1 }, outcomes: { retried: 2, failed: 1 } }]);
  });
});

describe('retention', () => {
  it('keeps a waiting job', async () => {
    await using world = await createWorld(1, { 'streambus.queue.paused': 'true' });
    await world.clock.until(world.add([{ value: 'a' }]));
    for (let count = 0; count < 20; count++) await world.clock.until(world.add([{ value: 'x'.repeat(500), id: 'x' }]));
    await world.clock.advance(3000);
    await world.clock.until(world.applyRetention());
    world.failOver();
    expect(await valuesFetched(world)).toEqual([]);
    world.configure('streambus.queue.paused', 'false');
    expect(await valuesFetched(world)).toEqual(['a', 'x'.repeat(500)]);
  });

  it('removes finished jobs after a failed and a delayed one, which keep their data, error and ref', async () => {
    await using world = await createWorld(1);
    const { clock, partition } = world;
    await clock.until(world.add([{ value: 'failed' }, { value: 'later', id: 'later', delayMs: day }]));
    await clock.until((await fetchOne(world)).acknowledge(reject, { failure: 'HTTP 503' }));
    const before = await clock.until(world.list());
    for (let round = 0; round < 2; round++) {
      await churn(world);
      world.failOver();
      expect(await clock.until(world.list())).toEqual(before);
      expect(partition.sizeBytes).toBeLessThan(6000);
    }
    await clock.until(world.request('retry', { id: '@0-0' }));
    expect(await fetchOne(world)).toMatchObject({
      value: 'failed',
      attempt: 1,
      headers: { 'streambus.job.ref': '@0-0' },
    });
    await clock.until(world.request('promote', { id: 'later' }));
    expect(await fetchOne(world)).toMatchObject({ value: 'later', headers: { 'streambus.job.id': 'later' } });
  });

  it('moves a job whose header name and error exceed the strings of the protocol', async () => {
    await using world = await createWorld(1);
    const { clock } = world;
    const headers = { ['k'.repeat(40_000)]: 'v' };
    await clock.until(world.add([{ value: 'failed', headers }]));
    const failure = JSON.stringify({ message: 'long', stack: '\0'.repeat(5456) });
    await clock.until((await fetchOne(world)).acknowledge(reject, { failure }));
    await clock.until(world.add([{ value: 'x'.repeat(200_000) }]));
    await clock.until((await fetchOne(world)).acknowledge(accept));
    await churn(world);
    expect(world.partition.earliestOffset).toBeGreaterThan(0);
    await clock.until(world.request('retry', { id: '@0-0' }));
    expect(await fetchOne(world)).toMatchObject({ value: 'failed', headers });
  });

  it('removes a failed job after its own retention', async () => {
    await using world = await createWorld(1, { 'streambus.queue.failed.retention.ms': '10000' });
    await world.clock.until(world.add([{ value: 'a' }, { value: 'b' }]));
    await world.clock.until((await fetchOne(world)).acknowledge(reject));
    await world.clock.advance(9000);
    expect(await world.clock.until(world.list())).toHaveLength(2);
    await world.clock.advance(2100);
    expect(await world.clock.until(world.list())).toMatchObject([{ value: 'b' }]);
  });

  it('keeps a failed job until the controller confirms its retention', async () => {
    const setting = 'streambus.queue.failed.retention.ms';
    await using world = await createWorld(1, { [setting]: '10000' });
    const { clock, controller } = world;
    await clock.until(world.add([{ value: 'a' }]));
    await clock.until((await fetchOne(world)).acknowledge(reject));
    const current = structuredClone(await controller.read());
    controller.read = () => Promise.reject(new MetadataError('METADATA_TIMEOUT', 'no controller is reachable'));
    await clock.advance(12_000);
    expect(await clock.until(world.list())).toHaveLength(1);
    current.topics.get('jobs')?.configs.set(setting, '20000');
    controller.read = async () => current;
    await clock.advance(3000);
    expect(await clock.until(world.list())).toHaveLength(1);
    await clock.advance(7000);
    expect(await clock.until(world.list())).toEqual([]);
  });

  it('does not apply to DeleteRecords, which frees the ids and is logged', async () => {
    await using world = await createWorld(1);
    await world.clock.until(world.add(['a', 'b'].map((id) => ({ value: id, id }))));
    await world.clock.until(world.partition.deleteRecordsBefore(1));
    expect(await valuesFetched(world)).toEqual(['b']);
    expect(world.logger.lines).toMatchObject([{ level: 'warn', fields: { jobs: 1 } }]);
    world.failOver();
    expect(await world.clock.until(world.add(['a', 'b'].map((id) => ({ value: id, id }))))).toEqual([true, false]);
  });
});

it('runs the jobs of a transaction when it commits, and other jobs meanwhile', async () => {
  await using world = await createWorld(1);
  const { clock, partition } = world;
  for (const producerId of [1, 2]) {
    const options = { producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true };
    await clock.until(world.add([{ value: `of ${producerId}`, id: 'same' }], options));
  }
  await churn(world);
  world.failOver();
  for (const producerId of [1, 2])
    partition.endTransaction({ producerId, producerEpoch: 0, coordinatorEpoch: 0, committed: producerId === 2 });
  await clock.advance(100);
  expect(await valuesFetched(world)).toEqual(['of 2']);
});

it('keeps to the rate limit across a failover, and does not count jobs that come back unused', async () => {
  await using world = await createWorld(1, { 'streambus.queue.rate.max': '2', 'streambus.queue.rate.ms': '10000' });
  await world.clock.until(world.add(['a', 'b', 'c', 'd', 'e'].map((value) => ({ value }))));
  await world.clock.until((await fetchOne(world)).acknowledge(release, { isUnused: true }));
  for (const job of await world.clock.until(world.fetch('worker', 5))) await world.clock.until(job.acknowledge(accept));
  await world.clock.advance(5000);
  world.failOver();
  expect(await valuesFetched(world)).toEqual([]);
  await world.clock.advance(5100);
  expect(await valuesFetched(world)).toEqual(['c', 'd']);
});

it('accepts duplicates, replacements and repeated batches while it is full', async () => {
  await using world = await createWorld(1, { 'streambus.queue.max.jobs': '2' });
  const add = (...parameters: Parameters<World['add']>) => world.clock.until(world.add(...parameters));
  const jobs = [{ value: 'a', id: 'a' }, { value: 'b' }];
  await expect(add([...jobs, { value: 'c' }])).rejects.toThrow('is full');
  for (let sent = 0; sent < 2; sent++)
    expect(await add(jobs, { producerId: 7, producerEpoch: 0, baseSequence: 0 })).toEqual([true, true]);
  expect(await add([{ value: 'again', id: 'a' }])).toEqual([false]);
  expect(await add([{ value: 'new', id: 'a', replace: true }])).toEqual([true]);
  await expect(add([{ value: 'c', id: 'c', replace: true }])).rejects.toThrow('is full: it has 2');
  expect(await valuesFetched(world)).toEqual(['b', 'new']);
});

it.each([
  ['the queue', { 'streambus.queue.max.jobs': '1' }, {}],
  ['the budget of the broker', {}, { jobBytes: 1000 }],
])('takes the batch of a broker, whatever its size, until %s is full', async (_title, configs, options) => {
  await using world = await createWorld(1, configs, options);
  const { clock } = world;
  const jobs = [{ value: 'a' }, { value: 'b' }];
  expect(await clock.until(world.admitFromBroker(jobs))).toBeUndefined();
  await clock.until(world.add([{ value: 'c' }]));
  await clock.advance(3000);
  expect(await clock.until(world.admitFromBroker(jobs))).toBe('POLICY_VIOLATION');
});

describe('a job that is huge without compression', () => {
  const value = 'x'.repeat(16 * 1024 * 1024);

  it('is refused', async () => {
    await using world = await createWorld(1);
    const adding = world.clock.until(world.add([{ value }], { codec: gzip }));
    await expect(adding).rejects.toThrow('bytes without compression; the limit is 16777216');
  });

  it('is not moved if the topic already has it', async () => {
    await using world = await createWorld(1);
    const { clock, partition } = world;
    const delayed = [{ key: 'streambus.delay-ms', value: String(day) }];
    for (const headers of [delayed, [], []]) {
      const batch = await partition.inspect(encodeRecordBatch([{ value, headers }], { codec: gzip }));
      expect(partition.append(batch)).toMatchObject({ kind: 'appended' });
    }
    await clock.until(partition.whenAcknowledged(3));
    expect(await clock.until(world.request('cancel', { state: 'waiting' }))).toMatchObject({ changed: 2 });
    await churn(world);
    expect(partition.sizeBytes).toBeLessThan(value.length);
  });
});

describe('the headers of a job', () => {
  const empty = (length: number) => Array.from({ length }, () => ({ key: '', value: null }));

  it('are limited in number', async () => {
    await using world = await createWorld(1);
    const add = (length: number) => {
      const headers = Object.fromEntries(Array.from({ length }, (_, index) => [`h${index}`, '']));
      return world.clock.until(world.add([{ value: 'a', headers }]));
    };
    expect(await add(1000)).toEqual([true]);
    await expect(add(1001)).rejects.toThrow('the job has 1001 headers; the limit is 1000');
  });

  it.each([
    ['empty', empty(999)],
    ['not ASCII', [{ key: '€'.repeat(3000), value: null }]],
  ])('do not make it move again and again if they are %s', async (_, more) => {
    await using world = await createWorld(1);
    const { clock, partition } = world;
    const headers = [{ key: 'streambus.delay-ms', value: String(day) }, ...more];
    partition.append(await partition.inspect(encodeRecordBatch([{ value: 'later', headers }])));
    await churn(world);
    await churn(world);
    expect(partition.earliestOffset).toBeGreaterThan(0);
    const { logEndOffset } = partition;
    await clock.advance(1000);
    expect(partition.logEndOffset).toBe(logEndOffset);
  });
});

it('works again after its disk was full', async () => {
  await using world = await createWorld(1);
  await world.clock.until(world.add([{ value: 'a' }]));
  const job = await fetchOne(world);
  world.disk.failNext({ operation: 'write', code: 'DISK_FULL' });
  await expect(world.clock.until(job.acknowledge(accept))).rejects.toThrow();
  await world.clock.advance(20_000);
  await world.clock.until(world.lose('worker', 'left'));
  expect(await fetchOne(world)).toMatchObject({ value: 'a', attempt: 1 });
});

it.each([
  { 'streambus.delivery-id': '0-42', 'streambus.delayed-by': 'User:ann' },
  { 'streambus.delay-reason': 'backoff' },
  { 'streambus.destination': '7' },
])('runs a job with the headers %j, which ask for no delay', async (headers) => {
  await using world = await createWorld(1);
  await world.clock.until(world.add([{ value: 'a', headers }]));
  expect(await fetchOne(world)).toMatchObject({ value: 'a', headers });
});

it.each([
  [{ 'streambus.job.id': '' }, 'has 0 bytes; it must have 1 to 255'],
  [{ 'streambus.job.id': '@0-1' }, 'must not begin with @'],
  [{ 'streambus.job.replace': 'yes' }, 'is "yes"; it must be true or false'],
  [{ 'streambus.delay-ms': 'soon' }, 'is "soon"; it must be a decimal number'],
  [{ 'streambus.delay-ms': String(400 * day) }, 'streambus.delay.max.ms of the topic allows'],
  [{ 'streambus.deliver-at': '1900000000' }, 'looks like seconds'],
  [{ 'streambus.delay': '1000' }, 'must be one of streambus.delay-ms'],
  [{ 'streambus.delay-sec': '60' }, '"streambus.delay-sec" is unknown'],
  [{ 'streambus.deliverAt': '2030-01-01' }, '"streambus.deliverAt" is unknown'],
  [{ 'streambus.deduplicate': 'a' }, 'use streambus.job.id'],
  [{ padding: 'x'.repeat(100) }, 'bytes, and streambus.queue.max.bytes allows 100 for the queue jobs'],
])('refuses a job with the headers %j', async (headers, reason) => {
  await using world = await createWorld(1, { 'streambus.queue.max.bytes': '100' });
  await expect(world.clock.until(world.add([{ value: 'a', headers }]))).rejects.toThrow(reason);
});
