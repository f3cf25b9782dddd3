import { isInternalTopic } from '@streambus/kafka';
import {
  type Broker,
  type ConfigValues,
  contentOf,
  leaderEpoch,
  type MetadataState,
  metadataLevel,
  metadataVersion,
  type Partition,
  partitionEpoch,
  safeguardsFromLevel,
  stateFromContent,
  supportedFeatures,
  type Topic,
} from '@streambus/metadata';
import type { MissingRecords } from './describe-losses.ts';
import { markRestore } from './mark-losses.ts';
import { isDeletionSetting } from './saved-settings.ts';

/** The only broker of a restored cluster. */
export interface RestoredBroker {
  /** The id of the new cluster. */
  readonly clusterId: string;
  readonly brokerId: number;
  /** The data directory records this as the incarnation of its last process. */
  readonly incarnation: string;
}

/**
 * Leaders may have changed after the metadata was saved, and coordinator records may have their epochs. Share groups
 * and delayed records would refuse a leader with an earlier epoch.
 */
const unsavedEpochs = 1000;

/** The lower bounds that the restored logs impose on the metadata. */
export interface RestoredBounds {
  /** The highest leader epoch of a partition that the backup has, -1 without records. */
  readonly epochOf: (topicId: string, partition: number) => number;
  /** The end of a partition's saved records, before those that the restore has appended. */
  readonly endOf: (topicId: string, partition: number) => number;
  /** Higher than any producer id in use. */
  readonly nextProducerId: number;
  /** Cluster-wide settings to add. */
  readonly clusterConfigs: Readonly<Record<string, string>>;
  /** Missing offsets and aborted transactions. */
  readonly losses: readonly MissingRecords[];
}

/**
 * Converts the metadata of a cluster to that of a new single-broker cluster with one replica per partition. Topics,
 * settings, users, ACLs and quotas are unchanged.
 */
export function restoredMetadata(
  saved: MetadataState,
  { clusterId, brokerId, incarnation }: RestoredBroker,
  { epochOf, endOf, nextProducerId, clusterConfigs, losses }: RestoredBounds,
): MetadataState {
  const broker: Broker = {
    brokerId,
    incarnation,
    epoch: metadataVersion(0),
    status: 'fenced',
    // Replaced when the broker starts.
    endpoints: [{ listener: 'kafka', host: 'restored', port: 1 }],
    rack: undefined,
    supportedFeatures,
    // This broker now has the partitions of all others, and its own retention would override the cluster-wide one.
    configs: new Map([...(saved.brokers.get(brokerId)?.configs ?? [])].filter(([key]) => !isDeletionSetting(key))),
  };
  const restorePartition = (topicId: string, partition: Partition, index: number): Partition => {
    const epoch = Math.max(partition.leaderEpoch, epochOf(topicId, index)) + unsavedEpochs;
    return {
      replicas: [brokerId],
      isr: [],
      eligibleReplicas: [brokerId],
      leader: undefined,
      leaderEpoch: leaderEpoch(epoch),
      partitionEpoch: partitionEpoch(Math.max(partition.partitionEpoch + 1, epoch)),
      addingReplicas: [],
      removingReplicas: [],
      originalReplicas: [],
    };
  };
  const lossesByTopic = Map.groupBy(losses, ({ topic }) => topic);
  const restoreConfigs = ({ name, topicId, configs, partitions }: Topic): ConfigValues => {
    // This setting describes the open transactions of a mirrored log at a different instant than the restored log.
    const kept = new Map([...configs].filter(([key]) => key !== 'streambus.mirror.transactions'));
    if (metadataLevel(saved) < safeguardsFromLevel || isInternalTopic(name)) return kept;
    const ends = partitions.map((_, index) => endOf(topicId, index));
    return markRestore(kept, { clusterId, ends }, lossesByTopic.get(name) ?? []);
  };
  return stateFromContent({
    ...contentOf(saved),
    brokers: [broker],
    clusterConfigs: new Map(
      [...new Map([...saved.clusterConfigs, ...Object.entries(clusterConfigs)])].sort(([one], [other]) =>
        one < other ? -1 : 1,
      ),
    ),
    topics: Array.from(saved.topics.values(), (topic) => ({
      ...topic,
      configs: restoreConfigs(topic),
      partitions: topic.partitions.map((partition, index) => restorePartition(topic.topicId, partition, index)),
    })),
    nextProducerId: Math.max(saved.nextProducerId, nextProducerId),
  });
}

/** The names of the dynamic settings that the other brokers had, by broker. Their values may be secrets. */
export function droppedSettings(
  { brokers }: MetadataState,
  restored: RestoredBroker,
): Readonly<Record<number, readonly string[]>> {
  const dropped = Array.from(brokers.values(), ({ brokerId, configs }) => {
    // The controller sets `balance.share.given` by itself.
    const names = [...configs.keys()].filter((key) => !isDeletionSetting(key) && key !== 'balance.share.given');
    return [brokerId, brokerId === restored.brokerId ? [] : names] as const;
  });
  return Object.fromEntries(dropped.filter(([, names]) => names.length > 0));
}
