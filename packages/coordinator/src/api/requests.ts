import type * as kafka from '@streambus/kafka';
import type { GroupErrorName } from './errors.ts';
import type { OffsetsTransaction } from './offsets-log.ts';

/** The states of a group in the classic protocol. */
export const groupStates = ['Empty', 'PreparingRebalance', 'CompletingRebalance', 'Stable', 'Dead'] as const;

/**
 * - `Empty`: no members; there may be committed offsets.
 * - `PreparingRebalance`: waits until every member has joined again.
 * - `CompletingRebalance`: every member has joined; waits until the leader's assignment is durable.
 * - `Stable`: every member has its assignment.
 * - `Dead`: deleted, or unknown.
 */
export type GroupState = (typeof groupStates)[number];

/**
 * A response of the wire protocol with the name of its error in place of the code. The server adds the throttle time.
 */
type WithErrorName<Response> = Omit<Response, 'errorCode' | 'throttleTimeMs'> & { readonly error: GroupErrorName };

type WithOptionalReason<Message extends { readonly reason: string | null }> = Omit<Message, 'reason'> &
  Partial<Pick<Message, 'reason'>>;

/** An assignor that a member supports, and its metadata, which only clients read. */
export type MemberProtocol = kafka.JoinGroupRequest['protocols'][number];

/**
 * JoinGroup, versions 0 to 9. A new member has an empty `memberId`; `groupInstanceId` makes it a static one (KIP-345).
 * `protocols` are in order of preference; their bytes are copied. `reason` goes to the log (KIP-800). Version 0 has no
 * `rebalanceTimeoutMs`: pass the session timeout.
 */
export interface JoinGroupRequest extends WithOptionalReason<kafka.JoinGroupRequest> {
  /**
   * From version 4 on a new dynamic member first gets an id and joins again with it (KIP-394); from 9 on a leader may
   * skip the assignment (KIP-814).
   */
  readonly apiVersion: number;
  /** From the request's header; becomes a part of the member id. */
  readonly clientId: string;
  /** The client's address, shown by DescribeGroups. */
  readonly clientHost: string;
}

/**
 * The response to JoinGroup. `members` has all members, sorted by id, for the leader, and is empty for the others. With
 * an error `generationId` is -1 and `protocolName` null, which versions before 7 encode as an empty string. With
 * `skipAssignment` the leader must not assign: it has rejoined a group that continues unchanged (KIP-814).
 */
export interface JoinGroupResponse extends WithErrorName<kafka.JoinGroupResponse> {}

/** A member as its group's leader sees it. */
export type JoinedMember = JoinGroupResponse['members'][number];

/**
 * SyncGroup, versions 0 to 5. A `protocolType` or `protocolName` that is null is not checked. `assignments` count only
 * if the leader sends them; their bytes are copied.
 */
export interface SyncGroupRequest extends kafka.SyncGroupRequest {}

/** The response to SyncGroup. With an error the assignment is empty. */
export interface SyncGroupResponse extends WithErrorName<kafka.SyncGroupResponse> {}

/** Heartbeat, versions 0 to 4. */
export interface HeartbeatRequest extends kafka.HeartbeatRequest {}

/** The response to Heartbeat. */
export interface HeartbeatResponse extends WithErrorName<kafka.HeartbeatResponse> {}

/** A member that leaves. An operator removes a static member by its `groupInstanceId` and an empty `memberId`. */
export type LeavingMember = WithOptionalReason<kafka.LeaveGroupRequest['members'][number]>;

/** LeaveGroup, versions 0 to 5. Versions before 3 have exactly one member. */
export interface LeaveGroupRequest extends Pick<kafka.LeaveGroupRequest, 'groupId'> {
  readonly members: readonly LeavingMember[];
}

/** The response to LeaveGroup. Versions before 3 have one error: the first member's. */
export interface LeaveGroupResponse {
  readonly error: GroupErrorName;
  readonly members: readonly WithErrorName<kafka.LeaveGroupResponse['members'][number]>[];
}

/** The offset to commit for one partition. */
export interface OffsetCommitPartition {
  readonly partitionIndex: number;
  readonly offset: number;
  /** The leader epoch that goes with the offset, for detecting log truncation; -1 if unknown. */
  readonly leaderEpoch: number;
  /** An arbitrary string from the client; null is stored as an empty string. */
  readonly metadata: string | null;
}

/** The offsets to commit for one topic. */
interface OffsetCommitTopic {
  readonly name: string;
  /** Keeps the offsets from being used for a later topic with the same name. See {@link GroupTopics.refresh}. */
  readonly topicId?: string | undefined;
  readonly partitions: readonly OffsetCommitPartition[];
}

/** OffsetCommit, versions 0 to 10. */
export interface OffsetCommitRequest {
  /** Members of groups whose partitions the coordinator assigns need version 9. Default: the latest. */
  readonly apiVersion?: number;
  readonly groupId: string;
  /** The generation or the member epoch; -1 for a consumer that assigns its partitions itself. */
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** Versions 2 to 4: how long to keep the offsets. Undefined or -1: the coordinator's retention applies. */
  readonly retentionTimeMs?: number;
  readonly topics: readonly OffsetCommitTopic[];
}

/**
 * TxnOffsetCommit, versions 0 to 6. Versions before 3 have neither generation nor member: pass -1 and the empty string.
 * The response is that of OffsetCommit.
 */
export interface TxnOffsetCommitRequest extends Omit<OffsetCommitRequest, 'retentionTimeMs'> {
  /** From version 6 on an unknown group is reported as GROUP_ID_NOT_FOUND. */
  readonly apiVersion: number;
  readonly transaction: OffsetsTransaction;
}

/** Partitions of a topic with an error each. */
interface TopicErrors {
  readonly name: string;
  readonly partitions: readonly WithErrorName<kafka.OffsetDeleteResponse['topics'][number]['partitions'][number]>[];
}

/** The response to OffsetCommit: the topics and partitions of the request, in its order. */
export interface OffsetCommitResponse {
  readonly topics: readonly TopicErrors[];
}

/** Partitions of topics, by name. */
type TopicPartitions = readonly { readonly name: string; readonly partitionIndexes: readonly number[] }[];

/** OffsetFetch for one group, versions 1 to 10. */
export interface OffsetFetchRequest {
  readonly groupId: string;
  /** A member of a group whose partitions the coordinator assigns; null or undefined for other clients. */
  readonly memberId?: string | null;
  /** Its epoch. Default -1. */
  readonly memberEpoch?: number;
  /** Null for everything that the group has committed. */
  readonly topics: TopicPartitions | null;
  /**
   * Refuses offsets that an open transaction may change, with UNSTABLE_OFFSET_COMMIT (KIP-447). Otherwise the response
   * has what is committed.
   */
  readonly requireStable?: boolean;
}

/** The committed offset of one partition. */
export interface FetchedOffset {
  readonly partitionIndex: number;
  /** -1 if none is committed. */
  readonly offset: number;
  /** -1 if unknown. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly error: GroupErrorName;
}

/** The response to OffsetFetch. Versions before 2 repeat the group's error for each partition. */
export interface OffsetFetchResponse {
  readonly error: GroupErrorName;
  readonly topics: readonly { readonly name: string; readonly partitions: readonly FetchedOffset[] }[];
}

/** OffsetDelete, version 0. */
export interface OffsetDeleteRequest {
  readonly groupId: string;
  readonly topics: TopicPartitions;
}

/** The response to OffsetDelete. */
export interface OffsetDeleteResponse {
  /** A group-level error. If it is set, there are no topics. */
  readonly error: GroupErrorName;
  readonly topics: readonly TopicErrors[];
}

/** One group with its members (DescribeGroups, versions 0 to 5). */
export interface DescribedGroup {
  readonly error: GroupErrorName;
  readonly groupId: string;
  /** `Dead` for an unknown group; the empty string with an error. */
  readonly state: GroupState | '';
  readonly protocolType: string;
  /** The name of the chosen protocol if the group is Stable, else empty. */
  readonly protocolData: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly clientId: string;
    readonly clientHost: string;
    /** Empty unless the group is Stable. */
    readonly metadata: Uint8Array;
    /** The latest assignment, even during a rebalance. */
    readonly assignment: Uint8Array;
  }[];
}

/** ListGroups, versions 0 to 5. */
export interface ListGroupsRequest {
  /** Names of states, in any case; empty for all (KIP-518). */
  readonly states: readonly string[];
  /** Names of types, in any case; empty for all (KIP-848). */
  readonly types: readonly string[];
}

/** One group in a list. */
export interface ListedGroup {
  readonly groupId: string;
  /** Empty for a group that only has offsets. */
  readonly protocolType: string;
  /** One of {@link groupStates}, or a state of the group's own protocol. */
  readonly state: string;
  readonly type: 'classic' | 'consumer' | 'share' | 'streams';
  readonly memberCount: number;
}

/** The response to ListGroups, sorted by group id. */
export interface ListGroupsResponse {
  /** COORDINATOR_LOAD_IN_PROGRESS while a partition is loading or has failed to load: the list is incomplete then. */
  readonly error: GroupErrorName;
  readonly groups: readonly ListedGroup[];
}

/** The response to DeleteGroups for one group. */
export interface DeletedGroup {
  readonly groupId: string;
  readonly error: GroupErrorName;
}
