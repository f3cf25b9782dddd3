import { checkFields } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { assert, assertSafeCount } from '../base/assert.ts';
import {
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskErrorCode,
  type DiskFile,
  type DiskLock,
  type DiskOpenMode,
} from '../ports/disk.ts';
import { CallTracker } from '../ports/disk-calls.ts';
import { parentDirectory } from '../ports/paths.ts';
import type { Random } from '../ports/random.ts';
import type { Deferred } from '../tools/waiting.ts';
import { createDiskFaults, type DiskFault } from './disk-faults.ts';
import { type DiskLoss, type DiskOperation, type DiskOperationKind, diskOperationKinds } from './disk-operations.ts';
import { MemoryDirectory, type MemoryNode } from './memory-directory.ts';
import { MemoryFile } from './memory-file.ts';
import { isNtfs, isRefusedName, type MemoryFileSystem, renameRefusal, storedName } from './ntfs-rules.ts';
import { createSeededRandom } from './seeded-random.ts';

export interface MemoryDiskOptions {
  /** Determines what remains after a torn crash or a failed write. Default: seed 0. */
  readonly random?: Random;
  /** Total size of all files before `DISK_FULL`. Default 2^40. */
  readonly capacityBytes?: number;
  /** A file can grow to the next multiple of this size even on a full disk, as on ext4. Default: it cannot. */
  readonly blockBytes?: number | undefined;
  /** Directories that exist from the beginning and survive every crash. Default: only the root. */
  readonly directories?: readonly string[];
  /**
   * Called before each operation takes effect: a promise delays it, a rejection becomes its result. A test uses it to
   * simulate latency, or to crash between two operations.
   */
  readonly beforeOperation?: (operation: DiskOperation) => Promise<void> | void;
  /** Whether connections can send parts of files, as they can with a page cache. Default false. */
  readonly sendsFiles?: boolean;
  /**
   * Whether `crash('none')` makes everything durable. With false, a later power failure can still lose what the killed
   * process had not synced, as with a page cache. Default true.
   */
  readonly syncsOnKill?: boolean;
  /**
   * With `ntfs` the disk behaves as Node's file functions do on Windows. It ignores the case of names, and refuses with
   * `DISK_DENIED` reserved names, to replace an open file or a directory, and to move a directory that contains an
   * open file. It sends no files. Default `posix`.
   */
  readonly fileSystem?: MemoryFileSystem;
}

/**
 * An in-memory disk that simulates power failures: the content of a file survives up to its last sync, a name if
 * its directory was synced. A relative path starts at the root.
 */
export interface MemoryDisk extends Disk {
  /** Number of calls of each operation. */
  readonly operationCounts: Readonly<Record<DiskOperationKind, number>>;
  /** Total size of all files. */
  readonly usedBytes: number;
  /**
   * Simulates the end of the process and, unless `loss` is `none`, a power failure. Open files and outstanding
   * operations reject with `DISK_IO` and locks are released. What remains is durable. Default `unsynced`.
   */
  crash(loss?: DiskLoss): void;
  /**
   * Makes a later operation fail. A failed write leaves a part of its data; data covered by a failed sync never
   * becomes durable.
   */
  failNext(fault: DiskFault): void;
  /** Suspends all operations until the returned function is called, like a network disk that is unreachable. */
  hang(): () => void;
  /** Changes the capacity. Existing data stays. */
  setCapacity(capacityBytes: number): void;
}

const changes: ReadonlySet<DiskOperationKind> = new Set(['write', 'truncate', 'rename']);

function activityOf(kind: DiskOperationKind): 'reads' | 'writes' | 'syncs' {
  if (kind === 'sync' || kind === 'syncDirectory') return 'syncs';
  return changes.has(kind) ? 'writes' : 'reads';
}

/** Creates a {@link MemoryDisk}. */
export function createMemoryDisk(options: MemoryDiskOptions = {}): MemoryDisk {
  const [size, flag] = [is.optional(is.number()), is.optional(is.boolean)];
  checkFields('createMemoryDisk', options, {
    random: is.optional(is.random),
    capacityBytes: size,
    blockBytes: size,
    directories: is.optional(is.arrayOf(is.string)),
    beforeOperation: is.optional(is.function),
    sendsFiles: flag,
    syncsOnKill: flag,
    fileSystem: is.optional(is.oneOf('posix', 'ntfs')),
  });
  return new DiskOfMemory(options);
}

class DiskOfMemory implements MemoryDisk {
  readonly operationCounts = Object.fromEntries(diskOperationKinds.map((kind) => [kind, 0])) as Record<
    DiskOperationKind,
    number
  >;
  readonly #writes = new CallTracker();
  readonly activity = {
    reads: new CallTracker(),
    writes: this.#writes,
    syncs: new CallTracker(undefined, this.#writes),
  };
  readonly random: Random;
  readonly sendsFiles: boolean;
  readonly #blockBytes: number | undefined;
  readonly #isNtfs: boolean;
  readonly #syncsOnKill: boolean;
  readonly #root = new MemoryDirectory();
  readonly #faults = createDiskFaults();
  readonly #lockedPaths = new Set<string>();
  readonly #beforeOperation: MemoryDiskOptions['beforeOperation'];
  #capacityBytes = 0;
  #usedBytes = 0;
  /** Counts crashes: operations that started before a crash never complete after it. */
  #life = 0;
  #hanging: Deferred<void> | undefined;
  /** Counts power failures. */
  #boots = 0;

  constructor(options: MemoryDiskOptions) {
    this.random = options.random ?? createSeededRandom(0);
    this.#blockBytes = options.blockBytes;
    this.#isNtfs = isNtfs(options.fileSystem);
    this.sendsFiles = options.sendsFiles === true && !this.#isNtfs;
    this.#syncsOnKill = options.syncsOnKill ?? true;
    this.#beforeOperation = options.beforeOperation;
    this.setCapacity(options.capacityBytes ?? 2 ** 40);
    for (const path of options.directories ?? []) this.#makeDirectory(path, true);
  }

  get life(): number {
    return this.#life;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  setCapacity(capacityBytes: number): void {
    assertSafeCount(capacityBytes, 'capacityBytes');
    this.#capacityBytes = capacityBytes;
  }

  hang(): () => void {
    this.#hanging ??= Promise.withResolvers();
    const { resolve } = this.#hanging;
    return () => {
      this.#hanging = undefined;
      resolve();
    };
  }

  failNext(fault: DiskFault): void {
    this.#faults.add(fault);
  }

  crash(loss: DiskLoss = 'unsynced'): void {
    this.#life++;
    this.#hanging?.resolve();
    this.#hanging = undefined;
    if (loss !== 'none') this.#boots++;
    this.#lockedPaths.clear();
    if (loss === 'none' && !this.#syncsOnKill) this.#root.closeAll();
    else this.#root.crash(loss, this.random);
    this.#usedBytes = bytesUnder(this.#root);
  }

  open(path: string, mode: DiskOpenMode): Promise<DiskFile> {
    return this.perform('open', path, 0, () => {
      const file = this.#findOrCreate(path, mode);
      file.openCount++;
      return new FileOfMemory(this, file, path, mode);
    });
  }

  list(path: string): Promise<DiskEntry[]> {
    return this.perform('list', path, 0, () =>
      [...this.#directory('list', path).names]
        .map(([name, node]): DiskEntry => ({ name, kind: node.kind }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    );
  }

  stat(path: string): Promise<{ readonly kind: DiskEntry['kind']; readonly sizeBytes: number } | undefined> {
    return this.perform('stat', path, 0, () => {
      const node = this.#find(path);
      return node && { kind: node.kind, sizeBytes: node.kind === 'file' ? node.sizeBytes : 0 };
    });
  }

  makeDirectory(path: string): Promise<void> {
    return this.perform('makeDirectory', path, 0, () => this.#makeDirectory(path, false));
  }

  rename(from: string, to: string): Promise<void> {
    return this.perform('rename', from, 0, () => this.#rename(from, to));
  }

  renameNew(from: string, to: string): Promise<boolean> {
    return this.perform('rename', from, 0, () => {
      if (this.#find(to) !== undefined) throw refusal('DISK_EXISTS', `rename ${from} to ${to}`, 'it is there already');
      this.#rename(from, to);
      return true;
    });
  }

  remove(path: string): Promise<void> {
    return this.perform('remove', path, 0, () => this.#remove(path));
  }

  removeEmptyDirectory(path: string): Promise<void> {
    return this.perform('remove', path, 0, () => {
      if (this.#directory('remove', path).names.size > 0) throw refusal('DISK_IO', `remove ${path}`, 'it is not empty');
      this.#remove(path);
    });
  }

  #remove(path: string): void {
    const node = this.#find(path);
    if (node === undefined) return;
    if (node === this.#root) throw refusal('DISK_DENIED', `remove ${path}`, 'the root stays');
    const directory = this.#directory('remove', parentDirectory(normalize(path)));
    directory.change(new Map([[this.#nameIn(directory, baseName(path)), undefined]]));
    this.#unlink(node);
  }

  async syncDirectory(path: string): Promise<void> {
    let mark = Number.POSITIVE_INFINITY;
    const directory = this.#find(path);
    if (directory?.kind === 'directory') mark = directory.mark();
    await this.perform('syncDirectory', path, 0, () => this.#directory('sync', path).sync(mark));
  }

  lock(path: string): Promise<DiskLock> {
    return this.perform('lock', path, 0, () => {
      const key = normalize(path);
      if (this.#lockedPaths.has(key)) {
        throw refusal('DISK_LOCKED', `lock ${path}`, 'the process of this memory disk holds it');
      }
      this.#findOrCreate(path, 'write');
      this.#lockedPaths.add(key);
      const life = this.#life;
      let released: Promise<void> | undefined;
      return {
        release: () => {
          released ??= this.#releaseLock(key, life);
          return released;
        },
      };
    });
  }

  freeBytes(path: string): Promise<number> {
    return this.perform('freeBytes', path, 0, () => {
      if (this.#find(path) === undefined) {
        throw refusal('DISK_NOT_FOUND', `read the free space of ${path}`, 'no such file or directory');
      }
      return this.#freeBytes();
    });
  }

  async deviceId(): Promise<string> {
    return 'memory';
  }

  async blockBytes(): Promise<number | undefined> {
    return this.#blockBytes;
  }

  bootId(): Promise<string | undefined> {
    return this.perform('bootId', '', 0, () => `memory, boot ${this.#boots}`);
  }

  /**
   * Runs one operation: counted, delayed, failed if requested, and only if its process still runs.
   *
   * @param onFault - the effect of a failed operation
   */
  async perform<T>(
    kind: DiskOperationKind,
    path: string,
    lengthBytes: number,
    act: () => T,
    onFault?: () => void,
  ): Promise<T> {
    const life = this.#life;
    this.operationCounts[kind]++;
    const end = kind === 'remove' ? undefined : this.activity[activityOf(kind)].begin(kind, path);
    try {
      if (this.#hanging !== undefined) await this.#hanging.promise;
      await this.#beforeOperation?.({ kind, path, lengthBytes });
    } finally {
      end?.();
    }
    this.assertAlive(life, kind, path);
    const fault = this.#faults.take(kind, path);
    if (fault !== undefined) {
      onFault?.();
      throw fault;
    }
    return act();
  }

  assertAlive(life: number, kind: DiskOperationKind, path: string): void {
    if (life === this.#life) return;
    throw new DiskError('DISK_IO', `${kind} ${path}: the machine crashed meanwhile`, { outcome: 'unknown' });
  }

  /** Changes the size or content of a file within the capacity. */
  grow(file: MemoryFile, sizeAfter: number, act: () => void): void {
    const before = file.sizeBytes;
    if (sizeAfter > this.sizeLimit(file)) {
      throw new DiskError('DISK_FULL', `only ${this.#freeBytes()} of ${this.#capacityBytes} bytes are free`, {
        outcome: 'unknown',
        retriable: true,
      });
    }
    act();
    this.#usedBytes += file.sizeBytes - before;
  }

  /** The size that a file can reach before the disk is full. */
  sizeLimit(file: MemoryFile): number {
    const blockBytes = this.#blockBytes ?? 1;
    return Math.ceil((file.sizeBytes + this.#freeBytes()) / blockBytes) * blockBytes;
  }

  closed(file: MemoryFile): void {
    file.openCount--;
    this.#forgetIfGone(file);
  }

  #freeBytes(): number {
    return Math.max(0, this.#capacityBytes - this.#usedBytes);
  }

  async #releaseLock(key: string, life: number): Promise<void> {
    if (life !== this.#life) return;
    await this.remove(key);
    this.#lockedPaths.delete(key);
  }

  #rename(from: string, to: string): void {
    const node = this.#find(from);
    if (node === undefined) throw refusal('DISK_NOT_FOUND', `rename ${from} to ${to}`, 'no such file or directory');
    const replaced = this.#find(to);
    if (replaced === node) return;
    const refused = this.#isNtfs ? renameRefusal(node, replaced) : undefined;
    if (refused !== undefined) throw refusal('DISK_DENIED', `rename ${from} to ${to}`, refused);
    this.#assertReplaceable(node, replaced, from, to);
    const source = this.#directory('rename', parentDirectory(normalize(from)));
    const target = this.#directory('rename', parentDirectory(normalize(to)));
    const removed = [this.#nameIn(source, baseName(from)), undefined] as const;
    const added = [this.#nameIn(target, this.#newName(baseName(to))), node] as const;
    if (source === target) {
      source.change(new Map<string, MemoryNode | undefined>([removed, added]));
    } else {
      source.change(new Map([removed]));
      target.change(new Map([added]));
    }
    this.#unlink(replaced);
  }

  #find(path: string): MemoryNode | undefined {
    let node: MemoryNode | undefined = this.#root;
    for (const part of partsOf(path)) {
      if (node?.kind !== 'directory') return undefined;
      node = node.names.get(this.#nameIn(node, part));
    }
    return node;
  }

  #nameIn(directory: MemoryDirectory, name: string): string {
    return this.#isNtfs ? storedName(directory, name) : name;
  }

  #newName(name: string): string {
    if (this.#isNtfs && isRefusedName(name)) throw refusal('DISK_DENIED', `create ${name}`, 'Windows refuses the name');
    return name;
  }

  #directory(operation: string, path: string): MemoryDirectory {
    const node = this.#find(path);
    if (node?.kind !== 'directory') throw refusal('DISK_NOT_FOUND', `${operation} ${path}`, 'no such directory');
    return node;
  }

  #findOrCreate(path: string, mode: DiskOpenMode): MemoryFile {
    const node = this.#find(path);
    if (node !== undefined && (mode === 'create' || mode === 'secret'))
      throw refusal('DISK_EXISTS', `open ${path}`, 'it is there already');
    if (node?.kind === 'directory') throw refusal('DISK_IO', `open ${path}`, 'it is a directory');
    if (node !== undefined) return node;
    if (mode === 'read') throw refusal('DISK_NOT_FOUND', `open ${path}`, 'no such file');
    const file = new MemoryFile();
    this.#directory('open', parentDirectory(normalize(path))).change(new Map([[this.#newName(baseName(path)), file]]));
    return file;
  }

  #makeDirectory(path: string, durable: boolean): void {
    let directory = this.#root;
    for (const part of partsOf(path)) {
      let next = directory.names.get(this.#nameIn(directory, part));
      if (next === undefined) {
        next = new MemoryDirectory();
        directory.change(new Map([[this.#newName(part), next]]));
        if (durable) directory.sync(directory.mark());
      }
      if (next.kind === 'file') throw refusal('DISK_EXISTS', `create the directory ${path}`, `${part} is a file`);
      directory = next;
    }
  }

  #assertReplaceable(node: MemoryNode, replaced: MemoryNode | undefined, from: string, to: string): void {
    const what = `rename ${from} to ${to}`;
    if (`${normalize(to)}/`.startsWith(`${normalize(from)}/`)) {
      throw refusal('DISK_IO', what, 'a directory cannot be moved into itself');
    }
    if (replaced === undefined) return;
    if (replaced.kind === 'directory' && node.kind === 'file')
      throw refusal('DISK_IO', what, 'the target is a directory');
    if (replaced.kind === 'file' && node.kind === 'directory') {
      throw refusal('DISK_NOT_FOUND', what, 'the target is a file, the source a directory');
    }
    if (replaced.kind === 'directory' && replaced.names.size > 0) {
      throw refusal('DISK_IO', what, 'the target directory is not empty');
    }
  }

  #unlink(node: MemoryNode | undefined): void {
    if (node?.kind === 'directory') {
      for (const child of node.names.values()) this.#unlink(child);
    } else if (node?.kind === 'file') {
      node.linked = false;
      this.#forgetIfGone(node);
    }
  }

  /** A file without a name keeps its data until the last handle is closed. */
  #forgetIfGone(file: MemoryFile): void {
    if (!file.linked && file.openCount === 0) this.#usedBytes -= file.sizeBytes;
  }
}

class FileOfMemory implements DiskFile {
  readonly path: string;
  readonly #disk: DiskOfMemory;
  readonly #file: MemoryFile;
  readonly #life: number;
  readonly #mode: DiskOpenMode;
  #closed = false;

  constructor(disk: DiskOfMemory, file: MemoryFile, path: string, mode: DiskOpenMode) {
    this.#disk = disk;
    this.#file = file;
    this.#life = disk.life;
    this.#mode = mode;
    this.path = path;
  }

  read(target: Uint8Array, position: number): Promise<number> {
    return this.#perform('read', target.length, () => this.#file.read(target, position));
  }

  isSendable(position: number, sizeBytes: number): boolean | undefined {
    if (!this.#disk.sendsFiles || this.#closed || this.#life !== this.#disk.life) return undefined;
    return position + sizeBytes <= this.#file.sizeBytes;
  }

  readNow(target: Uint8Array, position: number): number {
    return this.#closed || this.#life !== this.#disk.life ? 0 : this.#file.read(target, position);
  }

  async write(chunks: readonly Uint8Array[], position: number): Promise<void> {
    assertSafeCount(position, 'position');
    const lengthBytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    const isSynced = this.#mode === 'durable';
    const mark = (): number => (isSynced ? this.#file.mark() : 0);
    const { from, to } = await this.#perform(
      'write',
      lengthBytes,
      () => {
        this.#assertWritable('write');
        const from = mark();
        const fitting = Math.min(lengthBytes, this.#disk.sizeLimit(this.#file) - position);
        this.#put(chunks, position, fitting);
        if (fitting < lengthBytes) this.#disk.grow(this.#file, position + lengthBytes, () => {});
        return { from, to: mark() };
      },
      () => this.#put(chunks, position, this.#disk.random.below(lengthBytes + 1)),
    );
    // A separate operation even if a system combines both in one call, so that either may fail, or the power in
    // between.
    if (isSynced) await this.#sync(to, from);
  }

  sync(): Promise<void> {
    return this.#sync(this.#file.mark(), 0);
  }

  #sync(mark: number, fromMark: number): Promise<void> {
    return this.#perform(
      'sync',
      0,
      () => this.#file.sync(mark, fromMark),
      () => this.#file.failSync(mark, fromMark),
    );
  }

  truncate(sizeBytes: number): Promise<void> {
    assertSafeCount(sizeBytes, 'sizeBytes');
    return this.#perform('truncate', 0, () => {
      this.#assertWritable('truncate');
      this.#disk.grow(this.#file, sizeBytes, () => this.#file.truncate(sizeBytes));
    });
  }

  size(): Promise<number> {
    return this.#perform('size', 0, () => this.#file.sizeBytes);
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    if (this.#life === this.#disk.life) this.#disk.closed(this.#file);
  }

  async #perform<T>(kind: DiskOperationKind, lengthBytes: number, act: () => T, onFault?: () => void): Promise<T> {
    if (this.#closed) throw refusal('DISK_CLOSED', `${kind} ${this.path}`, 'the file is closed');
    this.#disk.assertAlive(this.#life, kind, this.path);
    return this.#disk.perform(kind, this.path, lengthBytes, act, onFault);
  }

  #put(chunks: readonly Uint8Array[], position: number, lengthBytes: number): void {
    const fitting = headOf(chunks, lengthBytes);
    if (lengthBytes === 0) return;
    const sizeBytes = Math.max(this.#file.sizeBytes, position + lengthBytes);
    this.#disk.grow(this.#file, sizeBytes, () => this.#file.write(fitting, position));
  }

  #assertWritable(operation: string): void {
    if (this.#mode === 'read')
      throw refusal('DISK_DENIED', `${operation} ${this.path}`, 'the file is open for reading only');
  }
}

function headOf(chunks: readonly Uint8Array[], lengthBytes: number): Uint8Array[] {
  let left = lengthBytes;
  return chunks.map((chunk) => {
    const part = chunk.subarray(0, left);
    left -= part.length;
    return part;
  });
}

function refusal(code: DiskErrorCode, what: string, why: string): DiskError {
  return new DiskError(code, `${what}: ${why}`);
}

function partsOf(path: string): string[] {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  assert(!parts.includes('..'), () => `path is ${path}; a memory disk knows no ".."`);
  return parts;
}

function normalize(path: string): string {
  return `/${partsOf(path).join('/')}`;
}

function baseName(path: string): string {
  return partsOf(path).at(-1) ?? '';
}

function bytesUnder(directory: MemoryDirectory): number {
  let sum = 0;
  for (const node of directory.names.values()) sum += node.kind === 'file' ? node.sizeBytes : bytesUnder(node);
  return sum;
}
