import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { runProductSwarm } from '../src/product/product-swarm.ts';
import { runSeed } from '../src/run/run-seed.ts';
import { configurationOf } from '../src/setup/draw-configuration.ts';
import { runSwarm } from '../src/swarm/swarm.ts';
import { expectSameTraceTwice } from './support/trace-twice.ts';

it.each([0, 1, 2, 3].map((at) => firstSeed + at))('seed %d gives the same trace twice', (seed) =>
  expectSameTraceTwice(seed),
);

it.each([firstSeed, firstSeed + 1])('seed %d of whole brokers gives the same trace twice', (seed) =>
  expectSameTraceTwice(seed, 'brokers'),
);

it(`a seed runs the same way with and without a trace, and on another thread (TEST_SEED=${firstSeed})`, async () => {
  const traced = await runSeed(firstSeed, { configuration: configurationOf(firstSeed), print() {}, messages: true });
  const digests: number[] = [];
  await runSwarm({
    from: firstSeed,
    seeds: 2,
    maxMs: Number.POSITIVE_INFINITY,
    workers: 1,
    stopAtFirst: false,
    onReport: (report) => digests.push(report.digest),
  });
  const [first, second] = digests;
  expect(first).toBe(traced.digest);
  expect(second).not.toBe(first);
});

it(`a seed of the whole product runs the same way with and without a trace, whatever ran before it (TEST_SEED=${firstSeed})`, async () => {
  const digestsOf = async (from: number, seeds: number, wantsTrace: boolean): Promise<readonly number[]> => {
    const digests: number[] = [];
    const range = { from, seeds, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
    await runProductSwarm({ ...range, wantsTrace, stopAtFirst: false, onReport: ({ digest }) => digests.push(digest) });
    return digests;
  };
  const [all, last] = await Promise.all([digestsOf(firstSeed, 5, false), digestsOf(firstSeed + 2, 3, true)]);
  expect(new Set(all).size).toBe(5);
  expect(last).toEqual(all.slice(2));
});
