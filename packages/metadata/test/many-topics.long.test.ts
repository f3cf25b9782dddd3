import { applyCommand, checkState } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { apply, createTopic, identity, liveBrokers, partitionOf, run, topicId, withIsr } from './cluster.ts';

describe('ten thousand of each', () => {
  it('topics, partitions, leader changes and ISR changes do not cost more the more there are', () => {
    let state = liveBrokers(3);
    const placement = { kind: 'automatic', partitionCount: 1, replicationFactor: 3 } as const;
    for (let number = 0; number < 10_000; number += 1) {
      const command = { kind: 'createTopic', name: `t${number}`, topicId: topicId(number + 1), placement } as const;
      state = applyCommand(state, command).state;
    }
    const before = state;
    for (let number = 0; number < 10_000; number += 1) {
      const change = { ...withIsr(state, `t${number}`, [1, 2]), leader: 2 };
      state = applyCommand(state, change).state;
    }
    checkState(state);
    expect(state.version).toBe(before.version + 10_000);
    expect(state.brokerLoads.get(2)?.leaderCount).toBe(10_000);
    expect(before.brokerLoads.get(2)?.leaderCount).toBeLessThan(3_400);
  });
});

describe('fencing a broker with ten thousand partitions', () => {
  it('moves every leadership to a live member of the ISR and bumps the epochs, in one version', () => {
    const assignment = Array.from({ length: 10_000 }, (_, index) => (index % 2 === 0 ? [1, 2, 3] : [2, 1, 3]));
    const before = run(liveBrokers(3), createTopic('t', 1, assignment));
    const [after, result] = apply(before, { kind: 'fenceBroker', ...identity(1) });
    expect(result).toEqual({ kind: 'fenceBroker', movedLeaderCount: 5_000, leaderlessCount: 0 });
    expect(after.version).toBe(before.version + 1);
    expect(partitionOf(after, 't', 0)).toMatchObject({ leader: 2, isr: [2, 3], leaderEpoch: 1, partitionEpoch: 1 });
    expect(partitionOf(after, 't', 1)).toMatchObject({ leader: 2, isr: [2, 3], leaderEpoch: 0, partitionEpoch: 1 });
    expect(after.brokerLoads.get(2)).toEqual({
      replicaCount: 10_000,
      leaderCount: 10_000,
      preferredLeaderCount: 5_000,
    });
  });
});
