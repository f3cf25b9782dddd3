import { CallTracker, type Disk, type DiskFile, type DiskLock } from '@streambus/runtime';
import {
  createMemoryDisk,
  type DiskLoss,
  type DiskOperation,
  type MemoryDisk,
  type SeededRandom,
} from '@streambus/runtime/testing';
import type { SimulatedProcess } from '../world/simulated-process.ts';
import type { World } from '../world/world.ts';
import type { FileChanges, SyncTracker } from './sync-tracker.ts';

/** How long a disk takes, and how large it is. */
export interface DiskTraits {
  readonly operationUs: number;
  readonly syncUs: number;
  /** Of a hundred syncs so many take ten to a hundred times as long. */
  readonly slowSyncPercent: number;
  /** A broker whose disk has a size keeps a floor of free space and a reserve, and delays more of its writes. */
  readonly totalBytes?: number;
}

/** With blocks, brokers delay writes to segments. Small ones make that frequent in short logs. */
const blockSizes = [undefined, 256, 1024, 4096];

/** Operations between which a power failure leaves different contents. */
const changes: ReadonlySet<DiskOperation['kind']> = new Set(['write', 'sync', 'truncate', 'rename', 'syncDirectory']);

/** A moment between two changes of a disk. */
interface Strike {
  /** Changes that take effect before. */
  left: number;
  readonly strike: () => void;
}

/**
 * A machine's disk. Each operation takes effect at a moment between call and return, whatever becomes of the process that asked for it; the
 * response is one more input of that process.
 */
export class SimulatedDisk {
  readonly memory: MemoryDisk;
  /** Added to every sync. */
  syncDelayUs = 0;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #traits: DiskTraits;
  readonly #tracker: SyncTracker | undefined;
  /** Operations that have not taken effect yet. */
  #pending = new Set<() => void>();
  #stalled = false;
  #settled = false;
  #heldBack: (() => void)[] = [];
  /** Operations take effect at once: the simulation's own look at the disk. */
  #instant = false;
  /** So many operations of a kind go well, then one fails. */
  #failing: { readonly kind: DiskOperation['kind']; left: number } | undefined;

  #strike: Strike | undefined;

  constructor(world: World, random: SeededRandom, traits: DiskTraits, tracker?: SyncTracker) {
    this.#tracker = tracker;
    this.#world = world;
    this.#random = random;
    this.#traits = traits;
    const ofMemory = random.fork();
    this.memory = createMemoryDisk({
      random: ofMemory,
      blockBytes: blockSizes[ofMemory.below(blockSizes.length)],
      capacityBytes: this.capacityBytes,
      syncsOnKill: false,
      beforeOperation: (operation) => this.#take(operation),
    });
  }

  /** Its capacity while no other program has filled it. */
  get capacityBytes(): number {
    return this.#traits.totalBytes ?? 2 ** 40;
  }

  /** The disk as a process sees it. */
  portOf(process: SimulatedProcess): Disk {
    const calls = new ProcessCalls((operation, onResponse) => this.#respond(process, operation, onResponse));
    const { memory } = this;
    const { totalBytes } = this.#traits;
    return {
      ...(totalBytes !== undefined && { totalBytes: () => calls.other(Promise.resolve(totalBytes)) }),
      activity: calls.activity,
      open: async (path, mode) => {
        const file = await calls.read('open', path, memory.open(path, mode));
        return fileOf(calls, file, this.#tracker?.track(file, mode) ?? file);
      },
      list: (path) => calls.read('list', path, memory.list(path)),
      stat: (path) => calls.read('stat', path, memory.stat(path)),
      makeDirectory: (path) => calls.write('makeDirectory', path, memory.makeDirectory(path)),
      rename: (from, to) => calls.write('rename', from, memory.rename(from, to)),
      remove: (path) => calls.other(memory.remove(path)),
      syncDirectory: (path) => calls.write('syncDirectory', path, memory.syncDirectory(path)),
      lock: async (path): Promise<DiskLock> => {
        const lock = await calls.other(memory.lock(path));
        return { release: () => calls.other(lock.release()) };
      },
      freeBytes: (path) => calls.read('freeBytes', path, memory.freeBytes(path)),
      deviceId: () => calls.other(Promise.resolve('simulated')),
      blockBytes: (path) => calls.other(Promise.resolve(memory.blockBytes?.(path))),
      bootId: () => calls.other(memory.bootId()),
    };
  }

  get isStalled(): boolean {
    return this.#stalled;
  }

  /** Nothing takes effect until {@link resume}. */
  stall(): void {
    this.#stalled = true;
  }

  resume(): void {
    this.#stalled = false;
    const heldBack = this.#heldBack;
    this.#heldBack = [];
    for (const effect of heldBack) this.#world.after(0, () => this.#run(effect));
  }

  /** Makes an operation of this kind fail, after so many that go well, and leave open what it has done. */
  failAfter(kind: DiskOperation['kind'], count: number): void {
    this.#failing = { kind, left: count };
  }

  /** Calls the function right after so many further changes have taken effect, before the process hears of the last one. */
  strikeAfter(count: number, strike: () => void): void {
    this.#strike = { left: count, strike };
  }

  /** Nothing fails any more. */
  repair(): void {
    this.#failing = undefined;
    this.#strike = undefined;
  }

  /** From now on it takes what it usually takes. */
  settle(): void {
    this.#settled = true;
  }

  /** The process that used it dies: of what it had asked for, some still takes effect, unless the power is gone with it. */
  crash(loss: DiskLoss): void {
    const pending = this.#pending;
    this.#pending = new Set();
    this.#heldBack = [];
    this.#strike = undefined;
    this.#stalled = false;
    if (loss === 'none') for (const effect of pending) if (this.#random.below(2) === 0) effect();
    this.#world.after(0, () => {
      this.memory.crash(loss);
      if (loss !== 'none') this.#tracker?.onPowerLoss();
      return false;
    });
  }

  /** Looks at what is there, or changes it, outside of all time. */
  async instantly<T>(work: (disk: MemoryDisk) => Promise<T>): Promise<T> {
    this.#instant = true;
    try {
      return await work(this.memory);
    } finally {
      this.#instant = false;
    }
  }

  #take({ kind }: DiskOperation): Promise<void> | void {
    if (this.#instant) return;
    this.#countDown(kind);
    return new Promise((resolve) => {
      const effect = changes.has(kind) ? () => this.#change(resolve) : resolve;
      this.#pending.add(effect);
      this.#world.after(this.#latencyUs(kind), () => {
        if (!this.#stalled) return this.#run(effect);
        this.#heldBack.push(effect);
        return false;
      });
    });
  }

  #change(effect: () => void): void {
    effect();
    const next = this.#strike;
    if (next === undefined || --next.left > 0) return;
    this.#strike = undefined;
    next.strike();
  }

  #countDown(kind: DiskOperation['kind']): void {
    const failing = this.#failing;
    if (failing?.kind !== kind) return;
    if (failing.left-- > 0) return;
    this.#failing = undefined;
    this.memory.failNext({ operation: kind, code: 'DISK_IO' });
  }

  /** @returns whether it had not been dropped by a crash */
  #run(effect: () => void): boolean {
    if (!this.#pending.delete(effect)) return false;
    effect();
    return true;
  }

  #latencyUs(kind: DiskOperation['kind']): number {
    const { operationUs, syncUs, slowSyncPercent } = this.#traits;
    const isSync = kind === 'sync' || kind === 'syncDirectory';
    const usualUs = isSync ? syncUs : operationUs;
    const slow =
      isSync && !this.#settled && this.#random.below(100) < slowSyncPercent ? 10 + this.#random.below(90) : 1;
    return (usualUs / 2 + this.#random.below(usualUs + 1)) * slow + (isSync ? this.syncDelayUs : 0);
  }

  #respond<T>(process: SimulatedProcess, operation: Promise<T>, onResponse: () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const wake = (callback: () => void): void => {
        process.wakeAfter(this.#random.below(50), 'input', () => {
          onResponse();
          callback();
        });
      };
      operation.then(
        (value) => wake(() => resolve(value)),
        (error) => wake(() => reject(error)),
      );
    });
  }
}

/** The calls of one process, and which of them the disk has not completed yet. */
class ProcessCalls {
  readonly activity = { reads: new CallTracker(), writes: new CallTracker() };
  readonly #respond: <T>(operation: Promise<T>, onResponse: () => void) => Promise<T>;

  constructor(respond: <T>(operation: Promise<T>, onResponse: () => void) => Promise<T>) {
    this.#respond = respond;
  }

  read<T>(name: string, path: string, operation: Promise<T>): Promise<T> {
    return this.#respond(operation, this.activity.reads.begin(name, path));
  }

  write<T>(name: string, path: string, operation: Promise<T>): Promise<T> {
    return this.#respond(operation, this.activity.writes.begin(name, path));
  }

  /** One that does not show whether the disk hangs. */
  other<T>(operation: Promise<T>): Promise<T> {
    return this.#respond(operation, () => {});
  }
}

function fileOf(calls: ProcessCalls, file: DiskFile, tracked: FileChanges): DiskFile {
  const { path } = file;
  return {
    path,
    read: (target, position) => calls.read('read', path, file.read(target, position)),
    write: (chunks, position, mayBlock) => calls.write('write', path, tracked.write(chunks, position, mayBlock)),
    sync: () => calls.write('sync', path, tracked.sync()),
    truncate: (sizeBytes) => calls.write('truncate', path, tracked.truncate(sizeBytes)),
    size: () => calls.read('size', path, file.size()),
    close: () => file.close(),
  };
}
