import { defer, fallbackTo, type Timer, warnOnce } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { closedError } from '../../cluster/connections.ts';
import type { AnyCodec } from '../../records/topics/codec.ts';
import type { Topic } from '../../records/topics/topic.ts';
import { onAbort } from '../../support/options/on-abort.ts';
import { edges, type FetchedBatch, type PartitionFetch, type StartAt } from '../fetch/core/partition-fetch.ts';
import { findEnds } from './find-ends.ts';
import { InitialEnds } from './initial-ends.ts';
import { reportMissing } from './missing-records.ts';
import { type ReadOptions, startAt } from './read-options.ts';
import type { DecodedRecord, LimitCodec } from './received-record.ts';
import type { RecordSource } from './record-iterator.ts';
import { RecordReader } from './record-reader.ts';

/** How often to look for new partitions. */
const growthMs = 60_000;

/** Reads partitions of a topic without a group. */
export class PartitionReading implements RecordSource {
  readonly limitCodec: LimitCodec;
  readonly #link: ClusterLink;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  readonly #options: ReadOptions;
  readonly #reader: RecordReader;
  readonly #partitions = new Map<number, PartitionFetch>();
  #ends: InitialEnds | undefined;
  readonly #onCaughtUp: (() => void) | undefined;
  readonly #closed = defer<void>();
  #timer: Timer | undefined;
  #isClosed = false;
  #isIncomplete = false;

  /** @param onCaughtUp - called once the records that existed at the start have been read; reading then continues */
  constructor(link: ClusterLink, topic: Topic<AnyCodec, AnyCodec>, options: ReadOptions, onCaughtUp?: () => void) {
    this.#onCaughtUp = onCaughtUp;
    this.#link = link;
    this.#topic = topic;
    this.#options = options;
    this.#reader = new RecordReader(link, options, {
      topicOf: () => topic,
      isOver: () => this.#isOver,
      onEnd: (batch) => this.#finishBatch(batch),
    });
    this.limitCodec = this.#reader.limitCodec;
  }

  async begin(): Promise<void> {
    void this.#closed.promise.then(onAbort(this.#options.signal, () => this.close()));
    if (this.#isClosed) return;
    await Promise.race([this.#findBeginning(), this.#closed.promise]).catch((thrown) => {
      // A startup failure is not reported once the reader is closed.
      if (!this.#isClosed) throw thrown;
    });
  }

  next(): DecodedRecord | undefined | Promise<DecodedRecord | undefined> {
    const record = this.#take();
    return record === undefined ? this.#waitForRecord() : this.#decode(record);
  }

  async end(): Promise<void> {
    this.close();
  }

  close(): void {
    this.#isClosed = true;
    this.#closed.resolve();
    this.#timer?.cancel();
    this.#reader.codecTimeouts.expire();
    this.#reader.fetcher.close();
  }

  /** Closes it for a reason that its loop does not know. With `until`, the loop fails instead of looking complete. */
  interrupt(): void {
    this.#isIncomplete ||= this.#options.until === 'end' && !this.#isOver;
    this.close();
  }

  get #isOver(): boolean {
    return this.#isClosed || (this.#options.until === 'end' && this.#ends?.areReached === true);
  }

  #take(): DecodedRecord | undefined {
    for (let taken = this.#reader.take(); taken !== undefined; taken = this.#reader.take())
      if (this.#isWanted(taken.record)) return taken.record;
    if (this.#reader.isInterrupted || this.#ends === undefined) return undefined;
    const waitsForTransactions = this.#onCaughtUp !== undefined && this.#options.uncommitted !== true;
    for (const partition of this.#partitions.values()) {
      if (this.#ends.reachWhenDrained(partition)) this.#onEndReached(partition);
      else if (waitsForTransactions && !this.#isClosed) this.#ends.requireProgress(partition);
    }
    return undefined;
  }

  async #waitForRecord(): Promise<DecodedRecord | undefined> {
    while (!this.#isOver) {
      await this.#reader.wait();
      const record = this.#take();
      if (record !== undefined) return this.#decode(record);
    }
    return this.#finish();
  }

  #finish(): undefined {
    if (this.#isIncomplete) throw closedError();
    return undefined;
  }

  #decode(record: DecodedRecord): DecodedRecord | Promise<DecodedRecord | undefined> {
    return record.decode(this.limitCodec)?.then(() => (this.#isClosed ? this.#finish() : record)) ?? record;
  }

  async #findBeginning(): Promise<void> {
    const { partitions, until } = this.#options;
    const highest = Math.max(0, ...(partitions ?? []));
    const link = this.#link;
    const { name } = this.#topic;
    const needsEnds = until === 'end' || this.#onCaughtUp !== undefined;
    // A cached topic may have been recreated or grown since. Without all of its partitions, the end would come too early.
    if (link.view.topic(name) !== undefined)
      await (needsEnds
        ? link.retry(`find the topic ${name}`, () => link.refresh())
        : link.refresh().catch(fallbackTo(undefined)));
    const view = await link.topic(name, { partition: highest });
    const chosen = partitions ?? view.partitions.map(({ index }) => index);
    this.#warnOfUnknownStarts(view.partitions.length);
    if (needsEnds) {
      // Catching up includes the records that were acknowledged behind an open transaction.
      const isolationLevel = this.#options.uncommitted === true || this.#onCaughtUp !== undefined ? 0 : 1;
      const ends = new InitialEnds(link, view, isolationLevel, () => this.#reader.fetcher.wake());
      await ends.find(chosen);
      this.#ends = ends;
      await this.#checkStartOffsets(chosen, ends);
    }
    if (this.#isClosed) return;
    for (const partition of chosen) this.#add(partition, startAt(this.#options.from, partition));
    if (partitions === undefined && until === undefined) this.#watchGrowth();
  }

  #warnOfUnknownStarts(partitionCount: number): void {
    const { from } = this.#options;
    for (const partition of typeof from === 'object' ? Object.keys(from) : [])
      if (Number(partition) >= partitionCount)
        warnOnce(`from has an offset for partition ${partition} of ${this.#topic.name}, which does not exist`);
  }

  /** A partition that starts after its end is never fetched, so the fetcher would not report that offset. */
  async #checkStartOffsets(partitions: readonly number[], ends: InitialEnds): Promise<void> {
    const offsets = new Map<number, number>();
    for (const partition of partitions) {
      const start = startAt(this.#options.from, partition);
      if ('offset' in start && start.offset > 0 && !ends.includes(partition, start.offset - 1))
        offsets.set(partition, start.offset);
    }
    if (offsets.size === 0) return;
    const topic = this.#topic.name;
    // An offset behind an open transaction exists, so the log end decides.
    const logEnds = await findEnds(this.#link, topic, [...offsets.keys()], 0);
    for (const [partition, to] of offsets) {
      const from = logEnds.get(partition) ?? to;
      if (from < to && !this.#isClosed)
        reportMissing({ source: { topic, partition }, missing: { reason: 'replaced', from, to } }, this.#options);
    }
  }

  /** With `until`, whether the record existed when reading started. */
  #isWanted({ partition, offset }: DecodedRecord): boolean {
    if (this.#ends === undefined || this.#options.until === undefined) return true;
    return this.#ends.includes(partition, offset);
  }

  #add(partition: number, start: StartAt): void {
    this.#partitions.set(partition, this.#reader.fetcher.add({ topic: this.#topic.name, partition }, start));
  }

  #watchGrowth(): void {
    if (this.#isClosed) return;
    this.#timer = this.#link.ports.clock.setTimer(growthMs, async () => {
      await this.#link.refresh().catch(fallbackTo(undefined));
      // A new partition is read from its beginning, because records written before it was discovered are new too.
      for (const { index } of this.#link.view.topic(this.#topic.name)?.partitions ?? [])
        if (!this.#partitions.has(index) && !this.#isClosed) this.#add(index, { timestamp: edges.beginning });
      this.#watchGrowth();
    });
  }

  #finishBatch(batch: FetchedBatch): void {
    reportMissing(batch, this.#options);
    if (this.#ends?.reach(batch.source.partition, batch.nextOffset)) this.#onEndReached(batch.source);
  }

  #onEndReached(partition: PartitionFetch): void {
    if (this.#options.until === 'end') this.#reader.fetcher.delete(partition);
    else if (this.#ends?.areReached && !this.#isClosed) this.#onCaughtUp?.();
  }
}
