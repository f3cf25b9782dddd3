import { listenerDifference } from '@streambus/cluster';
import { type MetadataStore, machineCount } from '@streambus/metadata';
import type { PartitionManager, ReplicaFetchers, ReplicaWatch } from '@streambus/partitions';
import type { FollowerServer, Partition } from '@streambus/replication';
import type { Clock } from '@streambus/runtime';
import { createTurns } from '@streambus/runtime';
import { limits } from '@streambus/settings';
import type {
  ClusterSample,
  MetricsSources,
  ReplicaLagSample,
  ReplicaSample,
  ReplicationSources,
} from './metrics/index.ts';

export interface ReplicationDependencies {
  readonly store: Pick<MetadataStore, 'state'>;
  readonly partitions: Pick<PartitionManager, 'inspect' | 'offline'>;
  readonly watch: Pick<ReplicaWatch, 'health'>;
  readonly fetchers: Pick<ReplicaFetchers, 'all'>;
  readonly followerServer: Pick<FollowerServer, 'sentBytes' | 'sessionCount' | 'partitionCount'>;
  readonly clock: Clock;
  isController(): boolean;
}

/** How long a scan of all partitions may block the event loop before it yields. */
const turnMs = 2;

/** Reads replication's numbers at a scrape. */
export function createReplicationSources(
  parts: ReplicationDependencies,
): ReplicationSources & Pick<MetricsSources, 'cluster'> {
  const { store, watch, fetchers, followerServer, clock, isController } = parts;
  const sinceMs = clock.monotonicMs();
  return {
    cluster: () => ({
      ...watch.health,
      singleReplica: machineCount(store.state.brokers.values()) > 1 ? watch.health.singleReplica : 0,
      isController: isController(),
      brokers: brokersByStatus(store),
      listenersDiffer: listenerDifference(store.state) !== undefined,
    }),
    replicas: () => lookAtReplicas(parts, sinceMs),
    *replicatedFrom() {
      for (const { leaderId: broker, counters } of fetchers.all()) {
        yield { broker, bytes: counters.bytes, failedRequests: counters.failedRequests };
      }
    },
    *replicatedTo() {
      for (const [broker, bytes] of followerServer.sentBytes) yield { broker, bytes };
    },
    fetchSessions: () => ({ sessions: followerServer.sessionCount, partitions: followerServer.partitionCount }),
  };
}

function brokersByStatus(store: Pick<MetadataStore, 'state'>): ClusterSample['brokers'] {
  const counts = new Map([
    ['active', 0],
    ['fenced', 0],
    ['draining', 0],
  ]);
  for (const { status } of store.state.brokers.values()) counts.set(status, (counts.get(status) ?? 0) + 1);
  return counts;
}

/** @param sinceMs - a follower that has not caught up since this time counts as lagging since then */
async function lookAtReplicas({ partitions, clock }: ReplicationDependencies, sinceMs: number): Promise<ReplicaSample> {
  const turns = createTurns(clock, turnMs);
  const lags = new Map<number, ReplicaLagSample>();
  let failedReplicas = [...partitions.offline()].length;
  let [leaderCount, followerCount, queuedAppendBytes, highWatermarkAgeMs, openTransactionSilenceMs] = [0, 0, 0, 0, 0];
  for (const { partition, error } of partitions.inspect()) {
    if (turns.isOver()) await turns.next();
    if (error !== undefined) failedReplicas += 1;
    queuedAppendBytes += partition.queuedBytes;
    if (partition.role !== 'leader') {
      followerCount += 1;
      continue;
    }
    leaderCount += 1;
    highWatermarkAgeMs = Math.max(highWatermarkAgeMs, partition.highWatermarkAgeMs);
    openTransactionSilenceMs = Math.max(openTransactionSilenceMs, partition.openTransactionSilenceMs);
    for (const lag of lagsOf(partition, clock.monotonicMs(), sinceMs)) {
      const worst = lags.get(lag.follower);
      lags.set(lag.follower, {
        follower: lag.follower,
        lagRecords: Math.max(worst?.lagRecords ?? 0, lag.lagRecords),
        lagMs: Math.max(worst?.lagMs ?? 0, lag.lagMs),
      });
    }
  }
  const byFollower = [...lags.values()].sort((one, other) => one.follower - other.follower);
  const maxQueuedAppendBytes = (leaderCount + followerCount) * limits.maxQueuedAppendBytes;
  return {
    leaderCount,
    followerCount,
    queuedAppendBytes,
    maxQueuedAppendBytes,
    lags: byFollower,
    highWatermarkAgeMs,
    openTransactionSilenceMs,
    failedReplicas,
  };
}

function* lagsOf(partition: Partition, nowMs: number, sinceMs: number): Generator<ReplicaLagSample> {
  const { logStartOffset, logEndOffset, followers } = partition;
  for (const { brokerId: follower, endOffset, lastCaughtUpMs } of followers) {
    const lagRecords = Math.max(0, logEndOffset - Math.max(endOffset, logStartOffset));
    // A follower that has not fetched yet may have every record; the leader cannot tell.
    const isCaughtUp = endOffset >= logEndOffset;
    yield { follower, lagRecords, lagMs: isCaughtUp ? 0 : nowMs - Math.max(lastCaughtUpMs, sinceMs) };
  }
}
