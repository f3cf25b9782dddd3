import { seedCount } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type PlacementBroker, placePartitions } from '../partitions/placement.ts';
import { planReassignment } from './reassignment-plan.ts';
import type { PartitionReplicas, ReassignmentBroker } from './replica-layout.ts';

const runs = seedCount(15, 100);

function brokersOf(
  count: number,
  rackOf: (brokerId: number) => string | undefined = () => undefined,
): ReassignmentBroker[] {
  return Array.from({ length: count }, (_, index) => ({ brokerId: index + 1, rack: rackOf(index + 1) }));
}

/** The difference between who has most and who has least. */
function spread(brokers: readonly ReassignmentBroker[], ids: readonly number[]): number {
  const counts = brokers.map(({ brokerId }) => ids.filter((id) => id === brokerId).length);
  return Math.max(...counts) - Math.min(...counts);
}

function carriedOut(partitions: readonly PartitionReplicas[], plan: readonly PartitionReplicas[]): PartitionReplicas[] {
  return partitions.map(
    (each) => plan.find(({ name, partition }) => name === each.name && partition === each.partition) ?? each,
  );
}

/** Replicas on brokers that did not have them. */
function movedCount(partitions: readonly PartitionReplicas[], plan: readonly PartitionReplicas[]): number {
  const after = carriedOut(partitions, plan);
  return after.reduce((sum, { replicas }, index) => {
    const before = partitions[index]?.replicas ?? [];
    return sum + replicas.filter((brokerId) => !before.includes(brokerId)).length;
  }, 0);
}

/** Some topics with replicas anywhere. */
const clusters = fc.integer({ min: 1, max: 7 }).chain((brokerCount) =>
  fc
    .array(
      fc.integer({ min: 1, max: brokerCount }).chain((factor) =>
        fc.array(
          fc.shuffledSubarray(
            Array.from({ length: brokerCount }, (_, index) => index + 1),
            { minLength: factor, maxLength: factor },
          ),
          { minLength: 1, maxLength: 12 },
        ),
      ),
      { minLength: 1, maxLength: 5 },
    )
    .map((topics) => ({
      brokerCount,
      partitions: topics.flatMap((lists, topic) =>
        lists.map((replicas, partition): PartitionReplicas => ({ name: `t${topic}`, partition, replicas })),
      ),
    })),
);

/** Topics as the cluster itself places them. */
function placed(
  brokerCount: number,
  topics: readonly (readonly [partitionCount: number, factor: number])[],
): PartitionReplicas[] {
  const all: PartitionReplicas[] = [];
  for (const [topic, [partitionCount, replicationFactor]] of topics.entries()) {
    const brokers = brokersOf(brokerCount).map(({ brokerId, rack }): PlacementBroker => {
      const held = all.filter(({ replicas }) => replicas.includes(brokerId));
      const preferredLeaderCount = held.filter(({ replicas }) => replicas[0] === brokerId).length;
      return { brokerId, rack, replicaCount: held.length, preferredLeaderCount };
    });
    const lists = placePartitions({ brokers, present: [], partitionCount, replicationFactor });
    all.push(...lists.map((replicas, partition) => ({ name: `t${topic}`, partition, replicas })));
  }
  return all;
}

describe('spreading evenly', () => {
  it('leaves no broker with two replicas more than another, neither in all nor of a topic, and nothing to plan', async () => {
    await fc.assert(
      fc.property(clusters, fc.integer({ min: 0, max: 2 }), ({ brokerCount, partitions }, joined) => {
        const brokers = brokersOf(brokerCount + joined);
        const after = carriedOut(partitions, planReassignment({ brokers, partitions, isSpread: true }));
        for (const [index, { replicas }] of after.entries()) {
          expect(new Set(replicas).size).toBe(partitions[index]?.replicas.length);
        }
        expect(
          spread(
            brokers,
            after.flatMap(({ replicas }) => replicas),
          ),
        ).toBeLessThanOrEqual(1);
        for (const ofTopic of Map.groupBy(after, ({ name }) => name).values()) {
          expect(
            spread(
              brokers,
              ofTopic.flatMap(({ replicas }) => replicas),
            ),
          ).toBeLessThanOrEqual(1);
        }
        expect(planReassignment({ brokers, partitions: after, isSpread: true })).toEqual([]);
      }),
      { numRuns: 4 * runs },
    );
  });

  it('spreads preferred leaders too, as far as the replicas allow', () => {
    const partitions = placed(3, [
      [30, 3],
      [7, 2],
    ]).map((each) => ({ ...each, replicas: each.replicas.toSorted() }));
    const brokers = brokersOf(3);
    const plan = planReassignment({ brokers, partitions, isSpread: true });
    const after = carriedOut(partitions, plan);
    expect(movedCount(partitions, plan)).toBe(0);
    expect(
      spread(
        brokers,
        after.map(({ replicas }) => replicas[0] ?? 0),
      ),
    ).toBeLessThanOrEqual(1);
  });

  it('gives a broker that joined its part, and moves hardly anything else', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 3, max: 6 }),
        fc.array(fc.tuple(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 1, max: 3 })), {
          minLength: 1,
          maxLength: 6,
        }),
        (brokerCount, topics) => {
          const partitions = placed(brokerCount, topics);
          const plan = planReassignment({ brokers: brokersOf(brokerCount + 1), partitions, isSpread: true });
          const received = carriedOut(partitions, plan).filter(({ replicas }) => replicas.includes(brokerCount + 1));
          const total = partitions.reduce((sum, { replicas }) => sum + replicas.length, 0);
          expect(received.length).toBeGreaterThanOrEqual(Math.floor(total / (brokerCount + 1)));
          expect(movedCount(partitions, plan)).toBeLessThanOrEqual(received.length + topics.length * 2);
        },
      ),
      { numRuns: 2 * runs },
    );
  });

  it('uses as many racks for each partition as it can', async () => {
    const brokers = brokersOf(6, (brokerId) => `rack ${brokerId % 3}`);
    await fc.assert(
      fc.property(
        fc.array(fc.shuffledSubarray([1, 2, 3, 4, 5, 6], { minLength: 3, maxLength: 3 }), {
          minLength: 1,
          maxLength: 30,
        }),
        (lists) => {
          const partitions = lists.map((replicas, partition) => ({ name: 't', partition, replicas }));
          const after = carriedOut(partitions, planReassignment({ brokers, partitions, isSpread: true }));
          for (const { replicas } of after) expect(new Set(replicas.map((brokerId) => brokerId % 3)).size).toBe(3);
        },
      ),
      { numRuns: 2 * runs },
    );
  });
});

describe('moving everything off brokers', () => {
  it('moves what they have and nothing else, to others in their place', async () => {
    await fc.assert(
      fc.property(clusters, ({ brokerCount, partitions }) => {
        // As many come as go: no broker has too many replicas for that.
        const brokers = [
          ...brokersOf(brokerCount).slice(1),
          { brokerId: 90, rack: undefined },
          { brokerId: 91, rack: undefined },
        ];
        const plan = planReassignment({ brokers, partitions });
        expect(plan).toHaveLength(partitions.filter(({ replicas }) => replicas.includes(1)).length);
        expect(movedCount(partitions, plan)).toBe(plan.length);
        expect(carriedOut(partitions, plan).some(({ replicas }) => replicas.includes(1))).toBe(false);
        expect(planReassignment({ brokers, partitions: carriedOut(partitions, plan) })).toEqual([]);
      }),
      { numRuns: 3 * runs },
    );
  });

  it('gives nothing to those that are closed, and leaves them what they have', () => {
    const partitions = [0, 1, 2].map((partition) => ({ name: 't', partition, replicas: [1, 2] }));
    const brokers = brokersOf(4).map((each) => ({ ...each, isClosed: each.brokerId === 2 || each.brokerId === 3 }));
    const plan = planReassignment({ brokers: brokers.slice(1), partitions });
    expect(plan.map(({ replicas }) => replicas.toSorted())).toEqual([
      [2, 4],
      [2, 4],
      [2, 4],
    ]);
  });

  it('says so when too few brokers are left', () => {
    const partitions = [{ name: 't', partition: 4, replicas: [1, 2, 3] }];
    expect(() => planReassignment({ brokers: brokersOf(2), partitions })).toThrow(
      expect.objectContaining({
        code: 'INVALID_REPLICATION_FACTOR',
        message: expect.stringContaining('t-4 has 3 replicas'),
      }),
    );
  });
});

describe('another number of replicas', () => {
  const partitions = Array.from({ length: 6 }, (_, partition) => ({ name: 't', partition, replicas: [1] }));

  it('adds replicas on the brokers with the fewest, and shares the leaders', () => {
    const after = carriedOut(partitions, planReassignment({ brokers: brokersOf(3), partitions, replicasOf: () => 3 }));
    for (const { replicas } of after) expect(replicas.toSorted()).toEqual([1, 2, 3]);
    const leaders = after.map(({ replicas }) => replicas[0] ?? 0);
    expect(spread(brokersOf(3), leaders)).toBe(0);
    expect(planReassignment({ brokers: brokersOf(3), partitions: after, replicasOf: () => 3 })).toEqual([]);
    const fewer = planReassignment({ brokers: brokersOf(3), partitions: after, replicasOf: () => 1 });
    expect(fewer.map(({ replicas }) => replicas[0])).toEqual(leaders);
  });

  it('names a broker that takes no new replicas', () => {
    const brokers = [
      { brokerId: 1, rack: undefined },
      { brokerId: 2, rack: undefined, isClosed: true },
    ];
    const partitions = [{ name: 't', partition: 0, replicas: [1] }];
    expect(() => planReassignment({ brokers, partitions, replicasOf: () => 2 })).toThrow(
      'there are 2 brokers for them, but broker 2 is drained or down; resume or start it',
    );
  });

  it('leaves the others, and says so when there are too few brokers', () => {
    const replicasOf = ({ partition }: PartitionReplicas) => (partition === 2 ? 2 : undefined);
    expect(planReassignment({ brokers: brokersOf(3), partitions, replicasOf })).toHaveLength(1);
    expect(() => planReassignment({ brokers: brokersOf(3), partitions, replicasOf: () => 4 })).toThrow(
      'partition t-0 is to have 4 replicas; there are 3 brokers for them; add a broker, or reassign it with fewer replicas',
    );
  });
});

describe('a plan for machines with several brokers', () => {
  const brokers = [1, 2, 3, 1001, 1002, 1003].map((brokerId) => ({
    brokerId,
    rack: undefined,
    machine: brokerId % 1000,
  }));
  const partitions = Array.from({ length: 12 }, (_, partition) => ({
    name: 'orders',
    partition,
    replicas: [1, 2, 3].map((id) => 1 + ((id + partition) % 3)),
  }));

  it('spreads the replicas over the new brokers, and keeps one on each machine', () => {
    const after = carriedOut(partitions, planReassignment({ brokers, partitions, isSpread: true }));
    for (const { replicas } of after) expect(replicas.map((id) => id % 1000).toSorted()).toEqual([1, 2, 3]);
    expect(
      spread(
        brokers,
        after.flatMap(({ replicas }) => replicas),
      ),
    ).toBe(0);
    expect(
      spread(
        brokers,
        after.map(({ replicas }) => replicas[0] ?? 0),
      ),
    ).toBeLessThanOrEqual(1);
    expect(planReassignment({ brokers, partitions: after, isSpread: true })).toEqual([]);
  });

  it('moves the replicas of a broker to others on its machine, as every other machine has one', () => {
    const others = brokers.filter(({ brokerId }) => brokerId !== 1);
    for (const { replicas } of planReassignment({ brokers: others, partitions })) expect(replicas).toContain(1001);
    const two = others.filter(({ machine }) => machine !== 1);
    expect(() => planReassignment({ brokers: two, partitions })).toThrow(
      'has 3 replicas; there are brokers on 2 machines for them',
    );
  });
});
