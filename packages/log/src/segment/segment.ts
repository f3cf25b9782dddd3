import type { DiskFile } from '@streambus/runtime';
import type { FileLease } from '../resources/file-pool.ts';
import { CheckedParts } from './checked-parts.ts';
import type { SegmentIndex } from './segment-index.ts';
import type { UnwrittenBytes } from './unwritten-bytes.ts';

/** Summary of a segment, which the checkpoint stores. */
export interface SegmentSummary {
  /** The offset in the file name. All frames start at or above it. */
  readonly baseOffset: number;
  /** The size of all frames in bytes. */
  readonly sizeBytes: number;
  /** The offset after the last frame. */
  readonly endOffset: number;
  /** The latest timestamp, -1 without one. */
  readonly maxTimestampMs: number;
  /** Wall-clock time of the first append. The next field is that of the last append. */
  readonly createdMs: number;
  readonly lastAppendMs: number;
  /** How often the segment was rewritten, each time to a new file. Absent: never. */
  readonly revision?: number;
}

/** A segment file with its indexes. */
export class Segment implements SegmentSummary {
  readonly baseOffset: number;
  readonly path: string;
  readonly index: SegmentIndex;
  sizeBytes: number;
  endOffset: number;
  maxTimestampMs: number;
  createdMs: number;
  lastAppendMs: number;
  readonly revision: number;
  /** Whether the segment accepts no more frames. */
  sealed = false;
  /** Whether the segment is no longer part of the log. Its files are being removed. */
  removed = false;
  /** The parts that can be sent to readers without reading them. */
  readonly checked: CheckedParts = new CheckedParts();
  /** Keeps the file open from the first write until the sync that covers it. */
  unsyncedLease: FileLease | undefined;
  /** The last bytes of the segment, if the file may not have them yet. */
  unwritten: UnwrittenBytes | undefined;
  #readers = 0;
  #whenUnread: (() => void)[] = [];

  constructor(path: string, summary: SegmentSummary, index: SegmentIndex) {
    this.path = path;
    this.index = index;
    this.baseOffset = summary.baseOffset;
    this.sizeBytes = summary.sizeBytes;
    this.endOffset = summary.endOffset;
    this.maxTimestampMs = summary.maxTimestampMs;
    this.createdMs = summary.createdMs;
    this.lastAppendMs = summary.lastAppendMs;
    this.revision = summary.revision ?? 0;
  }

  /** The part of {@link sizeBytes} that is in the file. */
  get fileBytes(): number {
    return this.unwritten?.isEmpty === false ? this.unwritten.position : this.sizeBytes;
  }

  /** Reads the segment through its open file, including the bytes that the file does not have yet. */
  reader(file: DiskFile): Pick<DiskFile, 'read'> {
    return { read: (target, position) => this.unwritten?.read(file, target, position) ?? file.read(target, position) };
  }

  /** Writes the bytes that the file does not have now, and frees their memory. */
  async writeRest(file: DiskFile): Promise<void> {
    await this.unwritten?.writeTo(file);
    if (this.unwritten?.isEmpty !== true || this.unwritten.isExpecting) return;
    this.unwritten.release();
    this.unwritten = undefined;
  }

  summary(): SegmentSummary {
    const { baseOffset, sizeBytes, endOffset, maxTimestampMs, createdMs, lastAppendMs, revision } = this;
    return { baseOffset, sizeBytes, endOffset, maxTimestampMs, createdMs, lastAppendMs, revision };
  }

  enter(): void {
    this.#readers++;
  }

  leave(): void {
    this.#readers--;
    if (this.#readers > 0) return;
    for (const wake of this.#whenUnread.splice(0)) wake();
  }

  /** Resolves when all reads that are running now have finished. */
  async unread(): Promise<void> {
    if (this.#readers === 0) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#whenUnread.push(resolve);
    await promise;
  }
}
