import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { describeProductFailure, describeProductTally, runProductSwarm } from '../src/product/product-swarm.ts';

it('a seed of the whole product passes, and the summary names what it has not done', async () => {
  const range = { from: firstSeed, seeds: 1, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
  const tally = await runProductSwarm({ ...range, stopAtFirst: false });
  expect(tally.failed.map(describeProductFailure)).toEqual([]);
  expect(tally.counts['records acknowledged']).toBeGreaterThan(0);
  const summary = describeProductTally(tally, 0);
  expect(summary).toContain('NEVER HAPPENED: ');
  expect(summary).not.toContain('NEVER HAPPENED: records acknowledged');
});
