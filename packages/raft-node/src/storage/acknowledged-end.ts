import {
  assert,
  type Clock,
  type Disk,
  type DiskFile,
  type Logger,
  parentDirectory,
  readWholeFile,
  reportIfProgrammingError,
  SerialQueue,
  type Timer,
} from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';

/*
 * Layout, 12 bytes, big-endian: the number of log records at the latest acknowledgement (64 bits), and the CRC32C of
 * these 8 bytes.
 */
const sizeBytes = 12;

/** Maximum time between a write and its sync. */
const syncAfterMs = 1000;

export interface AcknowledgedEndDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Stores, in a file beside the log, how many records the log had when this node last acknowledged something. This
 * distinguishes a log that lost its newest records from a log with an unfinished write (decision 18).
 *
 * The file is overwritten when a record is durable, before anything in it is acknowledged. Nothing waits for its sync.
 * After a power failure it may have an older value, which is still a lower bound.
 */
export class AcknowledgedEnd {
  readonly #file: DiskFile;
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** Overlapping syncs of a slow disk would occupy the thread pool. */
  readonly #syncs = new SerialQueue();
  #syncTimer: Timer | undefined;
  #waiting: (() => void)[] = [];
  #endOffset = 0;
  #writtenEndOffset = 0;
  #writing: Promise<void> | undefined;
  #hasFailed = false;

  private constructor(file: DiskFile, clock: Clock, logger: Logger) {
    this.#file = file;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Opens the file and stores the present end of the log. If the disk is full, that happens later. */
  static async open(
    path: string,
    endOffset: number,
    { disk, clock, logger }: AcknowledgedEndDependencies,
  ): Promise<AcknowledgedEnd> {
    const found = await readAcknowledgedEnd(disk, path);
    const opened = new AcknowledgedEnd(await disk.open(path, 'write'), clock, logger);
    if (found === endOffset) {
      opened.#writtenEndOffset = endOffset;
      return opened;
    }
    opened.#endOffset = endOffset;
    await opened.#write();
    await opened.#sync();
    if (found === undefined) await disk.syncDirectory(parentDirectory(path));
    return opened;
  }

  /** The file has at least this value. */
  get writtenEndOffset(): number {
    return this.#writtenEndOffset;
  }

  /** Whether the acknowledgement of a durable record is waiting for a write of this file. */
  get isWriting(): boolean {
    return this.#writing !== undefined;
  }

  /** The log is durable up to `endOffset`. The callback runs after that is written, in the order of the calls. */
  note(endOffset: number, onNoted: () => void): void {
    assert(endOffset > this.#writtenEndOffset, 'the acknowledged end of the log does not advance');
    this.#endOffset = endOffset;
    this.#waiting.push(onNoted);
    this.#writing ??= this.#writeAll();
  }

  /** Runs the callback after those of all earlier {@link note} calls. */
  afterLast(callback: () => void): void {
    this.#waiting.push(callback);
  }

  async close(): Promise<void> {
    await this.#writing;
    if (this.#syncTimer !== undefined) await this.#sync();
    await this.#syncs.idle();
    await this.#file.close();
  }

  async #writeAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const covered = this.#waiting;
      this.#waiting = [];
      await this.#write();
      for (const callback of covered) callback();
    }
    this.#writing = undefined;
  }

  /** A failed write does not matter for correctness: everything that is acknowledged is durable in the log. */
  async #write(): Promise<void> {
    const endOffset = this.#endOffset;
    if (endOffset === this.#writtenEndOffset) return;
    try {
      await this.#file.write([encode(endOffset)], 0);
      this.#writtenEndOffset = endOffset;
      this.#hasFailed = false;
      this.#syncTimer ??= this.#clock.setTimer(syncAfterMs, () => void this.#sync());
    } catch (err) {
      reportIfProgrammingError(err);
      this.#complain(err);
    }
  }

  #sync(): Promise<void> {
    this.#syncTimer?.cancel();
    this.#syncTimer = undefined;
    return this.#syncs.runShared(() => this.#syncFile());
  }

  async #syncFile(): Promise<void> {
    try {
      await this.#file.sync();
    } catch (err) {
      reportIfProgrammingError(err);
      this.#complain(err);
    }
  }

  #complain(err: unknown): void {
    if (!this.#hasFailed) {
      const consequence = 'until it can be written, a loss of the newest entries may go unnoticed';
      this.#logger.warn({ file: this.#file.path, err }, `cannot note how far the log is; ${consequence}`);
    }
    this.#hasFailed = true;
  }
}

function encode(endOffset: number): Uint8Array {
  const bytes = new Uint8Array(sizeBytes);
  const view = new DataView(bytes.buffer);
  view.setBigUint64(0, BigInt(endOffset));
  view.setUint32(8, crc32c(bytes.subarray(0, 8)));
  return bytes;
}

/** Reads the minimum number of records that the log must have; undefined if the file is missing or damaged. */
export async function readAcknowledgedEnd(disk: Disk, path: string): Promise<number | undefined> {
  if ((await disk.stat(path)) === undefined) return undefined;
  const bytes = await readWholeFile(disk, path);
  if (bytes.length !== sizeBytes) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  return view.getUint32(8) === crc32c(bytes.subarray(0, 8)) ? Number(view.getBigUint64(0)) : undefined;
}
