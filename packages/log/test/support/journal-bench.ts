import {
  checksummedFrames,
  createLogResources,
  framesIn,
  type Journal,
  type Log,
  type LogOptions,
  openJournal,
  openLog,
  type RecoveryReport,
} from '@streambus/log';
import type { Disk, DiskError } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
  type DiskOperation,
  type MemoryDisk,
} from '@streambus/runtime/testing';
import { appendFrames, diskOfOneLife, readAll } from './test-log.ts';

export const journalDirectory = '/data/journal';

/** One process with several logs and a journal. */
export class Bench {
  readonly operations: DiskOperation[] = [];
  onOperation: (operation: DiskOperation) => Promise<void> | void = () => {};
  readonly disk: MemoryDisk;
  readonly clock = createManualClock();
  readonly logger = createRecordingLogger();
  journal!: Journal;
  maxOpenFiles = 100;
  /** How many writes the disk makes in one call; 0 if it has no such call. */
  writesInOrder = 0;
  wantsUnsyncedFrames = false;
  fileBytes = 65_536;
  /** Without it, a test can abandon a process and start the next one, as after a kill. */
  lock = false;
  segmentWriteDelayMs = 0;
  reservedBytes = 0;
  makeRoom: (isReserved: boolean) => Promise<boolean> = async () => false;
  expectsLog: (name: string) => boolean = () => false;
  onAdvanced: (log: Log) => void = () => {};
  /** What the start wrote back. */
  recovery: { logs: number; failedLogs: number } | undefined;
  #resources: ReturnType<typeof createLogResources> | undefined;

  readonly #maxWriteBytes: number;
  /** Shared by all starts, so that each journal has another id. */
  readonly #random = createSeededRandom(7);

  constructor(maxWriteBytes = 1000, blockBytes?: number, sendsFiles = false) {
    this.disk = createMemoryDisk({
      random: createSeededRandom(1),
      directories: ['/data/logs'],
      blockBytes,
      sendsFiles,
      beforeOperation: (operation) => {
        this.operations.push(operation);
        return this.onOperation(operation);
      },
    });
    this.#maxWriteBytes = maxWriteBytes;
  }

  /** Starts a process. */
  async start(strict = false): Promise<this> {
    const { clock, logger } = this;
    const disk = withOrderedWrites(diskOfOneLife(this.disk), this.writesInOrder);
    const options = {
      directory: journalDirectory,
      root: '/data/logs',
      fileBytes: this.fileBytes,
      maxWriteBytes: this.#maxWriteBytes,
      segmentWriteDelayMs: this.segmentWriteDelayMs,
      strict,
      lock: this.lock,
      expectsLog: this.expectsLog,
    };
    const opened = await clock.until(openJournal(options, { disk, clock, logger, random: this.#random }));
    this.journal = opened.journal;
    this.recovery = opened.recovery;
    this.#resources = createLogResources(
      {
        disk,
        journal: opened.journal,
        makeRoom: (isReserved) => this.makeRoom(isReserved),
        reservedBytes: () => this.reservedBytes,
      },
      { maxOpenFiles: this.maxOpenFiles },
    );
    this.journal.start();
    return this;
  }

  async open(name: string, options: Partial<LogOptions> = {}): Promise<Log & { recovery: RecoveryReport }> {
    const { clock, logger } = this;
    const disk = diskOfOneLife(this.disk);
    const resources = this.#resources ?? createLogResources({ disk });
    const observer = { wantsUnsyncedFrames: () => this.wantsUnsyncedFrames, onAdvanced: this.onAdvanced };
    const { log, recovery } = await clock.until(
      openLog(
        { directory: `/data/logs/${name}`, format: checksummedFrames, ...options },
        { disk, clock, logger, resources, observer },
      ),
    );
    return Object.assign(log, { recovery });
  }

  /** Appends frames, and waits until they are durable. */
  async append(log: Log, count = 1, payloadBytes = 20): Promise<void> {
    await this.clock.until(log.whenDurable(appendFrames(log, count, payloadBytes)));
  }

  /** The first offsets of all frames. */
  async offsets(log: Log): Promise<number[]> {
    const { chunks } = await this.clock.until(readAll(log));
    return [...framesIn(checksummedFrames, chunks)].map(({ firstOffset }) => firstOffset);
  }

  syncsOf(path: string): number {
    return this.operations.filter((operation) => operation.kind === 'sync' && operation.path.startsWith(path)).length;
  }

  async journalFiles(): Promise<string[]> {
    if ((await this.disk.stat(journalDirectory)) === undefined) return [];
    return (await this.disk.list(journalDirectory)).map(({ name }) => name);
  }
}

function withOrderedWrites(disk: Disk, maxWrites: number): Disk {
  if (maxWrites === 0) return disk;
  const writeInOrder: Disk['writeInOrder'] = async (writes, beforeLast) => {
    let completed = 0;
    try {
      for (const { file, chunks, position } of writes.slice(0, maxWrites)) {
        if (completed === writes.length - 1) beforeLast?.();
        await file.write(chunks, position);
        completed++;
      }
      return { completed };
    } catch (failure) {
      return { completed, failure: failure as DiskError };
    }
  };
  return new Proxy(disk, { get: (target, key) => (key === 'writeInOrder' ? writeInOrder : Reflect.get(target, key)) });
}
