import { seedRange } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { SimulatedCluster } from './simulated-cluster.ts';

const seeds = seedRange(4, 200);

it.each(seeds)('restores what the leaders had, whenever all brokers are lost (TEST_SEED=%i)', async (seed) => {
  const cluster = new SimulatedCluster(seed);
  for (let step = 0; step < 150; step++) {
    await cluster.step();
    if (step % 30 !== 29) continue;
    expect(await cluster.compare(false), `step ${step}`).toEqual([]);
    expect(await cluster.compareEarliest(), `step ${step}, the earliest state`).toEqual([]);
  }
  await cluster.heal();
  expect(await cluster.compare(true)).toEqual([]);
  expect(await cluster.findLeftovers(), 'leftovers').toEqual([]);
});
