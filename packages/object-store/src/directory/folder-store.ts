import {
  type Clock,
  createLimiter,
  type Disk,
  DiskError,
  type DiskErrorCode,
  delay,
  makeDurableDirectory,
  parentDirectory,
  type Random,
  readWholeFile,
} from '@streambus/runtime';
import { checkKey } from '../store/check-key.ts';
import { ObjectStoreError, type ObjectStoreErrorCode } from '../store/errors.ts';
import { hashInTurns } from '../store/hash.ts';
import { pagesOf } from '../store/list-pages.ts';
import type {
  ListedObject,
  ListOptions,
  ListPage,
  ObjectContent,
  ObjectFacts,
  ObjectStore,
  Upload,
  WriteCondition,
} from '../store/object-store.ts';
import { conditionFailed, isMet, partsInMemory } from '../store/writes.ts';

const retryMs = 20;
const lockTimeoutMs = 10_000;

/** Marks the names of files that are not objects. In keys, this character is escaped. */
const ownMark = '~';

/** The lock that excludes other writers where the file system has no suitable atomic operation. */
const lockName: string = `writes${ownMark}`;

const plain = /[^\w.=+@,() -]/gu;

/** Longer than any write, and than any plausible clock skew. */
const leftoverAfterMs = 24 * 3_600_000;

/**
 * A call to a hard NFS mount blocks its thread until the server is back. The process has one pool of threads for all
 * files, so the store must leave most of them to other disks.
 */
const maxConcurrent = 8;

export interface FolderStoreDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Opens an existing directory as a store. Each object is a file that appears atomically, and is synced when
 * {@link ObjectStore.put} resolves. Several machines may share the directory through a network file system.
 *
 * A writer may be killed between the rename and the sync of the directory. Callers delete other copies of an object
 * that they have found, so a listing, a `stat`, a whole `get` and a failed condition sync the directory first.
 */
export function openFolderStore(directory: string, dependencies: FolderStoreDependencies): ObjectStore {
  return new DirectoryStore(directory.replace(/(?<=.)\/+$/, ''), dependencies);
}

class DirectoryStore implements ObjectStore {
  readonly location: string;
  readonly #directory: string;
  readonly #dependencies: FolderStoreDependencies;
  readonly #limited = createLimiter(maxConcurrent);
  /**
   * A subdirectory that has been seen. The store never removes subdirectories, so if this one disappears, the file
   * system is unmounted rather than empty.
   */
  #seenDirectory: string | undefined;
  /** The subdirectories whose names this process has synced. */
  readonly #durableDirectories = new Set<string>();

  constructor(directory: string, dependencies: FolderStoreDependencies) {
    this.#directory = directory;
    this.location = `file:${directory}`;
    this.#dependencies = dependencies;
  }

  get(key: string, range?: { readonly from: number; readonly to: number }): Promise<ObjectContent> {
    return this.#try('read', key, async () => {
      const file = await this.#dependencies.disk.open(this.#pathOf(key), 'read');
      try {
        const sizeBytes = await file.size();
        const from = Math.min(range?.from ?? 0, sizeBytes);
        const bytes = new Uint8Array(Math.max(0, Math.min(range?.to ?? sizeBytes, sizeBytes) - from));
        const length = await file.read(bytes, from);
        this.#noteDirectoryOf(key);
        if (range === undefined) await this.#syncFound(parentDirectory(this.#pathOf(key)));
        return { bytes: bytes.subarray(0, length), sizeBytes };
      } finally {
        await file.close();
      }
    });
  }

  stat(key: string): Promise<ObjectFacts | undefined> {
    return this.#try('read', key, async () => {
      const facts = await this.#stat(key);
      if (facts !== undefined) await this.#syncFound(parentDirectory(this.#pathOf(key)));
      return facts;
    });
  }

  put(key: string, body: Uint8Array, condition?: WriteCondition): Promise<ObjectFacts> {
    return this.#try('write', key, async () => {
      const { disk, clock, random } = this.#dependencies;
      const path = this.#pathOf(key);
      await this.#requireDirectory();
      const parent = parentDirectory(path);
      await this.#makeDirectory(parent);
      const temporary = unfinishedPath(path, clock.wallTimeMs(), random.bytes(8));
      let isPlaced = true;
      try {
        const file = await disk.open(temporary, 'create');
        try {
          await file.write([body], 0);
          await file.sync();
        } finally {
          await file.close();
        }
        if (condition === undefined) await disk.rename(temporary, path);
        else isPlaced = await this.#placeIf(condition, key, temporary);
      } catch (thrown) {
        await disk.remove(temporary).catch(() => {});
        throw thrown;
      }
      if (!isPlaced) await disk.remove(temporary).catch(() => {});
      await disk.syncDirectory(parent);
      if (!isPlaced) throw conditionFailed(key, this.location);
      this.#noteDirectoryOf(key);
      return this.#factsOf(body);
    });
  }

  async *list(options: ListOptions = {}): AsyncGenerator<ListPage, void, void> {
    const { prefix = '' } = options;
    const found: ListedObject[] = [];
    await this.#try('list', prefix, async () => {
      await this.#requireDirectory();
      await this.#collect(prefix.slice(0, prefix.lastIndexOf('/') + 1), options, found);
      // The walk skips whatever disappears, so check that the store itself still exists.
      await this.#requireDirectory();
    });
    yield* pagesOf(found, options);
  }

  async remove(keys: readonly string[]): Promise<void> {
    for (const key of keys) {
      await this.#try('remove', key, async () => {
        const { disk } = this.#dependencies;
        const path = this.#pathOf(key);
        if ((await disk.stat(path))?.kind === 'file') await disk.remove(path);
        else await this.#requireDirectory();
      });
    }
  }

  async startUpload(key: string): Promise<Upload> {
    checkKey(key);
    return partsInMemory((body, condition) => this.put(key, body, condition));
  }

  async close(): Promise<void> {}

  #pathOf(key: string): string {
    checkKey(key);
    return pathOf(this.#directory, key);
  }

  /** A directory that exists may be left by a process that was killed before it synced the name. */
  async #makeDirectory(path: string): Promise<void> {
    if (path.length <= this.#directory.length) return;
    const { disk } = this.#dependencies;
    const parent = parentDirectory(path);
    const isDurable = this.#durableDirectories.has(path);
    if (!isDurable) await this.#makeDirectory(parent);
    if (!(await makeDurableDirectory(disk, path)) && !isDurable) await disk.syncDirectory(parent);
    this.#durableDirectories.add(path);
  }

  /** Makes the objects that were found in a directory durable. A read-only, full or failing disk must stay readable. */
  async #syncFound(directory: string): Promise<void> {
    try {
      await this.#dependencies.disk.syncDirectory(directory);
    } catch (thrown) {
      if (!(thrown instanceof DiskError) || thrown.code === 'DISK_TOO_MANY_FILES') throw thrown;
    }
  }

  async #stat(key: string): Promise<ObjectFacts | undefined> {
    const path = this.#pathOf(key);
    const { disk } = this.#dependencies;
    if ((await disk.stat(path))?.kind === 'file') return this.#factsOf(await readWholeFile(disk, path));
    await this.#requireDirectory();
    return undefined;
  }

  /** @returns whether the condition was met */
  async #placeIf(condition: WriteCondition, key: string, temporary: string): Promise<boolean> {
    const { disk } = this.#dependencies;
    const path = this.#pathOf(key);
    if ('ifAbsent' in condition && disk.renameNew !== undefined) {
      try {
        if (await disk.renameNew(temporary, path)) return true;
      } catch (thrown) {
        if (thrown instanceof DiskError && thrown.code === 'DISK_EXISTS') return false;
        throw thrown;
      }
    }
    return withLock(`${this.#directory}/${lockName}`, this.#dependencies, async () => {
      const found = 'ifAbsent' in condition ? await disk.stat(path) : undefined;
      const isAllowed = 'ifAbsent' in condition ? found === undefined : isMet(condition, await this.#stat(key));
      if (isAllowed) await disk.rename(temporary, path);
      return isAllowed;
    });
  }

  async #collect(directory: string, options: ListOptions, found: ListedObject[]): Promise<void> {
    const { disk } = this.#dependencies;
    const { prefix = '', after = '', inFolders = false } = options;
    const path = directory === '' ? this.#directory : pathOf(this.#directory, directory.slice(0, -1));
    if ((await disk.stat(path))?.kind !== 'directory') return;
    let hasFound = false;
    for (const { name, kind } of await disk.list(path)) {
      const key = keyOf(name);
      if (key === undefined) {
        // The process may have read-only access.
        if (kind === 'file' && this.#isLeftover(name)) await disk.remove(`${path}/${name}`).catch(() => {});
        continue;
      }
      const whole = `${directory}${key}`;
      if (kind === 'directory') {
        const inner = `${whole}/`;
        const mayMatch = inner.startsWith(prefix) || prefix.startsWith(inner);
        const isAfter = inner > after || after.startsWith(inner);
        if (!mayMatch || !isAfter || (await this.#isSystemDirectory(whole))) continue;
        // A single object is enough to list the directory.
        if (inFolders && inner.length > prefix.length && inner.startsWith(prefix)) {
          if (await this.#hasObject(`${path}/${name}`)) found.push({ key: `${inner}0`, sizeBytes: 0 });
        } else await this.#collect(inner, options, found);
      } else if (kind === 'file' && whole.startsWith(prefix) && whole > after) {
        const sizeBytes = (await disk.stat(`${path}/${name}`))?.sizeBytes;
        if (sizeBytes !== undefined) found.push({ key: whole, sizeBytes });
        hasFound = true;
      }
    }
    if (hasFound) await this.#syncFound(path);
  }

  /** The root of an ext4 file system has `lost+found`, which only the superuser may read. */
  async #isSystemDirectory(key: string): Promise<boolean> {
    if (key !== 'lost+found') return false;
    return this.#dependencies.disk.list(this.#pathOf(key)).then(
      () => false,
      (thrown: unknown) => thrown instanceof DiskError && thrown.code === 'DISK_DENIED',
    );
  }

  /** Whether this is a temporary file left behind by a killed process. */
  #isLeftover(name: string): boolean {
    return (beganMs(name) ?? Number.POSITIVE_INFINITY) < this.#dependencies.clock.wallTimeMs() - leftoverAfterMs;
  }

  async #hasObject(path: string): Promise<boolean> {
    for (const { name, kind } of await this.#dependencies.disk.list(path)) {
      if (keyOf(name) === undefined) continue;
      if (kind === 'file' || (await this.#hasObject(`${path}/${name}`))) return true;
    }
    return false;
  }

  async #factsOf(bytes: Uint8Array): Promise<ObjectFacts> {
    return { sizeBytes: bytes.length, etag: await hashInTurns(bytes, this.#dependencies.clock) };
  }

  #noteDirectoryOf(key: string): void {
    if (key.includes('/')) this.#seenDirectory ??= pathOf(this.#directory, key.slice(0, key.indexOf('/')));
  }

  /** A missing file means a missing object only if the store's directory still exists. */
  async #requireDirectory(): Promise<void> {
    const { disk } = this.#dependencies;
    const seen = this.#seenDirectory;
    if (seen !== undefined && (await disk.stat(seen)) !== undefined) return;
    if ((await disk.stat(this.#directory))?.kind !== 'directory')
      throw new ObjectStoreError(
        'STORE_MISSING',
        `the directory ${this.#directory} does not exist; create or mount it`,
      );
    const entries = await disk.list(this.#directory);
    if (seen !== undefined && entries.length === 0) {
      const message = `the directory ${this.#directory} had objects and is empty now; mount it again, or restart if it was emptied on purpose`;
      throw new ObjectStoreError('STORE_MISSING', message);
    }
    const name = entries.find(({ kind }) => kind === 'directory')?.name;
    if (name !== undefined) this.#seenDirectory = `${this.#directory}/${name}`;
  }

  /** Runs one operation. `work` must not start another one, which could wait for its slot forever. */
  async #try<Result>(what: string, key: string, work: () => Promise<Result>): Promise<Result> {
    try {
      return await this.#limited(() =>
        work().catch(async (thrown: unknown) => {
          if (thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND') await this.#requireDirectory();
          throw thrown;
        }),
      );
    } catch (thrown) {
      if (!(thrown instanceof DiskError)) throw thrown;
      const { code, retriable, message } = thrown;
      const options = { retriable, cause: thrown };
      throw new ObjectStoreError(codes[code] ?? 'STORE_FAILED', `cannot ${what} ${nameOf(key)}: ${message}`, options);
    }
  }
}

const codes: Partial<Record<DiskErrorCode, ObjectStoreErrorCode>> = {
  DISK_NOT_FOUND: 'STORE_NOT_FOUND',
  DISK_FULL: 'STORE_FULL',
  DISK_DENIED: 'STORE_DENIED',
  DISK_TOO_MANY_FILES: 'STORE_BUSY',
};

/** The path for a key. Characters that some file systems forbid are percent-encoded. */
function pathOf(directory: string, key: string): string {
  const names = key.split('/').map((name) => name.replace(plain, (character) => encode(character)));
  return [directory, ...names].join('/');
}

/** The temporary name of a file while it is written. @param unique - 8 random bytes */
function unfinishedPath(path: string, nowMs: number, unique: Uint8Array): string {
  return `${path}.${nowMs}-${Buffer.from(unique).toString('hex')}${ownMark}`;
}

/** The creation time of a temporary file. Undefined for any other file, such as an editor's `dump.2026-03~`. */
function beganMs(name: string): number | undefined {
  const time = /\.(\d+)-[0-9a-f]{16}~$/.exec(name)?.[1];
  return time === undefined ? undefined : Number(time);
}

/** Decodes a file name to a key segment. Undefined if the file is not an object. */
function keyOf(name: string): string | undefined {
  if (name.includes(ownMark)) return undefined;
  try {
    return decodeURIComponent(name);
  } catch {
    return undefined;
  }
}

/** A key or prefix for messages. */
function nameOf(key: string): string {
  return key === '' ? 'all objects' : JSON.stringify(key);
}

function encode(character: string): string {
  return Array.from(Buffer.from(character), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}

/** Runs `work` under a lock that excludes other processes and other calls. The OS releases it if the process exits. */
async function withLock<Result>(
  path: string,
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
  work: () => Promise<Result>,
): Promise<Result> {
  const beganMs = clock.monotonicMs();
  for (;;) {
    try {
      const lock = await disk.lock(path);
      try {
        return await work();
      } finally {
        await lock.release();
      }
    } catch (thrown) {
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_LOCKED')) throw thrown;
      if (clock.monotonicMs() - beganMs > lockTimeoutMs) {
        const message = `another process has held the lock ${path} for ${lockTimeoutMs / 1000} s`;
        throw new ObjectStoreError('STORE_BUSY', message, { retriable: true, cause: thrown });
      }
    }
    await delay(clock, retryMs);
  }
}
