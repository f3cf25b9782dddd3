import { resumeSendingMissed, scheduleActions, scheduleValue } from '@streambus/broker-api';
import { decodeMessage, delaysTopicName, encodeMessage, encodeRecordBatch, errorCodes } from '@streambus/kafka';
import { isFull, seedRange } from '@streambus/runtime/seeds';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { manageSchedulesApi } from '../src/manage-schedules.ts';
import { QueueLog } from '../src/queue/queue-log.ts';
import { decodeStoredRecord, scheduleRecord } from '../src/records/stored-records.ts';
import { findShortage } from '../src/schedules/capacity.ts';
import { createWorld } from './world.ts';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const seeds = seedRange(1, 50);
const signal = new AbortController().signal;
const encoder = new TextEncoder();

type World = Awaited<ReturnType<typeof createWorld>>;

function ask({ clock, delays }: World, action: (typeof scheduleActions)[number], changes: object = {}, client = '') {
  const request = {
    action: scheduleActions.indexOf(action),
    name: 'report',
    topic: 'jobs',
    partition: -1,
    cron: '*/10 * * * *',
    timeZone: 'UTC',
    key: null,
    value: encoder.encode('report'),
    sendsMissed: true,
  };
  return clock.until(delays.schedules.respond({ ...request, ...changes }, signal, client));
}

async function timesOf({ clock, read }: World): Promise<number[]> {
  const records = await clock.until(read());
  return records.map(({ headers }) => Number(headers['streambus.deliver-at']));
}

function warningsWith({ logger }: World, option: string): number {
  return logger.lines.filter(({ message }) => message.includes(option)).length;
}

describe('the options for missed runs', () => {
  it.each([
    ['resume', true, 0, 1],
    ['resume', false, 0, 0],
    ['resume --send-missed', true, 6, 0],
    ['resume --send-missed', false, 0, 0],
  ])('%s of a schedule with sendsMissed=%s sends %i runs of the pause', async (call, sendsMissed, runs, warnings) => {
    const world = await createWorld(1, 2);
    await world.clock.advance(100);
    await ask(world, 'create', { sendsMissed });
    await ask(world, 'pause');
    await world.clock.advance(hourMs);
    const response = await ask(world, 'resume', call === 'resume' ? {} : { action: resumeSendingMissed });
    await world.clock.advance(2000);
    expect(await timesOf(world)).toHaveLength(runs);
    expect(response.errorMessage?.includes('were dropped') ?? false).toBe(warnings > 0);
    expect(warningsWith(world, '--send-missed')).toBe(warnings);
    await world.clock.until(world.close());
  });

  it.each([
    [true, 2, 0, ''],
    [true, 2, 1, '1'],
    [false, 0, 0, '1'],
  ])(
    'schedules.send.latest.missed=%s sends %i runs after two outages, with %i notices',
    async (sendsLatestMissed, runs, warnings, notices) => {
      vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices);
      onTestFinished(() => void vi.unstubAllEnvs());
      const world = await createWorld(1, 1, { rules: { sendsLatestMissed } });
      const { clock } = world;
      await clock.advance(100);
      const midnightMs = Math.ceil(clock.wallTimeMs() / (24 * hourMs)) * 24 * hourMs;
      await ask(world, 'create', { cron: '@daily', sendsMissed: false });
      for (const hours of [50, 100]) {
        clock.setWallTime(midnightMs + hours * hourMs);
        await clock.advance(2 * minuteMs);
      }
      expect(await timesOf(world)).toHaveLength(runs);
      expect(warningsWith(world, 'schedules.send.latest.missed')).toBe(warnings);
      await clock.until(world.close());
    },
  );

  it.each([
    [true, 2, 1],
    [false, 20, 0],
  ])('schedules.quota.enable=%s sends %i of 20 runs above the quota', async (hasQuota, runs, warnings) => {
    const world = await createWorld(1, 1, { rules: { hasQuota } });
    await world.clock.advance(100);
    world.limits.throttleMsPerByte = 1000;
    await ask(world, 'create', { cron: '* * * * *', value: new Uint8Array(1000), sendsMissed: false }, 'alice');
    await world.clock.advance(20 * minuteMs + 1000);
    expect(await timesOf(world)).toHaveLength(runs);
    expect(warningsWith(world, 'schedules.quota.enable')).toBe(warnings);
    await world.clock.until(world.close());
  });
});

it.each([
  ['schedules.max.cron.length', { maxCronLength: 2000 }, { cron: `0 0 * * ${Array(600).fill('1').join()}` }],
  ['schedules.max.bytes', { maxBytes: 16 * 2 ** 20 }, { value: new Uint8Array(500_000) }],
])('a refusal names %s, which raises the limit', async (setting, raised, request) => {
  const lastError = async (rules: object) => {
    const world = await createWorld(1, 1, { rules });
    await world.clock.advance(100);
    for (let index = 0; index < 8; index++) await ask(world, 'create', { ...request, name: `${index}` });
    const { errorMessage } = await ask(world, 'create', request);
    await world.clock.until(world.close());
    return errorMessage;
  };
  expect(await lastError({})).toContain(setting);
  expect(await lastError(raised)).toBeUndefined();
});

describe('a schedule', () => {
  it.each(seeds)(
    'sends one record for each time while its broker changes, also to one whose clock is an hour off (TEST_SEED=%i)',
    async (seed) => {
      const world = await createWorld(seed);
      const { clock, random } = world;
      await clock.advance(100);
      const beganMs = clock.wallTimeMs();
      expect(await ask(world, 'create')).toMatchObject({ errorCode: 0 });
      world.faults.isOn = true;
      for (let step = 0; step < 40; step++) {
        await clock.advance(random.below(10 * minuteMs));
        if (random.below(3) === 0) await clock.until(world.crash());
        if (step === 10) clock.setWallTime(clock.wallTimeMs() + hourMs);
        if (step === 20) clock.setWallTime(clock.wallTimeMs() - hourMs);
      }
      world.faults.isOn = false;
      await clock.advance(2 * hourMs);
      const times = await timesOf(world);
      const wanted = Array.from(times, (_, index) => (Math.floor(beganMs / minuteMs / 10) + 1 + index) * 10 * minuteMs);
      expect(times).toEqual(wanted);
      expect((times.at(-1) ?? 0) + 10 * minuteMs).toBeGreaterThan(clock.wallTimeMs());
      await clock.until(world.close());
    },
  );

  it('sends nothing while it is paused, and drops the runs of the pause', async () => {
    const world = await createWorld(1);
    const { clock } = world;
    await clock.advance(100);
    await ask(world, 'create', { name: 'all' });
    await ask(world, 'create', { name: 'skips', sendsMissed: false });
    for (const name of ['all', 'skips']) await ask(world, 'pause', { name });
    await clock.advance(hourMs);
    expect(await timesOf(world)).toEqual([]);
    for (const name of ['all', 'skips']) await ask(world, 'resume', { name });
    await clock.advance(11 * minuteMs);
    const sent = (await clock.until(world.read())).map(({ headers }) => headers['streambus.schedule']);
    expect(sent.toSorted()).toEqual(['all', 'skips']);
    await clock.until(world.close());
  });

  it.each([
    ['0 0 * * *', 2 * minuteMs, [0]],
    ['0 0 * * *', 50 * hourMs, [48 * hourMs]],
    ['* 0 * * *', 30 * hourMs, [24 * hourMs + 59 * minuteMs]],
    ['* * * * *', 9000 * hourMs + 20_000, [9000 * hourMs]],
  ])('%s that skips missed runs sends the latest after an outage of %i ms', async (cron, outageMs, expected) => {
    const world = await createWorld(1);
    const { clock } = world;
    await clock.advance(100);
    const midnightMs = Math.ceil(clock.wallTimeMs() / (24 * hourMs)) * 24 * hourMs;
    await ask(world, 'create', { cron, sendsMissed: false });
    clock.setWallTime(midnightMs + outageMs);
    await clock.until(world.crash());
    await clock.advance(5000);
    expect((await timesOf(world)).map((ms) => ms - midnightMs)).toEqual(expected);
    await clock.until(world.close());
  });

  if (isFull()) {
    it('sends all that was missed of a large record', async () => {
      const world = await createWorld(1);
      const { clock } = world;
      await clock.advance(100);
      await ask(world, 'create', { value: new Uint8Array(500_000) });
      clock.setWallTime(clock.wallTimeMs() + 6 * hourMs);
      await clock.advance(2 * minuteMs);
      const times = await timesOf(world);
      expect(times.length).toBeGreaterThanOrEqual(36);
      expect(times).toEqual(Array.from(times, (_, index) => (times[0] ?? 0) + index * 10 * minuteMs));
      await clock.until(world.close());
    });
  }

  it('stores no further runs while its queue is full, and sends each of them later', async () => {
    const world = await createWorld(1);
    const { clock, limits } = world;
    await clock.advance(100);
    await ask(world, 'create', { cron: '* * * * *' });
    limits.isFull = true;
    await clock.advance(5 * minuteMs);
    const stored = world.queue.logEndOffset;
    await clock.advance(5 * minuteMs);
    expect(world.queue.logEndOffset).toBe(stored);
    expect(world.delays.queues.catchUp(clock.wallTimeMs())).toBe(true);
    limits.isFull = false;
    await clock.advance(5000);
    const times = await timesOf(world);
    expect(times).toEqual(Array.from({ length: 10 }, (_, index) => (times[0] ?? 0) + index * minuteMs));
    await clock.until(world.close());
  });

  it('waits for the produce quota of its owner', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    world.limits.throttleMsPerByte = 1000;
    await ask(world, 'create', { cron: '* * * * *', value: new Uint8Array(1000), sendsMissed: false }, 'alice');
    await world.clock.advance(10 * minuteMs);
    expect(await timesOf(world)).toHaveLength(1);
    await world.clock.advance(10 * minuteMs);
    expect((await timesOf(world)).length).toBeGreaterThan(1);
    await world.clock.until(world.close());
  });

  it('is stored together with others that have the same time', async () => {
    const world = await createWorld(1);
    const { clock, queue } = world;
    await clock.advance(100);
    const names = Array.from({ length: 50 }, (_, index) => `report ${index}`);
    for (const name of names) await ask(world, 'create', { name, cron: '@hourly' });
    const before = queue.counters.appendedBatches;
    await clock.advance(hourMs);
    const sent = (await clock.until(world.read())).map(({ headers }) => headers['streambus.schedule']);
    expect(sent.toSorted()).toEqual(names.toSorted());
    expect(queue.counters.appendedBatches - before).toBeLessThan(names.length / 5);
    await clock.until(world.close());
  });

  it.each(['replace', 'resume'] as const)('loses no missed run by a needless %s', async (action) => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    await ask(world, 'create');
    world.clock.setWallTime(world.clock.wallTimeMs() + hourMs);
    await ask(world, action);
    await world.clock.advance(1000);
    expect(await timesOf(world)).toHaveLength(6);
    await world.clock.until(world.close());
  });

  it('stays paused when it is replaced', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    await ask(world, 'create');
    await ask(world, 'pause');
    expect(await ask(world, 'replace')).toMatchObject({ errorCode: 0, schedules: [{ isPaused: true }] });
    await world.clock.until(world.close());
  });

  it('can be replaced by several clients at once before it exists', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    const times = { cron: '@daily', timeZone: 'UTC', sendsMissed: true };
    const record = { topic: 'jobs', partition: -1, key: null, value: null };
    const request = { action: scheduleActions.indexOf('replace'), name: 'report', ...times, ...record };
    const context = { authorizer: { isEnabled: false }, store: { state: { topics: new Map() } } };
    const call = { allows: () => true, client: { signal }, context, load: async () => world.delays };
    const all = [1, 2, 3].map(() => manageSchedulesApi.handle(request as never, call as never));
    expect(await world.clock.until(Promise.all(all))).toMatchObject([
      { errorCode: 0 },
      { errorCode: 0 },
      { errorCode: 0 },
    ]);
    await world.clock.until(world.close());
  });

  it('is refused during an upgrade if an older broker could not read it', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    expect(await ask(world, 'create', { cron: '@every 5s' })).toMatchObject({
      errorCode: errorCodes.UNSUPPORTED_VERSION,
    });
    await world.clock.until(world.close());
  });

  it('can be run, replaced, listed and deleted by its name', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    expect(await ask(world, 'run')).toMatchObject({ errorMessage: 'there is no schedule report' });
    await ask(world, 'create', { key: encoder.encode('k') });
    expect(await ask(world, 'create')).toMatchObject({
      errorMessage: 'there is a schedule report already; replace it, or choose another name',
    });
    expect(await ask(world, 'run')).toMatchObject({ errorCode: 0 });
    await world.clock.advance(1000);
    expect(await world.clock.until(world.read())).toMatchObject([
      { value: 'report', headers: { 'streambus.schedule': 'report' } },
    ]);
    expect(await ask(world, 'replace', { cron: '0 7 * * *' })).toMatchObject({ errorCode: 0 });
    await world.clock.until(world.crash());
    await world.clock.advance(100);
    expect(await ask(world, 'list', { name: '' })).toMatchObject({
      schedules: [{ name: 'report', cron: '0 7 * * *' }],
    });
    expect(await ask(world, 'delete')).toMatchObject({ errorCode: 0 });
    expect(await ask(world, 'list', { name: '' })).toMatchObject({ schedules: [] });
    expect(await ask(world, 'create', { cron: '0 0 30 2 *' })).toMatchObject({
      errorMessage: expect.stringContaining('"0 0 30 2 *" never matches'),
    });
    expect(await ask(world, 'preview')).toMatchObject({ schedules: [{ nextTimes: { length: 10 } }] });
    await world.clock.until(world.close());
  });

  it('goes with its topic, and its name is free for one with the same name at once', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    expect(await ask(world, 'create')).toMatchObject({ errorCode: 0 });
    world.recreateTopic('99999999-2222-4333-8444-555555555555');
    expect(await ask(world, 'create', { cron: '0 7 * * *' })).toMatchObject({ errorCode: 0 });
    await world.clock.advance(100);
    await world.clock.until(world.crash());
    await world.clock.advance(hourMs);
    expect(await ask(world, 'list', { name: '' })).toMatchObject({ schedules: [{ topic: 'jobs', cron: '0 7 * * *' }] });
    expect(await timesOf(world)).toEqual([]);
    await world.clock.until(world.close());
  });
});

it('stores records with the time of the cluster on a broker whose clock is two hours behind', async () => {
  const world = await createWorld(1);
  const ahead = { ...world.clock, wallTimeMs: () => world.clock.wallTimeMs() + 2 * 3_600_000 };
  const log = new QueueLog(world.queue, ahead);
  expect(await world.clock.until(log.append([scheduleRecord('report', null)]))).toBe(0);
  await world.clock.until(world.close());
});

it('does not show the record of a schedule whose topic was deleted', async () => {
  const world = await createWorld(1);
  await world.clock.advance(100);
  await ask(world, 'create', { key: encoder.encode('daily') });
  world.topicNamesById.delete(world.topics.get('jobs')?.topicId ?? '');
  expect(await ask(world, 'list')).toMatchObject({ schedules: [{ name: 'report', key: null, value: null }] });
  await world.clock.until(world.close());
});

it('names the internal topic when that refuses a schedule, with an error after which clients try again', async () => {
  const world = await createWorld(1);
  await world.clock.advance(100);
  world.queue.resign();
  expect(await ask(world, 'create')).toMatchObject({
    errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE,
    errorMessage: expect.stringContaining('__streambus_delays is not available'),
  });
  await world.clock.until(world.close());
});

describe('a broker whose metadata lags', () => {
  const loading = { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS };
  const unavailable = { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE };

  it.each(['create', 'replace'] as const)('does not %s a schedule for a deleted topic of that name', async (action) => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    if (action === 'replace') await ask(world, 'create');
    const catchUp = world.lagBehind(() => world.recreateTopic('99999999-2222-4333-8444-555555555555'));
    expect(await ask(world, action)).toMatchObject({ errorCode: 0 });
    catchUp();
    await world.clock.advance(100);
    expect(await ask(world, 'list')).toMatchObject({ schedules: [{ topic: 'jobs' }] });
    await world.clock.until(world.close());
  });

  it('does not report a schedule missing before it knows the internal topic', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    await ask(world, 'create');
    const internal = world.topics.get(delaysTopicName);
    world.topics.delete(delaysTopicName);
    world.lagBehind(() => internal && world.topics.set(delaysTopicName, internal));
    expect(await ask(world, 'delete')).toMatchObject(loading);
    expect(await ask(world, 'delete')).toMatchObject({ errorCode: 0 });
    await world.clock.until(world.close());
  });

  it('does not report a schedule missing that its successor may have', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    world.lagBehind(() => world.delays.queues.unload(0));
    expect(await ask(world, 'delete')).toMatchObject(loading);
    await world.clock.until(world.close());
  });

  it('lists all schedules or none while a leader moves', async () => {
    const world = await createWorld(1, 2);
    await world.clock.advance(100);
    await ask(world, 'create');
    expect(await ask(world, 'list', { name: '' })).toMatchObject({ schedules: [{ name: 'report' }] });
    world.peerView.leader = 3;
    expect(await ask(world, 'list', { name: '' })).toMatchObject(loading);
    await world.clock.until(world.close());
  });

  it('stores no schedule without a controller, but pauses and deletes one', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    await ask(world, 'create');
    world.lagBehind(() => {
      throw new Error('no controller');
    });
    expect(await ask(world, 'replace')).toMatchObject(unavailable);
    for (const action of ['pause', 'delete'] as const) expect(await ask(world, action)).toMatchObject({ errorCode: 0 });
    expect(await ask(world, 'delete')).toMatchObject(unavailable);
    await world.clock.until(world.close());
  });
});

describe('the owner of a schedule', () => {
  it('pauses it by losing the permission, until another client resumes it', async () => {
    const world = await createWorld(1);
    const { clock, denied } = world;
    await clock.advance(100);
    await ask(world, 'create', {}, 'alice');
    await clock.advance(10 * minuteMs);
    await clock.until(world.crash());
    denied.add('alice');
    await clock.advance(hourMs);
    expect(await timesOf(world)).toHaveLength(1);
    expect(await ask(world, 'list')).toMatchObject({ schedules: [{ isPaused: true }] });
    for (const action of ['resume', 'run', 'replace', 'delete'] as const)
      expect(await ask(world, action, {}, 'alice')).toMatchObject({ errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
    await ask(world, 'resume', {}, 'bob');
    await clock.advance(10 * minuteMs);
    expect(await timesOf(world)).toHaveLength(2);
    await clock.until(world.close());
  });

  it.each([
    ['ends the pause of the broker', false],
    ['does not end a pause that an operator has confirmed', true],
  ])('that stores it again with the permission %s', async (_title, isPaused) => {
    const world = await createWorld(1);
    const { clock, denied } = world;
    await clock.advance(100);
    await ask(world, 'create', {}, 'alice');
    denied.add('alice');
    await clock.advance(hourMs);
    await clock.until(world.crash());
    await clock.advance(100);
    expect(world.delays.queues.deniedSchedules).toBe(1);
    denied.clear();
    if (isPaused) await ask(world, 'pause', {}, 'bob');
    expect(await ask(world, 'replace', {}, 'alice')).toMatchObject({ schedules: [{ isPaused }] });
    await clock.advance(10 * minuteMs);
    expect(await timesOf(world)).toHaveLength(isPaused ? 0 : 1);
    expect(world.delays.queues.deniedSchedules).toBe(0);
    await clock.until(world.close());
  });

  it('is stored so that brokers with and without owners read each other’s schedules', () => {
    const { owner: _, isDenied: __, ...fields } = scheduleValue.fields;
    const withoutOwner = { ...scheduleValue, fields };
    const { key, value } = scheduleRecord('report', { ...storedSchedule, owner: 'alice', isDenied: true });
    expect(decodeMessage(withoutOwner, 0, value as Uint8Array, 2, false)).toMatchObject({ nextMs: 7 });
    const earlier = encodeMessage(withoutOwner, 0, storedSchedule, true);
    expect(decodeStoredRecord(key as Uint8Array, earlier)).toMatchObject({ schedule: { nextMs: 7, owner: '' } });
  });
});

const storedSchedule = {
  topicId: '11111111-2222-4333-8444-555555555555',
  partition: -1,
  cron: '0 7 * * *',
  timeZone: 'BST',
  batch: encodeRecordBatch([{ value: 'report' }]),
  sendsMissed: false,
  isPaused: false,
  isDenied: false,
  nextMs: 7,
};

describe('large schedules', () => {
  const value = new Uint8Array(500_000);
  const full = { errorCode: errorCodes.POLICY_VIOLATION };

  it('that were stored beyond the limit run and can be replaced, but cannot grow', async () => {
    const world = await createWorld(1);
    const { clock } = world;
    await clock.advance(100);
    const schedule = { ...storedSchedule, cron: '*/10 * * * *', batch: encodeRecordBatch([{ value }]), owner: '' };
    for (let index = 0; index < 9; index++)
      await clock.until(new QueueLog(world.queue, clock).append([scheduleRecord(`big ${index}`, schedule)]));
    await clock.until(world.crash());
    await clock.advance(5000);
    expect(await timesOf(world)).toHaveLength(9);
    expect(await ask(world, 'create')).toMatchObject({ ...full, errorMessage: expect.stringContaining('its topic') });
    expect(await ask(world, 'replace', { name: 'big 0', value })).toMatchObject({ errorCode: 0 });
    expect(await ask(world, 'replace', { name: 'big 0', value, key: new Uint8Array(9) })).toMatchObject(full);
    await ask(world, 'delete', { name: 'big 0' });
    expect(await ask(world, 'create')).toMatchObject({ errorCode: 0 });
    await clock.until(world.close());
  });

  it('of one topic leave room for others, up to a limit for all', () => {
    const large = { ...storedSchedule, batch: value, owner: '' };
    const stored = new Map<string, { schedule: typeof large }>();
    const admitted = ['a', 'b', 'c'].map((topicId) => {
      const schedule = { ...large, topicId };
      const before = stored.size;
      while (stored.size < 100 && findShortage(stored, `${stored.size}`, schedule, 8 * 2 ** 20) === undefined)
        stored.set(`${stored.size}`, { schedule });
      return stored.size - before;
    });
    expect(admitted).toEqual([8, 8, 0]);
  });

  it('are not in the listing of another topic, and their records only on request', async () => {
    const world = await createWorld(1, 2);
    await world.clock.advance(100);
    await ask(world, 'create', { value });
    const sizes = async (request: object) =>
      (await ask(world, 'list', { name: '', ...request })).schedules.map((schedule) => schedule.value?.length);
    expect(await sizes({ topic: 'other' })).toEqual([]);
    expect(await sizes({ sendsMissed: false })).toEqual([undefined]);
    expect(await sizes({ topic: '' })).toEqual([value.length]);
    await world.clock.until(world.close());
  });
});

describe('the time zone of a schedule', () => {
  it('is a name of the tz database', async () => {
    const world = await createWorld(1);
    await world.clock.advance(100);
    for (const timeZone of ['BST', 'ist', 'AST', 'PST']) {
      for (const action of ['create', 'preview'] as const)
        expect((await ask(world, action, { timeZone })).errorMessage).toContain('abbreviations are ambiguous');
    }
    for (const timeZone of ['utc', 'GMT', 'CET', 'Japan', 'Europe/London', '+05:30'])
      expect(await ask(world, 'replace', { timeZone }), timeZone).toMatchObject({ errorCode: 0 });
    await world.clock.until(world.close());
  });

  it('keeps its meaning in a schedule that was stored with an abbreviation', async () => {
    const world = await createWorld(1);
    const { clock } = world;
    await clock.advance(100);
    const record = scheduleRecord('report', { ...storedSchedule, owner: '' });
    await clock.until(new QueueLog(world.queue, clock).append([record]));
    await clock.until(world.crash());
    await clock.advance(24 * hourMs);
    expect((await timesOf(world)).map((ms) => new Date(ms).getUTCHours())).toEqual([1, 1]);
    expect(await ask(world, 'pause')).toMatchObject({ errorCode: 0 });
    await clock.until(world.close());
  });
});

it.each(['constructor', '__proto__'])('refuses the cron expression %s', async (cron) => {
  const world = await createWorld(1);
  expect(await ask(world, 'preview', { cron })).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST });
  await world.clock.until(world.close());
});
