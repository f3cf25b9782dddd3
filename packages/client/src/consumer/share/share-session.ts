import { apis, type Compression, errorCodes, type ShareFetchResponse } from '@streambus/kafka';
import {
  Backoff,
  type Clock,
  delay,
  type Random,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import { byTopicId } from '../../records/by-topic.ts';
import { corruptBatchError } from '../../support/errors/corrupt-batch.ts';
import { acknowledgeTypes } from './acknowledgements.ts';
import { readAcquiredRecords } from './acquired-records.ts';
import { alignWait } from './align-wait.ts';
import { Delivery } from './delivery.ts';
import { batchesOf, find, type LeasedPartition, leaseLost, type Outgoing } from './leased-partition.ts';
import type { Demand } from './record-store.ts';
import type { Partitions, RecordTaker } from './record-taker.ts';
import { ResponseSize } from './response-size.ts';
import { isMovedLeader, partitionError, sessionError } from './session-errors.ts';
import { ShareError, toShareError } from './share-error.ts';

export interface ShareSessionOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly isQueue: boolean;
  readonly maxCrashes: number;
  /** Set by a worker that processes batches. */
  readonly retriesAlone?: boolean;
  readonly requestTimeoutMs: number;
  readonly processName?: string | undefined;
  readonly connection: BrokerConnection;
  readonly compression: Compression;
  readonly checkCrcs?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly taker: RecordTaker;
}

const retryBounds = { minMs: 50, maxMs: 2000 };
const maxWaitMs = 500;
/** The initial fetch wait while records are in progress. Apache Kafka queues their acknowledgements behind the fetch. */
const minWaitMs = 10;
/** The fetch wait while other brokers wait for their turn. */
const scarceWaitMs = 100;
/** A session that has had no records for `afterMs` stops polling, and watches for at most `maxMs` at a time. */
const watch = { afterMs: 1000, maxMs: 15_000 };
/** How long the results of jobs wait for the open fetch to return, so that the next one can carry them. */
const lingerMs = 5;
/** On a slow link, a round trip of waiting for the previous acknowledgement would let leases expire. */
const maxSendWaitMs = 1000;
/** The fraction of the lease duration that the transfer of a response should take at most. */
const transferShare = 0.1;
/** Locks no more records than a request asks for, so that other consumers get the rest of a batch. */
const recordLimitMode = 1;
/** After this long, a lease may have ended with its connection. A close that follows the response gets time to arrive. */
const late = { afterMs: 5000, waitMs: 50 };
const maxInt16 = 2 ** 15 - 1;
const epochs = { final: -1, max: 2 ** 31 - 1 };
const noDemand: Demand = { count: 0, isScarce: false };

type PartitionResponse = ShareFetchResponse['responses'][number]['partitions'][number];
type Acknowledged = Pick<PartitionResponse, 'errorCode' | 'errorMessage' | 'lostOffsets' | 'cancelledOffsets'>;

/**
 * The share session on a connection to one broker: it fetches records, and carries their acknowledgements.
 *
 * A fetch that acquires records waits only briefly: their leases count from its sending, and would go to a worker that has
 * frozen since. An idle session watches instead, with a long fetch that only reports when there are records.
 */
export class ShareSession {
  /** The reason for which the session has closed its connection. */
  failure: ShareError | undefined;
  readonly #options: ShareSessionOptions;
  readonly #stop = new AbortController();
  readonly #responseSize = new ResponseSize();
  readonly #fetchBackoff: Backoff;
  readonly #sendBackoff: Backoff;
  #partitions: Partitions = new Set();
  /** The partitions in the broker's session. */
  #fetched: Partitions = new Set();
  /** Every partition that was fetched. A record can still be acknowledged when its partition is no longer assigned. */
  readonly #known = new Set<LeasedPartition>();
  #epoch = 0;
  #fetching: Promise<void> | undefined;
  #sending: Promise<void> | undefined;
  /** Responses are handled in the order of their requests, although decoding a fetch can take a while. */
  #handled: Promise<unknown> = Promise.resolve();
  /** Whether the last fetch could read all partitions; undefined before the first response. */
  #isHealthy: boolean | undefined;
  /** Whether the last response took so long that its leases had no use. Fetches are empty then, to cause no crashes. */
  #isTooSlow = false;
  /** Since when all responses were idle. Infinite if the last one was not, or the broker supports no watch. */
  #idleSinceMs = Number.POSITIVE_INFINITY;
  #isWatching = false;
  #takesBack = false;
  #isScheduled = false;
  #retryTimer: Timer | undefined;
  #lingerTimer: Timer | undefined;
  #waitMs = minWaitMs;

  constructor(options: ShareSessionOptions) {
    const { random, connection } = options;
    this.#options = options;
    this.#fetchBackoff = new Backoff(retryBounds, random);
    this.#sendBackoff = new Backoff(retryBounds, random);
    void connection.closed.then(async () => {
      this.#retryTimer?.cancel();
      this.#lingerTimer?.cancel();
      await this.#handled;
      const reason = this.failure?.message ?? `the connection to ${connection.address} closed`;
      for (const partition of this.#attached()) partition.detach(reason);
    });
  }

  /** False while it tries to fetch, and has not succeeded since the start or the last error. */
  get isWorking(): boolean {
    return this.#isHealthy === true || (this.#fetching === undefined && !this.#isScheduled);
  }

  /** Whether the broker takes prefetched records back, or none are fetched here. */
  get allowsPrefetch(): boolean {
    return this.#takesBack || this.#partitions.size === 0;
  }

  /** Fetches from these partitions from now on. */
  assign(partitions: Partitions): void {
    const hasNew = [...partitions].some((each) => !this.#partitions.has(each));
    this.#partitions = partitions;
    if (!this.#isWatching) this.poke();
    // A partition that has moved here must not wait for the open fetch.
    if (this.#isWatching ? !this.#hasFetchedAll() : hasNew && this.#isHealthy) this.hurry();
  }

  /** Asks for records if some are wanted, and sends acknowledgements. Those of one event loop turn share a request. */
  poke(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#options.clock.nextTurn(() => {
      this.#isScheduled = false;
      if (this.#options.connection.isClosed || this.#stop.signal.aborted) return;
      // Fetch first: responses keep the order of requests, and an acknowledgement waits for a disk write.
      this.fetch();
      if (this.#fetching === undefined || !this.#hasOnlyResults()) this.#send();
      else this.#lingerTimer ??= this.#options.clock.setTimer(lingerMs, () => this.#send());
    });
  }

  /** Requests records now, if some are wanted and no request is open. */
  fetch(): void {
    const { taker, connection } = this.#options;
    const partitions = this.#partitions;
    if (connection.isClosed || this.#stop.signal.aborted || this.#fetching !== undefined || partitions.size === 0)
      return;
    const endWatch = this.#mayWatch() ? taker.beginWatch() : undefined;
    if (endWatch !== undefined) {
      this.#isWatching = true;
      this.#fetching = this.#fetch(noDemand).finally(endWatch);
      return;
    }
    const mustClaim = [...partitions].some((each) => each.keepsLeases && each.session !== this);
    // Results from before a claim, and hand-backs, must arrive before their records can be fetched again.
    const isEarly = mustClaim
      ? this.#isHealthy !== false
      : this.#retryTimer === undefined && this.#attached().some(({ handBacks }) => handBacks > 0);
    const demand = this.#isTooSlow ? noDemand : isEarly ? undefined : taker.reserve(connection.address);
    if (demand !== undefined || mustClaim || taker.needsEmptyFetch(partitions, this.#isHealthy === undefined))
      this.#fetching = this.#fetch(demand ?? noDemand);
  }

  /** Makes a StreamBus broker respond to the open fetch now, which it does when another request arrives. */
  hurry(): void {
    if ((this.#takesBack || this.#options.isQueue) && this.#fetching !== undefined) this.#send(true);
  }

  /** Sends all acknowledgements, releases the other records, and closes the connection. */
  async end(): Promise<void> {
    this.#stop.abort();
    const { connection } = this.#options;
    if (this.#takesBack) {
      // Hand back this fetch's records first, because ending the session would count them as delivered.
      this.hurry();
      await this.#fetching;
    }
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    for (this.#send(); this.#sending !== undefined; this.#send()) await this.#sending;
    if (this.#epoch > 0 && !connection.isClosed) await this.#acknowledge(epochs.final, []);
    connection.close();
  }

  /** Nothing may be pending that a response would confirm, or that would keep {@link hurry} from sending. */
  #mayWatch(): boolean {
    if (this.#options.clock.monotonicMs() - this.#idleSinceMs < watch.afterMs) return false;
    if (this.#isTooSlow || this.#sending !== undefined || this.#retryTimer !== undefined) return false;
    return this.#hasFetchedAll() && this.#attached().every(({ isEmpty, toSend }) => isEmpty && toSend === 'nothing');
  }

  #hasFetchedAll(): boolean {
    return [...this.#partitions].every((each) => this.#fetched.has(each) && each.session === this);
  }

  #attached(): LeasedPartition[] {
    return [...this.#known].filter(({ session }) => session === this);
  }

  #takeAll(): Outgoing[] {
    this.#lingerTimer?.cancel();
    this.#lingerTimer = undefined;
    return this.#attached().flatMap((partition) => (partition.toSend === 'nothing' ? [] : (partition.take() ?? [])));
  }

  /** Whether a fetch can carry what waits. It does only for a queue: elsewhere, a handler may wait for a confirmation. */
  #hasOnlyResults(): boolean {
    if (!this.#options.isQueue || this.#retryTimer !== undefined) return false;
    const waiting = this.#attached().filter(({ toSend }) => toSend !== 'nothing');
    // Naming another partition would add it to the broker's session.
    return waiting.length > 0 && waiting.every((each) => each.toSend === 'results' && this.#partitions.has(each));
  }

  #nextEpoch(): number {
    const epoch = this.#epoch;
    this.#epoch = epoch === epochs.max ? 1 : epoch + 1;
    return epoch;
  }

  /** Sends the waiting acknowledgements. Later ones wait for the response, and so share a request. */
  #send(evenIfEmpty = false): void {
    this.#lingerTimer?.cancel();
    this.#lingerTimer = undefined;
    if (this.#sending !== undefined || this.#retryTimer !== undefined || this.#options.connection.isClosed) return;
    const all = this.#takeAll();
    if (all.length === 0 && !evenIfEmpty) return;
    const sendNext = (): void => {
      timer.cancel();
      if (this.#sending !== sending) return;
      this.#sending = undefined;
      this.#send();
    };
    const timer = this.#options.clock.setTimer(maxSendWaitMs, sendNext);
    const sending: Promise<void> = this.#acknowledge(this.#nextEpoch(), all).then(sendNext);
    this.#sending = sending;
  }

  /** Handles a response in its turn. Any failure closes the connection, since the state of the session is unknown. */
  #exchange<Response extends Pick<ShareFetchResponse, 'errorCode' | 'errorMessage'>>(
    call: Promise<Response>,
    handle: (response: Response) => unknown,
  ): Promise<void> {
    const { groupId, connection } = this.#options;
    const handled = Promise.all([call, this.#handled])
      .then(async ([response]) => {
        if (response.errorCode !== 0) throw sessionError(groupId, connection.address, response);
        await handle(response);
      })
      .catch((thrown: unknown) => {
        reportIfProgrammingError(thrown);
        const error = toShareError(thrown);
        const message = `${connection.address}: ${toError(thrown).message}`;
        this.failure ??=
          error instanceof ShareError ? error : new ShareError('SHARE_BROKER_FAILED', message, { cause: thrown });
        connection.close();
      });
    this.#handled = handled;
    return handled;
  }

  #acknowledge(shareSessionEpoch: number, all: readonly Outgoing[]): Promise<void> {
    const { groupId, memberId, connection } = this.#options;
    const batches = batchesOf(all);
    const call = connection.call(apis.shareAcknowledge, {
      groupId,
      memberId,
      shareSessionEpoch,
      isRenewAck: all.some((each) => each.acknowledgements.some(({ type }) => type === acknowledgeTypes.renew)),
      topics: byTopicId(batches.keys(), (from) => ({
        partitionIndex: from.partition,
        acknowledgementBatches: batches.get(from) ?? [],
      })),
    });
    return this.#exchange(call, ({ responses }) => {
      for (const outgoing of all) this.#onAcknowledged(outgoing, find(responses, outgoing.partition));
    });
  }

  /** @param result - undefined if the response omits the partition */
  #onAcknowledged(outgoing: Outgoing, result: Acknowledged | undefined): void {
    const { partition } = outgoing;
    const { errorCode = errorCodes.UNKNOWN_SERVER_ERROR, errorMessage = null } = result ?? {};
    if (errorCode === 0) {
      this.#sendBackoff.reset();
      partition.confirm(outgoing, result?.lostOffsets ?? [], result?.cancelledOffsets);
    } else if (errorCode === errorCodes.INVALID_RECORD_STATE) partition.refuse(outgoing, leaseLost());
    else if (errorCode === errorCodes.INVALID_REQUEST)
      partition.refuse(outgoing, partitionError(partition, errorCode, errorMessage));
    else if (isMovedLeader(errorCode)) this.#onPartitionError(partition, errorCode, errorMessage);
    else {
      partition.retry(outgoing);
      this.#retryTimer ??= this.#options.clock.setTimer(this.#sendBackoff.next(), () => {
        this.#retryTimer = undefined;
        this.#send();
      });
    }
  }

  #onPartitionError(partition: LeasedPartition, errorCode: number, errorMessage: string | null): void {
    const error = partitionError(partition, errorCode, errorMessage);
    if (!error.retriable) throw error;
    if (isMovedLeader(errorCode) && partition.session === this) partition.detach(error.message);
    this.#options.taker.onFailure(error);
    this.poke();
  }

  async #fetch(demand: Demand): Promise<void> {
    const { taker, clock, connection } = this.#options;
    const sentAtMs = clock.monotonicMs();
    // In a request of their own, results would hold up the next fetch for a disk write.
    const carried = this.#sending === undefined && this.#hasOnlyResults() ? this.#takeAll() : [];
    let hasRecords = false;
    await this.#exchange(this.#request(demand, carried), async (response) => {
      for (const outgoing of carried) {
        const found = find(response.responses, outgoing.partition);
        const result = found && { ...found, errorCode: found.acknowledgeErrorCode };
        this.#onAcknowledged(outgoing, result && { ...result, errorMessage: result.acknowledgeErrorMessage });
      }
      hasRecords = await this.#onFetched(response, sentAtMs);
    });
    this.#isWatching = false;
    // The partition's next leader needs this demand during the backoff.
    taker.unreserve(demand.count);
    // A partition that fails must not throttle the others.
    if (this.#isHealthy || hasRecords || connection.isClosed) this.#fetchBackoff.reset();
    else await delay(clock, this.#fetchBackoff.next(), this.#stop.signal).catch(() => {});
    this.#fetching = undefined;
    this.poke();
  }

  #request({ count, isScarce }: Demand, carried: readonly Outgoing[]): Promise<ShareFetchResponse> {
    const { groupId, memberId, connection, isQueue, maxCrashes, requestTimeoutMs, clock } = this.#options;
    const before = this.#fetched;
    this.#fetched = this.#partitions;
    const added = new Set([...this.#fetched].filter((each) => !before.has(each) || each.session !== this));
    for (const partition of added) {
      if (partition.session !== undefined && partition.session !== this)
        partition.detach(`the leader of ${partition.topic}[${partition.partition}] has changed`);
      partition.session = this;
      this.#known.add(partition);
    }
    // Renewals queue behind the fetch as well. A broker holds back an error that it has already reported.
    const waits = this.#attached().map(({ isEmpty, leader }) =>
      Math.min(isEmpty && this.#isHealthy !== false ? maxWaitMs : this.#waitMs, Math.floor(leader.leaseMs / 4)),
    );
    const batches = batchesOf(carried);
    const forgotten = [...before].filter((partition) => !this.#fetched.has(partition));
    return connection.call(apis.shareFetch, {
      groupId,
      memberId,
      shareSessionEpoch: this.#nextEpoch(),
      maxWaitMs: this.#isWatching
        ? alignWait(clock, Math.min(watch.maxMs, Math.floor(requestTimeoutMs / 2)))
        : Math.min(isScarce ? scarceWaitMs : maxWaitMs, ...waits),
      watches: this.#isWatching,
      minBytes: 1,
      maxBytes: this.#responseSize.limitBytes,
      maxRecords: count,
      batchSize: count,
      shareAcquireMode: recordLimitMode,
      wantsExtensions: true,
      reportsAttempts: true,
      maxAttempts: isQueue ? maxInt16 : 0,
      maxCrashes,
      isolates: true,
      retriesAlone: this.#options.retriesAlone ?? false,
      clientPort: isQueue ? connection.localPort : 0,
      processName: this.#options.processName ?? '',
      topics: byTopicId(new Set([...added, ...batches.keys()]), (from) => ({
        partitionIndex: from.partition,
        acknowledgementBatches: batches.get(from) ?? [],
        ...(isQueue && added.has(from) && { claimsLeases: true, heldOffsets: from.heldOffsets }),
      })),
      forgottenTopicsData: byTopicId(forgotten, ({ partition }) => partition),
    });
  }

  /** @returns whether the response has new records */
  async #onFetched(response: ShareFetchResponse, sentAtMs: number): Promise<boolean> {
    const { taker, clock, connection } = this.#options;
    const { acquisitionLockTimeoutMs, attemptLimit, maxReleaseDelayMs, hasLeases } = response;
    const { hasJobFeatures = false, hasJobControl = false } = response;
    const leaseMs = acquisitionLockTimeoutMs || 30_000;
    const durationMs = clock.monotonicMs() - sentAtMs;
    this.#takesBack = attemptLimit > 0;
    if (attemptLimit > 0) taker.onLimit(attemptLimit);
    const leader = { leaseMs, takesBack: this.#takesBack, hasLeases, hasJobFeatures, hasJobControl, maxReleaseDelayMs };
    const deliveries: Delivery[] = [];
    let bytes = 0;
    let isHealthy = true;
    for (const from of this.#fetched) {
      const found = find(response.responses, from);
      const { errorCode = 0, errorMessage = null, removedRecords = 0 } = found ?? {};
      isHealthy &&= errorCode === 0;
      if (errorCode !== 0) this.#onPartitionError(from, errorCode, errorMessage);
      if (removedRecords > 0) taker.onRemoved(from, removedRecords);
      if (from.session !== this) continue;
      from.leader = leader;
      bytes += found?.records?.length ?? 0;
      if (found?.acquiredRecords.length) await this.#read(from, found, sentAtMs, deliveries);
    }
    if (durationMs > late.afterMs && deliveries.length > 0) await delay(clock, late.waitMs);
    const isFirstError = !isHealthy && this.#isHealthy !== false;
    this.#isHealthy = isHealthy;
    this.#idleSinceMs = response.isIdle ? Math.min(this.#idleSinceMs, clock.monotonicMs()) : Number.POSITIVE_INFINITY;
    this.#isTooSlow = !this.#isWatching && durationMs > leaseMs * (1 - transferShare);
    this.#responseSize.onResponse(bytes, durationMs, maxWaitMs + leaseMs * transferShare);
    this.#waitMs = deliveries.length > 0 || isFirstError ? minWaitMs : Math.min(this.#waitMs * 2, maxWaitMs);
    // Another session has claimed the partition's leases without these, or they have ended with the connection.
    const added = deliveries.filter(
      (each) => each.from.session === this && !connection.isClosed && each.from.receive(each),
    );
    const isRateLimited = response.responses.some(({ partitions }) => partitions.some((each) => each.isRateLimited));
    taker.onDeliveries(added, isRateLimited);
    if (isHealthy) taker.onFetched(this.#fetched);
    return added.length > 0;
  }

  async #read(from: LeasedPartition, found: PartitionResponse, sentAtMs: number, into: Delivery[]): Promise<void> {
    const { taker, isQueue } = this.#options;
    await readAcquiredRecords(found.records ?? new Uint8Array(), found.acquiredRecords, this.#options, {
      onRecord: (record, range) => into.push(new Delivery(from, record, range, sentAtMs)),
      onGap: (gap) => from.add({ ...gap, type: acknowledgeTypes.gap }),
      onMissing: (missing) => from.add({ ...missing, type: acknowledgeTypes.release }),
      onUnreadable: (range) => {
        // The expiry of their leases would use no attempt, so they would never reach the limit.
        if (from.canHandBack && !isQueue)
          from.add({ ...range, type: acknowledgeTypes.release, releaseDelayMs: from.leader.leaseMs });
      },
      onCorrupt: (offset, reason) => {
        const cause = corruptBatchError(from, offset, reason);
        taker.onFailure(new ShareError('SHARE_BROKER_FAILED', cause.message, { cause }));
      },
    });
  }
}
