import type { Api, RequestInputOf, ResponseOf } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import type { MirroredKind } from './inventory.ts';

/** State that belongs to topics and that a service keeps outside of them, as a mirror sees it. */
export interface TopicState {
  /** The topics that have no such state here, by id; undefined if that is unknown. */
  findUnused(topicIds: readonly string[]): Promise<ReadonlySet<string> | undefined>;
  /** Replaces the state of read-only topics with that of the source cluster. @throws the errors of `source` */
  follow(source: TopicStateSource, topics: readonly FollowedTopic[]): Promise<readonly UncopiedState[]>;
  /**
   * Prepares a partition whose copy has ended for producers. Call it until it returns true.
   *
   * @param sourceId - the id of the source topic, if the state has followed it
   */
  release(partition: Partition, sourceId: string | undefined): Promise<boolean>;
}

export interface FollowedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly sourceId: string;
}

export interface TopicStateSource {
  /** The name of the mirror. */
  readonly mirror: string;
  call<A extends Api>(api: A, request: RequestInputOf<A>): Promise<ResponseOf<A>>;
  /** The topics whose copy does not get, within a moment, all records that the source has now. */
  findBehind(topics: ReadonlySet<string>): Promise<ReadonlySet<string>>;
}

export interface UncopiedState {
  readonly kind: MirroredKind;
  /** Empty if it concerns all topics. */
  readonly topic: string;
  readonly text: string;
  readonly item?: string;
  readonly remedy?: string;
  readonly isTemporary?: boolean;
}
