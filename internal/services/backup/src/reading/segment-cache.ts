import { type ObjectStore, ObjectStoreError } from '@streambus/object-store';
import {
  type Clock,
  createLimiter,
  type Disk,
  DiskError,
  type Limiter,
  reportIfProgrammingError,
} from '@streambus/runtime';
import type { StoredSegment } from '../format/needed-segments.ts';
import { DamagedSegmentError, indexSegment, type SegmentIndex } from './segment-index.ts';

export interface SegmentCacheOptions {
  /** The cache directory. It is emptied before the first use. */
  readonly directory: string;
  readonly maxBytes: number;
}

export interface SegmentCacheDependencies {
  readonly store: Pick<ObjectStore, 'get'>;
  readonly disk: Disk;
  readonly clock: Clock;
  /** Whether a topic is known to have offsets without records. */
  readonly mayHaveGaps: (topicId: string) => boolean;
  /** Called with the bytes that were fetched from the store. */
  readonly onFetched: (bytes: number) => void;
}

/** A segment on the disk. */
export interface CachedSegment {
  readonly index: SegmentIndex;
  /** Reads from a position, up to the end of the segment. */
  read(position: number, sizeBytes: number): Promise<Uint8Array>;
}

interface Entry {
  readonly path: string;
  readonly index: SegmentIndex;
  /** The number of reads in progress. The file is not evicted while there are any. */
  users: number;
}

/** The limit on concurrent downloads, each of which holds a segment in memory. */
const maxFetches = 2;
/** A damaged segment is fetched again after this time: the damage may have happened in transit. */
const damagedForMs = 5_000;
/** A segment that the store has refused, for instance an archived one, is requested again after this time. */
const refusedForMs = 1_000;

/** An on-disk LRU cache of backup segments. */
export class SegmentCache {
  readonly #options: SegmentCacheOptions;
  readonly #dependencies: SegmentCacheDependencies;
  readonly #limited: Limiter = createLimiter(maxFetches);
  /** In least-recently-used order. */
  readonly #entries = new Map<string, Entry>();
  readonly #fetching = new Map<string, Promise<Entry>>();
  readonly #unreadable = new Map<string, { readonly error: Error; readonly untilMs: number }>();
  #prepared: Promise<void> | undefined;
  #fileCount = 0;

  constructor(options: SegmentCacheOptions, dependencies: SegmentCacheDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
  }

  /** Size of all files. */
  get sizeBytes(): number {
    let sum = 0;
    for (const { index } of this.#entries.values()) sum += index.sizeBytes;
    return sum;
  }

  /** Runs `work` on a segment, and downloads it first if necessary. @throws ObjectStoreError, DiskError, BackupError */
  async use<Result>(segment: StoredSegment, work: (cached: CachedSegment) => Promise<Result>): Promise<Result> {
    const cached = this.#entries.get(segment.key);
    const entry = cached ?? (await this.#fetch(segment));
    entry.users++;
    this.#entries.delete(segment.key);
    this.#entries.set(segment.key, entry);
    try {
      return await work({ index: entry.index, read: (position, sizeBytes) => this.#read(entry, position, sizeBytes) });
    } catch (thrown) {
      const isRemoved = thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND';
      // An operator has emptied the cache. A new download that is gone at once is an error, so this cannot loop.
      if (isRemoved && this.#entries.get(segment.key) === entry) this.#entries.delete(segment.key);
      if (!isRemoved || cached === undefined) throw thrown;
    } finally {
      entry.users--;
    }
    return this.use(segment, work);
  }

  /** Reads from the store without caching the bytes. */
  get(key: string, range?: Parameters<ObjectStore['get']>[1]): ReturnType<ObjectStore['get']> {
    const { store, clock } = this.#dependencies;
    const known = this.#recentError(key);
    if (known instanceof ObjectStoreError) return Promise.reject(known);
    return store.get(key, range).catch((error: unknown) => {
      if (error instanceof ObjectStoreError && (error.code === 'STORE_DENIED' || error.code === 'STORE_FAILED'))
        this.#unreadable.set(key, { error, untilMs: clock.monotonicMs() + refusedForMs });
      throw error;
    });
  }

  /** Whether an error concerns one segment, whose reads already fail fast. */
  isSegmentError(cause: Error): boolean {
    return [...this.#unreadable.values()].some(({ error }) => error === cause);
  }

  /** Prefetches a segment that will be read soon. */
  prepare(segment: StoredSegment): void {
    if (this.#entries.has(segment.key) || this.#fetching.size > 0) return;
    // A failed prefetch is retried by the read that needs the segment.
    this.#fetch(segment).catch(reportIfProgrammingError);
  }

  #recentError(key: string): Error | undefined {
    const nowMs = this.#dependencies.clock.monotonicMs();
    for (const [other, { untilMs }] of this.#unreadable) if (untilMs <= nowMs) this.#unreadable.delete(other);
    return this.#unreadable.get(key)?.error;
  }

  #fetch(segment: StoredSegment): Promise<Entry> {
    const { key } = segment;
    const error = this.#recentError(key);
    if (error !== undefined) return Promise.reject(error);
    const running = this.#fetching.get(key);
    if (running !== undefined) return running;
    const fetching = this.#limited(() => this.#load(segment)).finally(() => this.#fetching.delete(key));
    this.#fetching.set(key, fetching);
    return fetching;
  }

  async #load(segment: StoredSegment): Promise<Entry> {
    const { key, name } = segment;
    const { disk, clock, mayHaveGaps, onFetched } = this.#dependencies;
    // An earlier process may have left files.
    this.#prepared ??= disk.remove(this.#options.directory).catch((thrown: unknown) => {
      this.#prepared = undefined;
      throw thrown;
    });
    await this.#prepared;
    const { bytes } = await this.get(key);
    onFetched(bytes.length);
    const mayEndInGap = name.coversGaps !== true && mayHaveGaps(name.topicId);
    const index = await indexSegment(segment, bytes, clock, mayEndInGap).catch((error: unknown) => {
      if (error instanceof DamagedSegmentError)
        this.#unreadable.set(key, { error, untilMs: clock.monotonicMs() + damagedForMs });
      throw error;
    });
    await this.#evict(bytes.length);
    await disk.makeDirectory(this.#options.directory);
    const path = `${this.#options.directory}/${++this.#fileCount}`;
    const file = await disk.open(path, 'write');
    try {
      await file.write([bytes], 0);
    } catch (thrown) {
      await disk.remove(path).catch(() => {});
      throw thrown;
    } finally {
      await file.close();
    }
    const entry = { path, index, users: 0 };
    this.#entries.set(key, entry);
    return entry;
  }

  /** The most recently read segment is never evicted, since the new one may be its prefetched successor. */
  async #evict(neededBytes: number): Promise<void> {
    let freeBytes = this.#options.maxBytes - this.sizeBytes - neededBytes;
    for (const [key, { path, index, users }] of [...this.#entries].slice(0, -1)) {
      if (freeBytes >= 0) return;
      if (users > 0) continue;
      this.#entries.delete(key);
      freeBytes += index.sizeBytes;
      await this.#dependencies.disk.remove(path);
    }
  }

  async #read({ path, index }: Entry, position: number, sizeBytes: number): Promise<Uint8Array> {
    const target = new Uint8Array(Math.min(sizeBytes, index.sizeBytes - position));
    const file = await this.#dependencies.disk.open(path, 'read');
    try {
      return target.subarray(0, await file.read(target, position));
    } finally {
      await file.close();
    }
  }
}
