import type { RecordProcessor } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { Backoff, type Clock, delay, type Logger, type Random, reportIfProgrammingError } from '@streambus/runtime';
import type { Collected, CollectedRecords } from '../queue/record-intake.ts';
import type { Duplicate } from '../queue/seen-ids.ts';
import type { SourcePosition, TargetPartition, WaitingRecord } from '../records/stored-records.ts';
import { withinBytes } from '../records/within-bytes.ts';
import { findDeliveredSince } from './delivered-records.ts';
import { type FoundBatches, findHeldBack } from './held-back-reader.ts';

/**
 * The maximum records and bytes forwarded at once; a single record may exceed the byte limit. Each group needs one read
 * when it is due.
 */
const maxRecords = 500;
const maxBytes = 64 * 1024;

/** The read size at a known batch with delayed records, and while scanning for such batches. */
const [knownBytes, searchedBytes] = [64 * 1024, 1024 * 1024];

const retryWait = { minMs: 20, maxMs: 1000 };

/** The position is stored after this many undelayed records, so that the next leader does not scan them. */
const maxUnstoredOffsets = 50_000;

/** The number of recent duplicates whose producers can still learn the offset of the first record. */
const maxFirstOffsets = 10_000;

type Position = Omit<SourcePosition, 'leaderEpoch'>;

export interface CollectorDependencies {
  readonly partition: Partition;
  readonly processor: RecordProcessor;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Forwards records to their queue, on whichever broker it is. */
  pass(collected: CollectedRecords, signal: AbortSignal): Promise<Collected>;
}

/**
 * Forwards the delayed records of one partition to their queue, in order, for as long as this broker leads it in one
 * epoch.
 */
export class Collector {
  readonly leaderEpoch: number;
  /** Resolves when the queue knows this partition. Records may be held back from then on. */
  readonly ready: Promise<void>;
  readonly #source: TargetPartition;
  readonly #dependencies: CollectorDependencies;
  readonly #ending = new AbortController();
  readonly #stopWatching: () => void;
  /** The batches that hold records back, in offset order. A full disk may have dropped some of them. */
  readonly #expected: { readonly offset: number; readonly idsBefore: number }[] = [];
  /** The number of deduplication ids in all batches that were ever expected. */
  #idCount = 0;
  readonly #waiting = new Set<{ readonly endOffset: number; resolve(): void }>();
  /** For a batch of one duplicate, the offset of the first record with the same id. */
  readonly #firstOffsets = new Map<number, number>();
  /** The position that the queue has stored. */
  #stored: Position = { offset: 0, count: 0 };
  /** All delayed records below this offset are in the queue. */
  #readTo = 0;
  /** Records below this offset were written before this broker became leader, and must be scanned. */
  #searchedTo = 0;
  #isReady = false;
  #requeuing: { readonly range: string; readonly done: Promise<void> } | undefined;
  #running = true;
  #hasChanged = false;

  constructor(source: TargetPartition, dependencies: CollectorDependencies) {
    this.#source = source;
    this.#dependencies = dependencies;
    this.leaderEpoch = dependencies.partition.leaderEpoch;
    this.#stopWatching = dependencies.partition.onHighWatermark(() => this.#wake());
    this.ready = this.#begin();
    this.ready.then(
      () => this.#run(),
      () => {},
    );
  }

  get topicId(): string {
    return this.#source.topicId;
  }

  /** Whether another broker may lead the partition, or this one in another epoch. */
  get isOver(): boolean {
    return this.#ending.signal.aborted || this.#dependencies.partition.leaderEpoch !== this.leaderEpoch;
  }

  /** The first offset that may have delayed records which the queue lacks; infinite if there is none. */
  get neededOffset(): number {
    if (!this.#isReady || this.#readTo < this.#searchedTo) return this.#readTo;
    return this.#expected.find(({ offset }) => offset >= this.#readTo)?.offset ?? Number.POSITIVE_INFINITY;
  }

  /** The number of deduplication ids that the queue has yet to get, such as those of an open transaction. */
  get uncollectedIds(): number {
    return this.#idCount - (this.#expected[0]?.idsBefore ?? this.#idCount);
  }

  /** Requeues the records that were delivered at or after `fromOffset`. The whole log must be replicated. */
  requeueDelivered(fromOffset: number): Promise<void> {
    // The log has grown if an earlier failback was stopped before its truncation.
    const range = `${fromOffset} ${this.#dependencies.partition.logEndOffset}`;
    if (this.#requeuing?.range === range) return this.#requeuing.done;
    const done = this.#requeue(fromOffset).catch((thrown: unknown) => {
      this.#requeuing = undefined;
      throw thrown;
    });
    this.#requeuing = { range, done };
    return done;
  }

  async #requeue(fromOffset: number): Promise<void> {
    await this.ready;
    for await (const records of findDeliveredSince(this.#dependencies.partition, fromOffset, this.#dependencies)) {
      // The position stays as it is, but the queue accepts records only at its current one.
      for (let at: Position = this.#stored, isStored = false; !isStored;) {
        const { error, position } = await this.#forward({
          from: at,
          to: { offset: at.offset, count: at.count },
          records,
        });
        isStored = error === 'NONE';
        at = position ?? at;
      }
    }
  }

  /** A batch that holds records back was appended. */
  expect(offset: number, idCount: number): void {
    // Offsets are used again after the disk has rejected a write, in the same leader epoch.
    while ((this.#expected.at(-1)?.offset ?? -1) >= offset) this.#expected.pop();
    this.#expected.push({ offset, idsBefore: this.#idCount });
    this.#idCount += idCount;
    this.#wake();
  }

  /**
   * Resolves when the queue has all delayed records below an offset, or when an open transaction blocks them: nothing
   * else needs to wait for that transaction, and the next leader forwards whatever this one has not.
   *
   * @returns the offset of the first record with the same id, if the last batch is a single duplicate
   */
  async whenCollected(endOffset: number): Promise<number | undefined> {
    if (this.#dependencies.partition.lastStableOffset >= endOffset) await this.#whenRead(endOffset);
    const firstOffset = this.#firstOffsets.get(endOffset - 1);
    this.#firstOffsets.delete(endOffset - 1);
    return firstOffset;
  }

  /** Resolves when the queue has all delayed records of the partition that no open transaction holds back. */
  async whenCaughtUp(): Promise<void> {
    const { lastStableOffset, highWatermark } = this.#dependencies.partition;
    // The batch before an open transaction may hold records of that transaction back.
    await this.#whenRead(lastStableOffset === highWatermark ? highWatermark : lastStableOffset - 1);
  }

  async #whenRead(endOffset: number): Promise<void> {
    if (this.#readTo < endOffset && !this.isOver)
      await new Promise<void>((resolve) => this.#waiting.add({ endOffset, resolve }));
  }

  end(): void {
    this.#ending.abort();
    this.#stopWatching();
    this.#resolveWaiters();
  }

  /** Gets the position from the queue, or initializes it. */
  async #begin(): Promise<void> {
    const { partition } = this.#dependencies;
    // Records are delayed only once the queue has a position. If it has none, the log has no delayed records yet.
    const endOffset = partition.logEndOffset;
    let { position } = await this.#forward({ from: undefined, to: this.#stored, records: [] });
    if (position === undefined) {
      const to = { offset: endOffset, count: 0 };
      ({ position } = await this.#forward({ from: this.#stored, to, records: [] }));
    }
    await this.#continueFrom(position ?? { leaderEpoch: this.leaderEpoch, offset: endOffset, count: 0 });
  }

  /** Resumes at the queue's position. If an unclean election has lost collected records, the queue is rewound first. */
  async #continueFrom(position: SourcePosition): Promise<void> {
    const { partition } = this.#dependencies;
    const kept = partition.epochEndOffset(position.leaderEpoch)?.endOffset ?? position.offset;
    if (kept < position.offset) {
      const to = { offset: kept, count: 0 };
      const { error, position: next } = await this.#forward({ from: position, to, records: [] });
      if (error !== 'NONE' && next !== undefined) return this.#continueFrom(next);
      this.#stored = to;
    } else this.#stored = position;
    this.#readTo = this.#stored.offset;
    this.#searchedTo = partition.logEndOffset;
    this.#isReady = true;
  }

  #wake(): void {
    if (this.isOver) {
      this.end();
      return;
    }
    this.#hasChanged = true;
    if (this.#running) return;
    this.#running = true;
    void this.#run();
  }

  async #run(): Promise<void> {
    const { clock, logger, random } = this.#dependencies;
    const { signal } = this.#ending;
    const backoff = new Backoff(retryWait, random);
    do {
      this.#hasChanged = false;
      try {
        while (await this.#collectNext()) backoff.reset();
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (this.isOver) break;
        logger.warn({ err: thrown, ...this.#source }, 'delayed records are late: retrying');
        await delay(clock, backoff.next(), signal).catch(() => {});
        this.#hasChanged = true;
      }
    } while (this.#hasChanged && !this.isOver);
    this.#running = false;
  }

  /** Collects the next batch. @returns whether there may be another one */
  async #collectNext(): Promise<boolean> {
    const { partition } = this.#dependencies;
    if (this.isOver) return false;
    this.#skipDeleted();
    while ((this.#expected[0]?.offset ?? Number.POSITIVE_INFINITY) < this.#readTo) this.#expected.shift();
    const from = this.#readTo < this.#searchedTo ? this.#readTo : this.#expected[0]?.offset;
    if (from === undefined || from >= partition.logEndOffset) {
      const offset = partition.lastStableOffset;
      this.#readTo = Math.max(this.#readTo, offset);
      this.#resolveWaiters();
      if (offset - this.#stored.offset > maxUnstoredOffsets) await this.#advance({ offset, count: 0 }, []);
      return false;
    }
    const found = await findHeldBack(partition, from, {
      ...this.#source,
      ...this.#dependencies,
      enoughRecords: maxRecords,
      maxBytes: from < this.#searchedTo ? searchedBytes : knownBytes,
    });
    if (found === undefined) return false;
    if (!(await this.#forwardBatches(found))) return true;
    this.#readTo = found.nextOffset;
    this.#resolveWaiters();
    return true;
  }

  /** DeleteRecords may have removed batches that waited for a transaction to end. */
  #skipDeleted(): void {
    const { partition, logger } = this.#dependencies;
    const { logStartOffset } = partition;
    if (logStartOffset <= this.#readTo) return;
    const batches = this.#expected.filter(({ offset }) => offset >= this.#readTo && offset < logStartOffset).length;
    if (batches > 0)
      logger.error(
        { ...this.#source, batches, logStartOffset },
        'delayed records were deleted before they were queued',
      );
    this.#readTo = logStartOffset;
  }

  /** Forwards the records of several batches together. @returns false if the queue has another position */
  async #forwardBatches({ batches, nextOffset }: FoundBatches): Promise<boolean> {
    const all = batches.flatMap(({ offset, records, nextOffset: after }) =>
      records.map((record, index) => {
        const isLast = index === records.length - 1;
        return { record, to: isLast ? { offset: after, count: 0 } : { offset, count: index + 1 } };
      }),
    );
    const single = new Set(
      batches.filter((batch) => batch.nextOffset === batch.offset + 1).map(({ offset }) => offset),
    );
    // Some records of the first batch may already have been forwarded.
    let done = this.#stored.offset === batches[0]?.offset ? this.#stored.count : 0;
    while (done < all.length) {
      const part = withinBytes(all.slice(done, done + maxRecords), maxBytes, ({ record }) => record.batch.length);
      done += part.length;
      const to = (done < all.length && part.at(-1)?.to) || { offset: nextOffset, count: 0 };
      const records = part.map(({ record }) => record);
      const duplicates = await this.#advance(to, records);
      if (duplicates === undefined) return false;
      for (const { offset, firstOffset } of duplicates) if (single.has(offset)) this.#remember(offset, firstOffset);
    }
    return true;
  }

  /** @returns the duplicates among the records; undefined if the queue has another position, from which to continue */
  async #advance(to: Position, records: readonly WaitingRecord[]): Promise<readonly Duplicate[] | undefined> {
    const { error, position, duplicates = [] } = await this.#forward({ from: this.#stored, to, records });
    if (error !== 'NONE' && position !== undefined) {
      await this.#continueFrom(position);
      return undefined;
    }
    this.#stored = to;
    return duplicates;
  }

  #remember(offset: number, firstOffset: number): void {
    this.#firstOffsets.set(offset, firstOffset);
    // Evicts the oldest entry, because producers without acks=all never ask for theirs.
    const [oldest] = this.#firstOffsets.keys();
    if (this.#firstOffsets.size > maxFirstOffsets && oldest !== undefined) this.#firstOffsets.delete(oldest);
  }

  #resolveWaiters(): void {
    for (const waiter of this.#waiting) {
      if (waiter.endOffset > this.#readTo && !this.#ending.signal.aborted) continue;
      this.#waiting.delete(waiter);
      waiter.resolve();
    }
  }

  /** Forwards records, and retries until the queue has them. */
  async #forward(change: Pick<CollectedRecords, 'from' | 'to' | 'records'>): Promise<Collected> {
    const { clock, random, pass } = this.#dependencies;
    const { signal } = this.#ending;
    const backoff = new Backoff(retryWait, random);
    for (;;) {
      const { leaderEpoch } = this;
      const collected = await pass({ ...this.#source, leaderEpoch, ...change }, signal);
      if (collected.error === 'NONE' || collected.error === 'OUT_OF_ORDER_SEQUENCE_NUMBER') return collected;
      if (collected.error === 'FENCED_LEADER_EPOCH') this.end();
      signal.throwIfAborted();
      await delay(clock, backoff.next(), signal);
    }
  }
}
