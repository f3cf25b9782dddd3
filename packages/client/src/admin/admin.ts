import type { TopicPartition } from '../records/topic-partition.ts';
import type { AccessRule, AccessRuleFilter } from './access-rules.ts';
import type { ConfigChanges, ConfigResource, ConfigValue } from './configs.ts';
import type { DescribedGroup, GroupLag, GroupSummary, ResetOptions, ResetPosition } from './groups.ts';
import type { PartitionOffset, Position } from './offsets.ts';
import type { Quota, QuotaEntity } from './operations/quotas.ts';
import type { NewReassignment, Reassignment } from './operations/reassignments.ts';
import type { PlannedOffset } from './operations/reset.ts';
import type { PasswordOptions, UserSummary } from './operations/users.ts';
import type { TopicRef, WithTopicRef } from './topic-name.ts';
import type { TopicOptions, TopicSummary } from './topics.ts';

/**
 * Cluster administration. Every call is retried until `timeoutMs` has passed, and rejects with a `ClientError`. A call
 * never resolves with a partial result, but a change of several items that rejects may have been applied to some.
 */
export interface Admin {
  /** The brokers that serve clients, by id. */
  brokers(): Promise<readonly { readonly id: number; readonly host: string; readonly port: number }[]>;

  /** All topics but internal ones, by name. */
  topics(): Promise<readonly TopicSummary[]>;
  /** Resolves when the topic can be written to. @throws ClientError `CLIENT_REFUSED` with `TOPIC_ALREADY_EXISTS` */
  createTopic(topic: TopicRef, options?: TopicOptions): Promise<void>;
  /** Deletes a topic with all of its records. */
  deleteTopic(topic: TopicRef): Promise<void>;
  /**
   * Adds partitions. A key may then map to another partition, so that its records are spread over two.
   * @param total - the new partition count, including existing partitions
   */
  growTopic(topic: TopicRef, total: number): Promise<void>;

  /** The settings of a topic, a broker or a group, with where each one comes from. */
  config(resource: ConfigResource): Promise<ReadonlyMap<string, ConfigValue>>;
  /** Changes the given settings. `undefined` resets a setting to its default. */
  configure(resource: ConfigResource, changes: ConfigChanges): Promise<void>;

  /** For each partition of a topic: the earliest offset, the log end offset, or the first offset at or after a time. */
  offsets(topic: TopicRef, position: Position): Promise<readonly PartitionOffset[]>;
  /** Deletes the records before these offsets. As in Kafka, the offset -1 deletes all records of a partition. */
  deleteRecords(offsets: readonly WithTopicRef<PartitionOffset>[]): Promise<void>;

  /**
   * The groups that the user may describe, by id. Without Describe on the topic `__consumer_offsets`, groups that have
   * no coordinator are left out.
   */
  groups(): Promise<readonly GroupSummary[]>;
  /** The state and the members of a group. */
  group(id: string): Promise<DescribedGroup>;
  /** Deletes a group without members, with its offsets. */
  deleteGroup(id: string): Promise<void>;
  /** The offsets that a group has committed, or the start offsets of a share group. */
  groupOffsets(id: string): Promise<readonly PartitionOffset[]>;
  /** Sets the committed offsets of a group, which must have no members. The offset -1 removes a committed offset. */
  setGroupOffsets(id: string, offsets: readonly WithTopicRef<PartitionOffset>[]): Promise<void>;
  /**
   * Moves a group without members to another position in each partition.
   * @returns the old and the new offset of each partition
   * @throws ClientError `CLIENT_INVALID` for an offset beyond the end of a partition; nothing is changed
   */
  resetGroupOffsets(id: string, position: ResetPosition, options?: ResetOptions): Promise<readonly PlannedOffset[]>;
  /** How far a group is behind, in total and in each partition. Without a committed offset, every record counts. */
  lag(id: string): Promise<GroupLag>;

  /** The ACLs that match a filter, or all ACLs without one. */
  accessRules(filter?: AccessRuleFilter): Promise<readonly AccessRule[]>;
  addAccessRules(rules: readonly AccessRule[]): Promise<void>;
  /**
   * Deletes the ACLs that match the filter. `{}` matches every ACL.
   * @returns the deleted ACLs, except those of an attempt whose response was lost
   */
  deleteAccessRules(filter: AccessRuleFilter): Promise<readonly AccessRule[]>;

  /** The users that have a SCRAM password, by name. */
  users(): Promise<readonly UserSummary[]>;
  /** Creates a user, or changes its password. Only a salted hash is sent. */
  setPassword(user: string, password: string, options?: PasswordOptions): Promise<void>;
  /** Deletes the credentials of a user. StreamBus brokers close its connections. Its ACLs and quotas stay. */
  deleteUser(user: string): Promise<void>;

  /** Lists the quotas of the entities that match the filter, or all quotas if there is no filter. */
  quotas(filter?: QuotaEntity): Promise<readonly Quota[]>;
  /** Changes the given quotas, such as `{ producer_byte_rate: 1_000_000 }`. `undefined` removes one. */
  setQuotas(entity: QuotaEntity, changes: Readonly<Record<string, number | undefined>>): Promise<void>;

  /** The reassignments in progress. */
  reassignments(): Promise<readonly Reassignment[]>;
  /** Starts or cancels reassignments, without waiting for them. If one is refused, the others have still started. */
  reassign(partitions: readonly WithTopicRef<NewReassignment>[]): Promise<void>;
  /** Moves leadership to the first replica of each partition. Default: all partitions. */
  electLeaders(partitions?: readonly WithTopicRef<TopicPartition>[]): Promise<void>;
}
