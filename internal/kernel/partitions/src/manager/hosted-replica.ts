import type { Partition, PartitionSettings } from '@streambus/replication';
import type { Timer } from '@streambus/runtime';
import type { TopicDirectory } from '../disk/topic-directory.ts';
import type { Loss } from '../failures/replica-loss.ts';
import type { ReplicaRole } from './replica-role.ts';

/** A topic with replicas on this broker. */
export interface HostedTopic {
  readonly topicId: string;
  readonly name: string;
  readonly directory: TopicDirectory;
  /** By partition number; undefined where this broker has no replica. */
  readonly replicas: (HostedReplica | undefined)[];
  /** All partitions share one settings object, because there may be thousands of partitions. */
  settings: PartitionSettings;
}

/**
 * Whether the log of a replica is open.
 *
 * - `opening`: the log is being read. → open, offline
 * - `open`: → opening, when damaged files have to be moved aside; closed
 * - `offline`: the log cannot be opened, and its files are unchanged. → opening, when a retry may help; closed
 * - `closed`: the replica was deleted, or the broker shuts down.
 */
export type HostedState =
  | { readonly kind: 'opening' }
  | { readonly kind: 'open'; readonly partition: Partition }
  | { readonly kind: 'offline'; readonly error: Error }
  | { readonly kind: 'closed' };

/** A replica with a failing disk leaves the in-sync replicas, and other brokers continue the partition. */
export interface Suspension {
  /**
   * The replica does not lead in this epoch or an earlier one. The metadata on this broker may still name it as the leader, because the metadata log
   * is on the same disk.
   */
  readonly leaderEpoch: number;
  /** Whether the disk accepts writes again, so that the replica can follow. */
  readonly mayFollow: boolean;
}

/** A replica on this broker. */
export interface HostedReplica {
  readonly topic: HostedTopic;
  readonly partition: number;
  state: HostedState;
  role: ReplicaRole;
  settings: PartitionSettings;
  /** Settles after the last operation that was queued. Opening, closing and deleting a replica run one after the other. */
  work: Promise<void>;
  /** Runs while an offline replica waits for the next attempt to open it. */
  retry: Timer | undefined;
  suspension: Suspension | undefined;
  /** Set while the disk is below its floor and the partition does without this replica, which does not fetch then. */
  isPaused?: boolean;
  /** Set while records are missing. */
  loss: Loss | undefined;
  /** Whether damaged files are kept beside the replica until it is in sync. */
  hasDamagedFiles: boolean;
  /** Set when the missing records were fetched from the other replicas while the partition had no leader. */
  isRebuilt?: boolean;
}

export type PartitionLookup =
  | { readonly kind: 'leading'; readonly partition: Partition }
  | { readonly kind: 'following'; readonly partition: Partition }
  /** This broker has no replica. */
  | { readonly kind: 'absent' }
  /** This broker has a replica that is neither leader nor follower yet. */
  | { readonly kind: 'notLeading' }
  | { readonly kind: 'offline'; readonly error: Error };

const absent: PartitionLookup = { kind: 'absent' };
const notLeading: PartitionLookup = { kind: 'notLeading' };

/** Returns the lookup result for a replica, which says whether and how it can be used. */
export function lookupOf(replica: HostedReplica | undefined): PartitionLookup {
  if (replica === undefined) return absent;
  const { state, loss } = replica;
  if (loss?.isReported === false) return { kind: 'offline', error: loss.error };
  if (state.kind === 'offline') return { kind: 'offline', error: state.error };
  if (state.kind !== 'open') return notLeading;
  const { partition } = state;
  if (partition.leaderEpoch >= 0) return { kind: 'leading', partition };
  return partition.role === 'follower' ? { kind: 'following', partition } : notLeading;
}
