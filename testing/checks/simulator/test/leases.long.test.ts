import { expect, it } from 'vitest';
import { describeLeaseFailure, runLeaseSwarm } from '../src/leases/lease-swarm.ts';
import { testSeed } from './support/test-seed.ts';

const seeds = 20 * Number(process.env['TEST_SWARM_SCALE'] ?? 1);

it(`every way to consume keeps its lease, and slowness costs only time, in ${seeds} seeds`, async () => {
  const range = { from: testSeed, seeds, maxMs: Number.POSITIVE_INFINITY, workers: 1 };
  const tally = await runLeaseSwarm({ ...range, stopAtFirst: false });
  expect({ ...tally, failed: tally.failed.map(describeLeaseFailure) }).toEqual({ seeds, failed: [] });
});
