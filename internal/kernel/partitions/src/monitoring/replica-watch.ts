import type { MetadataDelta, MetadataState, MetadataStore } from '@streambus/metadata';
import { type Clock, InvariantError, type Logger, StepQueue } from '@streambus/runtime';
import { PartitionHealth, type PartitionHealthCounts } from './partition-health.ts';
import type { ReplicaChangeLogger } from './replica-change-logger.ts';
import { replicaChanges } from './replica-changes.ts';
import type { ReplicationMeters } from './replication-metrics.ts';

export interface ReplicaWatchOptions {
  readonly nodeId: number;
  /** Whether this broker reports changes of partitions without a leader. */
  isController(): boolean;
}

export interface ReplicaWatchDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly store: Pick<MetadataStore, 'subscribe'>;
  readonly meters: Omit<ReplicationMeters, 'families'>;
  /** Undefined for a single broker, which has no changes of leaders to log. */
  readonly changeLogger: ReplicaChangeLogger | undefined;
}

/** Continuously updated state of all partitions of the cluster. */
export interface ReplicaWatch {
  readonly health: PartitionHealthCounts;
  stop(): void;
}

/**
 * Follows the metadata to count and log changes of replicas. Each broker reports the partitions that it leads, so every change is reported once in
 * the cluster.
 */
export function watchReplicas(
  { nodeId, isController }: ReplicaWatchOptions,
  { clock, logger, store, meters, changeLogger }: ReplicaWatchDependencies,
): ReplicaWatch {
  const health = new PartitionHealth();
  // A broker that fails or returns changes thousands of partitions at once.
  const changes = new StepQueue(clock, (thrown) => {
    if (thrown instanceof InvariantError) throw thrown;
    logger.error({ err: thrown }, 'a metadata listener failed');
  });
  function* report(delta: MetadataDelta, state: MetadataState, speaksForLost: boolean): Generator<void> {
    yield* health.follow(delta, state);
    const concerns = (leader: number | undefined): boolean =>
      leader === nodeId || (leader === undefined && speaksForLost);
    for (const { name: topic, partition, after } of delta.partitions) {
      if (after === undefined || after.leader !== undefined) changeLogger?.forgetOffline({ topic, partition });
      yield;
    }
    for (const change of replicaChanges(delta, state, concerns)) {
      changeLogger?.add(change);
      if (change.kind === 'elected') meters.elected(change.cause);
      if (change.kind === 'isr' && change.left.length > 0) meters.isrShrinks.add();
      if (change.kind === 'isr' && change.left.some(({ reason }) => reason === 'demoted')) meters.demotionShrinks.add();
      if (change.kind === 'isr' && change.entered.length > 0) meters.isrExpansions.add();
      yield;
    }
  }
  const unsubscribe = store.subscribe((delta, state) => changes.add(report(delta, state, isController())));
  return {
    health: health.counts,
    stop() {
      unsubscribe();
      changeLogger?.stop();
    },
  };
}
