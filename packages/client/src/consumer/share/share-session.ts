import { apis, type Compression, type ShareFetchResponse } from '@streambus/kafka';
import { Backoff, type Clock, delay, type Random, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import { byTopicId } from '../../records/by-topic.ts';
import { corruptBatchError } from '../../support/errors/corrupt-batch.ts';
import { AcknowledgementSender, type Groups } from './acknowledgement-sender.ts';
import { type AcknowledgeType, acknowledgeTypes, type ReleaseOptions, toBatches } from './acknowledgements.ts';
import { readAcquiredRecords } from './acquired-records.ts';
import {
  type Acknowledger,
  Delivery,
  type IsolationReport,
  type OnAcknowledged,
  type SharedPartition,
} from './delivery.ts';
import { HeldRecords } from './held-records.ts';
import { KnownRecords } from './known-records.ts';
import { PrefetchGate } from './prefetch-gate.ts';
import type { Demand } from './record-store.ts';
import type { RecordTaker } from './record-taker.ts';
import { ResponseSize } from './response-size.ts';
import { SessionEpoch } from './session-epoch.ts';
import { isMovedLeader, partitionError, sessionError } from './session-errors.ts';
import { ShareError, toShareError } from './share-error.ts';

export interface ShareSessionOptions {
  readonly groupId: string;
  readonly memberId: string;
  /** For a queue: the attempts of a job whose workers crash. */
  readonly maxAttempts?: number | undefined;
  readonly connection: BrokerConnection;
  readonly compression: Compression;
  readonly checkCrcs?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly taker: RecordTaker;
}

const retryBounds = { minMs: 50, maxMs: 2000 };
/** The same default as in Kafka's consumers. */
const maxWaitMs = 500;
/**
 * The initial fetch wait while records are in progress. It is short because Apache Kafka queues their acknowledgements
 * behind the fetch.
 */
const minWaitMs = 10;
/** The fetch wait while other brokers wait for their turn. */
const scarceWaitMs = 100;
/** The fraction of the lock duration that the transfer of a response should take at most. */
const transferShare = 0.1;
/** Locks no more records than a request asks for, so that other consumers get the rest of a batch. */
const recordLimitMode = 1;

type PartitionResponse = ShareFetchResponse['responses'][number]['partitions'][number];

interface FetchResult {
  /** Whether all partitions could be read. */
  readonly isHealthy: boolean;
  readonly hasRecords: boolean;
}

/**
 * The share session on a connection to one broker: fetches records of the partitions that it leads, and acknowledges
 * them.
 *
 * The broker locks records for a connection. When that closes, the locks are gone, and the records are delivered again.
 */
export class ShareSession implements Acknowledger {
  readonly #options: ShareSessionOptions;
  readonly #stop = new AbortController();
  readonly #epoch = new SessionEpoch();
  readonly #held: HeldRecords;
  readonly #sender: AcknowledgementSender;
  readonly #known = new KnownRecords();
  readonly #prefetch = new PrefetchGate();
  readonly #responseSize = new ResponseSize();
  /** Records whose locks are being renewed. A broker refuses a request that names a record twice. */
  readonly #renewing = new WeakSet<Delivery>();
  readonly #backoff: Backoff;
  #partitions: ReadonlySet<SharedPartition> = new Set();
  /** The partitions in the broker's session. */
  #fetched: ReadonlySet<SharedPartition> = new Set();
  #isFetching = false;
  #hasResponded = false;
  #lastFetch: Promise<void> | undefined;
  /** Fetching waits until hand-backs are confirmed, so that those records are redelivered before later ones. */
  #unconfirmedHandBacks = 0;
  #isScheduled = false;
  #waitMs = minWaitMs;
  #failure: ShareError | undefined;

  constructor(options: ShareSessionOptions) {
    const { clock, random, connection } = options;
    this.#options = options;
    this.#backoff = new Backoff(retryBounds, random);
    this.#held = new HeldRecords(clock, (deliveries) => {
      for (const delivery of deliveries) if (!this.#renewing.has(delivery)) this.#renew(delivery);
    });
    this.#sender = new AcknowledgementSender({
      ...options,
      epoch: this.#epoch,
      held: this.#held,
      onMoved: (partition, error) => this.#drop(error, partition),
      onFailure: (error) => this.#fail(error),
    });
    void connection.closed.then(() => {
      const why = this.#failure?.message ?? `the connection to ${connection.address} closed`;
      this.#sender.fail(new ShareError('SHARE_UNCONFIRMED', why));
      this.#drop(new ShareError('SHARE_LOCK_LOST', why));
    });
  }

  /** The reason for which the session has closed its connection. */
  get failure(): ShareError | undefined {
    return this.#failure;
  }

  /** Whether the first fetch is under way. Until its response, an open connection does not show that fetches work. */
  get isOpening(): boolean {
    return !this.#hasResponded && (this.#isFetching || this.#isScheduled);
  }

  /** Fetches carry acknowledgements only for a queue: elsewhere, a handler may wait for the confirmation. */
  get #isQueue(): boolean {
    return this.#options.maxAttempts !== undefined;
  }

  get prefetchDeliveryLimit(): number {
    return this.#prefetch.deliveryLimit;
  }

  /** Whether the consumer may prefetch as far as this broker is concerned; see {@link PrefetchGate.isOpen}. */
  allowsPrefetch(isForced: boolean): boolean {
    return this.#partitions.size === 0 || this.#prefetch.isOpen(isForced);
  }

  /** Fetches from these partitions from now on. Records of others can still be acknowledged. */
  assign(partitions: ReadonlySet<SharedPartition>): void {
    this.#partitions = partitions;
    this.poke();
  }

  /**
   * Asks for records if some are wanted, and sends acknowledgements; those of one turn of the event loop share a
   * request.
   */
  poke(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#options.clock.nextTurn(() => {
      this.#isScheduled = false;
      if (this.#options.connection.isClosed || this.#stop.signal.aborted) return;
      // Fetch first: responses keep the order of requests, and an acknowledgement waits for a disk write.
      this.fetch();
      if (!this.#epoch.isOpen) return;
      if (this.#isQueue && this.#isFetching) this.#sender.sendSoon();
      else this.#sender.send();
    });
  }

  /** Requests records now, if some are wanted and no request is open. */
  fetch(): void {
    const { taker, connection } = this.#options;
    if (connection.isClosed || this.#stop.signal.aborted) return;
    if (this.#isFetching || this.#unconfirmedHandBacks > 0 || this.#partitions.size === 0) return;
    const demand = taker.reserve(connection.address);
    if (demand !== undefined) this.#lastFetch = this.#fetch(demand);
    else if (taker.needsEmptyFetch(this.#partitions)) this.#lastFetch = this.#fetch({ count: 0, isScarce: false });
  }

  isLocked(delivery: Delivery): boolean {
    return this.#held.isLocked(delivery);
  }

  handBack(delivery: Delivery, onAcknowledged: OnAcknowledged, releaseDelayMs: number): void {
    this.#unconfirmedHandBacks++;
    const settle: OnAcknowledged = (error) => {
      if (--this.#unconfirmedHandBacks === 0) this.poke();
      onAcknowledged(error);
    };
    this.acknowledge(delivery, acknowledgeTypes.release, settle, { isUnused: true, releaseDelayMs });
  }

  reportIsolation(delivery: Delivery, report: IsolationReport, onAcknowledged: OnAcknowledged): void {
    if (!this.#held.has(delivery)) onAcknowledged(lockLost());
    // A broker refuses a request that names a record twice.
    else if (this.#renewing.has(delivery))
      this.#options.clock.setTimer(minWaitMs, () => this.reportIsolation(delivery, report, onAcknowledged));
    else this.#renew(delivery, report, onAcknowledged);
  }

  /** Makes a StreamBus broker respond to the open fetch now. */
  hurry(): void {
    const isSupported = this.prefetchDeliveryLimit > 0 || this.#options.taker.maxReleaseDelayMs > 0 || this.#isQueue;
    if (isSupported && this.#isFetching) this.#sender.sendEvenIfEmpty();
  }

  releaseLater(delivery: Delivery, delayMs: number, onAcknowledged: OnAcknowledged): void {
    const { clock, taker } = this.#options;
    if (delayMs <= taker.maxReleaseDelayMs) {
      this.acknowledge(delivery, acknowledgeTypes.release, onAcknowledged, { releaseDelayMs: delayMs });
      return;
    }
    // The lock is renewed meanwhile.
    delay(clock, delayMs, this.#stop.signal)
      .catch(() => {})
      .then(() => this.acknowledge(delivery, acknowledgeTypes.release, onAcknowledged));
  }

  acknowledge(
    delivery: Delivery,
    type: AcknowledgeType,
    onAcknowledged: OnAcknowledged,
    release?: ReleaseOptions,
  ): void {
    const isDone = type !== acknowledgeTypes.release;
    const isAccepted = type === acknowledgeTypes.accept;
    // A rejected job can return too, when it is retried.
    if (!isAccepted) this.#known.forget(delivery);
    const settle: OnAcknowledged = (error) => {
      if (isAccepted) this.#known.answer(delivery);
      // A failed release is harmless, because the record is already unlocked.
      if (error !== undefined && isDone) this.#options.taker.onUnacknowledged(delivery, error);
      onAcknowledged(error);
    };
    if (this.#held.remove(delivery)) this.#add(delivery, type, settle, release);
    else settle(lockLost());
  }

  /** Sends all acknowledgements, releases the other records, and closes the connection. */
  async end(): Promise<void> {
    this.#stop.abort();
    const { connection } = this.#options;
    if (this.#isFetching && this.prefetchDeliveryLimit > 0) {
      // Hand back this fetch's records first, because ending the session would count them as delivered.
      this.hurry();
      await this.#lastFetch;
    }
    if (this.#epoch.isOpen && !connection.isClosed) await this.#sender.finish();
    connection.close();
  }

  #add(delivery: Delivery, type: AcknowledgeType, onAcknowledged: OnAcknowledged, release?: ReleaseOptions): void {
    const { offset, from } = delivery;
    this.#sender.add(from, { firstOffset: offset, lastOffset: offset, type, delivery, onAcknowledged, ...release });
    this.poke();
  }

  #renew(delivery: Delivery, options?: ReleaseOptions, onRenewed?: OnAcknowledged): void {
    const sentAtMs = this.#options.clock.monotonicMs();
    this.#renewing.add(delivery);
    const onAcknowledged: OnAcknowledged = (error) => {
      this.#renewing.delete(delivery);
      if (error === undefined) this.#held.renewed(delivery, sentAtMs);
      // If a broker cannot renew a lock, the lock still holds until it expires.
      else if (error.code === 'SHARE_LOCK_LOST' || !this.#held.isLocked(delivery)) {
        this.#known.forget(delivery);
        if (this.#held.remove(delivery)) this.#options.taker.onLost([delivery], error);
      }
      onRenewed?.(error);
    };
    this.#add(delivery, acknowledgeTypes.renew, onAcknowledged, options);
  }

  async #fetch(demand: Demand): Promise<void> {
    const { taker, clock } = this.#options;
    this.#isFetching = true;
    try {
      const sentAtMs = clock.monotonicMs();
      const response = await this.#exchange(demand);
      const { isHealthy, hasRecords } = await this.#handleFetchResponse(response, sentAtMs);
      if (isHealthy) taker.onFetched(this.#fetched);
      // A partition that fails must not throttle the others.
      if (isHealthy || hasRecords) this.#backoff.reset();
      else await delay(clock, this.#backoff.next(), this.#stop.signal).catch(() => {});
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#fail(thrown);
    } finally {
      this.#isFetching = false;
      taker.unreserve(demand.count);
      this.poke();
    }
  }

  /** Sends a fetch, with the acknowledgements that it can carry. */
  async #exchange(demand: Demand): Promise<ShareFetchResponse> {
    const { groupId, connection } = this.#options;
    const carried = this.#isQueue && this.#epoch.isOpen ? this.#sender.takeForFetch(this.#partitions) : undefined;
    try {
      const response = await this.#request(demand, carried);
      if (response.errorCode !== 0) throw sessionError(groupId, connection.address, response);
      if (carried !== undefined) this.#sender.confirm(carried, response);
      return response;
    } catch (thrown) {
      if (carried !== undefined) this.#sender.abandon(carried, thrown);
      throw thrown;
    }
  }

  #request({ count, isScarce }: Demand, carried: Groups | undefined): Promise<ShareFetchResponse> {
    const { groupId, memberId, connection } = this.#options;
    const isIdle = this.#held.size === 0 && this.#sender.isIdle;
    // Renewals of locks queue behind the fetch as well.
    const slackMs = Math.floor(this.#held.slackMs / 2);
    this.#known.beginFetch();
    const before = this.#fetched;
    this.#fetched = this.#partitions;
    const named = [...this.#fetched].filter((partition) => !before.has(partition) || carried?.has(partition));
    const forgotten = [...before].filter((partition) => !this.#fetched.has(partition));
    return connection.call(apis.shareFetch, {
      groupId,
      memberId,
      shareSessionEpoch: this.#epoch.next(),
      maxWaitMs: Math.min(isScarce ? scarceWaitMs : maxWaitMs, isIdle ? maxWaitMs : this.#waitMs, slackMs),
      minBytes: 1,
      maxBytes: this.#responseSize.limitBytes,
      maxRecords: count,
      batchSize: count,
      shareAcquireMode: recordLimitMode,
      wantsExtensions: true,
      reportsAttempts: true,
      maxAttempts: this.#options.maxAttempts ?? 0,
      topics: byTopicId(named, (from) => ({
        partitionIndex: from.partition,
        acknowledgementBatches: toBatches(carried?.get(from) ?? []),
      })),
      forgottenTopicsData: byTopicId(forgotten, ({ partition }) => partition),
    });
  }

  async #handleFetchResponse(response: ShareFetchResponse, sentAtMs: number): Promise<FetchResult> {
    this.#held.lockMs = response.acquisitionLockTimeoutMs;
    this.#measure(response, sentAtMs);
    const { attemptLimit, maxReleaseDelayMs } = response;
    // A broker that counts only failed attempts charges nothing for a prefetched record.
    this.#prefetch.deliveryLimit = attemptLimit > 0 ? Number.POSITIVE_INFINITY : response.prefetchDeliveryLimit;
    if (attemptLimit > 0) this.#options.taker.onLimits({ maxDeliveries: attemptLimit, maxReleaseDelayMs });
    const deliveries: Delivery[] = [];
    let isHealthy = true;
    for (const { topicId, partitions } of response.responses) {
      for (const each of partitions) {
        const from = this.#find(topicId, each.partitionIndex);
        if (from === undefined) continue;
        if (each.errorCode !== 0) {
          isHealthy = false;
          this.#refuse(from, each);
        }
        if (each.removedRecords > 0) this.#options.taker.onRemoved(from, each.removedRecords);
        await this.#read(from, each, sentAtMs, deliveries);
      }
    }
    // If the connection has closed while a codec was loaded, the locks are gone, and no acknowledgement would get a result.
    if (this.#options.connection.isClosed) return { isHealthy, hasRecords: false };
    this.#hasResponded = true;
    this.#waitMs = deliveries.length > 0 ? minWaitMs : Math.min(this.#waitMs * 2, maxWaitMs);
    this.#prefetch.onFetched(deliveries, this.#fetched.size);
    const added = deliveries.filter((delivery) => !this.#mergeWithEarlier(delivery));
    this.#known.endFetch();
    for (const delivery of added) this.#held.add(delivery);
    // After a long stall the locks have expired, and the jobs may have been cancelled since.
    const isStale = this.#isQueue && added[0] !== undefined && !this.#held.isLocked(added[0]);
    if (isStale) for (const delivery of added) delivery.handBack();
    else this.#options.taker.onDeliveries(added);
    return { isHealthy, hasRecords: added.length > 0 };
  }

  #measure({ responses }: ShareFetchResponse, sentAtMs: number): void {
    let bytes = 0;
    for (const { partitions } of responses) for (const { records } of partitions) bytes += records?.length ?? 0;
    const durationMs = this.#options.clock.monotonicMs() - sentAtMs;
    this.#responseSize.onResponse(bytes, durationMs, maxWaitMs + this.#held.lockMs * transferShare);
  }

  /**
   * Handles a record that returns because its lock has expired unnoticed. The broker has counted another delivery,
   * which may be the last. @returns false if the record has to be processed
   */
  #mergeWithEarlier(delivery: Delivery): boolean {
    const known = this.#known.add(delivery);
    if (known === undefined) return false;
    if (known.settledAs === acknowledgeTypes.release) {
      // The delayed release would end this delivery, which no handler has seen.
      this.#held.remove(known);
      this.#known.forget(known);
      this.#known.add(delivery);
      return false;
    }
    if (known.settledAs === acknowledgeTypes.accept) this.#add(delivery, acknowledgeTypes.accept, () => {});
    else {
      known.deliveryCount = delivery.deliveryCount;
      this.#held.renewed(known, delivery.lockedAtMs);
    }
    return true;
  }

  #find(topicId: string, partition: number): SharedPartition | undefined {
    for (const each of this.#fetched) if (each.partition === partition && each.topicId === topicId) return each;
    return undefined;
  }

  async #read(
    from: SharedPartition,
    { records, acquiredRecords }: PartitionResponse,
    lockedAtMs: number,
    deliveries: Delivery[],
  ): Promise<void> {
    await readAcquiredRecords(records ?? new Uint8Array(), acquiredRecords, this.#options, {
      onRecord: (record, deliveryCount, crashes) =>
        deliveries.push(new Delivery(from, record, { deliveryCount, crashes, lockedAtMs, acknowledger: this })),
      onGap: (gap) => this.#sender.add(from, { ...gap, type: acknowledgeTypes.gap }),
      onMissing: (missing) => this.#sender.add(from, { ...missing, type: acknowledgeTypes.release }),
      onUnreadable: (range) => {
        // Otherwise the lock would expire without counting, and the records would never reach the limit.
        if (this.prefetchDeliveryLimit === Number.POSITIVE_INFINITY)
          this.#sender.add(from, { ...range, type: acknowledgeTypes.renew, runsAlone: true });
      },
      onCorrupt: (offset, reason) => {
        const cause = corruptBatchError(from, offset, reason);
        this.#options.taker.onFailure(new ShareError('SHARE_BROKER_FAILED', cause.message, { cause }));
      },
    });
  }

  #refuse(from: SharedPartition, { errorCode, errorMessage }: PartitionResponse): void {
    const error = partitionError(from, errorCode, errorMessage);
    if (!error.retriable) throw error;
    if (isMovedLeader(errorCode)) this.#drop(error, from);
    this.#options.taker.onFailure(error);
  }

  /** Closes the connection, since the state of the session is unknown. */
  #fail(thrown: unknown): void {
    const { connection } = this.#options;
    const message = `${connection.address}: ${toError(thrown).message}`;
    const error = toShareError(thrown);
    this.#failure ??=
      error instanceof ShareError ? error : new ShareError('SHARE_BROKER_FAILED', message, { cause: thrown });
    connection.close();
  }

  #drop(error: ShareError, partition?: SharedPartition): void {
    const dropped = this.#held.drain(partition);
    for (const delivery of dropped) this.#known.forget(delivery);
    if (dropped.length > 0) this.#options.taker.onLost(dropped, error);
  }
}

function lockLost(): ShareError {
  return new ShareError('SHARE_LOCK_LOST', 'the record is no longer locked for this consumer');
}
