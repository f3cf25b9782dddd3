import { removalFencedFromLevel } from '../features/metadata-level.ts';
import type { Draft } from '../state/draft.ts';
import type { PartitionFields } from '../state/partition-fields.ts';
import {
  type LostRecords,
  type LostReplica,
  leaderEpoch,
  type Partition,
  partitionEpoch,
  type Topic,
} from '../state/state.ts';
import { type ElectionRules, electionRules, requiredInsync } from './election-rules.ts';
import { type Brokers, isActive, isFenced, isFitToLead, noBrokers, only, withFields } from './partition-transitions.ts';

/** The records that the data directory of a restarted broker may lack: none, the latest ones, or all. */
export type Lack = 'nothing' | LostRecords;

/**
 * The requested properties of a partition; absent ones stay. Eligible replicas and the leader are derived from them.
 */
export interface WantedPartition
  extends Partial<Omit<PartitionFields, 'eligibleReplicas' | 'lostReplicas' | 'uncleanEpoch'>> {
  /** In the order of the replicas. */
  readonly isr?: readonly number[];
  /** A replica outside the ISR that may lack acknowledged records. */
  readonly deficient?: { readonly brokerId: number; readonly lacks: Lack };
  /** A replica outside the ISR that lacks acknowledged records. */
  readonly lost?: Omit<LostReplica, 'partitionEpoch'> | undefined;
  /** Eligible replicas to drop if enough replicas are in sync. Below metadata level 1, all are always dropped. */
  readonly released?: readonly number[] | 'all' | undefined;
}

/**
 * The partition with the requested properties, its eligible replicas and its leader; the same object if nothing
 * differs.
 *
 * The leader is the first of these that exists: the requested one if it is in the ISR; the first active member of the
 * ISR, in the order of the replicas and a demoted one last; a draining member of the ISR; an eligible replica, which becomes the ISR
 * (KIP-966); the first active replica if the rules allow unclean elections, which becomes the ISR, and no replica is
 * eligible any more.
 */
export function electLeader(
  brokers: Brokers,
  rules: ElectionRules,
  before: Partition,
  wanted: WantedPartition,
): Partition {
  const {
    replicas = before.replicas,
    isr = before.isr,
    leader: wantedLeader = before.leader,
    addingReplicas = before.addingReplicas,
    removingReplicas = before.removingReplicas,
    originalReplicas = before.originalReplicas,
    startOffset = before.startOffset,
  } = wanted;
  const leader = wantedLeader !== undefined && isr.includes(wantedLeader) ? wantedLeader : firstLive(brokers, isr);
  const required = requiredInsync(rules, { replicas, addingReplicas });
  const released = rules.level < 1 ? 'all' : (wanted.released ?? noBrokers);
  const complete = withoutDeficient(completeOf(before, replicas, isr), isr, wanted);
  const eligibleReplicas = isr.length >= required ? withoutReleased(complete, released) : complete;
  const lostReplicas = lostAmong(before, replicas, isr, wanted.lost);
  const reassignment = { addingReplicas, removingReplicas, originalReplicas };
  const { uncleanEpoch } = before;
  const fields = { replicas, isr, eligibleReplicas, lostReplicas, uncleanEpoch, startOffset, leader, ...reassignment };
  const decided = leader === undefined ? ledFromOutsideIsr(brokers, rules, before, fields) : fields;
  return withFields(before, decided, rules.level >= removalFencedFromLevel && isReplicaRemoved(before, replicas));
}

/**
 * A broker that does not know of the removal yet still fetches for its old replica. That replica must not be mistaken
 * for a new, empty replica that the broker may get later.
 */
function isReplicaRemoved(before: Partition, replicas: readonly number[]): boolean {
  return before.replicas !== replicas && before.replicas.some((brokerId) => !replicas.includes(brokerId));
}

/** Repeats the elections of a topic's partitions after settings changed that affect them. */
export function repeatElections(draft: Draft, topic: Topic): void {
  const rules = electionRules(topic.configs, draft);
  draft.changePartitions(topic, (partition) => {
    // Other rules can only change partitions without a leader, or with eligible replicas.
    const isSettled = partition.leader !== undefined && partition.eligibleReplicas.length === 0;
    return isSettled ? partition : electLeader(draft.brokers, rules, partition, {});
  });
}

/** Starts a new leader epoch in every partition of a topic, in which the leader may truncate acknowledged records. */
export function allowTruncation(draft: Draft, topic: Topic): void {
  draft.changePartitions(topic, (partition) =>
    withFields(partition, { ...partition, uncleanEpoch: leaderEpoch(partition.leaderEpoch + 1) }),
  );
}

/**
 * The ISR members have truncated their logs to match their leaders. Other replicas must not lead until they have too.
 */
export function endTruncation(draft: Draft, topic: Topic): void {
  draft.changePartitions(topic, (partition) =>
    partition.leader === undefined ? partition : withFields(partition, { ...partition, eligibleReplicas: noBrokers }),
  );
}

/** The partition with another member of its ISR as leader. */
export function ledBy(partition: Partition, leader: number): Partition {
  return withFields(partition, { ...partition, leader });
}

/**
 * The partition with a leader that may lack acknowledged records: its log becomes authoritative, and no other replica
 * is complete.
 */
export function uncleanlyLedBy(rules: ElectionRules, partition: Partition, leader: number): Partition {
  return withFields(partition, { ...partition, ...withSoleInSyncReplica(rules, partition, partition, leader) });
}

/**
 * The candidate for an unclean election: an active replica, preferably one without reported losses, or with smaller
 * ones.
 */
export function uncleanCandidate(
  brokers: Brokers,
  { replicas, lostReplicas = [] }: Pick<Partition, 'replicas' | 'lostReplicas'>,
): number | undefined {
  if (lostReplicas.length === 0) return firstActive(brokers, replicas);
  const lackOf = (brokerId: number): Lack =>
    lostReplicas.find((lost) => lost.brokerId === brokerId)?.lacks ?? 'nothing';
  const lacking = (lack: Lack): readonly number[] => replicas.filter((brokerId) => lackOf(brokerId) === lack);
  return firstActive(brokers, [...lacking('nothing'), ...lacking('tail'), ...lacking('everything')]);
}

/**
 * The replicas outside the ISR that have every record acknowledged so far: those that were eligible before, or have
 * just left the ISR.
 */
function completeOf(before: Partition, replicas: readonly number[], isr: readonly number[]): readonly number[] {
  return only(
    replicas,
    (brokerId) =>
      !isr.includes(brokerId) && (before.isr.includes(brokerId) || before.eligibleReplicas.includes(brokerId)),
  );
}

function withoutDeficient(
  complete: readonly number[],
  isr: readonly number[],
  { deficient, lost }: WantedPartition,
): readonly number[] {
  if (lost !== undefined) return complete.filter((brokerId) => brokerId !== lost.brokerId);
  if (deficient === undefined || deficient.lacks === 'nothing') return complete;
  const others = complete.filter((brokerId) => brokerId !== deficient.brokerId);
  // Even without its latest records, this replica has more than replicas that fell behind earlier.
  return deficient.lacks === 'everything' || others.length + isr.length > 0 ? others : complete;
}

function withoutReleased(complete: readonly number[], released: readonly number[] | 'all'): readonly number[] {
  if (released === 'all') return noBrokers;
  return released.length === 0 ? complete : only(complete, (brokerId) => !released.includes(brokerId));
}

/** The replicas that lost records and are not in the ISR. */
function lostAmong(
  { lostReplicas, partitionEpoch: before }: Partition,
  replicas: readonly number[],
  isr: readonly number[],
  lost: WantedPartition['lost'],
): readonly LostReplica[] | undefined {
  if (lostReplicas === undefined && lost === undefined) return undefined;
  const known = new Map(lostReplicas?.map((one) => [one.brokerId, one]));
  if (lost !== undefined) {
    // A replica that had lost everything still lacks everything, whatever it loses now.
    const lacks = known.get(lost.brokerId)?.lacks === 'everything' ? 'everything' : lost.lacks;
    known.set(lost.brokerId, { brokerId: lost.brokerId, lacks, partitionEpoch: partitionEpoch(before + 1) });
  }
  const left = replicas.flatMap((brokerId) => (isr.includes(brokerId) ? [] : (known.get(brokerId) ?? [])));
  return left.length === 0 ? undefined : left;
}

/**
 * Elects a leader for a partition with an empty ISR: an eligible replica, or else an unclean candidate if the rules
 * allow it. Otherwise the partition stays leaderless.
 */
function ledFromOutsideIsr(
  brokers: Brokers,
  rules: ElectionRules,
  before: Partition,
  fields: PartitionFields,
): PartitionFields {
  const { eligibleReplicas } = fields;
  const leader = firstLive(brokers, eligibleReplicas);
  if (leader !== undefined) {
    const keepsOthers = rules.level >= 1 || requiredInsync(rules, fields) > 1;
    const others = keepsOthers ? eligibleReplicas.filter((brokerId) => brokerId !== leader) : noBrokers;
    return { ...fields, isr: [leader], eligibleReplicas: others, leader };
  }
  const unclean = rules.isUncleanElectionEnabled ? uncleanCandidate(brokers, fields) : undefined;
  return unclean === undefined ? fields : { ...fields, ...withSoleInSyncReplica(rules, before, fields, unclean) };
}

function withSoleInSyncReplica(
  { level }: ElectionRules,
  before: Partition,
  { lostReplicas }: Pick<Partition, 'lostReplicas'>,
  leader: number,
): Pick<Partition, 'isr' | 'eligibleReplicas' | 'leader' | 'lostReplicas' | 'uncleanEpoch'> {
  const others = lostReplicas?.filter(({ brokerId }) => brokerId !== leader);
  return {
    isr: [leader],
    eligibleReplicas: noBrokers,
    lostReplicas: others?.length === 0 ? undefined : others,
    uncleanEpoch: level < 1 ? undefined : leaderEpoch(before.leaderEpoch + 1),
    leader,
  };
}

function firstLive(brokers: Brokers, brokerIds: readonly number[]): number | undefined {
  return bestActive(brokers, brokerIds) ?? brokerIds.find((brokerId) => !isFenced(brokers, brokerId));
}

export function bestActive(brokers: Brokers, brokerIds: readonly number[]): number | undefined {
  return brokerIds.find((brokerId) => isFitToLead(brokers, brokerId)) ?? firstActive(brokers, brokerIds);
}

export function firstActive(brokers: Brokers, brokerIds: readonly number[]): number | undefined {
  return brokerIds.find((brokerId) => isActive(brokers, brokerId));
}
