import assert from 'node:assert/strict';
import { createMetadataStateMachine, type MetadataState, minInsyncReplicas } from '@streambus/metadata';
import { randomCommand } from '@streambus/metadata/testing';
import { firstSeed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { PartitionHealth, type PartitionHealthCounts } from './partition-health.ts';

/** The same, by looking at every partition. */
function lookedAt(state: MetadataState): PartitionHealthCounts {
  const all = [...state.topics.values()].flatMap((topic) =>
    topic.partitions.map((partition) => ({ topic, partition })),
  );
  const count = (has: (one: (typeof all)[number]) => boolean): number => all.filter(has).length;
  return {
    partitions: all.length,
    underReplicated: count(({ partition: { replicas, isr, addingReplicas } }) => {
      const settled = replicas.filter((id) => !addingReplicas.includes(id));
      return settled.filter((id) => isr.includes(id)).length < settled.length;
    }),
    underMinIsr: count(({ topic, partition }) => partition.isr.length < minInsyncReplicas(state, topic, partition)),
    offline: count(({ partition }) => partition.leader === undefined),
    notPreferred: count(({ partition: { leader, replicas } }) => leader !== undefined && leader !== replicas[0]),
    reassigning: count(({ partition }) => partition.addingReplicas.length + partition.removingReplicas.length > 0),
    singleReplica: count(({ partition }) => partition.replicas.length === 1),
  };
}

describe('the health of all partitions', () => {
  it('counted incrementally equals a count of all partitions', () => {
    const seen = new Set<string>();
    for (let seed = firstSeed; seed < firstSeed + 5; seed += 1) {
      const random = createSeededRandom(seed);
      const machine = createMetadataStateMachine();
      const health = new PartitionHealth();
      machine.onDelta((delta, state) => void [...health.follow(delta, state)]);
      for (let step = 0; step < 300; step += 1) {
        machine.apply(randomCommand(random, machine.state));
        assert.deepEqual(health.counts, lookedAt(machine.state), `TEST_SEED=${seed}, step ${step}`);
        for (const [problem, count] of Object.entries(health.counts)) if (count > 0) seen.add(problem);
      }
    }
    expect([...seen].sort()).toEqual([
      'notPreferred',
      'offline',
      'partitions',
      'reassigning',
      'singleReplica',
      'underMinIsr',
      'underReplicated',
    ]);
  });
});
