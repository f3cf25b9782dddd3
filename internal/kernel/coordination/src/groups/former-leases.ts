import { offsetsTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { Clock } from '@streambus/runtime';

export interface FormerLeases {
  /** For how long a former coordinator of a partition may still accept heartbeats. */
  remainingMs(partition: number): number;
  stop(): void;
}

/**
 * Tracks the groups that were moved away from a running broker, as by a demotion. If it does not learn of that, it
 * coordinates them until its lease from the controller ends. That of a fenced broker has ended already.
 *
 * @param leaseMs - `broker.session.timeout.ms`
 */
export function followFormerLeases(
  leaseMs: number,
  store: Pick<MetadataStore, 'subscribe'>,
  clock: Clock,
): FormerLeases {
  const endsMs = new Map<number, number>();
  const stop = store.subscribe(({ partitions }, { brokers }) => {
    for (const { name, partition, before, after } of partitions) {
      if (name !== offsetsTopicName || before?.leader === undefined || before.leader === after?.leader) continue;
      if (brokers.get(before.leader)?.status !== 'fenced') endsMs.set(partition, clock.monotonicMs() + leaseMs);
    }
  });
  return { remainingMs: (partition) => Math.max(0, (endsMs.get(partition) ?? 0) - clock.monotonicMs()), stop };
}
