import { jobHeaders, jobLeaseHeader } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { day, keyed, stepsOf } from './steps.ts';
import { accept, createWorld, lockMs, release, renew, type World } from './world.ts';

async function statesOf(world: World): Promise<string[]> {
  return (await world.clock.until(world.list())).map(({ state }) => state);
}

async function acknowledge(world: World, offset: number, type: number): Promise<string | undefined> {
  const share = await world.clock.until(world.share());
  const one = { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [type] };
  const error = share.deliveries.acknowledge('worker', [one], world.clock.monotonicMs());
  await world.clock.until(share.changed());
  return error;
}

it('a new leader honors leases, shows their worker, and takes back those that the worker does not claim', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  await clock.until(world.add([{ value: 'received', id: 'a' }, { value: 'never received' }]));
  const startedMs = clock.wallTimeMs();
  await clock.until(world.fetch('worker', 2, { clientId: 'mailer 1' }));
  await clock.advance(lockMs - 1000);
  world.failOver();
  await clock.advance(lockMs - 1000);
  expect(await clock.until(world.fetch('other', 2))).toEqual([]);
  const { key, value } = (await clock.until(world.request('get', { id: 'a' }))).jobs?.[0]?.headers.at(-1) ?? {};
  const [time, ...name] = String(value).split(' ');
  expect([key, name.join(' ')]).toEqual([jobLeaseHeader, 'mailer 1']);
  expect(Number(time) - startedMs).toBeLessThan(50);

  (await world.share()).claim?.('worker', [0], clock.monotonicMs());
  await clock.advance(lockMs - 1000);
  expect(await statesOf(world)).toEqual(['active', 'waiting']);
  // The second result is repeated after a lost response.
  expect([await acknowledge(world, 0, accept), await acknowledge(world, 0, accept)]).toEqual([undefined, undefined]);
  expect(await acknowledge(world, 1, accept)).toBe('INVALID_RECORD_STATE');
});

it('a job returns 5 s and a growing delay after each crash, and fails at maxCrashes, across failovers', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  await clock.until(world.add([{ value: 'poison', id: 'a' }]));
  const crash = async (): Promise<void> => {
    expect(await clock.until(world.fetch('worker', 1))).toMatchObject([{ attempt: 1 }]);
    await clock.until(world.lose('worker', 'crashed'));
    await clock.advance(4900);
    expect(await statesOf(world)).toEqual(['active']);
    await clock.advance(200);
  };
  for (const longestMs of [5000, 60_000]) {
    await crash();
    world.failOver();
    await clock.advance(longestMs / 5 - 300);
    expect(await statesOf(world)).toEqual(['delayed']);
    await clock.advance(longestMs);
  }
  await crash();
  const error = expect.stringContaining('in 3 of its runs');
  expect(await clock.until(world.list())).toMatchObject([{ state: 'failed', attempts: 0, error }]);
  await clock.until(world.request('retry', { id: 'a' }));
  await crash();
  expect(await statesOf(world)).toEqual(['delayed']);
});

it('a crash of a worker that isolates fails a job only while it runs alone, across failovers', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  await clock.until(world.add([{ value: 'suspect' }]));
  const [alone, ended] = [{ runsAlone: true }, { endsIsolation: true }];
  const states: string[] = [];
  for (const reports of [[], [], [], [alone, ended, alone], ['failover'], [alone]] as const) {
    const [job] = await clock.until(world.fetch('worker', 1, { isolates: true }));
    for (const report of reports) {
      if (report === 'failover') world.failOver();
      else await clock.until(Promise.resolve(job?.acknowledge(renew, report)));
    }
    await statesOf(world);
    await clock.advance(lockMs + 500);
    states.push(...(await statesOf(world)));
    await clock.advance(10 * lockMs);
  }
  expect(states).toEqual(['waiting', 'waiting', 'delayed', 'delayed', 'delayed', 'failed']);
});

it('a worker that has begun to close causes no crash', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  await clock.until(world.add([{ value: 'closing' }, { value: 'crashed' }]));
  const [job] = await clock.until(world.fetch('worker', 2, { maxCrashes: 1 }));
  await clock.until(Promise.resolve(job?.acknowledge(renew, { isClosing: true })));
  await clock.advance(lockMs + 100);
  expect(await statesOf(world)).toEqual(['waiting', 'failed']);
});

it('confirms no late result of a job that has failed, however often it was moved since', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  const finishOthers = async (): Promise<void> => {
    await clock.until(world.add([{ value: 'x'.repeat(5000) }]));
    for (const job of await clock.until(world.fetch('other', 1))) await clock.until(job.acknowledge(accept));
    await clock.advance(3000);
  };
  await clock.until(world.add([{ value: 'late', id: 'a' }]));
  const offsets: number[] = [];
  for (let moves = 0; moves < 2; moves++) {
    await clock.until(world.request('retry', { id: 'a' }));
    offsets.push(...(await clock.until(world.fetch('worker', 1, { maxCrashes: 1 }))).map(({ offset }) => offset));
    await clock.advance(lockMs + 100);
    await finishOthers();
  }
  expect(new Set(offsets).size).toBe(2);
  for (const failsOver of [false, true]) {
    if (failsOver) world.failOver();
    for (const offset of offsets) expect(await acknowledge(world, offset, accept)).toBe('INVALID_RECORD_STATE');
  }
});

it('the time in which its broker was frozen is no crash of a worker', async () => {
  await using world = await createWorld(1);
  const { clock } = world;
  await clock.until(world.add([{ value: 'done' }, { value: 'crashed' }]));
  await clock.until(world.fetch('worker', 2, { maxCrashes: 1 }));
  world.freeze(2 * lockMs);
  await clock.advance(2 * lockMs + 2000);
  expect(await acknowledge(world, 0, accept)).toBeUndefined();
  await clock.advance(lockMs);
  expect(await statesOf(world)).toEqual(['failed']);
});

it.each([
  [3, ['bad good other', 'bad good other', 'bad', 'good', 'other']],
  [1, ['bad good other', 'bad', 'good', 'other']],
])(
  'a job with %i attempts fails alone if a worker of another client keeps leaving at it',
  async (attempts, fetches) => {
    await using world = await createWorld(1);
    const { clock } = world;
    const headers = { [jobHeaders.attempts]: `${attempts}` };
    await clock.until(world.add(['bad', 'good', 'other'].map((value) => ({ value, headers }))));
    const seen: string[] = [];
    while (seen.length < fetches.length) {
      const jobs = await clock.until(world.fetch('python', 10, { reportsAttempts: false, maxAttempts: 0 }));
      seen.push(jobs.map(({ value }) => value).join(' '));
      for (const job of jobs) {
        if (job.value === 'bad') break;
        await clock.until(job.acknowledge(accept));
      }
      await clock.until(world.lose('python', 'left'));
    }
    expect(seen).toEqual(fetches);
    const error = 'the worker closed without acknowledging the job';
    expect(await clock.until(world.list())).toMatchObject([{ value: 'bad', state: 'failed', error }]);
  },
);

it.each([0, day])(
  'confirms a late result only to the worker that has completed the job, with keepMs %i',
  async (keepMs) => {
    await using world = await createWorld(1);
    const { add, fetch, fetchOne, request, acknowledge: send } = stepsOf(world);
    await add(...['cancelled', 'done elsewhere', 'done here'].map((id) => ({ value: id, id, keepMs })));
    const late = await fetch(3);
    await world.clock.advance(lockMs + 10_000);
    await request('cancel', { id: 'cancelled' });
    const again = await fetch(2, 'other');
    const byValue = (value: string) => again.filter((job) => job.value === value);
    for (const job of byValue('done elsewhere')) await send(job, accept);
    for (const job of byValue('done here')) await send(job, release, { isUnused: true });
    await send(await fetchOne(), accept);
    const errors = [];
    for (const job of late) errors.push(await send(job, accept));
    expect(errors).toEqual(['INVALID_RECORD_STATE', 'INVALID_RECORD_STATE', undefined]);
  },
);

it.each([
  ['hands it back', 0, false, 10],
  ['is killed', 0, false, 10],
  ['hands it back', 80_000, false, undefined],
  ['hands it back', 0, true, undefined],
  ['has only prefetched it', 0, false, undefined],
] as const)(
  'a closing worker that %s after %i ms, with progress %s, fails a job in run %s',
  async (end, runMs, saves, last) => {
    await using world = await createWorld(1);
    const { add, get, acknowledge: send } = stepsOf(world);
    await add(...keyed('a1 a2'));
    const errors: (string | undefined)[] = [];
    while (errors.length < 12) {
      const [job] = await world.clock.until(world.fetch('worker', 1, { maxCrashes: 1 }));
      if (job?.value !== 'a1') break;
      for (let ms = 0; ms < runMs; ms += 20_000) {
        await world.clock.advance(20_000);
        await send(job, renew);
      }
      await send(job, renew, { isClosing: true, ...(saves && { output: Buffer.from('1') }) });
      if (end === 'is killed') await world.clock.advance(lockMs + 100);
      else await send(job, release, { isUnused: true, attempt: end === 'hands it back' ? 1 : 0 });
      errors.push((await get('a1'))?.error?.split(' workers in a row')[0]);
    }
    const counted = [undefined, undefined, '3', '4', '5', '6', '7', '8', '9', '10'];
    expect(errors).toEqual(last === undefined ? Array(12).fill(undefined) : counted);
    expect(await get('a1')).toMatchObject({ state: last === undefined ? 'waiting' : 'failed', attempts: 0 });
    expect(await get('a2')).toMatchObject({ state: last === undefined ? 'waiting' : 'active' });
  },
);

it('measures the log behind a job that hangs, and names the job once', async () => {
  await using world = await createWorld(1);
  const { add, fetchOne, runAll, acknowledge: send } = stepsOf(world);
  await add({ value: '', id: 'hangs' });
  const job = await fetchOne();
  await add(...Array.from({ length: 10 }, () => ({ value: 'x'.repeat(1000) })));
  await runAll();
  for (let ms = 0; ms < 3_700_000; ms += 25_000) {
    await world.clock.advance(25_000);
    await send(job, renew);
  }
  const [{ pinnedBytes, oldestActiveMs } = {}] = world.figures();
  expect(pinnedBytes).toBeGreaterThan(10_000);
  expect(oldestActiveMs).toBeGreaterThan(3_700_000);
  const warnings = world.logger.lines.filter(({ level }) => level === 'warn');
  expect(warnings).toMatchObject([{ message: expect.stringContaining('handlerTimeoutMs'), fields: { job: 'hangs' } }]);
  await send(job, accept);
  expect(world.figures()).toMatchObject([{ pinnedBytes: 0, oldestActiveMs: 0 }]);
});
