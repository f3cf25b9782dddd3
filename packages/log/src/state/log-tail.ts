import { assert, takeMemory } from '@streambus/runtime';
import type { AppendFrame } from '../frames/append-frame.ts';
import type { BlockPool } from '../resources/block-pool.ts';
import type { MemoryBudget, MemoryHolder } from '../resources/memory-budget.ts';
import type { LogRead } from '../segment/log-read.ts';
import { TailIndex } from './tail-index.ts';
import { TailMemory } from './tail-memory.ts';

/** Memory that the tails of many logs share. */
export interface TailResources {
  readonly tails: MemoryBudget;
  readonly blocks: BlockPool;
}

/** A frame that is not written yet. */
export interface TailFrame {
  readonly chunks: readonly Uint8Array[];
  readonly sizeBytes: number;
  readonly firstOffset: number;
  readonly nextOffset: number;
  readonly maxTimestampMs: number;
}

/**
 * The end of the log in memory: the queued frames, and the last written frames within the memory limits, for readers
 * at the end of the log.
 *
 * Invariants:
 * 1. The frames are in order, and every frame of the log from {@link coveredFrom} on is here.
 * 2. A queued frame is never evicted.
 */
export class LogTail implements MemoryHolder {
  readonly #budget: MemoryBudget;
  /** All frames: the written ones, then the queued ones. */
  readonly #index = new TailIndex();
  #queue: TailFrame[] = [];
  /** Number of queued frames that are being written. */
  #inFlight = 0;
  #coveredFrom: number;
  #maxWrittenBytes: number;
  readonly #memory: TailMemory;

  constructor({ tails, blocks }: TailResources, maxWrittenBytes: number, endOffset: number) {
    this.#budget = tails;
    this.#memory = new TailMemory(blocks);
    this.#maxWrittenBytes = maxWrittenBytes;
    this.#coveredFrom = endOffset;
  }

  /** All frames from this offset on are in memory. */
  get coveredFrom(): number {
    return this.#coveredFrom;
  }

  get waitingBytes(): number {
    return this.#memory.end - this.#index.position(this.#writtenFrames);
  }

  get waitingFrames(): number {
    return this.#queue.length;
  }

  /** The queued frame at this index. */
  waitingFrame(index: number): TailFrame {
    const frame = this.#queue[index];
    assert(frame !== undefined, () => `frame ${index} of ${this.waitingFrames} waiting ones`);
    return frame;
  }

  push(frame: AppendFrame, sizeBytes: number): void {
    const { firstOffset, nextOffset, maxTimestampMs } = frame;
    const chunks = this.#memory.store(frame.chunks, sizeBytes);
    this.#queue.push({ chunks, sizeBytes, firstOffset, nextOffset, maxTimestampMs });
    this.#index.push(firstOffset, nextOffset, this.#memory.end);
  }

  /** Marks the first `count` queued frames as being written. {@link dropWaiting} keeps them until the write ends. */
  beginWrite(count: number): void {
    this.#inFlight = count;
  }

  /** The write failed. */
  abortWrite(): void {
    this.#inFlight = 0;
  }

  /** The write succeeded. */
  markWritten(): void {
    const count = this.#inFlight;
    this.#inFlight = 0;
    const first = this.#writtenFrames;
    const bytes = this.#index.position(first + count) - this.#index.position(first);
    this.#queue = this.#queue.slice(count);
    this.#budget.charge(this, bytes);
    if (this.#writtenBytes > this.#maxWrittenBytes) this.shrink(this.#writtenBytes - this.#maxWrittenBytes);
  }

  /**
   * Drops the queued frames, except those that are being written.
   *
   * @returns the end offset of the last remaining frame; undefined if the queue is empty
   */
  dropWaiting(): number | undefined {
    const kept = this.#writtenFrames + this.#inFlight;
    const position = this.#index.position(kept);
    this.#queue.length = this.#inFlight;
    this.#index.keepFirst(kept);
    this.#memory.releaseFrom(position);
    return this.#queue.at(-1)?.nextOffset;
  }

  /** Evicts all frames after the log was truncated to `endOffset`. */
  restart(endOffset: number): void {
    assert(this.waitingFrames === 0, 'the tail restarts while frames wait');
    this.shrink(this.#writtenBytes);
    this.#coveredFrom = endOffset;
  }

  resize(maxWrittenBytes: number): void {
    this.#maxWrittenBytes = maxWrittenBytes;
    if (this.#writtenBytes > maxWrittenBytes) this.shrink(this.#writtenBytes - maxWrittenBytes);
  }

  shrink(bytes: number): void {
    const wanted = this.#index.position(0) + bytes;
    let count = 0;
    while (count < this.#writtenFrames && this.#index.position(count) < wanted) count++;
    this.#evict(count);
  }

  /** Evicts the written frames that end at or before `offset`, because they were replaced. */
  forgetBefore(offset: number): void {
    this.#evict(Math.min(this.#index.countBefore(offset), this.#writtenFrames));
  }

  /**
   * Returns a copy of the frames from the one that contains or follows `fromOffset`, because their memory is used
   * again.
   *
   * @returns undefined if the frame may have been evicted
   */
  read(fromOffset: number, endOffset: number, maxBytes: number, minOneFrame: boolean): LogRead | undefined {
    if (fromOffset < this.#coveredFrom) return undefined;
    const index = this.#index;
    const first = index.countBefore(fromOffset);
    const start = index.position(first);
    const limit = index.countBefore(endOffset);
    let end = minOneFrame && first < limit ? first + 1 : first;
    while (end < limit && index.position(end + 1) - start <= maxBytes) end++;
    if (end === first) return { chunks: [], sizeBytes: 0, firstOffset: fromOffset, nextOffset: fromOffset };
    const sizeBytes = index.position(end) - start;
    const copy = takeMemory(sizeBytes);
    this.#memory.copy(start, copy);
    return { chunks: [copy], sizeBytes, firstOffset: index.firstOffset(first), nextOffset: index.nextOffset(end - 1) };
  }

  get #writtenFrames(): number {
    return this.#index.length - this.#queue.length;
  }

  get #writtenBytes(): number {
    return this.#index.position(this.#writtenFrames) - this.#index.position(0);
  }

  #evict(count: number): void {
    const position = this.#index.position(count);
    const freed = position - this.#index.position(0);
    if (count > 0) this.#coveredFrom = this.#index.nextOffset(count - 1);
    this.#index.removeFirst(count);
    this.#memory.releaseBefore(position);
    if (freed > 0) this.#budget.charge(this, -freed);
  }
}
