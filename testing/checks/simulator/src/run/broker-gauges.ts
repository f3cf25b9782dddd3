import { StreamBusError } from '@streambus/runtime';
import type { Cluster } from '../cluster/cluster.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';

const everyUs = 250_000;

/** A disk that is full has room again some time. */
function isPassing(error: Error): boolean {
  return error instanceof StreamBusError && error.retriable;
}

/**
 * Looks, a few times in a virtual second, at what waits in each broker and what it leads. A broker whose storage has failed is started again, as an operator
 * does when its health says so.
 */
export function lookAtBrokers(parts: {
  readonly world: World;
  readonly cluster: Cluster;
  readonly checker: Checker;
}): void {
  const { world, cluster, checker } = parts;
  world.after(everyUs, () => {
    for (const { watch, subject } of cluster.lives) {
      if (subject.type !== 'brokers' || subject.services === undefined) continue;
      if (subject.sources !== undefined) checker.brokers.onQueues(watch, subject.sources.queues());
      const { partitions } = subject.services;
      /** The errors after which a partition accepts nothing until the broker is restarted. */
      const failed = new Set<Error>();
      for (const open of partitions.open()) {
        if (open.failure !== undefined) failed.add(open.failure);
        const { topic, partition, leaderEpoch, highWatermark, lastStableOffset } = open;
        checker.replicas.noteHighWatermark(watch.id, `${topic}-${partition}`, highWatermark, world.nowUs);
        if (leaderEpoch < 0) continue;
        checker.brokers.onLeading(watch, `${topic}-${partition}`, leaderEpoch);
        const atMs = world.nowUs / 1000;
        const stable = { partition: `${topic}-${partition}`, lastStableOffset, highWatermark, atMs };
        checker.brokers.onStableOffset(watch, { ...stable, healthyMs: atMs - checker.brokers.healedAtMs });
      }
      for (const { topic, partition, error } of partitions.impaired()) {
        if (!isPassing(error)) checker.onImpaired(watch, `${topic}-${partition}: ${error.message}`, failed.has(error));
      }
    }
    lookAtBrokers(parts);
    return false;
  });
}
