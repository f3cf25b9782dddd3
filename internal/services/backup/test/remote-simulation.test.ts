import { expect, it } from 'vitest';
import { SimulatedRemote } from './simulated-remote.ts';

const seeds = Number(process.env['BACKUP_SEEDS'] ?? 6);
const first = Number(process.env['TEST_SEED'] ?? 1);
const atOnce = 10;

const blocks = Array.from({ length: Math.ceil(seeds / atOnce) }, (_, index) => first + index * atOnce);

it.each(blocks)('every leader serves the records that are only in the bucket (seeds from %i on)', async (from) => {
  for (let seed = from; seed < Math.min(from + atOnce, first + seeds); seed++) {
    const cluster = new SimulatedRemote(seed);
    await cluster.start();
    for (let step = 0; step < 400; step++) {
      await cluster.step();
      if (step % 40 !== 39) continue;
      expect(await cluster.compare(), `TEST_SEED=${seed}, step ${step}`).toEqual([]);
    }
    await cluster.heal();
    expect(await cluster.compareAll(), `TEST_SEED=${seed}`).toEqual([]);
    expect(await cluster.findLeftovers(), `TEST_SEED=${seed}, leftovers`).toEqual([]);
    await cluster.close();
  }
});
