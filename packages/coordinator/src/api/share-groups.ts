import type * as kafka from '@streambus/kafka';
import type { CallOptions } from './call-options.ts';
import type { GroupErrorName } from './errors.ts';
import type { ShareStateSummary } from './share-state.ts';

/** ShareGroupHeartbeat, version 1. Null means no change. */
export interface ShareGroupHeartbeatRequest extends Omit<kafka.ShareGroupHeartbeatRequest, 'wantsAllPartitions'> {
  /** Whether each response lists all partitions of the member's topics, not only its share. Default false. */
  readonly wantsAllPartitions?: boolean;
  /** From the request's header. */
  readonly clientId: string;
  /** The client's address, shown by ShareGroupDescribe. */
  readonly clientHost: string;
}

/** The response to ShareGroupHeartbeat. The assignment is null if it has not changed. */
export interface ShareGroupHeartbeatResponse
  extends Omit<kafka.ShareGroupHeartbeatResponse, 'errorCode' | 'throttleTimeMs'> {
  readonly error: GroupErrorName;
}

/** One group in the response to ShareGroupDescribe. */
export interface DescribedShareGroup
  extends Omit<kafka.ShareGroupDescribeResponse['groups'][number], 'errorCode' | 'authorizedOperations'> {
  readonly error: GroupErrorName;
}

/** A topic that a share group reads, or has read. */
export interface ShareGroupTopic {
  readonly topicName: string;
  readonly topicId: string;
  readonly partitions: readonly number[];
}

/** Why a request for the offsets of a group is refused, or `NONE`. */
export interface ShareOffsetsOutcome {
  readonly error: GroupErrorName;
  readonly errorMessage: string | null;
}

/** The position of a share group in a partition. */
export interface ShareOffset {
  readonly topicName: string;
  readonly partitionIndex: number;
  /** -1: start according to `share.auto.offset.reset`. */
  readonly startOffset: number;
}

/** Share groups: several members read a partition, and acknowledge single records (KIP-932). */
export interface ShareGroups {
  /** Resolves when everything that the response says is durable. */
  heartbeat(request: ShareGroupHeartbeatRequest, call?: CallOptions): Promise<ShareGroupHeartbeatResponse>;
  describe(groupId: string): DescribedShareGroup;
  /** The partitions in which the group has started. Empty if there is no such group. */
  topicsOf(groupId: string): ShareOffsetsOutcome & { readonly topics: readonly ShareGroupTopic[] };
  /** The progress of the group in a partition; undefined if it has not started there. */
  progressOf(groupId: string, topicId: string, partition: number): Promise<ShareStateSummary | undefined>;
  /**
   * Sets the start offsets of a group without members, and creates the group if it does not exist. The caller must omit
   * partitions that do not exist.
   */
  alterOffsets(groupId: string, offsets: readonly ShareOffset[], call?: CallOptions): Promise<ShareOffsetsOutcome>;
  /**
   * Lets a group without members forget topics.
   *
   * @returns the topics that it had
   */
  deleteOffsets(
    groupId: string,
    topicNames: readonly string[],
    call?: CallOptions,
  ): Promise<ShareOffsetsOutcome & { readonly topics: readonly ShareGroupTopic[] }>;
}
