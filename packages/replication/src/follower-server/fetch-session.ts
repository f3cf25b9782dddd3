import {
  type ErrorName,
  errorCodes,
  type FetchRequest,
  type FetchResponseInput,
  type ItemOf,
  zeroUuid,
} from '@streambus/kafka';
import { type Clock, type Deferred, isUint8Array, type SendablePiece } from '@streambus/runtime';
import type { PartitionEnds, PartitionFetchAnswer } from '../fetch/partition-fetch.ts';
import { epochAfter } from '../fetch/session-epoch.ts';
import type { Partition } from '../partition/partition.ts';

type RequestedPartition = ItemOf<ItemOf<FetchRequest['topics']>['partitions']>;
type ResponseTopic = ItemOf<FetchResponseInput['responses']>;
type ResponsePartition = ItemOf<ResponseTopic['partitions']>;

/** The part of a partition that followers are served from. */
export type ServedPartition = Pick<
  Partition,
  'fetch' | 'highWatermark' | 'logStartOffset' | 'logEndOffset' | 'isInSync' | 'onHighWatermark' | 'onLogEnd'
>;

/**
 * Finds a partition that this broker leads, or the error for the follower. The name is empty if the request contains
 * only the topic id.
 */
export type FindServed = (topicId: string, topic: string, partition: number) => ServedPartition | ErrorName;

/** Maximum number of bytes in a response for partitions where the follower is not in sync. */
const maxCatchUpBytes = 2 * 1024 * 1024;
/** The lower bound of the adaptive catch-up limit. Smaller responses would make a slow connection even slower. */
const minCatchUpBytes = 512 * 1024;
/**
 * Target for the time between a response and the next request, because producers wait for records that arrive in
 * between.
 */
const targetRoundMs = 10;

interface Entry {
  readonly topicId: string;
  readonly topic: string;
  asked: RequestedPartition;
  found: ServedPartition | ErrorName;
  /** Whether the follower's log agrees with this one up to the fetch offset. */
  isAgreed: boolean;
  /** The last log start offset that was sent to the follower. */
  toldLogStartOffset: number;
  /** Removes the listeners. */
  stops: (() => void)[];
}

/** Records for a partition that catches up. */
interface CatchUpItem {
  readonly entry: Entry;
  /** The fetch that these records were read for. They are discarded if it has changed. */
  readonly asked: RequestedPartition;
  readonly response: ResponsePartition;
}

/** A background read that does not delay responses. */
interface CatchUp {
  readonly items: readonly CatchUpItem[];
  isRead: boolean;
  /** The error that ended the read. */
  failure: unknown;
  readonly done: Promise<void>;
}

/** The broker that fetches. */
export interface ServedFollower {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/**
 * The leader's side of an incremental fetch session (KIP-227). The leader stores what the follower fetches and
 * listens for changes, so that neither side has to process thousands of idle partitions.
 *
 * Invariants:
 * 1. Every partition with something for the follower is in `#changed` or in the current response. After a response, a
 *    partition is checked again when the follower fetches it again.
 * 2. A lost response is repeated: the next request has the same epoch, and all partitions of the response are checked
 *    again.
 */
export class FetchSession {
  readonly id: number;
  readonly follower: ServedFollower;
  /** The epoch of the next request. A request with the current epoch gets the last response again. */
  #nextEpoch = 1;
  #epoch = 0;
  #isEnded = false;
  readonly #find: FindServed;
  readonly #entries = new Map<string, Entry>();
  /** In the order of the changes. */
  readonly #changed = new Set<Entry>();
  /**
   * Partitions whose high watermark or start has changed since it was last sent to the follower. The next response
   * contains them.
   */
  readonly #otherEnds = new Set<Entry>();
  readonly #inLastResponse = new Set<Entry>();
  readonly #tellsHighWatermarkAtOnce: boolean;
  #hasUrgentEnds = false;
  /** Partitions with new records where the follower is not in sync. */
  readonly #behind = new Set<Entry>();
  #catchUp: CatchUp | undefined;
  /** Maximum number of bytes for partitions that catch up in the next response; see {@link onResponseSent}. */
  #catchUpBytes = maxCatchUpBytes;
  /** When the last response with such partitions was sent. */
  #caughtUpAtMs: number | undefined;
  #waiting: Deferred<void> | undefined;

  constructor(id: number, follower: ServedFollower, find: FindServed, tellsHighWatermarkAtOnce: boolean) {
    this.id = id;
    this.follower = follower;
    this.#find = find;
    this.#tellsHighWatermarkAtOnce = tellsHighWatermarkAtOnce;
  }

  /** Whether a new high watermark must be sent to the follower immediately. */
  get hasUrgentEnds(): boolean {
    return this.#hasUrgentEnds;
  }

  get size(): number {
    return this.#entries.size;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  /**
   * Adapts the catch-up limit when a response is sent: it is halved if the follower was slow to fetch again, and
   * doubled otherwise. A busy broker or connection may need hundreds of milliseconds where an idle one needs two.
   */
  onResponseSent(responses: ResponseBuilder, nowMs: number): void {
    this.#caughtUpAtMs = responses.catchUpBytes > 0 ? nowMs : undefined;
  }

  #adaptCatchUp(nowMs: number): void {
    if (this.#caughtUpAtMs === undefined) return;
    const isSlow = nowMs - this.#caughtUpAtMs > targetRoundMs;
    const wanted = isSlow ? this.#catchUpBytes / 2 : this.#catchUpBytes * 2;
    this.#catchUpBytes = Math.min(Math.max(wanted, minCatchUpBytes), maxCatchUpBytes);
    this.#caughtUpAtMs = undefined;
  }

  /** Continues the session with the epoch of a request. @returns false if the epoch is wrong */
  advance(epoch: number, nowMs: number): boolean {
    this.#adaptCatchUp(nowMs);
    if (epoch === this.#epoch) {
      this.#repeat();
      return true;
    }
    if (epoch !== this.#nextEpoch) return false;
    this.#inLastResponse.clear();
    this.#epoch = epoch;
    this.#nextEpoch = epochAfter(epoch);
    return true;
  }

  /** Applies the partitions that a request adds, changes and removes. */
  update({ topics, forgottenTopicsData }: FetchRequest): void {
    for (const { topicId, topic, partitions } of forgottenTopicsData) {
      for (const partition of partitions) this.#forget(keyOf(topicId, topic, partition));
    }
    for (const { topicId, topic, partitions } of topics) {
      for (const asked of partitions) this.#setRequested(topicId, topic, asked);
    }
  }

  /** Ends the current wait. */
  wake(): void {
    this.#waiting?.resolve();
  }

  end(): void {
    this.#isEnded = true;
    for (const key of [...this.#entries.keys()]) this.#forget(key);
    this.wake();
  }

  /** Resolves when there may be something to send, when {@link wake} is called, or after the timeout. */
  async whenChanged(clock: Clock, timeoutMs: number): Promise<void> {
    if (this.#changed.size > 0 || this.#hasUrgentEnds || this.#catchUp?.isRead === true) return;
    const late = Promise.withResolvers<void>();
    // biome-ignore lint/plugin: the timeout must also clear the waiter.
    const timer = clock.setTimer(timeoutMs, () => late.resolve());
    await this.#whenWoken(late.promise);
    timer.cancel();
  }

  async #whenWoken(otherwise: Promise<void>): Promise<void> {
    const waiting = Promise.withResolvers<void>();
    this.#waiting = waiting;
    await Promise.race([waiting.promise, otherwise]);
    this.#waiting = undefined;
  }

  /**
   * Collects the changes up to the size limit. Records for in-sync followers are sent at once, because producers wait
   * for them. Records for partitions that catch up may have to be read from a busy disk, so they are read beside the
   * responses and sent with a later one.
   *
   * @returns the partitions to send now
   */
  async collect(maxBytes: number): Promise<ResponseBuilder> {
    const responses = new ResponseBuilder();
    for (const entry of this.#changed) if (this.#isBehind(entry)) this.#behind.add(entry);
    for (const entry of this.#behind) this.#changed.delete(entry);
    const catchUpBytes = Math.min(this.#catchUpBytes, Math.floor(maxBytes / 4));
    if (this.#behind.size > 0) this.#catchUp ??= this.#readCatchUp(catchUpBytes);
    await this.#collectFrom(
      [...this.#changed],
      this.#catchUp === undefined ? maxBytes : maxBytes - catchUpBytes,
      responses,
    );
    if (responses.isEmpty && this.#catchUp?.isRead === false) await this.#whenWoken(this.#catchUp.done);
    if (this.#catchUp?.isRead === true) this.#addCatchUp(this.#catchUp, responses);
    return responses;
  }

  #isBehind({ found }: Entry): boolean {
    return typeof found !== 'string' && !found.isInSync(this.follower.brokerId);
  }

  async #collectFrom(entries: readonly Entry[], maxBytes: number, responses: ResponseBuilder): Promise<void> {
    for (const entry of entries) {
      const { sizeBytes } = responses;
      if (sizeBytes > 0 && sizeBytes >= maxBytes) return;
      // A change that happens during the check adds the partition again.
      this.#changed.delete(entry);
      const response = await this.#responseOf(entry, maxBytes - sizeBytes, sizeBytes === 0);
      if (response === undefined) continue;
      this.#inLastResponse.add(entry);
      responses.add(entry, response);
    }
  }

  #readCatchUp(maxBytes: number): CatchUp {
    const items: CatchUpItem[] = [];
    const read = async (): Promise<void> => {
      let sizeBytes = 0;
      for (const entry of this.#behind) {
        if (sizeBytes > 0 && sizeBytes >= maxBytes) break;
        this.#behind.delete(entry);
        const { asked } = entry;
        const response = await this.#responseOf(entry, maxBytes - sizeBytes, sizeBytes === 0);
        if (response === undefined) continue;
        items.push({ entry, asked, response });
        sizeBytes += sizeOf(response);
      }
    };
    const end = (failure?: unknown): void => {
      catchUp.isRead = true;
      catchUp.failure = failure;
      this.wake();
    };
    const catchUp: CatchUp = { items, isRead: false, failure: undefined, done: read().then(() => end(), end) };
    return catchUp;
  }

  #addCatchUp({ items, failure }: CatchUp, responses: ResponseBuilder): void {
    this.#catchUp = undefined;
    if (failure !== undefined) {
      // The request fails, and the follower fetches again.
      for (const { entry } of items) this.#changed.add(entry);
      throw failure;
    }
    for (const { entry, asked, response } of items) {
      const { found } = entry;
      const isAsked =
        entry.asked === asked && this.#entries.get(keyOf(entry.topicId, entry.topic, asked.partition)) === entry;
      if (!isAsked || typeof found === 'string') continue;
      this.#inLastResponse.add(entry);
      // The offsets may have changed since the read.
      responses.add(entry, this.#agrees(entry) ? { ...response, ...endsOf(found) } : response);
      responses.catchUpBytes += sizeOf(response);
    }
  }

  /** Adds high watermarks and start offsets that the follower does not know yet. */
  addEnds(responses: ResponseBuilder): void {
    let isLeft = false;
    for (const entry of this.#otherEnds) {
      const { found } = entry;
      // The offsets have changed since the records were read, so the next response carries the new ones.
      if (responses.has(entry)) {
        isLeft = true;
        continue;
      }
      // Otherwise the follower would count records as replicated that it has to truncate.
      if (typeof found !== 'string' && !this.#agrees(entry)) continue;
      this.#otherEnds.delete(entry);
      if (typeof found === 'string') continue;
      this.#rememberSentEnds(entry, found);
      this.#inLastResponse.add(entry);
      responses.add(entry, { ...emptyResponse, ...endsOf(found), partitionIndex: entry.asked.partition });
    }
    this.#hasUrgentEnds = this.#tellsHighWatermarkAtOnce && isLeft;
  }

  /** Whether the logs agree up to the fetch offset. After a new leader epoch this is checked again. */
  #agrees(entry: Entry): boolean {
    return entry.isAgreed && !this.#changed.has(entry) && !this.#behind.has(entry);
  }

  /** The last response was lost. */
  #repeat(): void {
    for (const entry of this.#inLastResponse) {
      this.#changed.add(entry);
      this.#otherEnds.add(entry);
    }
    this.#inLastResponse.clear();
  }

  async #responseOf(entry: Entry, maxBytes: number, isFirst: boolean): Promise<ResponsePartition | undefined> {
    const { found, asked } = entry;
    const { partition: partitionIndex } = asked;
    if (typeof found === 'string') return { ...emptyResponse, partitionIndex, errorCode: errorCodes[found] };
    const { currentLeaderEpoch, fetchOffset, lastFetchedEpoch, logStartOffset, partitionMaxBytes } = asked;
    const read = found.fetch({
      reader: { kind: 'follower', ...this.follower, logStartOffset },
      currentLeaderEpoch,
      fetchOffset,
      lastFetchedEpoch,
      maxBytes: Math.max(0, Math.min(partitionMaxBytes, maxBytes)),
      minOneBatch: isFirst,
    });
    const response = read instanceof Promise ? await read : read;
    if (entry.asked === asked) entry.isAgreed = response.kind === 'records';
    const hasChanges = response.kind !== 'records' || response.sizeBytes > 0;
    const isCut = !hasChanges && !isFirst && fetchOffset < found.logEndOffset;
    // There are more records than fit, so this partition is first in the next response.
    if (isCut) this.#changed.add(entry);
    if (!hasChanges && response.logStartOffset === entry.toldLogStartOffset) return undefined;
    this.#rememberSentEnds(entry, response);
    return { ...toProtocolResponse(response), partitionIndex };
  }

  #rememberSentEnds(entry: Entry, { logStartOffset, highWatermark }: PartitionEnds): void {
    const { found } = entry;
    entry.toldLogStartOffset = logStartOffset;
    // The high watermark may have risen while the records were read.
    if (typeof found === 'string' || found.highWatermark <= highWatermark) this.#otherEnds.delete(entry);
  }

  #setRequested(topicId: string, topic: string, asked: RequestedPartition): void {
    const key = keyOf(topicId, topic, asked.partition);
    const found = this.#find(topicId, topic, asked.partition);
    let entry = this.#entries.get(key);
    if (entry !== undefined && entry.found !== found) {
      this.#forget(key);
      entry = undefined;
    }
    if (entry === undefined) {
      entry = { topicId, topic, asked, found, isAgreed: false, toldLogStartOffset: -1, stops: [] };
      this.#entries.set(key, entry);
      this.#listen(entry);
    }
    entry.asked = asked;
    entry.isAgreed = false;
    this.#behind.delete(entry);
    this.#changed.add(entry);
    // A repeated fetch may mean that the last response was not processed, so the offsets are sent again.
    this.#otherEnds.add(entry);
  }

  #listen(entry: Entry): void {
    const { found } = entry;
    if (typeof found === 'string') return;
    entry.stops = [
      found.onLogEnd(() => {
        this.#changed.add(entry);
        this.wake();
      }),
      found.onHighWatermark(() => this.#onHighWatermark(entry)),
    ];
  }

  #onHighWatermark(entry: Entry): void {
    this.#otherEnds.add(entry);
    if (!this.#tellsHighWatermarkAtOnce) return;
    this.#hasUrgentEnds = true;
    this.wake();
  }

  #forget(key: string): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    this.#entries.delete(key);
    for (const set of [this.#changed, this.#behind, this.#otherEnds, this.#inLastResponse]) set.delete(entry);
    for (const stop of entry.stops) stop();
  }
}

/** A response under construction. */
export class ResponseBuilder {
  readonly #topics = new Map<string, { topic: string; topicId: string; partitions: ResponsePartition[] }>();
  readonly #entries = new Set<object>();
  sizeBytes = 0;
  /** Bytes for partitions where the follower is not in sync. */
  catchUpBytes = 0;

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  get responses(): readonly ResponseTopic[] {
    return [...this.#topics.values()];
  }

  has(entry: object): boolean {
    return this.#entries.has(entry);
  }

  add(entry: { readonly topicId: string; readonly topic: string }, response: ResponsePartition): void {
    this.#entries.add(entry);
    const { topicId, topic } = entry;
    const key = topicKey(topicId, topic);
    let group = this.#topics.get(key);
    if (group === undefined) {
      group = { topic, topicId, partitions: [] };
      this.#topics.set(key, group);
    }
    group.partitions.push(response);
    this.sizeBytes += sizeOf(response);
  }
}

const emptyResponse = { errorCode: 0, highWatermark: -1, abortedTransactions: null, records: [] };

function sizeOf(response: ResponsePartition): number {
  return chunksOf(response).reduce((total, { length }) => total + length, 0);
}

function chunksOf({ records }: ResponsePartition): readonly SendablePiece[] {
  if (records === null || records === undefined) return [];
  return isUint8Array(records) ? [records] : records;
}

function endsOf({ highWatermark, logStartOffset }: Pick<ServedPartition, 'highWatermark' | 'logStartOffset'>): {
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
} {
  return { highWatermark, lastStableOffset: highWatermark, logStartOffset };
}

function toProtocolResponse(response: PartitionFetchAnswer): Omit<ResponsePartition, 'partitionIndex'> {
  const ends = { ...emptyResponse, ...endsOf(response) };
  switch (response.kind) {
    case 'records':
      return { ...ends, records: response.chunks };
    case 'diverging':
      return { ...ends, divergingEpoch: { epoch: response.epoch, endOffset: response.endOffset } };
    case 'refused':
      return { ...ends, errorCode: errorCodes[response.error] };
  }
}

function keyOf(topicId: string, topic: string, partition: number): string {
  return `${topicKey(topicId, topic)}/${partition}`;
}

/** Old versions of Fetch contain topic names, new ones topic ids. */
function topicKey(topicId: string, topic: string): string {
  return topicId === '' || topicId === zeroUuid ? topic : topicId;
}
