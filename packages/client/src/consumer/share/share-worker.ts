import { type Clock, defer, delay } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { type Delivery, keyOf, type SharedPartition } from './delivery.ts';
import { ErrorReports } from './error-reports.ts';
import { GroupReader } from './group-reader.ts';
import type { QueueMembership, StartSetting } from './group-settings.ts';
import { Quarantine } from './quarantine.ts';
import { RecordStore } from './record-store.ts';
import { ShareError } from './share-error.ts';
import { UnconfirmedWork } from './unconfirmed-work.ts';

export interface ShareWorkerOptions {
  readonly link: ClusterLink;
  readonly groupId: string;
  readonly topics: readonly string[];
  /** Undefined for a queue. */
  readonly start: StartSetting | undefined;
  readonly queue?: QueueMembership;
  readonly checkCrcs: boolean | undefined;
  readonly prefetch: boolean | undefined;
  /** The attempts after which a record becomes a dead letter; undefined without a dead-letter topic. */
  readonly maxAttempts?: number | undefined;
  /** Receives the errors that do not stop the worker. */
  onError(error: ShareError): void;
  /** Called whenever the worker has been assigned partitions. */
  onAssigned?(): void;
  /** Called for each record in progress when the worker stops waiting. Unless this acknowledges it, it is released. */
  onAbandoned?(record: Delivery, error: ShareError): void;
}

/** A fetch returns within half a second unless its broker hangs. */
const lastFetchMs = 2000;

const quarantines = new WeakMap<ClusterLink, Quarantine>();

function quarantineOf(link: ClusterLink): Quarantine {
  const quarantine = quarantines.get(link) ?? new Quarantine(link.ports.clock, link.ports.random);
  quarantines.set(link, quarantine);
  return quarantine;
}

/** The share group member behind `work` and `ShareConsumer`. It hands out records and handles shutdown. */
export class ShareWorker {
  readonly reports: ErrorReports;
  /** The partitions of records that were still in progress when the worker stopped waiting for them. */
  readonly unfinished: Set<SharedPartition> = new Set();
  /** By record, because the acknowledgement of a redelivery replaces a failed one. */
  readonly #unacknowledged = new Map<string, SharedPartition>();
  readonly #clock: Clock;
  readonly #store: RecordStore;
  readonly #reader: GroupReader;
  readonly #isPrefetchForced: boolean;
  readonly #isQueue: boolean;
  readonly #maxAttempts: number | undefined;
  readonly #onAbandoned: ShareWorkerOptions['onAbandoned'];
  readonly #loops = new Set<Promise<void>>();
  readonly #inProgress = new Set<Delivery>();
  readonly #unconfirmed = new UnconfirmedWork();
  /** Redeliveries whose earlier run has just ended. They wait for {@link next}, when that run has its acknowledgement. */
  readonly #redeliveries: Delivery[] = [];
  readonly #abandoned = defer<void>();
  readonly #failed = defer<void>();
  #failure: Error | undefined;
  #drained: Promise<void> | undefined;

  constructor({ link, onError, onAssigned, onAbandoned, maxAttempts, ...options }: ShareWorkerOptions) {
    this.#clock = link.ports.clock;
    this.#store = new RecordStore(this.#clock, quarantineOf(link), () => this.#reader.poke());
    this.#isPrefetchForced = options.prefetch === true;
    this.#isQueue = options.queue !== undefined;
    this.#maxAttempts = maxAttempts;
    this.#onAbandoned = onAbandoned;
    this.reports = new ErrorReports(link.ports, onError);
    this.#reader = new GroupReader({
      ...options,
      cluster: link,
      store: this.#store,
      reports: this.reports,
      onAssigned: () => onAssigned?.(),
      onDeliveries: (records) => this.#store.add(records.filter((record) => !this.#deduplicate(record))),
      onLost: (records, error) => this.#lose(records, error),
      onUnacknowledged: (record, error) => {
        this.#unconfirmed.add(record);
        if (this.#drained !== undefined) this.#unacknowledged.set(keyOf(record), record.from);
        this.reports.notAcknowledged(record, error);
      },
      onFatal: (error) => this.fail(error),
    });
  }

  /** The partitions of records whose acknowledgements were not confirmed while the worker stopped. */
  get unacknowledged(): ReadonlySet<SharedPartition> {
    return new Set(this.#unacknowledged.values());
  }

  /** Set when the worker cannot continue. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Resolves when {@link failure} is set. */
  get failed(): Promise<void> {
    return this.#failed.promise;
  }

  get partitions(): readonly SharedPartition[] {
    return this.#reader.partitions;
  }

  /** Set while the group coordinator is unreachable. */
  get contactError(): ShareError | undefined {
    return this.#reader.contactError;
  }

  get isPaused(): boolean {
    return this.#store.isPaused;
  }

  set isPaused(isPaused: boolean) {
    this.#store.isPaused = isPaused;
    this.#reader.poke();
  }

  /** Joins the group. */
  start(): void {
    void this.#reader.run();
  }

  /** Sets {@link failure}, and hands out no further records. */
  fail(error: Error): void {
    this.#failure ??= error;
    this.#store.close();
    this.#failed.resolve();
  }

  /** Processes records until the worker stops. `process` must call {@link finish}, and must not reject. */
  async runLoops(concurrency: number, process: (record: Delivery) => Promise<void>): Promise<void> {
    const loop = async (): Promise<void> => {
      for (let record = await this.next(); record !== undefined; record = await this.next()) await process(record);
    };
    for (let left = concurrency; left > 0; left--) this.track(loop());
    await Promise.race([Promise.all(this.#loops), this.#abandoned.promise]);
  }

  /** Makes {@link drain} wait for a loop that calls {@link next}. */
  track(loop: Promise<void>): void {
    this.#loops.add(loop);
  }

  /** Resolves with the next record; undefined when the worker has stopped. */
  async next(): Promise<Delivery | undefined> {
    for (;;) {
      const record = this.#resolveRedeliveries() ?? (await this.#take());
      if (record === undefined) return undefined;
      // The loss of an earlier delivery may have been noticed only after this one had arrived.
      if (record.isLost || this.#deduplicate(record)) {
        this.#store.finish(record);
        continue;
      }
      const mustRunAlone = record.isSuspect && !this.mustSkipHandler(record) && !this.mustHandBack(record);
      if ((mustRunAlone && !(await record.startAlone())) || this.mustHandBack(record)) {
        this.#store.finish(record);
        record.handBack();
        continue;
      }
      this.#inProgress.add(record);
      return record;
    }
  }

  /** Whether the record must not start, because the worker is paused or stopping. Ask after every wait before a handler. */
  mustHandBack(record: Delivery): boolean {
    return this.#store.isSuspended && record.canHandBack;
  }

  /**
   * Whether a suspect becomes a dead letter at once: it has used up its attempts, or a crash in the handler would archive
   * it without its dead letter. No crash counts against it then.
   */
  mustSkipHandler({ isSuspect, deliveryCount }: Delivery): boolean {
    if (!isSuspect || this.#maxAttempts === undefined) return false;
    const limit = this.reports.maxDeliveries ?? Number.POSITIVE_INFINITY;
    return deliveryCount > this.#maxAttempts || deliveryCount >= limit;
  }

  /** Called when the application has finished with the record, which still has to be acknowledged. */
  finish(record: Delivery, isProcessed: boolean): void {
    this.#store.finish(record);
    this.#inProgress.delete(record);
    if (this.#drained !== undefined && isProcessed && !record.isSettled) this.#unacknowledged.delete(keyOf(record));
    const held = this.#unconfirmed.finish(record, isProcessed);
    if (held !== undefined) this.#redeliveries.push(...held);
  }

  /** Releases a record for redelivery after a delay. */
  retry(record: Delivery, delayMs: number): Promise<void> {
    return this.#postpone(record.retryLater({ delayMs }));
  }

  /** Hands back a finished record after a delay, or when the signal is aborted. */
  async handBackLater(record: Delivery, delayMs: number, signal: AbortSignal): Promise<void> {
    await this.#postpone(delay(this.#clock, delayMs, signal));
    record.handBack();
  }

  /** Stops fetching, and resolves when the records that the worker has are processed or abandoned. */
  drain(): Promise<void> {
    this.#drained ??= this.#drain();
    return this.#drained;
  }

  /** Stops waiting for the records in progress. */
  abandon(): void {
    this.#abandoned.resolve();
  }

  /**
   * After {@link drain}: sends all acknowledgements, gives back the other records, and leaves the group.
   *
   * @param due - ends the wait for the brokers
   */
  leave(due: Promise<void>): Promise<void> {
    return this.#reader.end(due);
  }

  async #postpone(wait: Promise<void>): Promise<void> {
    const release = this.#store.postpone();
    await wait.catch(() => {});
    release();
    // Fetching was paused while too many records waited.
    this.#reader.poke();
  }

  #take(): Promise<Delivery | undefined> {
    const taken = this.#store.take();
    this.#reader.poke();
    return taken;
  }

  /**
   * Accepts a redelivery that was already processed, and holds one whose earlier run is in progress. That one must not
   * occupy a handler, because the run may be waiting for another record. @returns false if the record has to run
   */
  #deduplicate(record: Delivery): boolean {
    if (this.#unconfirmed.hold(record)) return true;
    if (!this.#unconfirmed.take(record)) return false;
    this.#unacknowledged.delete(keyOf(record));
    void record.accept();
    return true;
  }

  /**
   * Hands back the redeliveries whose earlier run has failed, because their queue may have been paused since.
   *
   * @returns one that cannot be handed back, and so takes the place of that run
   */
  #resolveRedeliveries(): Delivery | undefined {
    for (let record = this.#redeliveries.pop(); record !== undefined; record = this.#redeliveries.pop()) {
      if (record.isLost || this.#deduplicate(record)) continue;
      if (!record.canHandBack) return record;
      record.handBack();
    }
    return undefined;
  }

  async #drain(): Promise<void> {
    // There may be too many prefetched records to wait for, and they cannot be handed back.
    if (this.#isPrefetchForced) this.#store.close();
    else this.#store.drain();
    this.#reader.hurry();
    const timer = this.#clock.setTimer(lastFetchMs, () => this.#store.close());
    await Promise.race([Promise.all(this.#loops), this.#abandoned.promise]);
    timer.cancel();
    this.#store.close();
    const error = new ShareError('SHARE_STOPPED', 'the consumer was stopped');
    for (const record of this.#inProgress) {
      this.unfinished.add(record.from);
      this.#onAbandoned?.(record, error);
      // The handler has timed out, which counts as an attempt. But a deployment must never make a job fail.
      if (this.#isQueue) record.handBack();
      else void record.release();
      record.lose(error);
      this.#redeliveries.push(...(this.#unconfirmed.finish(record, false) ?? []));
    }
    for (let left = this.#resolveRedeliveries(); left !== undefined; left = this.#resolveRedeliveries())
      void left.release();
    this.#store.finishAll();
  }

  /** Handles records that lost their locks while in progress. */
  #lose(records: readonly Delivery[], error: ShareError): void {
    for (const record of records) {
      if (this.#inProgress.has(record)) this.#unconfirmed.addRunning(record);
      record.lose(error);
    }
  }
}
