import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it, vi } from 'vitest';
import { productBugs } from '../src/plant/product-bugs.ts';
import { describeProductFailure, runProductSwarm } from '../src/product/product-swarm.ts';

vi.setConfig({ testTimeout: 900_000 });

/**
 * Seeds that have shown each bug, and are tried first. When a change gives a seed another meaning, the search goes on from
 * `TEST_SEED`, through the seeds that have drawn what the bug needs. The test prints the seed to enter here.
 */
const knownSeeds: Readonly<Record<string, number>> = {
  'empty-listing-expires': 320,
  'losses-not-logged': 25,
  'empty-abort-hides': 34,
  'stop-at-stable-offset': 58,
  'cleaning-by-old-metadata': 10_346,
  'marker-repeated': 489,
  'journal-trusts-values': 34,
  'stop-aborts-committed': 120,
  'failover-reuses-schema-ids': 165,
  'new-disk-restarts-at-zero': 2246,
  'deleted-tail-unsaved': 57,
  'failback-repeats-runs': 212,
};

/** How each bug must show. Any other violation, such as a crash of the planted code, says nothing about the checks. */
const brokenInvariants: Readonly<Record<string, readonly string[]>> = {
  'empty-listing-expires': ['Committed Records Stay'],
  'losses-not-logged': ['Every Loss Is Named'],
  'empty-abort-hides': ['Committed Records Stay'],
  'stop-at-stable-offset': ['Success Is True'],
  'cleaning-by-old-metadata': ['Operations Complete', 'Committed Records Stay', 'Copies Are Complete'],
  'marker-repeated': ['One Marker per Transaction'],
  'journal-trusts-values': ['Only Committed Records Are Read'],
  'stop-aborts-committed': ['Committed Records Stay'],
  'failover-reuses-schema-ids': ['Schemas Keep Their Ids'],
  'new-disk-restarts-at-zero': ['Committed Records Stay'],
  'deleted-tail-unsaved': ['Copies Are Complete'],
  'failback-repeats-runs': ['Each Run Is Sent Once'],
};
const withinSeeds = 20_000;
const common = { from: firstSeed, maxMs: Number.POSITIVE_INFINITY, workers: 1, stopAtFirst: true } as const;
const found = new Set<number>();

it.each(Object.entries(productBugs).map(([name, { what }]) => ({ name, what })))(
  'the simulation of the whole product finds $name: $what',
  async ({ name }) => {
    const { failed, runs } = await runProductSwarm({
      ...common,
      tryFirst: [knownSeeds[name] ?? 1],
      seeds: withinSeeds,
      planted: name,
    });
    const [first] = failed;
    console.log(`${name}: run ${runs}, seed ${first?.seed}: ${first?.violation?.message}`);
    expect(failed, `TEST_SEED=${firstSeed}`).toHaveLength(1);
    expect(brokenInvariants[name], `TEST_SEED=${firstSeed}, seed ${first?.seed}`).toContain(
      first?.violation?.invariant,
    );
    // This is what a bug looks like that cannot be planted in a module which is loaded on demand.
    expect(first?.violation?.message).not.toContain('cannot be planted');
    for (const { seed } of failed) found.add(seed);
  },
);

it('the same seeds pass without the bugs', async () => {
  const { failed, runs } = await runProductSwarm({ ...common, seeds: 0, tryFirst: [...found] });
  expect({ failed: failed.map(describeProductFailure), runs }).toEqual({ failed: [], runs: found.size });
});
