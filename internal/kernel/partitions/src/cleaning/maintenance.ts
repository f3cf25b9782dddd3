import type { MetadataStore } from '@streambus/metadata';
import {
  alignedDelayMs,
  type Clock,
  type Logger,
  longPeriodClock,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';
import type { PartitionManager } from '../manager/partition-manager.ts';
import type { ConfirmSettings } from './confirm-settings.ts';

export interface MaintenanceDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly partitions: Pick<PartitionManager, 'maintain'>;
  readonly confirmSettings: ConfirmSettings;
}

/**
 * Runs the maintenance of all partitions at an interval, such as retention.
 *
 * @returns a function that stops it, and resolves when no maintenance is running
 */
export function startMaintenance(
  { intervalMs }: { readonly intervalMs: number },
  { clock, logger, partitions, confirmSettings }: MaintenanceDependencies,
): () => Promise<void> {
  let timer: Timer | undefined;
  let round = Promise.resolve();
  const stopping = new AbortController();
  const maintain = async (): Promise<void> => {
    if (await confirmSettings(stopping.signal)) await partitions.maintain();
  };
  const schedule = (): void => {
    timer = longPeriodClock(clock).setTimer(intervalMs, () => {
      round = maintain()
        .catch((thrown: unknown) => {
          reportIfProgrammingError(thrown);
          logger.error({ err: toError(thrown) }, 'periodic maintenance of the partitions failed');
        })
        .then(() => {
          if (!stopping.signal.aborted) schedule();
        });
    });
  };
  schedule();
  return async () => {
    stopping.abort();
    timer?.cancel();
    await round;
  };
}

/** Checks within `replica.lag.time.max.ms`. */
const checksPerLag = 4;

export interface ReplicaChecksDependencies {
  readonly clock: Clock;
  readonly partitions: Pick<PartitionManager, 'checkReplicas'>;
  readonly store: Pick<MetadataStore, 'subscribe'>;
}

/**
 * Lets leaders check at an interval whether their followers are in sync, and whenever a broker becomes active or is demoted. Its
 * followers may have caught up before that, when they could not join the ISR, and an idle partition gets no further
 * fetch that would trigger the check.
 *
 * @returns a function that stops it
 */
export function startReplicaChecks(
  { lagTimeMaxMs }: { readonly lagTimeMaxMs: number },
  { clock, partitions, store }: ReplicaChecksDependencies,
): () => void {
  let timer: Timer;
  let stopped = false;
  const unsubscribe = store.subscribe((delta, { brokers }) => {
    if (!delta.brokersChanged.some((id) => brokers.get(id)?.status !== 'fenced' || brokers.get(id)?.demotion)) return;
    // Deferred, because a metadata listener must not propose changes.
    clock.nextTurn(() => {
      if (!stopped) partitions.checkReplicas();
    });
  });
  const schedule = (): void => {
    timer = clock.setTimer(alignedDelayMs(clock, lagTimeMaxMs / checksPerLag), () => {
      partitions.checkReplicas();
      schedule();
    });
  };
  schedule();
  return () => {
    stopped = true;
    unsubscribe();
    timer.cancel();
  };
}
