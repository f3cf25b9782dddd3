import { delayedRecordActions } from '@streambus/broker-api';
import { decodeRecords, errorCodes } from '@streambus/kafka';
import { seedRange } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { batchOf, createWorld } from './world.ts';

const seeds = seedRange(8);

const signal = new AbortController().signal;
const hourMs = 3_600_000;

type World = Awaited<ReturnType<typeof createWorld>>;

async function ask({ clock, delays }: World, action: (typeof delayedRecordActions)[number], place: object = {}) {
  const request = { action: delayedRecordActions.indexOf(action), topic: 'jobs', limit: 3, queue: -1, offset: -1 };
  const { errorCode, records } = await clock.until(delays.records.respond({ ...request, ...place }, signal));
  const textOf = (batch: Uint8Array): string => String(Buffer.from([...decodeRecords(batch)][0]?.value ?? []));
  return { errorCode, records, values: records.map(({ batch }) => textOf(batch)) };
}

describe('records that wait', () => {
  it('are not reported absent while their leader moves', async () => {
    const world = await createWorld(1, 2);
    const { clock } = world;
    await clock.advance(100);
    const record = { value: 'later', headers: { 'streambus.delay-ms': String(hourMs) } };
    await clock.until(world.produce(batchOf([record], clock.wallTimeMs(), 0)));
    expect((await ask(world, 'list')).values).toEqual(['later']);
    world.peerView.leader = 3;
    expect(await ask(world, 'list')).toMatchObject({ errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS });
    await clock.until(world.close());
  });

  it('are not reported absent by a leader that does not know their topic yet', async () => {
    const { clock, delays, close } = await createWorld(1);
    await clock.advance(100);
    const request = { action: delayedRecordActions.indexOf('list'), topic: 'new', limit: 3, queue: -1, offset: -1 };
    const response = await clock.until(delays.records.peerHandler.handle(2, request, signal, null));
    expect(response).toMatchObject({ errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS });
    await clock.until(close());
  });

  it('are listed by their time, and can be delivered now or deleted, each once', async () => {
    const world = await createWorld(1);
    const { clock } = world;
    await clock.advance(100);
    const later = (value: string, delayMs: number) => ({ value, headers: { 'streambus.delay-ms': String(delayMs) } });
    const records = [
      later('month', 700 * hourMs),
      later('soon', 60_000),
      later('day', 24 * hourMs),
      later('next', 30_000),
    ];
    await clock.until(world.produce(batchOf(records, clock.wallTimeMs(), 0)));
    expect((await ask(world, 'list')).values).toEqual(['next', 'soon', 'day']);
    const { records: listed } = await ask(world, 'list', { limit: 10 });
    const [next, soon, day, month] = listed;
    for (const record of [day, next]) expect(await ask(world, 'deliver', record)).toMatchObject({ errorCode: 0 });
    for (const record of [month, soon]) expect(await ask(world, 'delete', record)).toMatchObject({ errorCode: 0 });
    for (const record of listed) expect(await ask(world, 'deliver', record)).toMatchObject({ errorCode: 91 });
    await clock.advance(1000);
    expect((await clock.until(world.read())).map(({ value }) => value)).toEqual(['day', 'next']);
    for (let round = 0; round < 2; round++) {
      expect((await ask(world, 'list')).values).toEqual([]);
      expect(world.delays.queues.waiting).toBe(0);
      await clock.advance(800 * hourMs);
      expect(await clock.until(world.read())).toHaveLength(2);
      await clock.until(world.crash());
      await clock.advance(100);
    }
    await clock.until(world.close());
  });
});

it.each(seeds)(
  'does not list nothing while a replicated record is on its way to the queue (TEST_SEED=%i)',
  async (seed) => {
    const world = await createWorld(seed, 2);
    const { clock, jobs } = world;
    await clock.advance(100);
    const record = { value: 'later', headers: { 'streambus.delay-ms': '600000' } };
    const produced = world.produce(batchOf([record], clock.wallTimeMs(), 0));
    while (jobs.highWatermark === 0) await clock.advance(1);
    expect((await ask(world, 'list')).values).toEqual(['later']);
    await clock.until(produced);
    await clock.until(world.close());
  },
);

it('lists a due record whose delivery is being retried', async () => {
  const world = await createWorld(1);
  const { clock, jobs } = world;
  await clock.advance(100);
  const record = { value: 'due', headers: { 'streambus.delay-ms': '1000' } };
  await clock.until(world.produce(batchOf([record], clock.wallTimeMs(), 0)));
  jobs.configure({ ...jobs.settings, mirroredBy: 'back' });
  await clock.advance(5000);
  expect((await ask(world, 'list')).values).toEqual(['due']);
  jobs.configure({ ...jobs.settings, mirroredBy: undefined });
  await clock.advance(5000);
  expect((await ask(world, 'list')).values).toEqual([]);
  await clock.until(world.close());
});

it.each([false, true])('frees the deduplication id of a deleted record (after a crash: %s)', async (crashes) => {
  const world = await createWorld(1);
  const { clock } = world;
  await clock.advance(100);
  const remind = (value: string, sequence: number) => {
    const headers = { 'streambus.delay-ms': '60000', 'streambus.deduplicate': 'ann' };
    return clock.until(world.produce(batchOf([{ value, headers }], clock.wallTimeMs(), sequence)));
  };
  await remind('first', 0);
  expect(await ask(world, 'delete', (await ask(world, 'list')).records[0])).toMatchObject({ errorCode: 0 });
  if (crashes) await clock.until(world.crash());
  await clock.advance(100);
  await remind('second', 1);
  await remind('third', 2);
  await clock.advance(120_000);
  expect((await clock.until(world.read())).map(({ value }) => value)).toEqual(['second']);
  await clock.until(world.close());
});
