import { expect, it, vi } from 'vitest';
import { productBugs } from '../src/plant/product-bugs.ts';
import { runProductSwarm } from '../src/product/product-swarm.ts';

vi.setConfig({ testTimeout: 900_000 });

/**
 * Where the search for each bug begins: at a seed that has shown it. A change of the product makes other runs of the same
 * seeds, and the search goes on through those that have drawn what the bug needs. The test prints the seed to enter here.
 */
const firstSeeds: Readonly<Record<string, number>> = {
  'empty-listing-expires': 320,
  'empty-abort-hides': 34,
  'stop-at-stable-offset': 58,
  'cleaning-by-old-metadata': 10_346,
  'marker-repeated': 489,
  'journal-trusts-values': 34,
  'stop-aborts-committed': 58,
};
const withinSeeds = 20_000;
const common = { maxMs: Number.POSITIVE_INFINITY, workers: 1, stopAtFirst: true } as const;
const found: number[] = [];

it.each(Object.entries(productBugs).map(([name, { what }]) => ({ name, what })))(
  'the simulation of the whole product finds $name: $what',
  async ({ name }) => {
    const { failed, runs } = await runProductSwarm({
      ...common,
      from: firstSeeds[name] ?? 1,
      seeds: withinSeeds,
      planted: name,
    });
    const [first] = failed;
    console.log(`${name}: run ${runs}, seed ${first?.seed}: ${first?.violation?.message}`);
    expect(failed).toHaveLength(1);
    // This is what a bug looks like that cannot be planted in a module which is loaded on demand.
    expect(first?.violation?.message).not.toContain('cannot be planted');
    found.push(...failed.map(({ seed }) => seed));
  },
);

it('the same seeds pass without the bugs', async () => {
  const { failed, runs } = await runProductSwarm({ ...common, from: 1, seeds: Math.max(...found), only: found });
  expect({ failed, runs }).toEqual({ failed: [], runs: new Set(found).size });
});
