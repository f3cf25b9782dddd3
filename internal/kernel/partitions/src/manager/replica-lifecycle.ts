import type { Compression } from '@streambus/kafka';
import type { LogResources } from '@streambus/log';
import {
  type BrokerDirectory,
  openPartition,
  type Partition,
  PartitionError,
  type PartitionObserver,
  type PartitionSettings,
  type RemoteRecords,
} from '@streambus/replication';
import { type Disk, fallbackTo, reportIfProgrammingError, StreamBusError, toError } from '@streambus/runtime';
import { damageIn } from '../disk/damaged-files.ts';
import type { HighWatermarks } from '../disk/high-watermarks.ts';
import type { FailingReplica } from '../failures/failing-replicas.ts';
import { applyRole, type PartitionFollowers } from './apply-role.ts';
import type { HostedReplica } from './hosted-replica.ts';
import { OpeningQueue } from './opening-queue.ts';
import type { ReplicaLosses } from './replica-losses.ts';
import { UnsyncedGate, type UnsyncedGateDependencies } from './unsynced-gate.ts';

/**
 * Limit on replicas that open concurrently. Each makes its disk calls sequentially, so it takes more replicas than I/O
 * threads to keep the threads busy.
 */
const maxConcurrentOpens = 16;

/** Delay before a replica is opened again after a retriable error, such as a full disk or too many open files. */
const reopenAfterMs = 5_000;

/** Limit on recovered logs that are reported individually. After a crash there may be thousands. */
const maxReportedRecoveries = 10;

export interface ReplicaLifecycleOptions {
  readonly nodeId: number;
  /** Time after which a follower that has not caught up leaves the ISR (`replica.lag.time.max.ms`). */
  readonly lagTimeMaxMs: number;
}

export interface ReplicaLifecycleDependencies extends UnsyncedGateDependencies {
  readonly disk: Disk;
  readonly compression: Compression;
  readonly resources?: LogResources;
  readonly observer?: PartitionObserver;
  /** See `PartitionDependencies.refuseCopies`. */
  readonly refuseCopies?: (partition: Partition) => string | undefined;
  /** Called when a replica cannot be opened. */
  readonly onOffline?: (replica: FailingReplica) => void;
  /**
   * High watermarks that are saved outside the replicas' directories. Default: none, and missing files are not noticed.
   */
  readonly memory?: Pick<HighWatermarks, 'of'>;
  /** Default: no other brokers. */
  readonly brokers?: BrokerDirectory;
  /** Opens a partition in the remote storage. By default there is no remote storage. */
  readonly remote?: (topicId: string, partition: number) => RemoteRecords;
  /** Required in a cluster of several brokers. */
  readonly followers?: PartitionFollowers;
}

/** Opens and closes the logs of replicas, and gives each replica the role that the metadata has for it. */
export class ReplicaLifecycle {
  readonly #options: ReplicaLifecycleOptions;
  readonly #dependencies: ReplicaLifecycleDependencies;
  readonly #losses: ReplicaLosses;
  readonly #queue: OpeningQueue;
  readonly #unsynced: UnsyncedGate;
  #openingCount = 0;
  /** The number of logs recovered since the last time that no log was waiting to be opened. */
  #recoveredCount = 0;
  #isStopped = false;

  constructor(options: ReplicaLifecycleOptions, dependencies: ReplicaLifecycleDependencies, losses: ReplicaLosses) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#losses = losses;
    this.#queue = new OpeningQueue(maxConcurrentOpens, dependencies.clock);
    this.#unsynced = new UnsyncedGate(dependencies);
  }

  get isOpening(): boolean {
    return this.#openingCount > 0;
  }

  /** Opens a replica in state `opening`. Returns at once. */
  open(replica: HostedReplica): void {
    this.#openingCount++;
    this.#enqueue(replica, () =>
      this.#queue
        .run(replica, () => this.#open(replica))
        .finally(() => {
          this.#openingCount--;
          if (this.#openingCount === 0) this.#reportRecoveries();
        }),
    );
  }

  /** Clients are served from now on, while the remaining replicas are opened. */
  openInBackground(): void {
    this.#queue.isInBackground = true;
  }

  /** Opens a replica before others, because something waits for it. */
  hurry(replica: HostedReplica): void {
    if (replica.state.kind === 'opening') this.#queue.hurry(replica);
  }

  /** Applies the current role of a replica, or opens it again when damaged files have to be moved aside first. */
  update(replica: HostedReplica): void {
    const { loss, role, state } = replica;
    const hasLeader = role.kind === 'leader' || role.leader !== undefined;
    if (loss?.isReported === true && loss.damage !== undefined) {
      if (hasLeader && (state.kind === 'open' || state.kind === 'offline')) this.reopen(replica);
      return;
    }
    if (state.kind !== 'open') return;
    const cleanUp = role.kind === 'leader' || role.isInSync ? this.#losses.end(replica) : undefined;
    if (cleanUp !== undefined) this.#enqueue(replica, cleanUp);
    this.applyRole(replica);
  }

  /** Applies the current settings and the role of a replica. */
  configure(replica: HostedReplica): void {
    this.#unsynced.configure(replica);
    this.update(replica);
  }

  /** Makes a replica leader or follower if it is open. */
  applyRole(replica: HostedReplica): void {
    if (replica.state.kind === 'open') applyRole(replica, replica.state.partition, this.#dependencies.followers);
  }

  /** Opens a replica again, without its damaged files. */
  reopen(replica: HostedReplica): void {
    const { state } = replica;
    replica.state = { kind: 'opening' };
    if (state.kind === 'open') {
      this.#dependencies.followers?.release(state.partition);
      this.#enqueue(replica, () => state.partition.close().catch(fallbackTo(undefined)));
    }
    this.open(replica);
  }

  /** Ends a replica after the operations that are queued, with `close` for its log if that is open. */
  close(replica: HostedReplica, close: (partition: Partition) => Promise<void>): Promise<void> {
    return this.#enqueue(replica, async () => {
      const { state } = replica;
      replica.state = { kind: 'closed' };
      replica.retry?.cancel();
      if (state.kind !== 'open') return;
      this.#dependencies.followers?.release(state.partition);
      await close(state.partition);
    });
  }

  /** Opens no more replicas. */
  stop(): void {
    this.#isStopped = true;
    this.#unsynced.stop();
    // The queued tasks have nothing left to do.
    this.#queue.isInBackground = false;
  }

  async #open(replica: HostedReplica): Promise<void> {
    if (replica.state.kind !== 'opening' || this.#isStopped) return;
    const { settings } = replica;
    try {
      await this.#unsynced.pass(settings);
      const partition = await this.#openLog(replica, settings);
      replica.state = { kind: 'open', partition };
      this.update(replica);
      if (replica.settings !== settings) this.#unsynced.configure(replica);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#onOpenFailed(replica, toError(thrown));
    }
  }

  async #openLog(replica: HostedReplica, settings: PartitionSettings): Promise<Partition> {
    const { topic, partition } = replica;
    const { logger, memory: memories, remote } = this.#dependencies;
    const { nodeId: brokerId, lagTimeMaxMs } = this.#options;
    const folder = topic.directory.pathOf(partition);
    const isNew = await topic.directory.prepare(partition);
    const memory = memories?.of(topic.topicId, partition);
    await this.#losses.beforeOpening(replica, { isNew, memory });
    const outside = { ...(memory && { memory }), ...(remote && { remote: () => remote(topic.topicId, partition) }) };
    const opened = await openPartition(
      { topic: topic.name, partition, brokerId, folder, isNew, settings, lagTimeMaxMs, ...outside },
      this.#dependencies,
    ).finally(() => topic.directory.opened(partition));
    const { truncated, clean, scannedBytes, durationMs } = opened.recovery;
    const subject = { topic: topic.name, partition };
    if (truncated !== undefined) {
      logger.warn({ ...subject, ...truncated }, 'truncated the incomplete end of a log after an unclean shutdown');
    }
    if (!clean && ++this.#recoveredCount <= maxReportedRecoveries) {
      logger.info({ ...subject, scannedBytes, durationMs }, 'recovered a log from its last checkpoint');
    }
    this.#losses.afterOpening(replica, { opened, memory, isNew, isCompacted: settings.compacted });
    return opened.partition;
  }

  #reportRecoveries(): void {
    const count = this.#recoveredCount - maxReportedRecoveries;
    this.#recoveredCount = 0;
    if (count > 0) this.#dependencies.logger.info({ count }, 'recovered more logs from their last checkpoints');
  }

  #onOpenFailed(replica: HostedReplica, error: Error): void {
    const { logger, clock, onOffline } = this.#dependencies;
    const { topic, partition } = replica;
    replica.state = { kind: 'offline', error };
    if (error instanceof PartitionError && error.code === 'PARTITION_DAMAGED') {
      const { isReported = false } = replica.loss ?? {};
      this.#losses.begin(replica, { lacks: 'tail', error, isReported, damage: damageIn(error) });
      this.update(replica);
      return;
    }
    logger.error({ err: error, topic: topic.name, partition }, 'a partition is offline: its files cannot be opened');
    onOffline?.({ topic: topic.name, partition });
    if (error instanceof StreamBusError && error.retriable && !this.#isStopped) {
      replica.retry = clock.setTimer(reopenAfterMs, () => this.#retry(replica));
    }
  }

  #retry(replica: HostedReplica): void {
    replica.retry = undefined;
    if (replica.state.kind !== 'offline' || this.#isStopped) return;
    replica.state = { kind: 'opening' };
    this.open(replica);
  }

  #enqueue(replica: HostedReplica, work: () => Promise<void>): Promise<void> {
    replica.work = replica.work.then(work);
    return replica.work;
  }
}
