import {
  leaderEpoch,
  type MetadataState,
  type Partition,
  partitionEpoch,
  type SingleCommand,
  supportedFeatures,
} from '@streambus/metadata';
import type { Random } from '@streambus/runtime';
import { createTopic, endpoints, identity, raiseTo, setting } from './cluster.ts';

// `randomCommand` spreads its commands over many topics, so faults rarely add up. These all concern one partition.

/** Broker 0 exposes tests for truthiness. */
const brokerIds = [0, 1, 2, 3];
const where = { name: 't', partition: 0 };

/** Creates four active brokers, and topic `t` on three of them. */
export function denseSetup(level: number, partitionCount = 1): SingleCommand[] {
  return [
    raiseTo(level),
    ...brokerIds.flatMap((brokerId): SingleCommand[] => [
      { kind: 'registerBroker', ...identity(brokerId), endpoints, supportedFeatures },
      { kind: 'unfenceBroker', ...identity(brokerId) },
    ]),
    createTopic('t', 1, new Array(partitionCount).fill([2, 0, 1])),
  ];
}

export function pick<Member>(random: Random, members: readonly Member[]): Member {
  return members[random.below(members.length)] as Member;
}

/** A command that may change the leader, ISR or replicas of partition `t-0`. */
export function denseCommand(random: Random, state: MetadataState): SingleCommand {
  const partition = state.topics.get('t')?.partitions[0];
  const processOf = (brokerId: number) => ({ brokerId, incarnation: state.brokers.get(brokerId)?.incarnation ?? '' });
  const any = pick(random, brokerIds);
  if (partition === undefined) {
    const creation = createTopic('t', state.version, new Array(8).fill(someBrokers(random)));
    return random.below(2) === 0 ? creation : { kind: 'unfenceBroker', ...processOf(any) };
  }
  const broker = processOf(pick(random, [any, pick(random, partition.replicas), partition.leader ?? any]));
  const away = brokerIds.filter((brokerId) => state.brokers.get(brokerId)?.status !== 'active');
  const unfence = (): SingleCommand => ({ kind: 'unfenceBroker', ...processOf(pick(random, [any, ...away, ...away])) });
  const fence = (): SingleCommand => ({ kind: 'fenceBroker', ...broker });
  const change = (): SingleCommand => partitionChange(random, state, partition);
  return pick<() => SingleCommand>(random, [
    ...[unfence, unfence, unfence, fence, fence, change, change, change, change],
    () => ({ kind: 'drainBroker', ...broker }),
    () => ({
      kind: 'registerBroker',
      ...(random.below(6) === 0 ? broker : identity(broker.brokerId, state.version + 2)),
      endpoints,
      supportedFeatures,
      ...pick(random, [{}, {}, { previousIncarnation: broker.incarnation }, { previousIncarnation: null }]),
      mayHaveLostTail: random.below(3) > 0,
    }),
    () => ({
      kind: 'reportLostReplicas',
      ...broker,
      partitions: [{ ...where, lacks: pick(random, ['tail', 'everything']) }],
    }),
    () => ({ kind: 'continueWithout', ...processOf(partition.leader ?? any), absentBrokerIds: someBrokers(random) }),
    () =>
      partition.leader === undefined
        ? { kind: 'electUncleanLeaders', partitions: [pick(random, [where, { ...where, leader: any }])] }
        : { kind: 'electPreferredLeaders' },
    () => ({ kind: 'beginReassignment', ...where, targetReplicas: someBrokers(random) }),
    () => ({ kind: pick(random, ['finishReassignment', 'finishReassignment', 'cancelReassignment']), ...where }),
    () => {
      const changes = [
        random.below(2) === 0
          ? setting('min.insync.replicas', pick(random, ['1', '2', '3']))
          : setting('unclean.leader.election.enable', pick(random, ['true', 'false'])),
      ];
      const fields = { changes, replace: random.below(4) === 0 };
      return random.below(2) === 0
        ? { kind: 'configureBroker', ...fields }
        : { kind: 'configureTopic', name: 't', ...fields };
    },
  ])();
}

function partitionChange(random: Random, { brokers }: MetadataState, partition: Partition): SingleCommand {
  const rarely = (): boolean => random.below(6) === 0;
  const near = (epoch: number): number => (random.below(30) > 0 ? epoch : Math.abs(epoch + pick(random, [-1, 1])));
  const replicas = rarely() ? someBrokers(random) : undefined;
  const isr = (replicas ?? partition.replicas)
    .filter((brokerId) => (partition.isr.includes(brokerId) || brokers.get(brokerId)?.status === 'active') !== rarely())
    .map((brokerId) => ({ brokerId, ...(rarely() && { incarnation: identity(brokerId).incarnation }) }));
  return {
    kind: 'changePartition',
    ...where,
    partitionEpoch: partitionEpoch(near(partition.partitionEpoch)),
    leaderEpoch: leaderEpoch(near(partition.leaderEpoch)),
    ...(replicas !== undefined && { replicas }),
    ...(random.below(4) > 0 && { isr: isr.reverse() }),
    ...(rarely() && { leader: pick(random, partition.replicas) }),
  };
}

function someBrokers(random: Random): number[] {
  const left = [...brokerIds];
  return Array.from({ length: 1 + random.below(3) }).flatMap(() => left.splice(random.below(left.length), 1));
}
