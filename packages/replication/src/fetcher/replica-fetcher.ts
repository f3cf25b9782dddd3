import { errorCodes, type FetchRequestInput, type FetchResponse, type ItemOf } from '@streambus/kafka';
import {
  Backoff,
  ByteRate,
  type Clock,
  checkFields,
  type Deferred,
  defineOptions,
  is,
  type Logger,
  nextTurn,
  type OptionsReader,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import type { FollowerFetch, LeaderAnswer } from '../fetch/partition-fetch.ts';
import {
  type FetchPlan,
  FetchSchedule,
  type FollowedPartition,
  type FollowedSlot,
  isKnownToLeader,
} from './fetch-schedule.ts';
import { FetchSessionHandler, type SessionRequest } from './fetch-session-handler.ts';
import { FollowerWarnings } from './follower-warnings.ts';
import { LeaderStream, type LeaderStreamLink } from './leader-stream.ts';
import { NewRecords } from './new-records.ts';

/** The connection to one leader. */
export interface LeaderLink {
  /**
   * Sends a Fetch request and resolves with its response, whose records may be views of the received bytes. If `signal`
   * aborts, reject promptly and ignore the response; the leader should then end its long poll.
   */
  fetch(request: FetchRequestInput, signal: AbortSignal): Promise<FetchResponse>;
  /** Lets the leader send new records without a request for each. Default: all records are fetched. */
  readonly stream?: LeaderStreamLink;
}

export interface ReplicaFetcherOptions {
  /** The broker to fetch from. */
  readonly leaderId: number;
  /** The broker that fetches. */
  readonly brokerId: number;
  /** The broker epoch of this process in the metadata (KIP-903). A function if the process may register again. */
  readonly brokerEpoch: number | (() => number);
  /**
   * How long the leader may wait for new records before it responds, in milliseconds (`replica.fetch.wait.max.ms`).
   * Default 500.
   */
  readonly waitMs?: number;
  /**
   * Maximum size of a response in bytes (`replica.fetch.response.max.bytes`). Default 10 MiB. The first batch is
   * always complete.
   */
  readonly maxResponseBytes?: number;
  /** Maximum number of bytes per partition in a response (`replica.fetch.max.bytes`). Default 1 MiB. */
  readonly maxPartitionBytes?: number;
  /** Wait after the first failure in milliseconds, doubled after each further one. Default 10. */
  readonly backoffMs?: number;
  /** Maximum wait after a failure in milliseconds. Default 1000. */
  readonly maxBackoffMs?: number;
}

export interface ReplicaFetcherDependencies {
  readonly link: LeaderLink;
  readonly clock: Clock;
  readonly logger: Logger;
  /** The rate limit of all throttled partitions, which several fetchers may share. Default: no limit. */
  readonly throttle?: ByteRate;
  /**
   * Whether records that arrive at the leader during the copy are exempt from the throttle, so that a replica catches
   * up however busy its partition is. Default: they are throttled, as in Apache Kafka.
   */
  readonly exemptsNewRecords?: () => boolean;
}

export interface ReplicaFetcherCounters {
  readonly requests: number;
  readonly failedRequests: number;
  /** Requests that were interrupted because another partition had to be fetched at once. */
  readonly interruptedRequests: number;
  readonly bytes: number;
}

export interface FollowOptions {
  /** The UUID of the topic, 36 characters. */
  readonly topicId: string;
  /** Whether its bytes count towards the throttle, because the partition is being reassigned. Default false. */
  readonly isThrottled?: boolean;
}

/**
 * Fetches all partitions that this broker follows from one leader, one request at a time. Partitions that have caught
 * up switch to streaming, if the leader's version supports it.
 */
export interface ReplicaFetcher {
  readonly leaderId: number;
  readonly partitionCount: number;
  readonly counters: ReplicaFetcherCounters;
  /** Starts to follow a partition at once. Call it again after its leader epoch or its throttling has changed. */
  add(partition: FollowedPartition, options: FollowOptions): void;
  /** Stops following a partition. */
  remove(partition: FollowedPartition): void;
  /** The rate of the throttle has changed, so throttled partitions may be due earlier. */
  throttleChanged(): void;
  /**
   * Signals that the leader is reachable again. The next fetch is sent immediately, skipping the rest of the backoff.
   */
  leaderReturned(): void;
  /** Stops the fetcher and resolves when nothing is running. A second call has no effect. */
  stop(): Promise<void>;
}

type PartitionResponse = ItemOf<ItemOf<FetchResponse['responses']>['partitions']>;

const mebibyte = 1024 * 1024;

const readOptions: OptionsReader<ReplicaFetcherOptions, Required<ReplicaFetcherOptions>> = defineOptions(
  'createReplicaFetcher',
  () => {
    const id = z.int().check(z.gte(0));
    const amount = (fallback: number) => z._default(z.number().check(z.gte(0)), fallback);
    return z.object({
      leaderId: id,
      brokerId: id,
      brokerEpoch: z.union([z.int().check(z.gte(-1)), z.custom<() => number>(...is.function)]),
      waitMs: amount(500),
      maxResponseBytes: amount(10 * mebibyte),
      maxPartitionBytes: amount(mebibyte),
      backoffMs: amount(10),
      maxBackoffMs: amount(1000),
    });
  },
);

/** Minimum age of a request before it can be interrupted, so that several changes share one interruption. */
const undisturbedMs = 5;

/**
 * How often settled partitions are checked as well. Changes outside the fetcher, such as a new log start after
 * retention, may reach the leader this late.
 */
const completePlanEveryMs = 10_000;

/**
 * Maximum number of partitions that a request adds to the leader's session. After a change of leader thousands are
 * fetched at once, and the leader processes a request in one turn of its event loop. There is no limit for leaders
 * without streams: every partition that receives records is added to their session again with each request.
 */
const maxAdded = 200;

/** Maximum length of a turn of the event loop while a response is processed. */
const turnMs = 4;

/** A response with this many bytes below the high watermark means that the partition is catching up. */
const catchUpBytes = 256 * 1024;

/** Creates a fetcher. It starts with the first partition. */
export function createReplicaFetcher(
  options: ReplicaFetcherOptions,
  dependencies: ReplicaFetcherDependencies,
): ReplicaFetcher {
  checkFields('createReplicaFetcher', dependencies, {
    link: is.withMethods('a LeaderLink', 'fetch'),
    clock: is.clock,
    logger: is.logger,
    throttle: is.optional(is.withMethods('a ByteRate', 'charge')),
    exemptsNewRecords: is.optional(is.function),
  });
  return new Fetcher(readOptions(options, dependencies.logger), dependencies);
}

class Fetcher implements ReplicaFetcher {
  readonly leaderId: number;
  readonly #options: Required<ReplicaFetcherOptions>;
  readonly #link: LeaderLink;
  readonly #exemptsNewRecords: (() => boolean) | undefined;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #schedule: FetchSchedule;
  readonly #session = new FetchSessionHandler();
  readonly #warnings: FollowerWarnings;
  readonly #stream: LeaderStream | undefined;
  readonly #counters = { requests: 0, failedRequests: 0, interruptedRequests: 0, bytes: 0 };
  /** Background work that runs concurrently with the requests. */
  readonly #background = new Set<Promise<void>>();
  #running: Promise<void> | undefined;
  #stopped = false;
  readonly #backoff: Backoff;
  /** Resolved to end the current wait. */
  #sleep: Deferred<void> | undefined;
  /** Aborts the running request. */
  #poll:
    | {
        readonly controller: AbortController;
        readonly sinceMs: number;
        readonly expectsResponseSoon: boolean;
        readonly isImmediate: boolean;
      }
    | undefined;
  #wasInterrupted = false;
  #timer: Timer | undefined;
  #timerDueMs = Number.POSITIVE_INFINITY;
  #completeDueMs = Number.NEGATIVE_INFINITY;
  /** {@link maxAdded}, unless the leader is known to have no streams. */
  #maxAdded = maxAdded;

  constructor(options: Required<ReplicaFetcherOptions>, dependencies: ReplicaFetcherDependencies) {
    const { link, clock, logger, throttle, exemptsNewRecords } = dependencies;
    this.#exemptsNewRecords = exemptsNewRecords;
    this.leaderId = options.leaderId;
    this.#options = options;
    this.#link = link;
    this.#clock = clock;
    this.#logger = logger.child({ leaderId: this.leaderId });
    this.#warnings = new FollowerWarnings(clock, this.#logger);
    const bounds = { minMs: this.#options.backoffMs, maxMs: this.#options.maxBackoffMs };
    this.#backoff = new Backoff(bounds);
    this.#schedule = new FetchSchedule(bounds, throttle ?? new ByteRate(Number.POSITIVE_INFINITY, clock.monotonicMs()));
    const { brokerEpoch } = options;
    this.#stream =
      link.stream &&
      new LeaderStream({
        link: link.stream,
        clock,
        checkEveryMs: this.#options.waitMs,
        brokerEpoch: typeof brokerEpoch === 'number' ? () => brokerEpoch : brokerEpoch,
        onBytes: (bytes) => {
          this.#counters.bytes += bytes;
        },
        onLeft: (slots) => this.#leftStream(slots),
      });
  }

  get partitionCount(): number {
    return this.#schedule.size;
  }

  get counters(): ReplicaFetcherCounters {
    return this.#counters;
  }

  add(partition: FollowedPartition, { topicId, isThrottled = false }: FollowOptions): void {
    if (this.#stopped) return;
    const slot = this.#schedule.add(partition, topicId, isThrottled);
    if (!isThrottled && this.#stream?.keep(slot) === true) return;
    // The logs have to be compared again in a new leader epoch.
    this.#stream?.stop(slot);
    if (this.#running === undefined) this.#running = this.#run();
    else this.#disturb();
  }

  remove(partition: FollowedPartition): void {
    const slot = this.#schedule.remove(partition);
    if (slot === undefined) return;
    this.#stream?.stop(slot);
    // The schedule refers to the partition and its log until the next plan.
    this.#wake();
  }

  throttleChanged(): void {
    this.#disturb();
  }

  leaderReturned(): void {
    if (this.#backoff.failures === 0) return;
    this.#backoff.reset();
    this.#wake();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.#schedule.clear();
    this.#stream?.close();
    this.#poll?.controller.abort();
    this.#wake();
    await this.#running;
    await Promise.all(this.#background);
    this.#timer?.cancel();
  }

  async #run(): Promise<void> {
    // Partitions that are added together are fetched together.
    await nextTurn(this.#clock);
    while (!this.#stopped) {
      const nowMs = this.#clock.monotonicMs();
      const isNewSession = this.#session.isNew;
      const isComplete = isNewSession || nowMs >= this.#completeDueMs;
      if (isComplete) this.#completeDueMs = nowMs + completePlanEveryMs;
      const plan = this.#schedule.plan(nowMs, { isComplete, isNewSession, maxAdded: this.#maxAdded });
      for (const slot of plan.unready) this.#makeReady(slot);
      this.#setTimer(plan.nextDueMs);
      // The leader's session must not return partitions that are streamed, or keep those that were removed.
      const isToForget = (slot: FollowedSlot): boolean =>
        (slot.isStreamed || !this.#schedule.has(slot)) && isKnownToLeader(slot);
      const isWorth = plan.fetches.length + plan.settledCount > 0 || plan.omitted.some(isToForget);
      if (!isWorth) await this.#whenWoken();
      else await this.#sendFetch(plan);
    }
  }

  async #sendFetch(plan: FetchPlan): Promise<void> {
    const controller = new AbortController();
    // The leader has records for partitions that catch up.
    const expectsResponseSoon = plan.fetches.some(({ slot }) => slot.isCatchingUp || slot.isFarBehind);
    // A starting broker adds partitions faster than the leader responds. Each needs one response to begin its stream.
    const isImmediate = plan.isCut || (this.#wasInterrupted && this.#link.stream?.isAvailable === true);
    this.#poll = { controller, sinceMs: this.#clock.monotonicMs(), expectsResponseSoon, isImmediate };
    this.#counters.requests++;
    const request = this.#session.next(plan);
    let response: FetchResponse | undefined;
    let problem = 'the request was interrupted';
    try {
      const result = this.#link.fetch(fetchRequest(request, plan, isImmediate, this.#options), controller.signal);
      response = await Promise.race([result, whenAborted(controller.signal)]);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      problem = toError(thrown).message;
    } finally {
      this.#poll = undefined;
    }
    this.#wasInterrupted = controller.signal.aborted;
    if (response === undefined || controller.signal.aborted) {
      this.#schedule.omitAgain(this.#session.lost());
      return controller.signal.aborted ? undefined : this.#linkFailed(problem);
    }
    if (response.errorCode !== 0) return this.#refused(response.errorCode, request);
    this.#backoff.reset();
    const hasStreams = this.#link.stream?.isAvailable === true;
    this.#maxAdded = hasStreams ? maxAdded : Number.POSITIVE_INFINITY;
    this.#session.onResponse(response.sessionId);
    // The leader confirms each new position, except those whose records did not fit. `#take` corrects the others.
    if (hasStreams && hasRecords(response)) for (const { slot } of request.fetches) slot.isFarBehind = true;
    this.#schedule.settle(plan);
    await this.#takeAll(response);
    for (const { slot } of plan.fetches) if (slot.standing === 'settled') this.#startStream(slot);
  }

  /** The partition has no more records to fetch for now. */
  #startStream(slot: FollowedSlot): void {
    if (this.#stopped || slot.isThrottled || slot.isCatchingUp || slot.isFarBehind || !this.#schedule.has(slot)) return;
    this.#stream?.start(slot);
  }

  #leftStream(slots: readonly FollowedSlot[]): void {
    for (const slot of slots) slot.standing = 'changed';
    this.#disturb();
  }

  #refused(errorCode: number, { sessionEpoch }: SessionRequest): Promise<void> | undefined {
    this.#session.reset();
    const isSessionGone =
      errorCode === errorCodes.FETCH_SESSION_ID_NOT_FOUND || errorCode === errorCodes.INVALID_FETCH_SESSION_EPOCH;
    // The leader was restarted, or rejects the session epoch. Start a new session.
    return isSessionGone && sessionEpoch > 0
      ? undefined
      : this.#linkFailed(`the leader answered with error ${errorCode}`);
  }

  /**
   * Waits until the records are durable, because the next request reports them and producers wait for that.
   * Partitions that catch up are not waited for: all in-sync replicas have their records, so no producer is waiting,
   * and the writes may keep the disk busy for long.
   */
  async #takeAll(response: FetchResponse): Promise<void> {
    const appends: Promise<void>[] = [];
    let turnBeganMs = this.#clock.monotonicMs();
    for (const { topic, topicId, partitions } of response.responses) {
      for (const response of partitions) {
        const slot = this.#schedule.find(topicId, topic, response.partitionIndex);
        if (slot === undefined) continue;
        const isPlain = response.errorCode === 0 && response.divergingEpoch.endOffset < 0;
        if (!isPlain || (response.records?.length ?? 0) > 0 || slot.asked === undefined) this.#session.consumed(slot);
        if (slot.asked === undefined) continue;
        slot.isCatchingUp = isPlain && isCatchUp(slot.asked, response);
        const taken = this.#take(slot, slot.asked, response);
        if (slot.isCatchingUp) this.#inBackground(taken.then(() => this.#caughtUpOn(slot, response.highWatermark)));
        else if (isPlain) appends.push(taken);
        else this.#inBackground(taken.then(() => this.#disturb()));
        if (this.#clock.monotonicMs() - turnBeganMs < turnMs) continue;
        await nextTurn(this.#clock);
        turnBeganMs = this.#clock.monotonicMs();
      }
    }
    await Promise.all(appends);
  }

  /** Do not interrupt a request that is about to get its response: its records would be lost. */
  #caughtUpOn(slot: FollowedSlot, highWatermark: number): void {
    slot.isCatchingUp &&= (slot.partition.nextFetch()?.fetchOffset ?? highWatermark) < highWatermark;
    this.#startStream(slot);
    if (this.#poll?.expectsResponseSoon !== true) this.#disturb();
  }

  async #take(slot: FollowedSlot, fetch: FollowerFetch, response: PartitionResponse): Promise<void> {
    const bytes = response.records?.length ?? 0;
    this.#counters.bytes += bytes;
    slot.isBusy = true;
    slot.standing = 'changed';
    const outcome = await slot.partition.takeAnswer(fetch, leaderResponse(response));
    slot.isBusy = false;
    if (outcome.kind === 'stale' || outcome.kind === 'failed') this.#session.consumed(slot);
    if (outcome.kind === 'failed') return this.#failed(slot, outcome.message);
    slot.isFarBehind = isFarBehind(fetch, slot.partition.nextFetch(), response);
    this.#schedule.succeeded(slot, bytes, this.#chargedBytes(slot, fetch, response));
    if (outcome.kind === 'appended' || outcome.kind === 'unchanged') this.#startStream(slot);
  }

  #chargedBytes(
    slot: FollowedSlot,
    { fetchOffset }: FollowerFetch,
    { records, highWatermark }: PartitionResponse,
  ): number {
    const bytes = records?.length ?? 0;
    if (!slot.isThrottled || this.#exemptsNewRecords?.() !== true) {
      slot.newRecords = undefined;
      return bytes;
    }
    slot.newRecords ??= new NewRecords();
    const offsets = (slot.partition.nextFetch()?.fetchOffset ?? fetchOffset) - fetchOffset;
    return slot.newRecords.gainedBytes({ offsets, bytes }, highWatermark);
  }

  /** The partition waits for its disk, without delaying the others. */
  #makeReady(slot: FollowedSlot): void {
    slot.isBusy = true;
    slot.standing = 'changed';
    const ready = slot.partition.whenFetchable().then(
      () => {
        slot.isBusy = false;
        if (slot.partition.nextFetch() === undefined) this.#failed(slot, 'the replica is not a follower at the moment');
        else this.#disturb();
      },
      (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        slot.isBusy = false;
        this.#failed(slot, toError(thrown).message);
      },
    );
    this.#inBackground(ready);
  }

  #failed(slot: FollowedSlot, message: string): void {
    const { topic, partition } = slot.partition;
    this.#schedule.failed(slot, this.#clock.monotonicMs());
    // One or two failures are normal after a change of leader, because the brokers learn of it at different times.
    if (slot.failureCount === 5) this.#warnings.add({ topic, partition, reason: message });
    this.#disturb(slot.notBeforeMs);
  }

  async #linkFailed(message: string): Promise<void> {
    this.#counters.failedRequests++;
    this.#schedule.interrupted();
    const waitMs = this.#backoff.next();
    if (this.#backoff.failures === 5) this.#logger.warn({ reason: message }, 'cannot fetch from the leader; retrying');
    if (this.#stopped) return;
    const woken = Promise.withResolvers<void>();
    // biome-ignore lint/plugin: this runs between fetches, and needs no further promise.
    const timer = this.#clock.setTimer(waitMs, () => woken.resolve());
    this.#sleep = woken;
    await woken.promise;
    this.#sleep = undefined;
    timer.cancel();
  }

  /** Interrupts the running request at `dueMs`, when a partition that it may not include becomes due. */
  #disturb(dueMs: number = this.#clock.monotonicMs()): void {
    if (this.#timer === undefined || dueMs < this.#timerDueMs) this.#setTimer(dueMs);
  }

  /** Creates a new plan at `dueMs`. One timer is enough, because every plan sets it again. */
  #setTimer(dueMs: number): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (dueMs === Number.POSITIVE_INFINITY || this.#stopped) return;
    const nowMs = this.#clock.monotonicMs();
    const earliestMs = this.#poll === undefined ? nowMs : this.#poll.sinceMs + undisturbedMs;
    this.#timerDueMs = dueMs;
    this.#timer = this.#clock.setTimer(Math.max(dueMs, earliestMs, nowMs) - nowMs, () => this.#onTimer());
  }

  #onTimer(): void {
    this.#timer = undefined;
    // The leader responds to this request at once, and the next follows. Interrupting each would complete none.
    if (this.#poll?.isImmediate === true) return;
    // A request that was just sent is not interrupted yet, so that further changes are collected.
    if (this.#poll !== undefined && this.#clock.monotonicMs() - this.#poll.sinceMs < undisturbedMs) {
      this.#setTimer(this.#timerDueMs);
      return;
    }
    if (this.#poll !== undefined) this.#counters.interruptedRequests++;
    this.#poll?.controller.abort();
    this.#wake();
  }

  async #whenWoken(): Promise<void> {
    if (this.#stopped) return;
    this.#sleep = Promise.withResolvers<void>();
    await this.#sleep.promise;
    this.#sleep = undefined;
  }

  #wake(): void {
    this.#sleep?.resolve();
  }

  #inBackground(work: Promise<void>): void {
    this.#background.add(work);
    void work.finally(() => this.#background.delete(work));
  }
}

/** An in-sync replica already has all records below the high watermark, so only a lagging one receives them. */
function isCatchUp({ fetchOffset }: FollowerFetch, { highWatermark, records }: PartitionResponse): boolean {
  return fetchOffset < highWatermark && (records?.length ?? 0) >= catchUpBytes;
}

/**
 * Whether a response has left more to copy than it contained. Its size alone does not tell, because other partitions
 * may have used up the leader's limit.
 */
function isFarBehind(last: FollowerFetch, next: FollowerFetch | undefined, response: PartitionResponse): boolean {
  return next !== undefined && response.highWatermark - next.fetchOffset > next.fetchOffset - last.fetchOffset;
}

function hasRecords({ responses }: FetchResponse): boolean {
  return responses.some(({ partitions }) => partitions.some(({ records }) => (records?.length ?? 0) > 0));
}

function whenAborted(signal: AbortSignal): Promise<undefined> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(undefined), { once: true }));
}

function leaderResponse(response: PartitionResponse): LeaderAnswer {
  const { errorCode, highWatermark, logStartOffset, divergingEpoch, records } = response;
  return { errorCode, highWatermark, logStartOffset, divergingEpoch, records };
}

/** Kafka's Fetch request with the fields of every version: topics have a name and an id. */
function fetchRequest(
  request: SessionRequest,
  plan: FetchPlan,
  isImmediate: boolean,
  options: Required<ReplicaFetcherOptions>,
): FetchRequestInput {
  const { brokerId, brokerEpoch, waitMs, maxResponseBytes, maxPartitionBytes } = options;
  const { sessionId, sessionEpoch, fetches, forgotten } = request;
  const isWaiting = plan.fetches.length + plan.settledCount > 0 && !isImmediate;
  return {
    replicaId: brokerId,
    replicaState: { replicaId: brokerId, replicaEpoch: typeof brokerEpoch === 'number' ? brokerEpoch : brokerEpoch() },
    // A request that only removes partitions, or that another request must follow, does not long-poll.
    ...(isWaiting ? { maxWaitMs: waitMs, minBytes: 1 } : { maxWaitMs: 0, minBytes: 0 }),
    maxBytes: maxResponseBytes,
    sessionId,
    sessionEpoch,
    topics: byTopic(fetches, ({ slot, fetch }) => {
      const partitionMaxBytes = slot.isThrottled
        ? Math.min(maxPartitionBytes, plan.throttledMaxBytes)
        : maxPartitionBytes;
      return [slot, { partition: slot.partition.partition, partitionMaxBytes, ...fetch }];
    }),
    forgottenTopicsData: byTopic(forgotten, (slot) => [slot, slot.partition.partition]),
  };
}

interface OfTopic<Item> {
  readonly topic: string;
  readonly topicId: string;
  readonly partitions: readonly Item[];
}

/** The leader fills its response in this order, so a topic may occur more than once. */
function byTopic<From, Item>(all: readonly From[], toItem: (one: From) => [FollowedSlot, Item]): OfTopic<Item>[] {
  const topics: { topic: string; topicId: string; partitions: Item[] }[] = [];
  for (const one of all) {
    const [{ partition, topicId }, item] = toItem(one);
    let last = topics.at(-1);
    if (last?.topicId !== topicId) {
      last = { topic: partition.topic, topicId, partitions: [] };
      topics.push(last);
    }
    last.partitions.push(item);
  }
  return topics;
}
