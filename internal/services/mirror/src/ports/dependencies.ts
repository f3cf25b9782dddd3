import type { manageMirrors, PeerRpc } from '@streambus/broker-api';
import type { Compression, ResponseOf } from '@streambus/kafka';
import type { ConfigValues, MetadataStore, Topic } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import type { Clock, Disk, Logger, Random } from '@streambus/runtime';
import type { TopicState } from '@streambus/service';

/** An offset of a group that is to be committed here. */
export interface OffsetToCommit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
}

/** The position of a share group is the start offset: its first record that is not finished. */
export type GroupType = 'consumer' | 'share';

/** A group of either cluster. */
export interface Group {
  readonly groupId: string;
  readonly type: GroupType;
}

export interface GroupPartitions extends Group {
  readonly partitions: readonly Pick<OffsetToCommit, 'topic' | 'partition'>[];
}

/** The groups of this cluster. */
export interface MirroredGroups {
  /** How long the offsets of a consumer group without members are kept after their commit. */
  readonly offsetsRetentionMs: number;
  /**
   * Prepares the topic with the offsets. Resolves when this broker knows the offsets of the groups that it coordinates,
   * except those whose partition waits for other replicas.
   */
  ready(): Promise<void>;
  /** Whether this broker coordinates a group. */
  coordinates(groupId: string): boolean;
  /** Whether every group has a coordinator, as far as this broker knows, and this broker has loaded its own. */
  areAllCoordinated(): boolean;
  /** The groups of this broker for which an open transaction may still commit an offset in these topics. */
  unstable(topics: readonly Topic[]): Promise<readonly string[]>;
  /** The groups of this broker whose members are assigned one of these topics. Share groups are not included. */
  readers(topics: ReadonlySet<string>): Promise<readonly { readonly groupId: string; readonly topic: string }[]>;
  /** The position of a group, with the offset -1 if it has none; undefined if it cannot be read. */
  committed(
    group: Group,
    topic: string,
    partition: number,
  ): Promise<Pick<OffsetToCommit, 'offset' | 'metadata'> | undefined>;
  /** The groups of this broker that have had members, and whether they have any now. */
  memberships(): ReadonlyMap<string, boolean>;
  /** The partitions in which each group of this broker may have a position. */
  positions(): readonly GroupPartitions[];
  /** Deletes positions; of a share group, all in the same topics. @returns the error if that is refused */
  delete(group: GroupPartitions): Promise<string | undefined>;
  /** Sets positions. @returns the error if that is refused, as for a group with members here */
  commit(group: Group, offsets: readonly OffsetToCommit[]): Promise<string | undefined>;
  /**
   * Changes the positions in these topics, of all groups that this broker coordinates.
   *
   * @param options - `forgetFinished` makes share groups forget the records that they have finished after their position
   * @returns the groups whose positions could not be changed, such as those with members
   */
  move(
    topics: ReadonlySet<string>,
    newOffset: (topic: string, partition: number, offset: number) => number,
    options?: { readonly forgetFinished: boolean },
  ): Promise<readonly string[]>;
}

/** A topic to create for a mirror. */
export interface NewTopic {
  readonly name: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly settings: Readonly<Record<string, string>>;
}

export interface MirrorDependencies {
  readonly nodeId: number;
  readonly clusterId: string;
  /** Applies to new topics, unless they have more replicas in the source cluster. */
  readonly defaultReplicationFactor: number;
  readonly hasAuthorizer: boolean;
  /** Whether a resource without any ACL is open to all (`allow.everyone.if.no.acl.found`). */
  readonly allowsWithoutRule: boolean;
  /** The principals that no ACL restricts. */
  readonly superUsers: ReadonlySet<string>;
  /** Whether an operator could still change ACLs, whichever ACLs on the cluster are copied. */
  readonly isLockoutSafe: boolean;
  readonly clock: Clock;
  /** `mirror.secrets.dir`, and the disk that has it. */
  readonly secretsDirectory: string | undefined;
  readonly files: Disk;
  readonly compression: Compression;
  readonly random: Random;
  readonly logger: Logger;
  readonly store: MetadataStore;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly groups: MirroredGroups;
  /**
   * Aborts the open transactions that write to these topics and that this broker coordinates.
   * @returns whether all are aborted durably, and every coordinator is available
   */
  abortTransactions(topics: ReadonlySet<string>): Promise<boolean>;
  /**
   * Queues the delayed records again that were delivered to a partition at or after an offset.
   * @returns whether that is done; otherwise the call has to be repeated
   */
  requeueDelivered(partition: Partition, fromOffset: number): Promise<boolean>;
  topicStates(): Promise<readonly TopicState[]>;
  /** Validates and stores all settings of a group or a subscription. @throws MetadataError */
  replaceSettings(resource: 'group' | 'clientMetrics', name: string, settings: ConfigValues): Promise<void>;
  /** Whether a topic can have these settings of remote storage in this cluster. */
  allowsRemoteSettings(after: ConfigValues, before: ConfigValues): boolean;
  /** Whether this broker is the one in the cluster that creates the topics. */
  isController(): boolean;
  controllerId(): number | undefined;
  /** The partition, if this broker leads it and it is open. */
  leading(topic: string, partition: number): Partition | undefined;
  /** @throws MetadataError */
  createTopic(topic: NewTopic): Promise<void>;
  /** @throws MetadataError */
  addPartitions(topic: string, totalCount: number): Promise<void>;
  /** How many bytes per second this broker may copy of partitions that are behind; Infinity for no limit. */
  throttledRate(): number;
  /** Whether this version has a topic setting, and allows the value. */
  isSetting(name: string, value: string): boolean;
  /** The value of a setting for a topic with these settings, with the defaults of this cluster. */
  effectiveSetting(configs: ConfigValues, name: string): string | undefined;
  /** The ends of the leaders' logs, by `topic-partition`. Records with `acks=1` may be above the high watermark. */
  logEndOffsets: MirrorDependencies['highWatermarks'];
  /** The first offsets on the leaders' disks, by `topic-partition`. */
  logStartOffsets: MirrorDependencies['highWatermarks'];
  /** The ends of partitions for consumers, by `topic-partition`. */
  highWatermarks(
    partitions: Iterable<{ readonly name: string; readonly partition: number }>,
  ): Promise<ReadonlyMap<string, number>>;
}

/** The metrics of one mirror on this broker. */
export interface MirrorSample {
  readonly mirror: string;
  /** Records in the source cluster that are not here yet; undefined if none is known, but there may be some. */
  readonly lagRecords: number | undefined;
  /** The longest time since the source confirmed that the copy of a partition is complete. */
  readonly lagMs: number;
  readonly failedPartitions: number;
  readonly copiedBytes: number;
}

/** A mirror as brokers and commands describe it. */
export type DescribedMirror = ResponseOf<typeof manageMirrors>['mirrors'][number];
/** A partition of a mirror. */
export type DescribedPartition = DescribedMirror['partitions'][number];

/** A partition as its leader reports it. */
export interface ReportedPartition extends DescribedPartition {
  /**
   * Whether the leader has compared its last batch with the source, and has been connected to it ever since. Nothing
   * else shows that an offset refers to the same record in both clusters.
   */
  readonly isCompared: boolean;
}

/** Something that the source cluster has and this one does not, or may not. */
export type Missing = NonNullable<DescribedMirror['missing']>[number];

/** The brokers' reports on the partitions of a mirror that they lead. */
export interface MirrorReport {
  readonly problem: string;
  readonly partitions: readonly ReportedPartition[];
}
