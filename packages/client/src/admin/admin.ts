import type { AccessRule, AccessRuleFilter } from './access-rules.ts';
import type { ConfigChanges, ConfigResource, ConfigValue } from './configs.ts';
import type { DescribedGroup, GroupSummary } from './groups.ts';
import type { PartitionOffset, Position } from './offsets.ts';
import type { TopicOptions, TopicSummary } from './topics.ts';

/** Cluster administration. Every call is retried until `timeoutMs` has passed, and rejects with a `ClientError`. */
export interface Admin {
  /** All topics but internal ones, by name. */
  topics(): Promise<readonly TopicSummary[]>;
  /** Resolves when the topic can be written to. @throws ClientError `CLIENT_REFUSED` with `TOPIC_ALREADY_EXISTS` */
  createTopic(name: string, options?: TopicOptions): Promise<void>;
  /** Deletes a topic with all of its records. */
  deleteTopic(name: string): Promise<void>;
  /**
   * Adds partitions. A key may then map to another partition, so that its records are spread over two.
   * @param total - the new partition count, including existing partitions
   */
  growTopic(name: string, total: number): Promise<void>;

  /** The settings of a topic, a broker or a group, with where each one comes from. */
  config(resource: ConfigResource): Promise<ReadonlyMap<string, ConfigValue>>;
  /** Changes the given settings. `undefined` resets a setting to its default. */
  configure(resource: ConfigResource, changes: ConfigChanges): Promise<void>;

  /** For each partition of a topic: the earliest offset, the log end offset, or the first offset at or after a time. */
  offsets(topic: string, position: Position): Promise<readonly PartitionOffset[]>;
  /** Deletes the records before these offsets. */
  deleteRecords(offsets: readonly PartitionOffset[]): Promise<void>;

  /** All groups of the cluster, by id. */
  groups(): Promise<readonly GroupSummary[]>;
  /** The state and the members of a consumer group. */
  group(id: string): Promise<DescribedGroup>;
  /** Deletes a group without members, with its offsets. */
  deleteGroup(id: string): Promise<void>;
  /** The offsets that a group has committed. */
  groupOffsets(id: string): Promise<readonly PartitionOffset[]>;
  /** Resets the committed offsets of a group. The group must have no members. */
  setGroupOffsets(id: string, offsets: readonly PartitionOffset[]): Promise<void>;

  /** The ACLs that match a filter, or all ACLs without one. */
  accessRules(filter?: AccessRuleFilter): Promise<readonly AccessRule[]>;
  addAccessRules(rules: readonly AccessRule[]): Promise<void>;
  /** Deletes the ACLs that match the filter. @returns the deleted ACLs */
  deleteAccessRules(filter: AccessRuleFilter): Promise<readonly AccessRule[]>;
}
