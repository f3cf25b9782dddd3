import { seedRange } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { SimulatedRemote } from './simulated-remote.ts';

const seeds = seedRange(4, 200);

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
