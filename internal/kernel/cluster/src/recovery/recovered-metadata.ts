import {
  type Broker,
  checkState,
  contentOf,
  hasRemoteStorage,
  leaderEpoch,
  type MetadataState,
  metadataLevel,
  metadataVersion,
  type Partition,
  partitionEpoch,
  stateFromContent,
  type Topic,
} from '@streambus/metadata';
import { assert, partitionKey } from '@streambus/runtime';
import type { RecoveredTopic } from '../data-directory/recoveries.ts';

/**
 * The lost majority may have continued without the survivors, and clients, mirrors and the backup remember its leader
 * epochs. They refuse a leader with an earlier one. Epochs have 31 bits, which lasts for 2,000 recoveries.
 */
const unseenEpochs = 1_000_000;

/** Metadata versions are broker epochs, and order the metadata in the backup. */
const unseenVersions = 100_000_000;

/** The metadata that the survivors have. */
export interface SurvivingMetadata {
  /** After the entries that are known to be committed. */
  readonly committed: MetadataState;
  /** After all entries. The lost majority may have committed and acknowledged the others too. */
  readonly latest: MetadataState;
  /** The backup's metadata, if that is newer. */
  readonly saved?: MetadataState;
}

/** A broker whose data directory has survived. */
export interface Survivor {
  readonly brokerId: number;
  /** The newest incarnation in its data directory. */
  readonly incarnation: string | undefined;
  /** Whether a power failure may have cost it acknowledged records. */
  readonly mayLackTail: boolean;
  /** The replicas whose files may lack records that they had, by `partitionKey`. */
  readonly filesProblems?: ReadonlyMap<string, FilesProblem>;
  /** The end of each of its replicas, by `partitionKey`; null if it is unknown. */
  readonly endOffsets?: ReadonlyMap<string, number | null>;
}

/**
 * - `files-missing`: the replica had records, and has none.
 * - `damaged`: its files are unreadable, or end before its saved high watermark.
 * - `unverified`: the saved high watermarks or the journal are unreadable, so missing records would not show.
 */
export type FilesProblem = 'files-missing' | 'damaged' | 'unverified';

/** The brokers of one machine, the first process first. */
export type Survivors = readonly [Survivor, ...Survivor[]];

/**
 * What the survivors have of a partition.
 *
 * - `no-replica`: nothing.
 * - `out-of-sync`: a replica that may lack acknowledged records.
 * - `unsynced`: an in-sync replica, whose latest records a power failure may have cost.
 * - `in-sync`: all acknowledged records, unless the cluster has continued without the survivors.
 */
export type PartitionCondition = 'no-replica' | FilesProblem | 'out-of-sync' | 'unsynced' | 'in-sync';

const isComplete = ({ isr, eligibleReplicas }: Partition, brokerId: number): boolean =>
  isr.includes(brokerId) || eligibleReplicas.includes(brokerId);

/** Chooses the survivor that continues a partition, and determines what it has. */
export function assessPartition(
  { committed, saved }: SurvivingMetadata,
  survivors: Survivors,
  topic: Topic,
  index: number,
): { readonly brokerId: number; readonly condition: PartitionCondition } {
  const earlier = committed.topics.get(topic.name);
  // It is unknown which of the two states was in force.
  const versions = [topic, ...(earlier?.topicId === topic.topicId ? [earlier] : [])].flatMap(
    ({ partitions }) => partitions[index] ?? [],
  );
  const problemOf = ({ filesProblems }: Survivor) => filesProblems?.get(partitionKey(topic.topicId, index));
  const intactFirst = survivors.toSorted(
    (one, other) => Number(problemOf(one) !== undefined) - Number(problemOf(other) !== undefined),
  );
  const complete = intactFirst.find(({ brokerId }) => versions.every((version) => isComplete(version, brokerId)));
  if (complete !== undefined) {
    const later = saved?.topics.get(topic.name);
    const partition = later?.topicId === topic.topicId ? later.partitions[index] : undefined;
    const fellBehind = partition !== undefined && !isComplete(partition, complete.brokerId);
    const condition =
      problemOf(complete) ?? (fellBehind ? 'out-of-sync' : complete.mayLackTail ? 'unsynced' : 'in-sync');
    return { brokerId: complete.brokerId, condition };
  }
  const holder =
    intactFirst.find(({ brokerId }) => versions.some((version) => isComplete(version, brokerId))) ??
    intactFirst.find(({ brokerId }) => versions.some(({ replicas }) => replicas.includes(brokerId)));
  if (holder === undefined) return { brokerId: survivors[0].brokerId, condition: 'no-replica' };
  const problem = problemOf(holder) ?? 'unverified';
  return { brokerId: holder.brokerId, condition: problem === 'unverified' ? 'out-of-sync' : problem };
}

/**
 * The metadata of a cluster that consists of the survivors. Each partition has one replica, which also limits its
 * `min.insync.replicas` to 1. Topics, settings, users, ACLs and quotas are unchanged.
 */
export function recoveredMetadata(metadata: SurvivingMetadata, survivors: Survivors): MetadataState {
  const { latest } = metadata;
  const recoverPartition = (topic: Topic, partition: Partition, index: number): Partition => {
    const { brokerId, condition } = assessPartition(metadata, survivors, topic, index);
    const epoch = leaderEpoch(partition.leaderEpoch + unseenEpochs);
    const changeEpoch = partitionEpoch(partition.partitionEpoch + unseenEpochs);
    // An empty leader would replace the records in the remote storage. As after a lost disk, an operator decides.
    const staysOffline = condition === 'no-replica' && hasRemoteStorage(topic.configs);
    return {
      replicas: [brokerId],
      isr: [],
      eligibleReplicas: staysOffline ? [] : [brokerId],
      lostReplicas: staysOffline ? [{ brokerId, lacks: 'everything', partitionEpoch: changeEpoch }] : undefined,
      // Even an in-sync replica may lack records. The schema registry skips ids after an unclean election.
      uncleanEpoch: metadataLevel(latest) < 1 ? undefined : epoch,
      startOffset: partition.startOffset,
      leader: undefined,
      leaderEpoch: epoch,
      partitionEpoch: changeEpoch,
      addingReplicas: [],
      removingReplicas: [],
      originalReplicas: [],
    };
  };
  const state = stateFromContent({
    ...contentOf(latest),
    version: metadataVersion(latest.version + unseenVersions),
    brokers: survivors
      .map((survivor) => recoverBroker(latest, survivor))
      .sort((one, other) => one.brokerId - other.brokerId),
    topics: Array.from(latest.topics.values(), (topic) => ({
      ...topic,
      partitions: topic.partitions.map((partition, index) => recoverPartition(topic, partition, index)),
    })),
  });
  checkState(state);
  return state;
}

/** Where each partition of the recovered metadata ends. One without a surviving replica restarts at offset 0. */
export function recoveredTopics({ topics }: MetadataState, survivors: Survivors): readonly RecoveredTopic[] {
  return Array.from(topics.values(), ({ name, topicId, partitions }) => ({
    name,
    topicId,
    endOffsets: partitions.map(({ replicas }, index) => {
      const holder = survivors.find(({ brokerId }) => replicas.includes(brokerId));
      const endOffset = holder?.endOffsets?.get(partitionKey(topicId, index));
      return endOffset === undefined ? 0 : endOffset;
    }),
    leaderEpochs: partitions.map((partition) => partition.leaderEpoch),
  }));
}

/** With an incarnation that its directory lacks, the broker would register as one that has lost all records. */
function recoverBroker({ brokers }: MetadataState, { brokerId, incarnation }: Survivor): Broker {
  const broker = brokers.get(brokerId);
  assert(broker !== undefined, () => `survivor ${brokerId} is registered`);
  return { ...broker, status: 'fenced', incarnation: incarnation ?? broker.incarnation };
}
