import type {
  FollowedPartition,
  FollowOptions,
  Partition,
  PartitionRegistration,
  PartitionSettings,
} from '@streambus/replication';
import type { HostedReplica } from './hosted-replica.ts';
import type { ReplicaRole } from './replica-role.ts';

/** Fetches records for the followers of this broker. */
export interface PartitionFollowers {
  /** Fetches from this leader from now on. Calling it again has no effect. */
  follow(partition: FollowedPartition, leader: number, options: FollowOptions): void;
  /** Stops fetching. */
  release(partition: FollowedPartition): void;
}

/** Makes an open replica leader or follower. A replica that is suspended or lacks records gets no role. */
export function applyRole(replica: HostedReplica, partition: Partition, followers?: PartitionFollowers): void {
  const { role, topic, suspension, loss, settings } = replica;
  const { leaderEpoch } = role.kind === 'leader' ? role.registration : role;
  const isStale = suspension !== undefined && role.kind === 'leader' && leaderEpoch <= suspension.leaderEpoch;
  const isUnusable = loss !== undefined && (!loss.isReported || loss.damage !== undefined);
  const mayFollow = suspension?.mayFollow !== false && replica.isPaused !== true;
  if (isStale || isUnusable || (role.kind === 'follower' && !mayFollow)) {
    followers?.release(partition);
    partition.resign();
    return;
  }
  if (role.kind === 'leader') {
    followers?.release(partition);
    partition.becomeLeader(withStaticMinimum(role, settings));
    return;
  }
  partition.becomeFollower(role);
  if (role.leader === undefined) followers?.release(partition);
  else followers?.follow(partition, role.leader, { topicId: topic.topicId, isThrottled: role.isBeingAdded });
}

/**
 * Applies `min.insync.replicas` from this broker's configuration file where it is higher: the metadata has only values that were set while the cluster
 * was running.
 */
function withStaticMinimum(
  { registration, replicaCount }: Extract<ReplicaRole, { readonly kind: 'leader' }>,
  settings: Pick<PartitionSettings, 'minInsyncReplicas'>,
): PartitionRegistration {
  const minimum = Math.min(settings.minInsyncReplicas, Math.max(1, replicaCount));
  return minimum <= registration.minInsyncReplicas ? registration : { ...registration, minInsyncReplicas: minimum };
}
