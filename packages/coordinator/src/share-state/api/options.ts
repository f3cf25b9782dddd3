import { defineOptions, type OptionsReader } from '@streambus/runtime';
import * as z from 'zod/mini';
import { integer, invalidOptions } from '../../api/option-rules.ts';

/** Options of a share state coordinator. Names and defaults are those of Kafka's broker if it has them. */
export interface ShareStateCoordinatorOptions {
  /**
   * Partitions of the log (`share.coordinator.state.topic.num.partitions`). It must not change during the life of a
   * cluster. Default 50.
   */
  readonly partitionCount?: number;
  /**
   * The number of records after a snapshot that have changes only
   * (`share.coordinator.snapshot.update.records.per.snapshot`). Default 500; 0 writes snapshots only.
   */
  readonly maxUpdatesPerSnapshot?: number;
  /** How long a call waits until its record is durable. Beyond it: COORDINATOR_NOT_AVAILABLE. Default 5000. */
  readonly appendTimeoutMs?: number;
  /**
   * States per partition of the log: each share group has one for each partition of its topics. Beyond it, a group
   * cannot start in more partitions: COORDINATOR_NOT_AVAILABLE. Default 1,000,000.
   */
  readonly maxStatesPerPartition?: number;
  /** Waiting calls per partition of the log. Beyond it: COORDINATOR_NOT_AVAILABLE. Default 100,000. */
  readonly maxPendingCallsPerPartition?: number;
}

/** {@link ShareStateCoordinatorOptions} with the defaults. */
export type ResolvedShareStateOptions = Required<ShareStateCoordinatorOptions>;

export const resolveShareStateOptions: OptionsReader<ShareStateCoordinatorOptions, ResolvedShareStateOptions> =
  defineOptions(
    'createShareStateCoordinator',
    () =>
      z.object({
        partitionCount: integer(50, 1, 100_000),
        maxUpdatesPerSnapshot: integer(500, 0),
        appendTimeoutMs: integer(5000),
        maxStatesPerPartition: integer(1_000_000),
        maxPendingCallsPerPartition: integer(100_000),
      }),
    invalidOptions,
  );
