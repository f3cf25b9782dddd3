import { firstSeed, seedRange } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { type ClusterOptions, SimulatedCluster } from './cluster/simulated-cluster.ts';

const seeds = seedRange(40);

const run = (options: ClusterOptions) => new SimulatedCluster(options).run(120);

describe('replicas whose brokers die, are cut off and hear late', () => {
  it.each([
    ['three, of which two must be in sync', {}],
    ['three, of which one must be in sync', { minInsyncReplicas: 1 }],
    ['two, which must both be in sync', { replicas: 2 }],
    ['three, one of an earlier version without streams', { withoutStreams: [2] }],
    ['three by the rules of metadata level 0', { level: 0, minInsyncReplicas: 1 }],
  ])('keep what was acknowledged, and agree in the end: %s', async (_, options) => {
    let acknowledged = 0;
    let leaderEpochs = 0;
    for (const seed of seeds) {
      const report = await run({ seed, ...options });
      expect(report.violations, `TEST_SEED=${seed}`).toEqual([]);
      acknowledged += report.acknowledged;
      leaderEpochs += report.leaderEpochs;
    }
    // Something was at stake. Fewer seeds than the default can miss these averages.
    if (seeds.length < 40) return;
    expect(acknowledged).toBeGreaterThan(10 * seeds.length);
    expect(leaderEpochs).toBeGreaterThan(2 * seeds.length);
  });

  it('do the same again from the same seed', async () => {
    expect(await run({ seed: firstSeed })).toEqual(await run({ seed: firstSeed }));
  });
});

// Each search begins at a seed that is known to show the fault.
it.each<[string, ClusterOptions]>([
  ['acknowledging before the others in sync have it', { seed: 8, acknowledgesAlone: true }],
  ['reporting streamed records before they are on the disk', { seed: 36, reportsAhead: true }],
  ['a high watermark ahead of the followers', { seed: 6, countsAhead: true }],
  ['raising the high watermark with too few in sync (KIP-966)', { seed: 4, level: 0, ignoresMinInsync: true }],
  ['not waiting for replicas that may be elected', { seed: 1, minInsyncReplicas: 1, ignoresEligible: true }],
  ['electing a leader that is not in sync', { seed: 19, electsOutsideIsr: true }],
])('a planted fault is found: %s', async (_, options) => {
  let violations: readonly string[] = [];
  for (let seed = options.seed; seed < options.seed + 60 && violations.length === 0; seed++)
    ({ violations } = await run({ ...options, seed }));
  expect(violations).not.toEqual([]);
});
