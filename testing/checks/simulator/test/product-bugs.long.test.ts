import { expect, it, vi } from 'vitest';
import { productBugs } from '../src/plant/product-bugs.ts';
import { runProductSwarm } from '../src/product/product-swarm.ts';

vi.setConfig({ testTimeout: 900_000 });

/** Of these, a swarm runs the seeds that have drawn what the bug needs, until one fails. */
const withinSeeds = 1000;

/** How each bug shows. */
const symptoms: Readonly<Record<string, RegExp>> = {
  'empty-listing-expires': /^Committed Records Stay: remote/,
  'empty-abort-hides': /^Committed Records Stay: remote.* of x/,
  'stop-at-stable-offset': /^Success Is True: mirror/,
  'cleaning-by-old-metadata': /^(Operations Complete|Success Is True).*(remote|backup)/,
  'marker-repeated': /^One Marker per Transaction|^Operations Complete.* tx\d/,
  'journal-trusts-values': /^Committed Records Stay|"forged"/,
  'stop-aborts-committed': /^Committed Records Stay: mirror stop has aborted/,
};

it.each(Object.entries(productBugs).map(([name, { what }]) => ({ name, what })))(
  'the simulation of the whole product finds $name: $what',
  async ({ name }) => {
    const range = { from: 1, seeds: withinSeeds, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
    const { failed, runs } = await runProductSwarm({ ...range, stopAtFirst: true, planted: name });
    console.log(`${name}: found in run ${runs}, seed ${failed[0]?.seed}: ${failed[0]?.violation?.message}`);
    expect(failed[0]?.violation?.message).toMatch(symptoms[name] ?? 'a symptom in the table');
  },
);
