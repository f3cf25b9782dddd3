import {
  type ClientError,
  type ClusterLink,
  type FetchedBatch,
  Fetcher,
  type PartitionFetch,
  type PausedPartitions,
} from '@streambus/client/parts';
import type { Timer } from '@streambus/runtime';
import { findEdge } from '../topics/topic-offsets.ts';
import type { KafkaMessage } from '../types/messages.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import type { ConsumerSettings } from './consumer-settings.ts';
import { MessageBatch } from './message-batch.ts';
import { readMessages } from './read-messages.ts';

export interface TakenBatch {
  readonly partition: AssignedPartition;
  readonly batch: MessageBatch;
}

const earliest = -2;

/** Fetches a member's assigned partitions, and hands out at most one batch per partition at a time. */
export class PartitionReader {
  readonly #link: ClusterLink;
  readonly #settings: ConsumerSettings;
  readonly #paused: PausedPartitions;
  readonly #fetcher: Fetcher;
  readonly #partitions = new Map<PartitionFetch, AssignedPartition>();
  /** The partitions that need not wait for `minBytes` before their next batch. */
  #due = new Set<PartitionFetch>();
  #maxWait: Timer | undefined;
  #failingSinceMs: number | undefined;
  #isOver = false;

  constructor(link: ClusterLink, settings: ConsumerSettings, paused: PausedPartitions) {
    this.#link = link;
    this.#settings = settings;
    this.#paused = paused;
    const { maxBytes, readUncommitted, checkCrcs, rackId: rack } = settings;
    this.#fetcher = new Fetcher(link, {
      maxAheadBytes: maxBytes,
      isCommittedOnly: !readUncommitted,
      checkCrcs: checkCrcs !== false,
      rack,
    });
  }

  /** Starts fetching a partition from its position, and discards any earlier fetch. */
  begin(partition: AssignedPartition): void {
    this.#drop(partition);
    if (this.#isOver) return;
    const fetch = this.#fetcher.add(partition, { offset: partition.position ?? 0 });
    fetch.topicId = partition.topicId;
    partition.fetch = fetch;
    this.#partitions.set(fetch, partition);
    if (this.#paused.has(partition)) this.#fetcher.pause(fetch);
  }

  /**
   * Moves the position of a partition.
   *
   * @param offset - -1 for the latest offset, -2 for the earliest
   * @returns false if a later seek or the end of the generation came first
   */
  async seek(partition: AssignedPartition, offset: number): Promise<boolean> {
    const seekCount = ++partition.seekCount;
    partition.isStale = partition.isBusy;
    this.#drop(partition);
    const edge = offset === earliest ? 'earliest' : 'latest';
    const position =
      offset >= 0 ? offset : await findEdge(this.#link, partition, edge, !this.#settings.readUncommitted);
    if (partition.seekCount !== seekCount || this.#isOver) return false;
    partition.position = position;
    partition.topicId = this.#link.view.topic(partition.topic)?.id;
    this.begin(partition);
    return true;
  }

  /** Applies the application's `pause` and `resume` calls to the fetcher. */
  applyPauses(): void {
    for (const fetch of this.#partitions.keys()) {
      const isPaused = this.#paused.has(fetch);
      if (isPaused && !fetch.isPaused) this.#fetcher.pause(fetch);
      else if (!isPaused && fetch.isPaused) this.#fetcher.resume(fetch);
    }
  }

  /**
   * Waits for the next batch of a partition that is not busy. Returns undefined after {@link end}.
   *
   * @param keepAlive - awaited before a batch is handed out
   * @throws ClientError or KafkaError
   */
  async take(keepAlive: () => Promise<void>): Promise<TakenBatch | undefined> {
    while (!this.#isOver) {
      const isDue = this.#linger();
      const first = this.#fetcher.take((fetch) => isDue(fetch) && this.#partitions.get(fetch)?.isBusy === false);
      const partition = first && this.#partitions.get(first.source);
      if (first === undefined || partition === undefined) {
        await this.#fetcher.arrival();
        continue;
      }
      partition.isBusy = true;
      this.#due.delete(first.source);
      const taken = await this.#collect(first, partition);
      await keepAlive();
      if (!partition.isStale && !this.#isOver) {
        if (!this.#paused.has(partition)) return taken;
        // The partition was paused in the meantime.
        this.begin(partition);
      }
      this.release(partition);
    }
    return undefined;
  }

  /** Marks a partition as free again after its batch was processed or abandoned. */
  release(partition: AssignedPartition): void {
    partition.isBusy = false;
    partition.isStale = false;
    this.#fetcher.wake();
  }

  /**
   * Call it periodically. A partition without a leader, or of a deleted topic, does not count: a restart cannot help.
   *
   * @returns the last error if fetches have kept failing for this long
   */
  failingFor(limitMs: number): ClientError | undefined {
    const { view, ports } = this.#link;
    const fetches = this.#isOver ? [] : [...this.#partitions.keys()];
    const error = fetches.find((one) => one.lastError && !one.isPaused && view.errorOf(one.topic) === 0)?.lastError;
    const nowMs = ports.clock.monotonicMs();
    this.#failingSinceMs = error && (this.#failingSinceMs ?? nowMs);
    return nowMs - (this.#failingSinceMs ?? nowMs) >= limitMs ? error : undefined;
  }

  end(): void {
    this.#isOver = true;
    this.#maxWait?.cancel();
    this.#fetcher.close();
  }

  /** Holds messages back until `minBytes` are fetched or `maxWaitTimeInMs` have passed, except those of a backlog. */
  #linger(): (fetch: PartitionFetch) => boolean {
    const { minBytes, maxWaitTimeInMs: maxWaitMs } = this.#settings;
    if (minBytes <= 1 || maxWaitMs <= 0) return () => true;
    const all = [...this.#partitions.keys()];
    if (this.#maxWait === undefined || all.reduce((sum, one) => sum + one.bufferedBytes, 0) >= minBytes) {
      this.#due = new Set(all);
      this.#maxWait?.cancel();
      this.#maxWait = this.#link.ports.clock.setTimer(maxWaitMs, () => {
        this.#maxWait = undefined;
        this.#fetcher.wake();
      });
    }
    return (fetch) => this.#due.has(fetch) || !fetch.isCaughtUp;
  }

  #drop(partition: AssignedPartition): void {
    if (partition.fetch === undefined) return;
    this.#fetcher.delete(partition.fetch);
    this.#partitions.delete(partition.fetch);
    partition.fetch = undefined;
  }

  async #collect(first: FetchedBatch, partition: AssignedPartition): Promise<TakenBatch> {
    const messages: KafkaMessage[] = [];
    const { source } = first;
    followTopic(partition, first);
    let last = first;
    let bytes = 0;
    for (let next: FetchedBatch | undefined = first; next !== undefined;) {
      last = next;
      bytes += next.bytes?.length ?? 0;
      this.#warnOfMissing(next);
      if (partition.fromBeginning && isPastEnd(next) && !partition.isStale) {
        await this.seek(partition, earliest);
        break;
      }
      for (const message of await readMessages(next)) messages.push(message);
      // The position moves back with this batch. Otherwise a failure of the next message would return to the old one.
      if (next.missing?.reason === 'replaced') break;
      const hasMore = bytes < this.#settings.maxBytesPerPartition && source.nextBatch?.topicId === first.topicId;
      next = hasMore ? this.#fetcher.take((fetch) => fetch === source) : undefined;
    }
    const startOffset = partition.position ?? first.fromOffset;
    const offsets = { startOffset, nextOffset: last.nextOffset, endOffset: source.endOffset };
    return { partition, batch: new MessageBatch(partition, messages, offsets) };
  }

  #warnOfMissing({ missing, source: { topic, partition } }: FetchedBatch): void {
    if (missing === undefined) return;
    const { reason, from, to } = missing;
    this.#link.ports.logger.warn({ topic, partition, from, to }, `messages were ${reason} before they were read`);
  }
}

/** Moves the position to the start of a batch that comes from a recreated topic. */
function followTopic(partition: AssignedPartition, { topicId, missing, fromOffset, nextOffset }: FetchedBatch): void {
  if (partition.topicId !== undefined && partition.topicId !== topicId) {
    partition.position = missing === undefined ? fromOffset : nextOffset;
    partition.committed = undefined;
  }
  partition.topicId = topicId;
}

/** Whether the position was beyond the end of the log. A truncation after a leader change has a leader epoch instead. */
function isPastEnd({ missing, leaderEpoch }: FetchedBatch): boolean {
  return missing?.reason === 'replaced' && leaderEpoch < 0;
}
