import { expect, it } from 'vitest';
import { SimulatedRemote } from './simulated-remote.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['REMOTE_SEEDS'] ?? 4) }, (_, index) => firstSeed + index);

it.each(seeds)('every leader serves the records that are only in the bucket (TEST_SEED=%i)', async (seed) => {
  const cluster = new SimulatedRemote(seed);
  await cluster.start();
  for (let step = 0; step < 400; step++) {
    await cluster.step();
    if (step % 40 !== 39) continue;
    expect(await cluster.compare(), `step ${step}`).toEqual([]);
  }
  await cluster.heal();
  expect(await cluster.compareAll()).toEqual([]);
  expect(await cluster.findLeftovers(), 'leftovers').toEqual([]);
  await cluster.close();
});
