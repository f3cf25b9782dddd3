import { seedRange } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { batchOf, createWorld } from './world.ts';

const seeds = seedRange(4, 50);
const batches = 25;

describe.each([
  ['one broker', 1],
  ['two brokers that pass them on', 2],
] as const)('delayed records: %s', (_brokers, holder) => {
  it.each(seeds)('arrive once and not early, whatever fails between their steps (TEST_SEED=%i)', async (seed) => {
    const world = await createWorld(seed, holder);
    const { clock, random } = world;
    world.faults.isOn = true;
    const wanted = new Map<string, number>();
    let sequence = 0;
    for (let index = 0; index < batches; index++) {
      const nowMs = clock.wallTimeMs();
      const records = Array.from({ length: 1 + random.below(4) }, (_, place) => {
        const value = `${index}/${place}`;
        const delayMs = random.below(3) === 0 ? 0 : random.below(3) === 0 ? 3 * 3_600_000 : random.below(3000);
        wanted.set(value, nowMs + delayMs);
        return { value, ...(delayMs > 0 && { headers: { 'streambus.deliver-at': String(nowMs + delayMs) } }) };
      });
      const batch = batchOf(records, nowMs, sequence);
      sequence += records.length;
      // A producer repeats the batch until it is acknowledged.
      for (let isDone = false, attempts = 0; !isDone;) {
        const sent = world.produce(batch).catch((thrown: unknown) => {
          if (++attempts > 50) throw thrown;
          return false;
        });
        if (random.below(4) === 0) {
          // The records may be on their way to their holder.
          await clock.advance(random.below(100));
          await clock.until(world.crash());
        }
        isDone = await clock.until(sent);
      }
      if (random.below(3) === 0) await clock.advance(random.below(1000));
      if (random.below(5) === 0) await clock.until(world.compact());
      if (random.below(5) === 0) await clock.until(world.crash());
    }
    world.faults.isOn = false;
    await clock.advance(10_000);
    if (random.below(2) === 0) await clock.until(world.crash());
    await clock.advance(4 * 3_600_000);
    const found = await clock.until(world.read());
    expect(found.map(({ value }) => value).sort()).toEqual([...wanted.keys()].sort());
    for (const { value, timestamp } of found) expect(timestamp, value).toBeGreaterThanOrEqual(wanted.get(value) ?? 0);
    const atOnce = found.filter(({ headers }) => Object.keys(headers).length === 0).map(({ value }) => value);
    expect(atOnce).toEqual([...wanted.keys()].filter((value) => atOnce.includes(value)));
    expect(world.waiting).toBe(0);
    await clock.until(world.close());
  });
});
