import { crc32 } from 'node:zlib';
import {
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskErrorCode,
  type DiskFile,
  type DiskLock,
  type DiskOpenMode,
} from '@streambus/runtime';

type Change = ((bytes: Uint8Array) => Uint8Array) & { readonly isWrite?: true };

/** Contents are replaced and never modified, so copies of the disk can share them. */
interface File {
  readonly kind: 'file';
  current: Uint8Array;
  synced: Uint8Array;
  unsynced: Change[];
}

interface Directory {
  readonly kind: 'directory';
  readonly current: Map<string, File | Directory>;
  synced: Map<string, File | Directory>;
  syncedAt: number;
}

/** Which names and which contents a power failure leaves. */
export type Survivors = Readonly<Record<'names' | 'contents', 'current' | 'synced'>>;

export interface DiskCall {
  /** For example `sync /logs/a/log-checkpoint.tmp`. */
  readonly label: string;
  readonly written: Uint8Array | undefined;
  /** Completes the call, or fails it. @returns whether it has changed or synced anything */
  complete(fault?: DiskErrorCode): boolean;
}

const noBytes = new Uint8Array(0);
const emptyDirectory = (): Directory => ({ kind: 'directory', current: new Map(), synced: new Map(), syncedAt: 0 });

/**
 * A disk whose calls complete when the test says so. Unlike the memory disk it can be copied, so one run of an operation
 * shows what a power failure leaves after each step. A sync covers only the changes from before its call.
 */
export class SteppedDisk implements Disk {
  /** Default: calls complete at once. */
  onCall: (call: DiskCall) => void = (call) => call.complete();
  openFiles = 0;
  readonly locks = new Set<string>();
  readonly #root: Directory;
  #effects = 0;

  constructor(root: Directory = emptyDirectory()) {
    this.#root = root;
  }

  /** The same files for the next process. What was unsynced still is. */
  afterKill(): SteppedDisk {
    const disk = new SteppedDisk(this.#root);
    disk.#effects = this.#effects;
    return disk;
  }

  afterPowerLoss(survivors: Survivors): SteppedDisk {
    return new SteppedDisk(copy(this.#root, survivors));
  }

  /** Equal for two power failures that leave the same files, apart from the ignored ones. */
  fingerprint(survivors: Survivors, ignored: RegExp, directory: Directory = this.#root): string {
    let text = '';
    for (const [name, node] of directory[survivors.names]) {
      if (node.kind === 'directory') text += `${name}(${this.fingerprint(survivors, ignored, node)})`;
      else if (!ignored.test(name)) text += `${name} ${checksumOf(node[survivors.contents])} `;
    }
    return text;
  }

  bytesOf(path: string): Uint8Array {
    const node = this.#find(path);
    if (node?.kind !== 'file') throw new Error(`${path} is not a file`);
    return node.current.slice();
  }

  /** Durably replaces or removes a file, as another program or a defect of the disk would. */
  put(path: string, bytes: Uint8Array | undefined): void {
    this.#setDurably(path, bytes && { kind: 'file', current: bytes, synced: bytes, unsynced: [] });
  }

  /** Durably removes a file or a directory. @returns a function that brings it back */
  hide(path: string): (disk: SteppedDisk) => void {
    const node = this.#find(path);
    this.#setDurably(path, undefined);
    return (disk) => disk.#setDurably(path, node);
  }

  open(path: string, mode: DiskOpenMode): Promise<DiskFile> {
    return this.#call(`${mode === 'read' || this.#find(path) ? 'open' : 'create'} ${path}`, () => {
      if (this.#find(path) === undefined) {
        if (mode !== 'read') this.#set(path, { kind: 'file', current: noBytes, synced: noBytes, unsynced: [] });
      } else if (mode === 'create') throw new DiskError('DISK_EXISTS', path);
      const file = this.#find(path);
      if (file?.kind !== 'file') throw new DiskError('DISK_NOT_FOUND', path);
      return this.#handle(file, path, mode);
    });
  }

  list(path: string): Promise<DiskEntry[]> {
    return this.#call(`list ${path}`, () =>
      Array.from(this.#directory(path).current, ([name, { kind }]) => ({ name, kind })).sort((one, other) =>
        one.name < other.name ? -1 : 1,
      ),
    );
  }

  stat(path: string): ReturnType<Disk['stat']> {
    return this.#call(`stat ${path}`, () => {
      const node = this.#find(path);
      return node && { kind: node.kind, sizeBytes: node.kind === 'file' ? node.current.length : 0 };
    });
  }

  makeDirectory(path: string): Promise<void> {
    return this.#call(`mkdir ${path}`, () => this.#set(path, this.#find(path) ?? emptyDirectory()));
  }

  rename(from: string, to: string): Promise<void> {
    return this.#call(`rename ${from} to ${to}`, () => {
      const node = this.#find(from);
      if (node === undefined) throw new DiskError('DISK_NOT_FOUND', from);
      this.#set(to, node);
      this.#set(from, undefined);
    });
  }

  remove(path: string): Promise<void> {
    return this.#call(`remove ${path}`, () => {
      if (this.#find(path) !== undefined) this.#set(path, undefined);
    });
  }

  syncDirectory(path: string): Promise<void> {
    const node = this.#find(path);
    const covered = { synced: new Map(node?.kind === 'directory' ? node.current : []), syncedAt: this.#effects };
    return this.#call(`sync ${path.replace(/\/?$/, '/')}`, () => {
      const directory = this.#directory(path);
      if (covered.syncedAt >= directory.syncedAt) Object.assign(directory, covered);
      this.#effects++;
    });
  }

  lock(path: string): Promise<DiskLock> {
    return this.#call(`lock ${path}`, () => {
      if (this.locks.has(path)) throw new DiskError('DISK_LOCKED', path);
      this.#set(path, { kind: 'file', current: noBytes, synced: noBytes, unsynced: [] });
      this.locks.add(path);
      let released: Promise<void> | undefined;
      const unlock = (): void => {
        this.locks.delete(path);
        this.#effects++;
      };
      return { release: () => (released ??= this.#call(`unlock ${path}`, unlock)) };
    });
  }

  freeBytes = async (): Promise<number> => 2 ** 40;
  bootId = async (): Promise<string> => 'stepped';
  deviceId = async (_path: string): Promise<string> => 'stepped';
  blockBytes = async (): Promise<number> => 256;

  #handle(file: File, path: string, mode: DiskOpenMode): DiskFile {
    let isOpen = true;
    this.openFiles++;
    const whileOpen =
      <T>(act: () => T) =>
      (): T => {
        if (!isOpen) throw new DiskError('DISK_CLOSED', path);
        return act();
      };
    const change = (apply: Change, isSynced = false): void => {
      if (mode === 'read') throw new DiskError('DISK_DENIED', path);
      const wasSynced = file.current === file.synced;
      file.current = apply(file.current);
      if (isSynced) file.synced = wasSynced ? file.current : apply(file.synced);
      else file.unsynced.push(apply);
      this.#effects++;
    };
    const readNow = (target: Uint8Array, position: number): number => {
      const bytes = file.current.subarray(position, position + target.length);
      target.set(bytes);
      return bytes.length;
    };
    return {
      path,
      isSendable: () => true,
      readNow,
      read: (target, position) =>
        this.#call(
          `read ${path}`,
          whileOpen(() => readNow(target, position)),
        ),
      size: () =>
        this.#call(
          `size ${path}`,
          whileOpen(() => file.current.length),
        ),
      truncate: (sizeBytes) =>
        this.#call(
          `truncate ${path} to ${sizeBytes}`,
          whileOpen(() => change((old) => resized(old, sizeBytes))),
        ),
      write: (chunks, position, mayBlock) => {
        const flags = `${mode === 'durable' ? ' O_DSYNC' : ''}${mayBlock ? ' (may block)' : ''}`;
        const bytes = Buffer.concat(chunks);
        const label = `write ${path} ${position}-${position + bytes.length}${flags}`;
        const act = whileOpen(() => change(writing(bytes, position), mode === 'durable'));
        return this.#call(label, act, () => change(writing(bytes.subarray(0, -1), position)), bytes);
      },
      sync: () => {
        const covered = [...file.unsynced];
        // As on Linux, no later sync repeats the writes that a failed one has covered.
        const forget = (): void => {
          file.unsynced = file.unsynced.filter((apply) => !(apply.isWrite && covered.includes(apply)));
        };
        const act = (): void => {
          for (const apply of covered) if (file.unsynced.includes(apply)) file.synced = apply(file.synced);
          file.unsynced = file.unsynced.filter((apply) => !covered.includes(apply));
          this.#effects++;
        };
        return this.#call(`sync ${path}`, whileOpen(act), forget);
      },
      close: () =>
        this.#call(`close ${path}`, () => {
          if (isOpen) this.openFiles--;
          isOpen = false;
        }),
    };
  }

  #call<T>(label: string, act: () => T, onFault?: () => void, written?: Uint8Array): Promise<T> {
    return new Promise((resolve, reject) => {
      const complete = (fault?: DiskErrorCode): boolean => {
        const before = this.#effects;
        try {
          if (fault === undefined) resolve(act());
          else {
            onFault?.();
            reject(
              new DiskError(fault, label, { retriable: fault === 'DISK_FULL' || fault === 'DISK_TOO_MANY_FILES' }),
            );
          }
        } catch (error) {
          reject(error);
        }
        return this.#effects > before;
      };
      this.onCall({ label, written, complete });
    });
  }

  #find(path: string): File | Directory | undefined {
    let node: File | Directory | undefined = this.#root;
    for (const name of path.split('/')) {
      if (name !== '') node = node?.kind === 'directory' ? node.current.get(name) : undefined;
    }
    return node;
  }

  #directory(path: string): Directory {
    const node = this.#find(path);
    if (node?.kind !== 'directory') throw new DiskError('DISK_NOT_FOUND', path);
    return node;
  }

  #set(path: string, node: File | Directory | undefined, which: Survivors['names'] = 'current'): void {
    const slash = path.lastIndexOf('/');
    const names = this.#directory(path.slice(0, slash))[which];
    if (node === undefined) names.delete(path.slice(slash + 1));
    else names.set(path.slice(slash + 1), node);
    this.#effects++;
  }

  #setDurably(path: string, node: File | Directory | undefined): void {
    this.#set(path, node);
    this.#set(path, node, 'synced');
  }
}

function copy(directory: Directory, survivors: Survivors): Directory {
  const current: Directory['current'] = new Map();
  for (const [name, node] of directory[survivors.names]) {
    if (node.kind === 'directory') current.set(name, copy(node, survivors));
    else {
      const bytes = node[survivors.contents];
      current.set(name, { kind: 'file', current: bytes, synced: bytes, unsynced: [] });
    }
  }
  return { kind: 'directory', current, synced: new Map(current), syncedAt: 0 };
}

function resized(old: Uint8Array, sizeBytes: number): Uint8Array {
  const bytes = new Uint8Array(sizeBytes);
  bytes.set(old.subarray(0, sizeBytes));
  return bytes;
}

function writing(bytes: Uint8Array, position: number): Change {
  const apply: Change = (old) => {
    const changed = resized(old, Math.max(old.length, position + bytes.length));
    changed.set(bytes, position);
    return changed;
  };
  return Object.assign(apply, { isWrite: true as const });
}

const checksums = new WeakMap<Uint8Array, number>();

function checksumOf(bytes: Uint8Array): number {
  const checksum = checksums.get(bytes) ?? crc32(bytes);
  checksums.set(bytes, checksum);
  return checksum;
}
