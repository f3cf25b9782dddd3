import { endOffsetOfBatches } from '@streambus/kafka';
import { assert, type Clock, createTurns, type Timer } from '@streambus/runtime';
import type { PartitionEnds, PartitionFetchAnswer } from '../fetch/partition-fetch.ts';
import type {
  FollowerMessage,
  LeaderMessage,
  StreamedRecords,
  StreamProgress,
  StreamStart,
} from '../fetch/stream-messages.ts';
import type { Partition } from '../partition/partition.ts';
import type { FindServed, ServedPartition } from './fetch-session.ts';

/** The part of a partition that records are streamed from. */
export type StreamedPartition = ServedPartition &
  Pick<Partition, 'followerAdvanced'> &
  Partial<Pick<Partition, 'leaderEpoch'>>;

export interface RecordStreamDependencies {
  readonly brokerId: number;
  readonly clock: Clock;
  readonly find: FindServed;
  /** {@link FollowerServerOptions.tellsHighWatermarkAtOnce}. */
  readonly tellsHighWatermarkAtOnce: boolean;
  /** Maximum number of bytes that were sent and are not yet safe on the follower; exceeded by one message at most. */
  readonly maxStreamedBytes: number;
  /** @returns false if the message was dropped */
  send(message: LeaderMessage, recordBytes: number): boolean;
}

interface Entry {
  readonly handle: number;
  readonly partition: StreamedPartition;
  readonly leaderEpoch: number;
  logStartOffset: number;
  /** Records below this offset were sent. */
  nextOffset: number;
  /** The epoch of the follower's last record until the logs are known to agree, then -1. */
  lastFetchedEpoch: number;
  isAgreed: boolean;
  toldLogStartOffset: number;
  /** The result of a disk read: running, or finished and not yet sent. */
  read: 'running' | PartitionFetchAnswer | undefined;
  stops: readonly (() => void)[];
}

/**
 * Maximum size of a message, exceeded by its first batch only. It limits the length of a turn of the follower's event
 * loop.
 */
const maxMessageBytes = 1024 * 1024;

/** Maximum length of a turn of the event loop. After a change of leader, thousands of partitions start at once. */
const turnMs = 4;

/** How long a new high watermark may stay unsent if there are no new records to carry it. */
const endsAfterMs = 100;

/**
 * The leader's side of a record stream: sends the new records of many partitions to one follower as soon as they are
 * written, without being asked again (docs/internals/decisions/0061).
 *
 * Invariants:
 * 1. A partition starts with an ordinary fetch, which checks the leader epoch and that the logs agree. It ends when
 *    that fetch, or a later one in the same leader epoch, returns anything but records.
 * 2. Records that were sent do not count as replicated until the follower reports them as safe.
 * 3. A partition with something for the follower is in `#changed`, or its read is running.
 */
export class RecordStream {
  readonly #parts: RecordStreamDependencies;
  readonly #entries = new Map<number, Entry>();
  /** In the order of the changes. */
  readonly #changed = new Set<Entry>();
  /** Partitions whose high watermark has changed since it was last sent to the follower. */
  readonly #otherEnds = new Set<Entry>();
  #ended: number[] = [];
  #id: number | undefined;
  #brokerEpoch = -1;
  #sentBytes = 0;
  #completedBytes = 0;
  /** Bytes that running reads may return. */
  #readingBytes = 0;
  #isFlushWanted = false;
  #endsTimer: Timer | undefined;

  constructor(parts: RecordStreamDependencies) {
    this.#parts = parts;
  }

  get partitionCount(): number {
    return this.#entries.size;
  }

  /** Bytes that were sent and are not yet safe on the follower. */
  get inflightBytes(): number {
    return this.#sentBytes - this.#completedBytes;
  }

  receive({ stream, brokerEpoch, completedBytes, started, progress, stopped }: FollowerMessage): void {
    if (stream !== this.#id) {
      // Late messages of a stream that this side has ended.
      if (started.length === 0) return;
      this.drop();
      this.#id = stream;
    }
    this.#brokerEpoch = brokerEpoch;
    this.#completedBytes = completedBytes;
    for (const one of started) this.#start(one);
    for (const one of progress) this.#advance(one);
    for (const handle of stopped) this.#remove(handle);
    if (this.#changed.size > 0) this.#wantFlush();
  }

  /**
   * Makes the follower fall back to fetching all partitions; it may add them again later. Bytes in flight still count
   * towards the window, because the follower has to buffer them.
   */
  end(): void {
    const ended = [...this.#entries.keys(), ...this.#ended];
    this.#removeAll();
    if (this.#id !== undefined && ended.length > 0) this.#parts.send({ stream: this.#id, ended, records: [] }, 0);
  }

  /** Forgets the stream, because the connection was lost or the follower has started another one. */
  drop(): void {
    this.#removeAll();
    this.#id = undefined;
    this.#sentBytes = 0;
    this.#completedBytes = 0;
  }

  #start({ handle, topicId, partition: index, leaderEpoch, fetchOffset, ...rest }: StreamStart): void {
    const partition = this.#parts.find(topicId, '', index);
    if (typeof partition === 'string' || !isStreamed(partition)) {
      this.#ended.push(handle);
      this.#wantFlush();
      return;
    }
    const entry: Entry = {
      handle,
      partition,
      leaderEpoch,
      nextOffset: fetchOffset,
      isAgreed: false,
      logStartOffset: rest.logStartOffset,
      lastFetchedEpoch: rest.lastFetchedEpoch,
      toldLogStartOffset: -1,
      read: undefined,
      stops: [
        partition.onLogEnd(() => this.#noteChange(entry)),
        partition.onHighWatermark(() => this.#noteHighWatermark(entry)),
      ],
    };
    this.#entries.set(handle, entry);
    this.#changed.add(entry);
  }

  #advance({ handle, safeEndOffset, logStartOffset }: StreamProgress): void {
    const entry = this.#entries.get(handle);
    if (entry?.isAgreed !== true) return;
    entry.logStartOffset = logStartOffset;
    const position = {
      brokerId: this.#parts.brokerId,
      brokerEpoch: this.#brokerEpoch,
      endOffset: safeEndOffset,
      logStartOffset,
    };
    entry.partition.followerAdvanced(position, entry.leaderEpoch);
  }

  #noteChange(entry: Entry): void {
    this.#changed.add(entry);
    this.#wantFlush(this.inflightBytes === 0);
  }

  #noteHighWatermark(entry: Entry): void {
    this.#otherEnds.add(entry);
    if (this.#parts.tellsHighWatermarkAtOnce) this.#wantFlush();
    else this.#endsTimer ??= this.#parts.clock.setTimer(endsAfterMs, () => this.#sendEnds());
  }

  #sendEnds(): void {
    this.#endsTimer = undefined;
    this.#flush(true);
  }

  /** Batches the changes of one event-loop turn into one flush, or of one callback if the follower has no work. */
  #wantFlush(isFollowerIdle = false): void {
    if (this.#isFlushWanted) return;
    this.#isFlushWanted = true;
    const flush = (): void => {
      this.#isFlushWanted = false;
      this.#flush(this.#parts.tellsHighWatermarkAtOnce);
    };
    if (isFollowerIdle) queueMicrotask(flush);
    else this.#parts.clock.nextTurn(flush);
  }

  #flush(tellsEnds: boolean): void {
    if (this.#id === undefined) return;
    const records: StreamedRecords[] = [];
    const sizeBytes = this.#collect(records);
    if (tellsEnds) this.#addEnds(records);
    if (records.length + this.#ended.length === 0) return;
    const message = { stream: this.#id, ended: this.#ended, records };
    this.#ended = [];
    this.#sentBytes += sizeBytes;
    if (this.#parts.send(message, sizeBytes)) {
      if (this.#changed.size > 0 && this.#hasCapacity(0)) this.#wantFlush();
      return;
    }
    this.#sentBytes -= sizeBytes;
    this.#ended = message.ended;
    this.end();
  }

  #hasCapacity(sizeBytes: number): boolean {
    return this.inflightBytes + this.#readingBytes + sizeBytes < this.#parts.maxStreamedBytes;
  }

  /** Takes new records up to the size of a message and the window. @returns their size */
  #collect(records: StreamedRecords[]): number {
    let sizeBytes = 0;
    const later: Entry[] = [];
    const turns = createTurns(this.#parts.clock, turnMs);
    for (const entry of this.#changed) {
      if (sizeBytes >= maxMessageBytes || !this.#hasCapacity(sizeBytes)) break;
      if (turns.isOver()) {
        this.#wantFlush();
        break;
      }
      this.#changed.delete(entry);
      const response = this.#next(entry, maxMessageBytes - sizeBytes, sizeBytes === 0);
      if (response === undefined) continue;
      const { highWatermark, logStartOffset, sizeBytes: size, chunks } = response;
      if (size > 0) {
        const endOffset = endOffsetOfBatches(chunks.at(-1) as Uint8Array);
        assert(endOffset > entry.nextOffset, 'a stream sends each record once, in order');
        entry.nextOffset = endOffset;
      }
      if (entry.nextOffset < entry.partition.logEndOffset) later.push(entry);
      if (size === 0 && logStartOffset === entry.toldLogStartOffset) continue;
      this.#rememberSentEnds(entry, response);
      records.push({ handle: entry.handle, highWatermark, logStartOffset, sizeBytes: size, chunks });
      sizeBytes += size;
    }
    for (const entry of later) this.#changed.add(entry);
    return sizeBytes;
  }

  /** The next records of a partition; undefined during a disk read, or if the partition has left the stream. */
  #next(entry: Entry, maxBytes: number, isFirst: boolean): RecordsResult | undefined {
    const { partition, leaderEpoch, nextOffset, lastFetchedEpoch, logStartOffset, isAgreed } = entry;
    if (entry.read === 'running') return undefined;
    const { brokerId } = this.#parts;
    const response =
      entry.read ??
      partition.fetch({
        reader: {
          kind: 'follower',
          brokerId,
          brokerEpoch: this.#brokerEpoch,
          logStartOffset,
          reportsProgress: !isAgreed,
        },
        currentLeaderEpoch: leaderEpoch,
        fetchOffset: nextOffset,
        lastFetchedEpoch,
        maxBytes,
        minOneBatch: isFirst,
      });
    entry.read = undefined;
    if (response instanceof Promise) {
      this.#readLater(entry, maxBytes, response);
      return undefined;
    }
    if (response.kind !== 'records') {
      this.#endPartition(entry);
      return undefined;
    }
    entry.isAgreed = true;
    entry.lastFetchedEpoch = -1;
    return response;
  }

  /** An out-of-sync follower that needs a disk read must fetch instead, because fetches limit the disk load. */
  #readLater(entry: Entry, maxBytes: number, response: Promise<PartitionFetchAnswer>): void {
    entry.read = 'running';
    this.#readingBytes += maxBytes;
    const isInSync = entry.partition.isInSync(this.#parts.brokerId);
    if (!isInSync) this.#endPartition(entry);
    const done = (found: PartitionFetchAnswer | undefined): void => {
      this.#readingBytes -= maxBytes;
      entry.read = found;
      // Even if this partition has left, others may be waiting for its share of the window.
      if (this.#entries.get(entry.handle) !== entry) this.#wantFlush();
      else if (found === undefined) this.#endPartition(entry);
      else this.#noteChange(entry);
    };
    response.then(done, () => done(undefined));
  }

  #addEnds(records: StreamedRecords[]): void {
    for (const entry of this.#otherEnds) {
      const { highWatermark, logStartOffset, leaderEpoch = entry.leaderEpoch } = entry.partition;
      // A partition outlives its leader epoch here while the window is full or its read runs. A later high watermark
      // may cover records that the follower has to truncate.
      if (!entry.isAgreed || leaderEpoch !== entry.leaderEpoch) continue;
      this.#rememberSentEnds(entry, { highWatermark, logStartOffset });
      records.push({ handle: entry.handle, highWatermark, logStartOffset, sizeBytes: 0, chunks: [] });
    }
    this.#otherEnds.clear();
  }

  #rememberSentEnds(entry: Entry, { highWatermark, logStartOffset }: PartitionEnds): void {
    entry.toldLogStartOffset = logStartOffset;
    if (entry.partition.highWatermark <= highWatermark) this.#otherEnds.delete(entry);
  }

  /** The follower has to fetch the partition. */
  #endPartition({ handle }: Entry): void {
    this.#remove(handle);
    this.#ended.push(handle);
    this.#wantFlush();
  }

  #removeAll(): void {
    for (const handle of [...this.#entries.keys()]) this.#remove(handle);
    this.#endsTimer?.cancel();
    this.#endsTimer = undefined;
    this.#ended = [];
  }

  #remove(handle: number): void {
    const entry = this.#entries.get(handle);
    if (entry === undefined) return;
    this.#entries.delete(handle);
    this.#changed.delete(entry);
    this.#otherEnds.delete(entry);
    for (const stop of entry.stops) stop();
  }
}

type RecordsResult = Extract<PartitionFetchAnswer, { readonly kind: 'records' }>;

function isStreamed(partition: ServedPartition): partition is StreamedPartition {
  return 'followerAdvanced' in partition;
}
