import { expect, it } from 'vitest';
import { runProductSwarm } from '../src/product/product-swarm.ts';

process.env['TRACED_TWICE'] = 'more';
await import('./determinism.test.ts');

it('a seed of the whole product goes the same way with and without a trace, whatever ran before it', async () => {
  const digestsOf = async (from: number, seeds: number, wantsTrace: boolean): Promise<readonly number[]> => {
    const digests: number[] = [];
    const range = { from, seeds, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
    await runProductSwarm({ ...range, wantsTrace, stopAtFirst: false, onReport: ({ digest }) => digests.push(digest) });
    return digests;
  };
  const [all, last] = await Promise.all([digestsOf(21, 5, false), digestsOf(23, 3, true)]);
  expect(new Set(all).size).toBe(5);
  expect(last).toEqual(all.slice(2));
});
