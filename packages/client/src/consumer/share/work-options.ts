import type { HandlerOptions } from '../../handlers/handler-options.ts';
import type { RunOptions } from '../group/run-options.ts';

/**
 * Options of `work`. Each attempt is a delivery, and the group archives a record after `share.delivery.count.limit`
 * deliveries (5 by default). The last of them is therefore the last attempt, even if `maxAttempts` is higher.
 */
export interface WorkOptions extends HandlerOptions, Pick<RunOptions, 'onError' | 'signal' | 'checkCrcs'> {
  /** The share group. Each record is given to one of its workers. */
  readonly group: string;
  /**
   * Where a new group begins. `beginning` sets the group's `share.auto.offset.reset`, which needs the AlterConfigs
   * permission on the group; `end` changes it only from `earliest`.
   * Default: `beginning`, unless the group has the setting.
   */
  readonly from?: 'beginning' | 'end' | undefined;
  /**
   * Leaves the group's `share.isolation.level` alone, whose default also delivers records of open and aborted
   * transactions. Default false: sets it to `read_committed` unless the group has the setting, and warns if it cannot.
   */
  readonly uncommitted?: boolean | undefined;
  /** A record fails with `WorkerLost` when this many workers have crashed while they had it: 1 to 100. Default 3. */
  readonly maxCrashes?: number | undefined;
  /** The number of records processed concurrently, in no particular order. Default 1. */
  readonly concurrency?: number | undefined;
  /**
   * Fetches records before a handler is free, which is much faster for quick handlers. Default: only from StreamBus,
   * which takes unused records back without counting their delivery. With `true` on Apache Kafka, each prefetched record
   * loses one of its deliveries when the worker stops.
   */
  readonly prefetch?: boolean | undefined;
}
