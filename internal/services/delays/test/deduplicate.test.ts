import { expect, it } from 'vitest';
import { batchOf, createWorld } from './world.ts';

const minuteMs = 60_000;
const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['DELAY_RUNS'] ?? 1) }, (_, index) => firstSeed + index);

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
