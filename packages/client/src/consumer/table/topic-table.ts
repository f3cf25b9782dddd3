import { isDeepStrictEqual } from 'node:util';
import { partitionOfKey } from '@streambus/kafka';
import { callSafely, defineOptions, delay, is, isRefused, toError, warnOnce, withDeadline } from '@streambus/runtime';
import * as z from 'zod/mini';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { closedError } from '../../cluster/connections.ts';
import type { Content, OutgoingRecord } from '../../records/outgoing-record.ts';
import type { AnyCodec } from '../../records/topics/codec.ts';
import { bytes, raw, text } from '../../records/topics/codecs.ts';
import type { Topic } from '../../records/topics/topic.ts';
import { ClientError, invalid } from '../../support/errors/client-error.ts';
import { maxTimerMs } from '../../support/max-timer.ts';
import { checkHandler } from '../../support/options/check-handler.ts';
import { check, milliseconds, optional } from '../../support/options/schemas.ts';
import { reportAbort, warnOrRefuse } from '../../support/options/strict.ts';
import { warnAndLog } from '../../support/options/warn.ts';
import { retryBackoffMs } from '../../support/retry-backoff.ts';
import { PartitionReading } from '../read/partition-reading.ts';
import type { MissingPart } from '../read/read-options.ts';
import type { DecodedRecord } from '../read/received-record.ts';
import { warnOfDivergence } from './divergence-warnings.ts';
import { idOf } from './key-id.ts';
import type { LiveTable, TableChange, TableOptions, TableStatus, TableWaitOptions } from './table.ts';
import { TableAge } from './table-age.ts';
import { TableContents, type Version } from './table-contents.ts';
import { assumedRetention, readRetention, type TableRetention } from './table-retention.ts';

/** A failover takes less time than this. */
const defaultMaxAgeMs = 30_000;
/** A deleted key is remembered this much longer, because a follower or a broker with stale metadata can hide records. */
const deletedKeyMs = 60_000;
/** Each attempt has already retried for the client's `timeoutMs`, which may be short. */
const reloadDelayMs = 1000;
/** These codecs decode a key to something that can be sent as it is. */
const plainCodecs: readonly AnyCodec[] = [raw, text, bytes];

const waitSchema = () =>
  z.strictObject({ timeoutMs: optional<number>(milliseconds(1, Infinity)), signal: optional<AbortSignal>(is.signal) });
const waitReaders = {
  catchUp: defineOptions<TableWaitOptions>('catchUp', waitSchema, invalid),
  delete: defineOptions<TableWaitOptions>('delete', waitSchema, invalid),
};

type Send = (topic: Topic, record: OutgoingRecord) => Promise<unknown>;

/** Reads a topic from its beginning, and keeps the latest value of each key. */
export class TopicTable implements LiveTable<unknown, unknown> {
  /** Resolves when the table no longer follows its topic. */
  readonly ended: Promise<void>;
  readonly #link: ClusterLink;
  readonly #options: TableOptions;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  readonly #send: Send;
  readonly #age: TableAge;
  #reading: PartitionReading;
  #contents: TableContents;
  /** Collects the contents while the topic is read again. They replace `#contents` when they are complete. */
  #reloaded: TableContents | undefined;
  /** Why the last attempt to read the topic again has failed, until one succeeds. */
  #reloadError: ClientError | undefined;
  #retention = assumedRetention;
  readonly #listeners = new Set<(change: TableChange<unknown, unknown>) => void>();
  readonly #loaded = Promise.withResolvers<void>();
  readonly #stop = new AbortController();
  #isLoaded = false;
  /** Set when the option `signal` has closed the table. */
  #abortError: ClientError | undefined;
  #failure: { readonly thrown: unknown } | undefined;

  constructor(link: ClusterLink, topic: Topic<AnyCodec, AnyCodec>, options: TableOptions, send: Send) {
    this.#link = link;
    this.#options = options;
    this.#topic = topic;
    this.#send = send;
    this.#contents = new TableContents(warnOfDivergence(topic.name));
    this.#age = new TableAge(link.ports.clock, options.maxAgeMs ?? defaultMaxAgeMs, {
      completeAtMs: () => this.#reading.completeAtMs,
      probe: () => this.#reading.probe(),
      onCheck: (completeAtMs) => this.#contents.forgetDeleted(completeAtMs - deletedKeyMs),
      onOutdated: (ageMs) => this.#reportAge(ageMs),
      tombstoneMs: () => this.#retention.tombstoneMs,
      reload: () => this.#reload(),
    });
    this.#reading = this.#createReading();
    this.ended = this.#follow();
  }

  /** Resolves when the table has the records that existed when it was opened. @throws ClientError */
  async load(): Promise<void> {
    await this.#loaded.promise;
    const checked = this.#checkRetention();
    // A warning is not worth another round trip before the table can be used.
    const { allowUncompacted = !isRefused('SB_TABLE_NOT_COMPACTED', this.#link.settings.strict) } = this.#options;
    if (!allowUncompacted) await checked.catch((thrown) => this.close().then(() => Promise.reject(thrown)));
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

  status(): TableStatus {
    const ageMs = Math.round(this.#age.update());
    const isOpen = !this.#stop.signal.aborted && this.#failure === undefined;
    return { isHealthy: isOpen && ageMs <= this.#age.maxAgeMs, ageMs, lastError: this.#lastError };
  }

  catchUp(options?: TableWaitOptions): Promise<void> {
    return this.#within('catchUp', options, (signal) => this.#age.catchUp(signal));
  }

  async delete(key: unknown, options?: TableWaitOptions): Promise<void> {
    check('the key of delete', key, [(value) => value !== undefined && value !== null, 'a key of the table']);
    const ids = typeof key === 'string' ? [idOf(key), idOf(Buffer.from(key))] : [idOf(key)];
    await this.#within('delete', options, async (signal) => {
      await this.#age.catchUp(signal);
      const versions = ids.flatMap((id) => this.#contents.versionsOf(id)).filter(({ type }) => type !== 'tombstone');
      if (versions.length === 0) return;
      const remove = ({ encodedKey, key: decoded, partition }: Version): Promise<unknown> =>
        this.#send(
          { name: this.#topic.name, key: raw, value: raw },
          { key: encodedKey ?? (decoded as Content), value: null, partition },
        );
      await Promise.all(versions.map(remove));
      await this.#age.catchUp(signal);
    });
  }

  async close(): Promise<void> {
    this.#age.end(closedError());
    this.#stop.abort();
    this.#reading.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #current(): ReadonlyMap<unknown, Version> {
    if (this.#failure !== undefined) throw this.#failure.thrown;
    if (this.#abortError !== undefined) this.#reportAborted(this.#abortError);
    return this.#contents.values;
  }

  /** A timeout was probably meant for loading only. After a shutdown signal, running handlers still need the values. */
  #reportAborted(error: ClientError): void {
    reportAbort(this.#link.settings, this.#options.signal, error, 'SB_TABLE_ABORTED');
  }

  get #lastError(): unknown {
    return this.#failure?.thrown ?? this.#abortError ?? this.#retryError;
  }

  get #retryError(): Error | undefined {
    return this.#reading.retryError ?? this.#reloadError;
  }

  /** Explains why the table is behind. */
  get #obstacle(): string {
    return this.#retryError?.message ?? 'a broker does not respond, a transaction is open, or reading is too slow';
  }

  async #within(
    method: keyof typeof waitReaders,
    options: TableWaitOptions | undefined,
    work: (signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    const { timeoutMs = this.#link.settings.timeoutMs, signal } = waitReaders[method](options);
    signal?.throwIfAborted();
    const timeoutError = (): ClientError =>
      new ClientError(
        'CLIENT_TIMEOUT',
        `${method} of the table ${this.#topic.name} has not finished within ${timeoutMs} ms: ${this.#obstacle}`,
        { cause: this.#lastError, retriable: true, outcome: method === 'delete' ? 'unknown' : 'rejected' },
      );
    const ended = new AbortController();
    const deadline = {
      clock: this.#link.ports.clock,
      timeoutMs: Math.min(timeoutMs, maxTimerMs),
      timeoutError,
      signal,
    };
    await withDeadline(work(ended.signal), deadline).finally(() => ended.abort());
  }

  #lookupId(key: unknown): unknown {
    const id = idOf(key);
    return typeof key === 'string' && !this.#contents.values.has(id) ? idOf(Buffer.from(key)) : id;
  }

  #createReading(): PartitionReading {
    const { uncommitted, checkCrcs, maxAheadBytes, rack, signal } = this.#options;
    const onMissing = (missing: MissingPart): void => this.#onMissing(missing);
    const options = { uncommitted, checkCrcs, maxAheadBytes, rack, signal, onMissing };
    return new PartitionReading(this.#link, this.#topic, options, {
      onCaughtUp: () => {
        this.#finishReload();
        this.#isLoaded = true;
        this.#age.onLoaded();
        this.#loaded.resolve();
      },
      onProgress: () => this.#age.onProgress(),
    });
  }

  async #follow(): Promise<void> {
    const { signal } = this.#options;
    const close = (): void => {
      const message = `the table ${this.#topic.name} was closed by its signal, and no longer follows its topic`;
      this.#abortError = new ClientError('CLIENT_CLOSED', message, { cause: signal?.reason });
      this.#age.end(this.#abortError);
      void this.close();
    };
    signal?.addEventListener('abort', close, { once: true });
    try {
      for (let reading: PartitionReading | undefined; reading !== this.#reading;) {
        reading = this.#reading;
        await this.#read(reading)
          .finally(() => reading?.end())
          .catch((thrown) => this.#retryReload(thrown));
      }
      this.#loaded.reject(signal?.aborted ? signal.reason : closedError());
    } catch (thrown) {
      this.#failure = { thrown };
      this.#age.end(toError(thrown));
      if (this.#isLoaded) this.#report(thrown);
      this.#loaded.reject(toError(thrown));
    } finally {
      this.#age.end(closedError());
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

  /** Only the first load has a caller that can handle a timeout. A later one must outlast the outage. */
  async #retryReload(thrown: unknown): Promise<void> {
    const isReloading = this.#isLoaded && this.#reloaded !== undefined;
    if (!isReloading || !(thrown instanceof ClientError) || !thrown.retriable) throw thrown;
    if (this.#stop.signal.aborted) return;
    this.#reloadError = thrown;
    this.#reload();
    await delay(this.#link.ports.clock, reloadDelayMs, this.#stop.signal).catch(() => {});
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
    const keyBytes = record.encoded.key as Buffer;
    const key = detach(record.key);
    const id = idOf(key);
    // An invalid value still replaces the previous one, which is outdated.
    const type = isTombstone ? 'tombstone' : error === undefined ? 'value' : 'unknown';
    const { partition, offset, timestamp } = record;
    const { afterMs, beforeMs } = this.#reading.commitTimeOf(record);
    const encodedKey = plainCodecs.includes(this.#topic.key) ? undefined : new Uint8Array(keyBytes);
    const value = type === 'value' ? detach(record.value) : undefined;
    const version = { key, encodedKey, type, value, partition, offset, timestamp, afterMs, beforeMs } as const;
    const previous = this.#contents.values.get(id);
    (this.#reloaded ?? this.#contents).add(id, version, () => partitionOfKey(keyBytes, this.#reading.partitionCount));
    const current = this.#contents.values.get(id);
    if (current !== previous) this.#notify(key, current, previous);
  }

  #notify(key: unknown, current: Version | undefined, previous: Version | undefined): void {
    for (const listener of this.#listeners)
      callSafely('a listener of watch', () => listener({ key, value: current?.value, previous: previous?.value }));
  }

  #onMissing({ reason, partition, from, to }: MissingPart): void {
    // The topic was created again, or has lost its latest records. They may have overwritten or deleted earlier values,
    // which are the latest ones again.
    if (reason === 'replaced') this.#reload();
    // Unread records that were deleted may have replaced any earlier value. A new table would not have those either.
    const isAffected = (version: Version): boolean =>
      version.partition === partition && (reason === 'replaced' ? version.offset >= from : version.offset < to);
    const dropped = [...this.#contents.values.values()].filter(isAffected);
    this.#reloaded?.invalidate(isAffected);
    this.#contents.invalidate(isAffected);
    for (const version of dropped) this.#notify(version.key, undefined, version);
  }

  #reload(): void {
    this.#reading.close();
    this.#reading = this.#createReading();
    this.#reloaded = new TableContents(warnOfDivergence(this.#topic.name));
  }

  #finishReload(): void {
    if (this.#reloaded === undefined) return;
    const [before, after] = [this.#contents.values, this.#reloaded.values];
    this.#contents = this.#reloaded;
    this.#reloaded = undefined;
    this.#reloadError = undefined;
    for (const [id, previous] of before) if (!after.has(id)) this.#notify(previous.key, undefined, previous);
    for (const [id, current] of after) {
      const previous = before.get(id);
      // A recreated topic has other records at the same offsets.
      const isSame = previous?.partition === current.partition && previous.offset === current.offset;
      if (!isSame || !isDeepStrictEqual(previous.value, current.value)) this.#notify(current.key, current, previous);
    }
  }

  /** @throws ClientError with `allowUncompacted: false`, unless the topic is known to keep its keys; with `strict`, if it is known to lose them */
  async #checkRetention(): Promise<void> {
    const { name } = this.#topic;
    const { allowUncompacted } = this.#options;
    const read = (): Promise<TableRetention> => readRetention(this.#link, name);
    try {
      const isRequired = allowUncompacted === false;
      this.#retention = await (isRequired ? this.#link.retry(`cannot read the settings of ${name}`, read) : read());
    } catch (thrown) {
      if (allowUncompacted === false) throw thrown;
      const isDenied = thrown instanceof ClientError && thrown.kafkaError === 'TOPIC_AUTHORIZATION_FAILED';
      if (isDenied && !allowUncompacted) warnOnce(thrown.message, 'SB_TABLE_RETENTION_UNKNOWN');
    }
    if (!this.#retention.losesKeys || allowUncompacted) return;
    const message = `the topic ${name} of a table is not compacted, so retention deletes keys that are not written again; set its cleanup.policy to compact, or pass allowUncompacted: true`;
    if (allowUncompacted === false) throw invalid(message);
    warnOrRefuse(this.#link.settings, invalid(message), 'SB_TABLE_NOT_COMPACTED');
  }

  #reportAge(ageMs: number): void {
    const { maxAgeMs, onError } = this.#options;
    const span = Number.isFinite(ageMs) ? `the last ${Math.round(ageMs)} ms` : 'any length of time';
    const message = `the table ${this.#topic.name} may lack the changes of ${span}, which is more than maxAgeMs (${this.#age.maxAgeMs}): ${this.#obstacle}`;
    const error = new ClientError('CLIENT_TIMEOUT', message, { cause: this.#lastError, retriable: true });
    this.#link.ports.logger.warn({ code: 'SB_TABLE_STALE', err: error }, message);
    // A program that has not set the option may take any error without a record for fatal.
    if (maxAgeMs !== undefined && onError !== undefined) this.#report(error);
  }

  #report(thrown: unknown, record?: DecodedRecord): void {
    const { onError } = this.#options;
    record?.markReported();
    if (onError === undefined) warnAndLog(this.#link.ports.logger, { topic: this.#topic.name }, thrown);
    else callSafely('onError', () => onError(thrown, record));
  }
}

/** Copies raw bytes, because a view would keep its whole batch in memory. */
function detach(part: unknown): unknown {
  if (!Buffer.isBuffer(part)) return part;
  const copy = Buffer.allocUnsafeSlow(part.length);
  copy.set(part);
  return copy;
}
