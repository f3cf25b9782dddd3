import { assert, type SortedMap } from '@streambus/runtime';
import { type PartitionFields, sameFields } from '../state/partition-fields.ts';
import { type Broker, leaderEpoch, type Partition, partitionEpoch } from '../state/state.ts';

export type Brokers = SortedMap<number, Broker>;

const firstLeaderEpoch = leaderEpoch(0);
const firstPartitionEpoch = partitionEpoch(0);

/** The empty broker list, shared by all partitions. */
export const noBrokers: readonly number[] = [];

/**
 * Like `filter`, but allocates an array of the exact size. There are millions of these arrays, and V8 gives the result
 * of `filter` a capacity of 17.
 */
export function only(brokerIds: readonly number[], isKept: (brokerId: number) => boolean): readonly number[] {
  const kept = brokerIds.filter(isKept);
  if (kept.length === brokerIds.length) return brokerIds;
  return kept.length === 0 ? noBrokers : kept.slice();
}

/** A new partition: every active replica is in sync, and the first that is not demoted is the leader. */
export function newPartition(brokers: Brokers, replicas: readonly number[]): Partition {
  const isr = only(replicas, (brokerId) => isActive(brokers, brokerId));
  const leader = isr.find((brokerId) => isFitToLead(brokers, brokerId)) ?? isr[0];
  assert(leader !== undefined, () => `partition on ${replicas.join(', ')} is created with a live replica`);
  return {
    replicas,
    isr,
    eligibleReplicas: noBrokers,
    lostReplicas: undefined,
    uncleanEpoch: undefined,
    startOffset: undefined,
    leader,
    leaderEpoch: firstLeaderEpoch,
    partitionEpoch: firstPartitionEpoch,
    addingReplicas: noBrokers,
    removingReplicas: noBrokers,
    originalReplicas: noBrokers,
  };
}

/**
 * The partition with other fields and the epochs that follow from the change; the same object if nothing differs.
 *
 * @param mustFence - whether to fence requests that carry the current leader epoch
 */
export function withFields(partition: Partition, fields: PartitionFields, mustFence = false): Partition {
  if (sameFields(partition, fields)) return partition;
  const { replicas, isr, eligibleReplicas, lostReplicas, leader } = fields;
  const { addingReplicas, removingReplicas, originalReplicas, uncleanEpoch, startOffset } = fields;
  // A replica that lost records and becomes leader again has different records at the same offsets, so it needs a new
  // epoch.
  const isNewTerm = mustFence || leader !== partition.leader || uncleanEpoch !== partition.uncleanEpoch;
  return {
    replicas,
    isr,
    eligibleReplicas,
    lostReplicas,
    uncleanEpoch,
    startOffset,
    leader,
    leaderEpoch: isNewTerm ? leaderEpoch(partition.leaderEpoch + 1) : partition.leaderEpoch,
    partitionEpoch: partitionEpoch(partition.partitionEpoch + 1),
    addingReplicas,
    removingReplicas,
    originalReplicas,
  };
}

/** Whether a broker can get leaderships and replicas. */
export function isActive(brokers: Brokers, brokerId: number): boolean {
  return brokers.get(brokerId)?.status === 'active';
}

/** Whether a broker is active and not demoted. */
export function isFitToLead(brokers: Brokers, brokerId: number): boolean {
  const broker = brokers.get(brokerId);
  return broker?.status === 'active' && broker.demotion === undefined;
}

/** Whether a broker is fenced or not registered. */
export function isFenced(brokers: Brokers, brokerId: number): boolean {
  return (brokers.get(brokerId)?.status ?? 'fenced') === 'fenced';
}
