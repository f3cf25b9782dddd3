import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { describeLeaseFailure, runLeaseSwarm } from '../src/leases/lease-swarm.ts';

const seeds = seedCount(20);

it(`every way to consume keeps its lease, and slowness costs only time, in ${seeds} seeds`, async () => {
  const range = { from: firstSeed, seeds, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
  const tally = await runLeaseSwarm({ ...range, stopAtFirst: false });
  expect({ ...tally, failed: tally.failed.map(describeLeaseFailure) }).toEqual({ seeds, failed: [] });
});
