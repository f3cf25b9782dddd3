import { callSafely, defer, delay, isUint8Array, toError } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { closedError } from '../cluster/connections.ts';
import type { AnyCodec } from '../records/topics/codec.ts';
import type { Topic } from '../records/topics/topic.ts';
import { checkHandler } from '../support/options/check-handler.ts';
import { warn } from '../support/options/warn.ts';
import { retryBackoffMs } from '../support/retry-backoff.ts';
import { PartitionReading } from './read/partition-reading.ts';
import type { MissingPart, ReadLimits } from './read/read-options.ts';
import type { DecodedRecord, ReceivedRecord } from './read/received-record.ts';

export interface TableOptions extends Omit<ReadLimits, 'onMissing'> {
  /**
   * Receives codec errors together with their record, and fatal errors without a record. Default: errors are emitted as
   * process warnings, which Node.js prints.
   */
  readonly onError?: ((error: unknown, record?: ReceivedRecord<unknown, unknown>) => void) | undefined;
}

export interface TableChange<Key, Value> {
  readonly key: Key;
  /** Undefined if the key was deleted. */
  readonly value: Value | undefined;
  readonly previous: Value | undefined;
}

/** A binary key can also be given as a string. */
export type TableKey<Key> = Key extends Uint8Array ? Uint8Array | string : Key;

/**
 * The latest value of each key of a topic, in memory. Keys that are bytes or objects are compared by content. If the
 * topic can no longer be read, every access throws that error instead of returning outdated values.
 */
export interface Table<Key, Value> extends Iterable<[Key, Value]>, AsyncDisposable {
  readonly size: number;
  get(key: TableKey<Key>): Value | undefined;
  has(key: TableKey<Key>): boolean;
  keys(): IterableIterator<Key>;
  values(): IterableIterator<Value>;
  entries(): IterableIterator<[Key, Value]>;
  /** Calls the listener after each change. @returns a function that removes it */
  watch(listener: (change: TableChange<Key, Value>) => void): () => void;
  /** Stops following the topic. The table keeps its last contents. */
  close(): Promise<void>;
}

interface Origin {
  readonly partition: number;
  readonly timestamp: number;
}

interface Entry extends Origin {
  readonly key: unknown;
  readonly value: unknown;
  readonly offset: number;
}

/** Reads a topic from its beginning, and keeps the latest value of each key. */
export class TopicTable implements Table<unknown, unknown> {
  /** Resolves when the table no longer follows its topic. */
  readonly ended: Promise<void>;
  readonly #link: ClusterLink;
  readonly #options: TableOptions;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  #reading: PartitionReading;
  /** Collects the contents while the topic is read again. They replace `#entries` when they are complete. */
  #reloaded: Map<unknown, Entry> | undefined;
  /** The deleted keys, while the topic is being loaded. Another partition may still have an older value of them. */
  #deleted: Map<unknown, Origin> | undefined;
  readonly #entries = new Map<unknown, Entry>();
  readonly #listeners = new Set<(change: TableChange<unknown, unknown>) => void>();
  readonly #loaded = defer<void>();
  readonly #stop = new AbortController();
  #isLoaded = false;
  #failure: { readonly thrown: unknown } | undefined;

  constructor(link: ClusterLink, topic: Topic<AnyCodec, AnyCodec>, options: TableOptions) {
    this.#link = link;
    this.#options = options;
    this.#topic = topic;
    this.#reading = this.#createReading();
    this.ended = this.#follow();
  }

  /** Resolves when the table has the records that existed when it was opened. @throws ClientError */
  get loaded(): Promise<void> {
    return this.#loaded.promise;
  }

  get size(): number {
    return this.#current.size;
  }

  get(key: unknown): unknown {
    return this.#current.get(this.#lookupId(key))?.value;
  }

  has(key: unknown): boolean {
    return this.#current.has(this.#lookupId(key));
  }

  *keys(): IterableIterator<unknown> {
    for (const { key } of this.#current.values()) yield key;
  }

  *values(): IterableIterator<unknown> {
    for (const { value } of this.#current.values()) yield value;
  }

  *entries(): IterableIterator<[unknown, unknown]> {
    for (const { key, value } of this.#current.values()) yield [key, value];
  }

  [Symbol.iterator](): IterableIterator<[unknown, unknown]> {
    return this.entries();
  }

  watch(listener: (change: TableChange<unknown, unknown>) => void): () => void {
    checkHandler('the listener of watch', listener);
    const own = (change: TableChange<unknown, unknown>): void => listener(change);
    this.#listeners.add(own);
    return () => void this.#listeners.delete(own);
  }

  async close(): Promise<void> {
    this.#stop.abort();
    this.#reading.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #current(): ReadonlyMap<unknown, Entry> {
    if (this.#failure !== undefined) throw this.#failure.thrown;
    return this.#entries;
  }

  #lookupId(key: unknown): unknown {
    const id = idOf(key);
    return typeof key === 'string' && !this.#entries.has(id) ? idOf(Buffer.from(key)) : id;
  }

  #createReading(): PartitionReading {
    const { uncommitted, checkCrcs, maxAheadBytes, rack, signal } = this.#options;
    const onMissing = (missing: MissingPart): void => this.#onMissing(missing);
    const options = { uncommitted, checkCrcs, maxAheadBytes, rack, signal, onMissing };
    this.#deleted = new Map();
    return new PartitionReading(this.#link, this.#topic, options, () => {
      this.#deleted = undefined;
      this.#finishReload();
      this.#isLoaded = true;
      this.#loaded.resolve();
    });
  }

  async #follow(): Promise<void> {
    const { signal } = this.#options;
    const close = (): void => void this.close();
    signal?.addEventListener('abort', close, { once: true });
    try {
      for (let reading: PartitionReading | undefined; reading !== this.#reading; ) {
        reading = this.#reading;
        await this.#read(reading).finally(() => reading?.end());
      }
      this.#loaded.reject(signal?.aborted ? signal.reason : closedError());
    } catch (thrown) {
      this.#failure = { thrown };
      if (this.#isLoaded) this.#report(thrown);
      this.#loaded.reject(toError(thrown));
    } finally {
      signal?.removeEventListener('abort', close);
    }
  }

  async #read(reading: PartitionReading): Promise<void> {
    await reading.begin();
    for (;;) {
      const next = reading.next();
      const record = next instanceof Promise ? await next : next;
      if (record === undefined) return;
      if (record.encoded.key === null) continue;
      if ((record.errorOf('key') ?? record.errorOf('value'))?.retriable) await this.#decodeAgain(record);
      if (!this.#stop.signal.aborted) this.#apply(record);
    }
  }

  /** Skipping a record because its schema registry is down would leave the table wrong until the next restart. */
  async #decodeAgain(record: DecodedRecord): Promise<void> {
    const { signal } = this.#stop;
    for (let failures = 1; !signal.aborted; failures++) {
      const error = record.errorOf('key') ?? record.errorOf('value');
      if (!error?.retriable) return;
      this.#report(error, record);
      await delay(this.#link.ports.clock, retryBackoffMs({ retryDelayMs: 100 }, Math.min(failures, 7)), signal).catch(
        () => {},
      );
      await record.decode(this.#reading.limitCodec);
    }
  }

  #apply(record: DecodedRecord): void {
    const isTombstone = record.encoded.value === null;
    const error = record.errorOf('key') ?? (isTombstone ? undefined : record.errorOf('value'));
    if (error !== undefined) this.#report(error, record);
    if (record.errorOf('key') !== undefined) return;
    const key = detach(record.key);
    const id = idOf(key);
    if (this.#isSuperseded(id, record)) return;
    // An invalid value still replaces the previous one, which is outdated.
    const { partition, offset, timestamp } = record;
    const entry =
      isTombstone || error !== undefined
        ? undefined
        : { key, value: detach(record.value), partition, offset, timestamp };
    if (entry === undefined) this.#deleted?.set(id, { partition, timestamp });
    else this.#deleted?.delete(id);
    if (this.#reloaded === undefined) this.#set(key, entry, id);
    else if (entry === undefined) this.#reloaded.delete(id);
    else this.#reloaded.set(id, entry);
  }

  /** A key moves when partitions are added. Partitions are loaded in no particular order, so timestamps decide. */
  #isSuperseded(id: unknown, { partition, timestamp }: Origin): boolean {
    if (this.#deleted === undefined) return false;
    const known = (this.#reloaded ?? this.#entries).get(id) ?? this.#deleted.get(id);
    return known !== undefined && known.partition !== partition && known.timestamp > timestamp;
  }

  #set(key: unknown, entry: Entry | undefined, id: unknown = idOf(key)): void {
    const previous = this.#entries.get(id);
    if (entry !== undefined) this.#entries.set(id, entry);
    else if (!this.#entries.delete(id)) return;
    for (const listener of this.#listeners)
      callSafely('a listener of watch', () => listener({ key, value: entry?.value, previous: previous?.value }));
  }

  #onMissing(missing: MissingPart): void {
    if (missing.reason === 'deleted') this.#onDeleted(missing);
    else this.#onReplaced(missing);
  }

  /** The unread records may have replaced any earlier value. A table that is opened now would not have those either. */
  #onDeleted({ partition, to }: MissingPart): void {
    const isOutdated = (entry: Entry): boolean => entry.partition === partition && entry.offset < to;
    for (const [id, entry] of this.#reloaded ?? []) if (isOutdated(entry)) this.#reloaded?.delete(id);
    for (const entry of this.#entries.values()) if (isOutdated(entry)) this.#set(entry.key, undefined);
  }

  /** The topic was created again, or has lost its latest records. */
  #onReplaced({ partition, from }: MissingPart): void {
    // The lost records may have overwritten or deleted earlier values, which are the latest ones again.
    if (from > 0 || this.#reloaded !== undefined) {
      this.#reading.close();
      this.#reading = this.#createReading();
      this.#reloaded = new Map();
    }
    for (const entry of this.#entries.values())
      if (entry.partition === partition && entry.offset >= from) this.#set(entry.key, undefined);
  }

  #finishReload(): void {
    const reloaded = this.#reloaded;
    if (reloaded === undefined) return;
    this.#reloaded = undefined;
    for (const [id, { key }] of this.#entries) if (!reloaded.has(id)) this.#set(key, undefined);
    for (const [id, entry] of reloaded) {
      const known = this.#entries.get(id);
      if (known?.partition === entry.partition && known.offset === entry.offset) this.#entries.set(id, entry);
      else this.#set(entry.key, entry);
    }
  }

  #report(thrown: unknown, record?: DecodedRecord): void {
    const { onError } = this.#options;
    record?.markReported();
    if (onError === undefined) warn(thrown);
    else callSafely('onError', () => onError(thrown, record));
  }
}

/** Converts a key to a `Map` key that compares by content. Prefixes keep different types apart. */
function idOf(key: unknown): unknown {
  if (typeof key === 'string') return `s${key}`;
  if (isUint8Array(key)) return `b${Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1')}`;
  return typeof key === 'object' ? `o${JSON.stringify(key, canonical)}` : key;
}

function canonical(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return `${value}n`;
  // JSON would make all of them `{}`.
  if (value instanceof Map || value instanceof Set)
    return Array.from<unknown, string>(value, (entry) => JSON.stringify(entry, canonical)).sort();
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Copies raw bytes, because a view would keep its whole batch in memory. */
function detach(part: unknown): unknown {
  if (!Buffer.isBuffer(part)) return part;
  const copy = Buffer.allocUnsafeSlow(part.length);
  copy.set(part);
  return copy;
}
