import { encodeRecordBatch } from '@streambus/kafka';
import { seedRange } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { batchOf, createWorld } from './world.ts';

const minuteMs = 60_000;
const seeds = seedRange(1, 50);

it.each(seeds)(
  'only the first record with an id arrives within its time, whatever fails (TEST_SEED=%i)',
  async (seed) => {
    const world = await createWorld(seed);
    const { clock, random } = world;
    await clock.advance(100);
    world.faults.isOn = true;
    const firsts = new Map<string, { readonly value: string; readonly untilMs: number }>();
    const wanted: string[] = [];
    for (let index = 0; index < 60; index++) {
      const id = `mail ${random.below(4)}`;
      const value = `${id} #${index}`;
      const isDelayed = random.below(2) === 0;
      const headers = {
        'streambus.deduplicate': id,
        'streambus.deduplicate-ms': String(5 * minuteMs),
        ...(isDelayed && { 'streambus.delay-ms': '30000' }),
      };
      // The queue looks at its clock when it has the record; so near the end of the time, either would be right.
      const nowMs = clock.wallTimeMs();
      if (Math.abs((firsts.get(id)?.untilMs ?? 0) - nowMs) < minuteMs) await clock.advance(2 * minuteMs);
      if ((firsts.get(id)?.untilMs ?? 0) < clock.wallTimeMs()) {
        firsts.set(id, { value, untilMs: clock.wallTimeMs() + 5 * minuteMs });
        wanted.push(value);
      }
      const batch = batchOf([{ value, headers }], clock.wallTimeMs(), index);
      while (!(await clock.until(world.produce(batch)))) await clock.advance(random.below(100));
      if (random.below(4) === 0) await clock.until(world.crash());
      if (random.below(4) === 0) await clock.until(world.compact());
      await clock.advance(random.below(2 * minuteMs));
    }
    world.faults.isOn = false;
    await clock.advance(10 * minuteMs);
    const found = await clock.until(world.read());
    expect(found.map(({ value }) => value).toSorted()).toEqual(wanted.toSorted());
    expect(wanted.length).toBeLessThan(60);
    for (const { headers } of found) expect(Object.keys(headers)).toEqual(['streambus.deliver-at']);
    await clock.until(world.close());
  },
);

it.each([1, 2] as const)('refuses ids beyond the budget of broker %i until others expire', async (holder) => {
  const world = await createWorld(1, holder, { deduplicationIds: 2 });
  const { clock } = world;
  await clock.advance(100);
  const send = (value: string, sequence: number, hasId = true): Promise<boolean> => {
    const id = { 'streambus.deduplicate': value, 'streambus.deduplicate-ms': String(minuteMs) };
    const headers = hasId ? id : { 'streambus.delay-ms': '1000' };
    return clock.until(world.produce(batchOf([{ value, headers }], clock.wallTimeMs(), sequence)));
  };
  await send('a', 0);
  await send('b', 1);
  await expect(send('c', 2)).rejects.toThrow('their part of memory.max.bytes; raise deduplication.max.ids');
  expect(await send('b', 1), 'a repeated batch').toBe(true);
  await send('without id', 2, false);
  await clock.advance(2 * minuteMs);
  await send('c', 3);
  await clock.advance(1000);
  expect((await clock.until(world.read())).map(({ value }) => value)).toEqual(['a', 'b', 'without id', 'c']);
  await clock.until(world.close());
});

it('counts the ids of an open transaction against the budget', async () => {
  const world = await createWorld(1, 1, { deduplicationIds: 2 });
  const { clock, jobs } = world;
  await clock.advance(100);
  const send = (baseSequence: number): Promise<boolean> => {
    const headers = [{ key: 'streambus.deduplicate', value: String(baseSequence) }];
    const producer = { producerId: 7, producerEpoch: 0, baseSequence, isTransactional: true };
    const batch = encodeRecordBatch([{ value: 'a', headers }], { timestamp: clock.wallTimeMs(), ...producer });
    const guard = jobs.verifyTransaction(7, 0);
    return clock.until(world.produce(batch, guard && { guard }));
  };
  await send(0);
  await send(1);
  await expect(send(2)).rejects.toThrow('deduplication ids have filled');
  await clock.until(world.close());
});
