import { crc32 } from 'node:zlib';
import type { SeededRandom } from '@streambus/runtime/testing';
import { type ListedObject, type ObjectStore, ObjectStoreError, type WriteCondition } from 'streambus/internal';
import type { Trace } from '../../setup/trace.ts';
import type { SimulatedProcess } from '../../world/simulated-process.ts';

/** A way in which the store misbehaves at the moment. */
export interface StoreDefect {
  /**
   * - `away`: requests fail; half of the writes take effect nevertheless.
   * - `empty`: reads find nothing, and writes fail, as in a mount point that is read-only.
   * - `unmounted`: reads and writes go to another, empty directory.
   * - `stale`: reads miss what was written after {@link sinceUs}.
   */
  readonly kind: 'away' | 'empty' | 'unmounted' | 'stale' | 'slow' | 'partial' | 'flipping';
  /** The name of the process that it affects. Undefined: all. */
  readonly victim: string | undefined;
  readonly sinceUs: number;
}

interface StoredObject {
  readonly bytes: Uint8Array;
  readonly writtenUs: number;
}

type Bucket = Map<string, StoredObject>;

const slowMs = 2000;

/** The buckets of all locations, in virtual time. */
export class SimulatedStore {
  readonly defects = new Set<StoreDefect>();
  /** The names of processes whose requests have met a defect other than slowness. */
  readonly misled = new Set<string>();
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly #buckets = new Map<string, Bucket>();
  readonly #usualMs: number;

  constructor(random: SeededRandom, trace: Trace, usualMs: number) {
    this.random = random;
    this.trace = trace;
    this.#usualMs = usualMs;
  }

  /** A location as a process sees it. */
  open(process: SimulatedProcess, location: string): ObjectStore {
    return new OpenStore(this, process, location);
  }

  bucket(location: string): Bucket {
    const bucket = this.#buckets.get(location) ?? new Map();
    this.#buckets.set(location, bucket);
    return bucket;
  }

  /** Flips a bit of one object for good. @returns what was done */
  damage(location: string): string {
    const bucket = this.bucket(location);
    const [key, object] = [...bucket][this.random.below(Math.max(1, bucket.size))] ?? [];
    if (key === undefined || object === undefined) return 'nothing';
    bucket.set(key, { ...object, bytes: this.flipped(object.bytes) });
    return `a bit of ${key}`;
  }

  flipped(bytes: Uint8Array): Uint8Array {
    const copy = new Uint8Array(bytes);
    if (copy.length === 0) return copy;
    const at = this.random.below(copy.length);
    copy[at] = (copy[at] ?? 0) ^ (1 << this.random.below(8));
    return copy;
  }

  defectOf({ name }: SimulatedProcess, kind: StoreDefect['kind']): StoreDefect | undefined {
    const found = [...this.defects].find((defect) => defect.kind === kind && (defect.victim ?? name) === name);
    if (found !== undefined && kind !== 'slow') this.misled.add(name);
    return found;
  }

  /** The time for one half of a request. Listings take longest, and most others far less. */
  legUs(process: SimulatedProcess, isListing: boolean): number {
    const maxUs = (this.defectOf(process, 'slow') === undefined ? this.#usualMs : slowMs) * 500;
    return isListing || this.random.below(8) === 0 ? maxUs : this.random.below(maxUs / 4);
  }
}

class OpenStore implements ObjectStore {
  readonly location: string;
  readonly #store: SimulatedStore;
  readonly #process: SimulatedProcess;
  readonly #waiting = new Set<(error: Error) => void>();
  #isClosed = false;

  constructor(store: SimulatedStore, process: SimulatedProcess, location: string) {
    this.#store = store;
    this.#process = process;
    this.location = location;
  }

  get: ObjectStore['get'] = (key, range) =>
    this.#request(`get ${key}`, () => {
      const object = this.#visible().get(key);
      if (object === undefined) throw new ObjectStoreError('STORE_NOT_FOUND', `there is no object ${key}`);
      const bytes = object.bytes.slice(range?.from, range?.to);
      const isFlipped = this.#has('flipping') && this.#store.random.below(2) === 0;
      return { bytes: isFlipped ? this.#store.flipped(bytes) : bytes, sizeBytes: object.bytes.length };
    });

  stat: ObjectStore['stat'] = (key) =>
    this.#request(`stat ${key}`, () => {
      const object = this.#visible().get(key);
      return object && factsOf(object.bytes);
    });

  put: ObjectStore['put'] = (key, body, condition) => {
    const bytes = new Uint8Array(body);
    return this.#request(`put ${key}`, () => {
      const bucket = this.#writable();
      if (!isMet(condition, bucket.get(key))) {
        throw new ObjectStoreError('STORE_CONDITION_FAILED', `the condition for ${key} is not met`);
      }
      bucket.set(key, { bytes, writtenUs: this.#process.world.nowUs });
      return factsOf(bytes);
    });
  };

  async *list({ prefix = '', after = '', inFolders = false, pageSize = 1000 } = {}): ReturnType<ObjectStore['list']> {
    for (let last = after, isMore = true; isMore;) {
      const all = await this.#request(`list ${prefix}`, () => this.#listed(prefix, inFolders, last, last !== after));
      const page = all.slice(0, pageSize);
      isMore = all.length > pageSize;
      last = page.at(-1)?.key ?? last;
      const folders = page.filter(({ key }) => key.endsWith('/')).map(({ key }) => key);
      yield { objects: page.filter(({ key }) => !key.endsWith('/')), folders };
    }
  }

  remove: ObjectStore['remove'] = async (keys) => {
    if (keys.length === 0) return;
    await this.#request(`remove ${keys.join(' ')}`, () => {
      for (const key of keys) this.#writable().delete(key);
    });
  };

  startUpload: ObjectStore['startUpload'] = async (key) => {
    const parts: Uint8Array[] = [];
    return {
      addPart: async (body) => void parts.push(new Uint8Array(body)),
      complete: (condition) => this.put(key, Buffer.concat(parts), condition),
      abort: async () => {},
    };
  };

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const reject of this.#waiting) reject(unreachable('the store is closed'));
  }

  /** A directory is listed as a key that ends with a slash. */
  #listed(prefix: string, inDirectories: boolean, after: string, isLaterPage: boolean): readonly ListedObject[] {
    const isPartial = this.#has('partial');
    const sizes = new Map<string, number>();
    for (const [key, { bytes }] of this.#visible()) {
      if (!key.startsWith(prefix) || key <= after || (isPartial && this.#store.random.below(3) === 0)) continue;
      const end = inDirectories ? key.indexOf('/', prefix.length) : -1;
      sizes.set(end < 0 ? key : key.slice(0, end + 1), bytes.length);
    }
    if (isLaterPage) sizes.delete(after);
    return [...sizes.keys()].sort().map((key) => ({ key, sizeBytes: sizes.get(key) ?? 0 }));
  }

  #has(kind: StoreDefect['kind']): boolean {
    return this.#store.defectOf(this.#process, kind) !== undefined;
  }

  #writable(): Bucket {
    if (this.#has('unmounted')) return this.#store.bucket(`${this.location} on ${this.#process.name}`);
    if (this.#has('empty')) throw new ObjectStoreError('STORE_DENIED', `${this.location} is read-only`);
    return this.#store.bucket(this.location);
  }

  #visible(): Bucket {
    if (this.#has('unmounted')) return this.#writable();
    if (this.#has('empty')) return new Map();
    const bucket = this.#store.bucket(this.location);
    const stale = this.#store.defectOf(this.#process, 'stale');
    return stale === undefined ? bucket : new Map([...bucket].filter(([, { writtenUs }]) => writtenUs < stale.sinceUs));
  }

  /** A request takes effect between call and response, whatever becomes of the process. */
  #request<T>(what: string, effect: () => T): Promise<T> {
    if (this.#isClosed) return Promise.reject(unreachable('the store is closed'));
    const process = this.#process;
    const store = this.#store;
    const isListing = what.startsWith('list');
    return new Promise<T>((resolve, reject) => {
      this.#waiting.add(reject);
      process.world.after(store.legUs(process, isListing), () => {
        const result = this.#carryOut(effect);
        store.trace.line('store', () => `${process.name}: ${what}${'error' in result ? `: ${result.error.code}` : ''}`);
        process.wakeAfter(store.legUs(process, isListing), 'input', () => {
          this.#waiting.delete(reject);
          if ('error' in result) reject(result.error);
          else resolve(result.value);
        });
        return false;
      });
    });
  }

  #carryOut<T>(effect: () => T): { readonly value: T } | { readonly error: ObjectStoreError } {
    const lost = this.#has('away') ? { error: unreachable(`${this.location} does not respond`) } : undefined;
    if (lost !== undefined && this.#store.random.below(2) === 0) return lost;
    try {
      const value = effect();
      return lost ?? { value };
    } catch (thrown) {
      if (!(thrown instanceof ObjectStoreError)) throw thrown;
      return lost ?? { error: thrown };
    }
  }
}

function unreachable(message: string): ObjectStoreError {
  return new ObjectStoreError('STORE_UNREACHABLE', message, { retriable: true, outcome: 'unknown' });
}

function factsOf(bytes: Uint8Array): { readonly sizeBytes: number; readonly etag: string } {
  return { sizeBytes: bytes.length, etag: String(crc32(bytes)) };
}

function isMet(condition: WriteCondition | undefined, found: StoredObject | undefined): boolean {
  if (condition === undefined) return true;
  if ('ifAbsent' in condition) return found === undefined;
  return found !== undefined && factsOf(found.bytes).etag === condition.ifEtag;
}
