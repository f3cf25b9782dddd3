import { expect, it } from 'vitest';
import { SimulatedCluster } from './simulated-cluster.ts';

const seeds = Number(process.env['BACKUP_SEEDS'] ?? 6);
const first = Number(process.env['TEST_SEED'] ?? 1);
const atOnce = 10;

const blocks = Array.from({ length: Math.ceil(seeds / atOnce) }, (_, index) => first + index * atOnce);

it.each(blocks)('restores what the leaders had, whenever all brokers are lost (seeds from %i on)', async (from) => {
  for (let seed = from; seed < Math.min(from + atOnce, first + seeds); seed++) {
    const cluster = new SimulatedCluster(seed);
    for (let step = 0; step < 150; step++) {
      await cluster.step();
      if (step % 30 !== 29) continue;
      expect(await cluster.compare(false), `TEST_SEED=${seed}, step ${step}`).toEqual([]);
      expect(await cluster.compareEarliest(), `TEST_SEED=${seed}, step ${step}, the earliest state`).toEqual([]);
    }
    await cluster.heal();
    expect(await cluster.compare(true), `TEST_SEED=${seed}`).toEqual([]);
    expect(await cluster.findLeftovers(), `TEST_SEED=${seed}, leftovers`).toEqual([]);
  }
});
