import type { Clock, Disk } from '@streambus/runtime';
import type { LogJournal } from '../journal/log-journal.ts';
import { BlockPool } from './block-pool.ts';
import { DelayBudget, type SpaceOwner } from './delay-budget.ts';
import { FilePool } from './file-pool.ts';
import { MemoryBudget } from './memory-budget.ts';

/** Keeps a turn short when thousands of logs have queued frames. */
const maxWritersPerCall = 128;

export interface LogResourcesOptions {
  /** Maximum number of idle open files of all logs. The least recently used one is closed first. Default 256. */
  readonly maxOpenFiles?: number;
  /**
   * Memory for written frames at the ends of all logs, in bytes. The least recently written log is evicted first.
   * Default 64 MiB.
   */
  readonly maxTailCacheBytes?: number;
  /**
   * Memory for the loaded indexes of all logs, in bytes. The least recently used one is evicted first. Default 16
   * MiB.
   */
  readonly maxIndexCacheBytes?: number;
  /**
   * Memory for frames that are read from disk before their reader asks for them, in bytes. Beyond it, nothing is read
   * ahead. Default 16 MiB.
   */
  readonly maxReadAheadBytes?: number;
}

/** Open files and memory that many logs share, so that one limit applies to thousands of logs. */
export interface LogResources {
  /** Number of open files. */
  readonly openFiles: number;
  /** Bytes in the tail caches. */
  readonly tailCacheBytes: number;
  /** Bytes in the loaded indexes. */
  readonly indexCacheBytes: number;
  /** Bytes that are read ahead. */
  readonly readAheadBytes: number;
}

export class SharedResources implements LogResources {
  readonly disk: Disk;
  readonly files: FilePool;
  readonly tails: MemoryBudget;
  readonly blocks: BlockPool = new BlockPool();
  readonly dueWrites: DueWrites;
  readonly indexes: MemoryBudget;
  readonly readAhead: SharedLimit;
  /**
   * The end of the last range that was sent from each segment file, by path. The kernel may still be sending it
   * after the log was closed and reopened.
   */
  readonly sentEnds: Map<string, number> = new Map();

  readonly journal: LogJournal | undefined;
  /** See `LogResourcesDependencies.makeRoom`. */
  readonly makeRoom: SpaceOwner['makeRoom'];
  readonly delays: DelayBudget;

  constructor(disk: Disk, options: Required<LogResourcesOptions>, journal?: LogJournal, space: SpaceOwner = {}) {
    const { maxOpenFiles, maxTailCacheBytes, maxIndexCacheBytes, maxReadAheadBytes } = options;
    this.disk = disk;
    this.journal = journal;
    this.makeRoom = space.makeRoom;
    this.delays = new DelayBudget(space, maxTailCacheBytes / 4);
    this.dueWrites = new DueWrites(journal);
    this.files = new FilePool(disk, maxOpenFiles);
    this.tails = new MemoryBudget(maxTailCacheBytes);
    this.indexes = new MemoryBudget(maxIndexCacheBytes);
    this.readAhead = new SharedLimit(maxReadAheadBytes);
  }

  get openFiles(): number {
    return this.files.openFiles;
  }

  get tailCacheBytes(): number {
    return this.tails.usedBytes;
  }

  get indexCacheBytes(): number {
    return this.indexes.usedBytes;
  }

  get readAheadBytes(): number {
    return this.readAhead.usedBytes;
  }
}

interface Writer {
  start(): void;
}

/** Starts the writes of many logs with one callback at the end of the turn, instead of one for each log. */
class DueWrites {
  readonly #journal: LogJournal | undefined;
  #next: { readonly clock: Clock; readonly writers: Writer[] } | undefined;

  constructor(journal: LogJournal | undefined) {
    this.#journal = journal;
  }

  add(writer: Writer, clock: Clock): void {
    if (this.#next?.clock === clock && this.#next.writers.length < maxWritersPerCall) {
      this.#next.writers.push(writer);
      return;
    }
    const due = { clock, writers: [writer] };
    this.#next = due;
    clock.nextTurn(() => {
      if (this.#next === due) this.#next = undefined;
      const startAll = (): void => {
        for (const one of due.writers) one.start();
      };
      // After a full list, more writes of this turn follow in another callback.
      if (this.#journal === undefined || due.writers.length === maxWritersPerCall) startAll();
      else this.#journal.collect(startAll);
    });
  }
}

/** A memory limit shared by several users. Reservations beyond it are refused. */
class SharedLimit {
  readonly #maxBytes: number;
  #usedBytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** @returns whether the bytes are reserved until {@link release} */
  reserve(bytes: number): boolean {
    if (this.#usedBytes + bytes > this.#maxBytes) return false;
    this.#usedBytes += bytes;
    return true;
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
  }
}
