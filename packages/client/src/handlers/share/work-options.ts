import type { RunOptions } from '../group/run-options.ts';
import type { HandlerOptions } from '../handler-options.ts';

/**
 * Options of `work`. Each attempt is a delivery, and the group archives a record after `share.delivery.count.limit`
 * deliveries (5 by default). The last of them is therefore the last attempt, even if `maxAttempts` is higher.
 *
 * StreamBus stores backoffs, so they survive the worker and, from metadata level 14, a failover.
 */
export interface WorkOptions extends HandlerOptions, Pick<RunOptions, 'onError' | 'signal' | 'checkCrcs'> {
  /** The share group. Each record is given to one of its workers. */
  readonly group: string;
  /**
   * Where a new group begins. `beginning` sets the group's `share.auto.offset.reset`, which needs the AlterConfigs
   * permission on the group; `end` changes it only from `earliest`.
   * Default: `beginning`, unless the group has the setting. Partitions that are added later, and a topic that is
   * created again, are read from their first record.
   *
   * With `end`, the start is fixed when `ready` resolves. Apache Kafka fixes it only once the worker has a free handler
   * and is not paused. With the group setting `by_duration:…`, StreamBus starts a partition without a recent record at
   * its end, whereas on Apache Kafka `ready` waits until it has one. A worker with the DescribeConfigs permission on
   * the group fetches from a leader only once that broker has the group's start and isolation settings.
   */
  readonly from?: 'beginning' | 'end' | undefined;
  /**
   * Leaves the group's `share.isolation.level` alone, whose default also delivers records of open and aborted
   * transactions. Default false: sets it to `read_committed` unless the group has the setting, and warns if it cannot.
   *
   * Setting it needs the AlterConfigs permission, and affects all workers of the group. The worker also warns if the
   * group is set to `read_uncommitted`.
   */
  readonly uncommitted?: boolean | undefined;
  /**
   * A record fails with `WorkerLost` when this many workers have crashed while they had it, the last one while the
   * record ran alone: 1 to 100. With 1, no record runs again after a crash. Default 3.
   *
   * It gets no further attempt, and `onError` receives it undecoded, since the codec may be the cause. Apache Kafka
   * does not report crashes, and archives such a record without a dead letter.
   */
  readonly maxCrashes?: number | undefined;
  /** The number of records processed concurrently, in no particular order. Default 1. */
  readonly concurrency?: number | undefined;
  /**
   * Fetches records before a handler is free, which is much faster for quick handlers. Default: only from StreamBus,
   * which takes unused records back without counting their delivery. With `true` on Apache Kafka, each prefetched record
   * loses one of its deliveries when the worker stops.
   *
   * The worker buffers the records of its next 100 ms. It hands them back after 300 ms, or when it is paused or closed.
   */
  readonly prefetch?: boolean | undefined;
}
