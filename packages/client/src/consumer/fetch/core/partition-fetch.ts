import { copyMemory } from '@streambus/runtime';
import type { TopicPartition } from '../../../records/topic-partition.ts';
import type { ClientError } from '../../../support/errors/client-error.ts';
import type { MissingRecords } from '../../../support/errors/missing-part.ts';
import type { ResponseMemory } from './response-memory.ts';
import { type SeenEnd, SeenEnds } from './seen-ends.ts';

/** The timestamps with which ListOffsets finds the ends of a partition. */
export const edges = { beginning: -2, end: -1 } as const;

/**
 * The start position in a partition: an offset, or the first record at or after a timestamp (or one of {@link edges}).
 */
export type StartAt =
  { readonly offset: number; readonly leaderEpoch?: number | undefined } | { readonly timestamp: number };

/** Records that were fetched at once, to be handed to the application in this order. */
export interface FetchedBatch {
  readonly source: PartitionFetch;
  /** A record batch; undefined if there are only offsets without records. */
  readonly bytes: Uint8Array | undefined;
  /** Records of the batch below this offset were not requested and are skipped. */
  readonly fromOffset: number;
  /** The offset at which to continue after the batch. */
  readonly nextOffset: number;
  readonly leaderEpoch: number;
  /** Distinguishes a recreated topic from its predecessor with the same name. */
  readonly topicId?: string | undefined;
  /** A gap before `nextOffset`, instead of records. */
  readonly missing?: MissingRecords;
  /** The most recent end of the partition that a reader has passed after this batch. */
  readonly reachedEnd?: SeenEnd | undefined;
}

/**
 * - `locate`: the offset must be looked up by timestamp.
 * - `validate`: a new leader must confirm that its log has the records that were read (KIP-320).
 * - `range`: the offset is out of range, and the valid range must be looked up.
 * - `fetch`: the position is valid.
 */
export type FetchStep = 'locate' | 'validate' | 'range' | 'fetch';

/** The fetch state of one partition. Each start of reading creates a new object, so late responses cannot affect it. */
export class PartitionFetch implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  step: FetchStep;
  /** The timestamp to look up in the `locate` step. */
  timestamp: number | undefined;
  /** The result of the last `locate` step. */
  locatedOffset: number | undefined;
  /** The topic id, used to detect that the topic was deleted and recreated. */
  topicId: string | undefined;
  /** The next offset to fetch. */
  offset = -1;
  /** Batches from this offset on are not delivered. */
  limit: number = Number.POSITIVE_INFINITY;
  /** The leader epoch of the record before `offset`; -1 if unknown. */
  offsetEpoch = -1;
  /** The leader epoch in which the position was validated. */
  leaderEpoch = -1;
  /** Since when the position is beyond the log of a leader with an older epoch. */
  doubtsLeaderSinceMs: number | undefined;
  /** Whether a request for this partition is in flight. */
  isBusy = false;
  /** Whether the last response came from a broker that may have been replaced, so that its end proves nothing. */
  isUnconfirmed = false;
  /** Set while a confirmed end is requested. A leader that has just been replaced must not get ahead of that with its own. */
  awaitsProbe = false;
  isPaused = false;
  /** Whether the application has stopped reading this partition. */
  isOver = false;
  /** Whether the last response reached the end. */
  isCaughtUp = false;
  /** The offset after the last readable record, according to the last response. */
  endOffset = -1;
  /** The high watermark in the last response; -1 if unknown. */
  highWatermark = -1;
  /** When the last request was planned, in monotonic milliseconds. */
  requestedAtMs = 0;
  readonly ends: SeenEnds = new SeenEnds();
  /** The result of a probe, until {@link noteProbedEnd} can use it. */
  probed: { readonly end: SeenEnd; readonly topicId: string | undefined } | undefined;
  bufferedBytes = 0;
  #batches: FetchedBatch[] = [];
  /** The index of the first batch that has not been taken. */
  #first = 0;
  /** The preferred read replica that the leader has named, and when that choice expires (KIP-392). */
  closest: { readonly broker: number; readonly untilMs: number } | undefined;
  retryAtMs = 0;
  /** The number of consecutive failures. */
  failures = 0;
  /** The error of the last request. Undefined if it succeeded, or if the partition had no leader. */
  lastError: ClientError | undefined;

  constructor({ topic, partition }: TopicPartition, start: StartAt) {
    this.topic = topic;
    this.partition = partition;
    if ('offset' in start) {
      this.offset = start.offset;
      this.offsetEpoch = start.leaderEpoch ?? -1;
      this.step = 'fetch';
    } else {
      this.timestamp = start.timestamp;
      this.step = 'locate';
    }
  }

  /** A position beyond the limit is fetched once, which shows whether it exists. */
  get isAtLimit(): boolean {
    return this.offset >= this.limit && this.isCaughtUp;
  }

  get nextBatch(): FetchedBatch | undefined {
    return this.#batches[this.#first];
  }

  add(batch: FetchedBatch, memory: ResponseMemory): void {
    this.#batches.push(batch);
    if (batch.bytes === undefined) return;
    this.bufferedBytes += batch.bytes.length;
    memory.hold(batch.bytes);
  }

  /** Takes the next batch, which no longer shares the response buffer. */
  take(memory: ResponseMemory): FetchedBatch | undefined {
    const batch = this.#shift();
    if (batch?.bytes === undefined) return batch;
    const bytes = copyMemory(batch.bytes);
    this.#release(batch.bytes, memory);
    return { ...batch, bytes };
  }

  /** Drops what was fetched. */
  clear(memory: ResponseMemory): void {
    for (let batch = this.#shift(); batch !== undefined; batch = this.#shift())
      if (batch.bytes !== undefined) this.#release(batch.bytes, memory);
  }

  #shift(): FetchedBatch | undefined {
    const batch = this.nextBatch;
    if (batch === undefined) return undefined;
    this.#first++;
    // The array is compacted rarely, so that taking a batch is amortized constant time.
    if (this.#first === this.#batches.length || this.#first === 1024) {
      this.#batches = this.#batches.slice(this.#first);
      this.#first = 0;
    }
    return batch;
  }

  #release(bytes: Uint8Array, memory: ResponseMemory): void {
    this.bufferedBytes -= bytes.length;
    memory.release(bytes);
  }

  /**
   * Copies the remaining batches out of their response buffers. All partitions of a response share one buffer, so a
   * slow partition would otherwise pin memory that the others no longer need.
   */
  detach(memory: ResponseMemory): void {
    const left = this.#batches.slice(this.#first);
    const responses = new Set(left.flatMap(({ bytes }) => bytes?.buffer ?? []));
    const sharedBytes = [...responses].reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (sharedBytes < 2 * this.bufferedBytes) return;
    const own = new Uint8Array(this.bufferedBytes);
    let at = 0;
    const copies = left.map((batch) => {
      if (batch.bytes === undefined) return batch;
      const bytes = own.subarray(at, at + batch.bytes.length);
      bytes.set(batch.bytes);
      at += bytes.length;
      return { ...batch, bytes };
    });
    this.clear(memory);
    for (const batch of copies) this.add(batch, memory);
  }

  /** Call it after a successful Fetch response, which omits the high watermark if that has not changed. */
  noteEnd(position: number): void {
    if (this.highWatermark < 0) return;
    const leaderEpoch = this.closest === undefined ? this.leaderEpoch : undefined;
    const end = { offset: this.highWatermark, atMs: this.requestedAtMs, leaderEpoch };
    this.ends.note(this.isUnconfirmed || this.awaitsProbe ? undefined : end, position);
  }

  /** A position that the end's leader has yet to validate may refer to other records, so the end waits until then. */
  noteProbedEnd(): void {
    if (this.probed === undefined) return;
    const { end, topicId } = this.probed;
    if (this.step !== 'fetch' || this.topicId !== topicId || this.leaderEpoch !== end.leaderEpoch) return;
    this.probed = undefined;
    this.ends.note(end, this.offset);
  }

  /** Delays the next attempt after a failed request, or while there is no leader. */
  postpone(atMs: number, error?: ClientError): void {
    this.lastError = error;
    this.failures++;
    this.retryAtMs = atMs;
  }

  succeed(): void {
    this.failures = 0;
    this.retryAtMs = 0;
    this.lastError = undefined;
  }
}
