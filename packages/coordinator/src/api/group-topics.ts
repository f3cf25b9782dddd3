/** A topic, as the groups that read it see it. */
export interface GroupTopic {
  readonly topicId: string;
  readonly name: string;
  readonly partitionCount: number;
}

/** The topics of the cluster. Groups need them whose partitions the coordinator assigns. */
export interface GroupTopics {
  /** Changes whenever a topic is created or deleted or gets partitions. */
  readonly version: number;
  byName(name: string): GroupTopic | undefined;
  byId(topicId: string): GroupTopic | undefined;
  all(): Iterable<GroupTopic>;
  /**
   * Resolves when every topic is known that existed at the call. With it, the coordinator ignores and deletes offsets
   * that were committed for a topic that does not exist any more, even if another topic has its name.
   */
  refresh?(): Promise<void>;
}

/** A cluster without topics. */
export const noTopics: GroupTopics = { version: 0, byName: () => undefined, byId: () => undefined, all: () => [] };
