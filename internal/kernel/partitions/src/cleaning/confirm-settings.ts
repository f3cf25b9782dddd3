import type { MetadataStore } from '@streambus/metadata';
import { type Logger, reportIfProgrammingError, toError, untilAborted } from '@streambus/runtime';
import type { PartitionManager } from '../manager/partition-manager.ts';

const barrierTimeoutMs = 30_000;

/** Resolves with whether the partitions have the settings that the cluster has committed by now. */
export type ConfirmSettings = (signal: AbortSignal) => Promise<boolean>;

export interface ConfirmSettingsDependencies {
  readonly store: Pick<MetadataStore, 'read'>;
  readonly partitions: Pick<PartitionManager, 'opened'>;
  readonly logger: Logger;
}

/**
 * Creates the check that precedes retention and compaction. A broker that is cut off from the controller may have missed a longer
 * retention or a new cleanup policy, and would delete records that the cluster keeps.
 */
export function createConfirmSettings({ store, partitions, logger }: ConfirmSettingsDependencies): ConfirmSettings {
  let isSuspended = false;
  return async (signal) => {
    try {
      await untilAborted(store.read({ barrier: true, timeoutMs: barrierTimeoutMs, signal }), signal);
      // The partitions apply changes of the metadata over several turns.
      await untilAborted(partitions.opened([]), signal);
      isSuspended = false;
      return true;
    } catch (thrown) {
      if (signal.aborted || reportIfProgrammingError(thrown)) return false;
      if (!isSuspended)
        logger.warn({ err: toError(thrown) }, 'retention and compaction are suspended until a controller is reachable');
      isSuspended = true;
      return false;
    }
  };
}
