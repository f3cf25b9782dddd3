import type { TopicPartition } from '../../records/topic-partition.ts';
import type { ClientError } from '../../support/errors/client-error.ts';
import type { Assign } from './core/assignors.ts';
import type { Lease } from './lease.ts';

/**
 * How long a coordinator keeps a silent member. The classic protocol requests it, and it is the default with KIP-848. A
 * member that has had no response for this long gives up its partitions, because others may have them by now.
 */
export const defaultSessionTimeoutMs = 45_000;

/** The rebalance callbacks of a member. */
export interface PartitionOwner {
  /** The partitions belong to this member from now on. */
  assign(partitions: readonly TopicPartition[]): void;
  /** Resolves when the work on the partitions is finished and its offsets are committed. */
  revoke(partitions: readonly TopicPartition[]): Promise<void>;
  /** Called when all partitions may already belong to other members. */
  loseAll(): void;
  /** Called with the error while the coordinator is unreachable or makes the member wait, and without one after that. */
  onContact(error?: ClientError, state?: { readonly isJoinPending: boolean }): void;
}

/** The identity that a member sends with its commits. */
export interface MemberIdentity {
  readonly memberId: string;
  /** The group generation, or the member epoch with the KIP-848 protocol. */
  readonly generation: number;
}

/** Takes part in a group. */
export interface Membership {
  readonly identity: MemberIdentity;
  readonly lease: Lease;
  /** Resolves after {@link leave}. @throws ClientError when the group does not accept this member */
  run(): Promise<void>;
  /** Triggers an early heartbeat, because the coordinator refused a commit. */
  poke(): void;
  /** Notifies the group that the subscribed topics have changed. */
  resubscribe(): void;
  /** Leaves the group and releases its partitions. */
  leave(): Promise<void>;
}

export interface MemberSettings {
  readonly groupId: string;
  readonly instanceId: string | null;
  /** Replaced by another array when the subscription changes. */
  readonly topics: readonly string[];
  readonly rack: string;
  /** Only with the classic protocol. */
  readonly sessionTimeoutMs?: number | undefined;
  /** How long a member may take to finish the work on a partition that moves. */
  readonly rebalanceTimeoutMs: number;
  /** Only with the classic protocol. */
  readonly assign: Assign | undefined;
}
