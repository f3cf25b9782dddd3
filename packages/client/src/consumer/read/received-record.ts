import type { RecordHeader } from '@streambus/kafka';
import { warnOnce } from '@streambus/runtime';
import type { AnyCodec, OutputOf } from '../../records/topics/codec.ts';
import { raw } from '../../records/topics/codecs.ts';
import type { TopicSelector } from '../../records/topics/subscription.ts';
import type { Topic } from '../../records/topics/topic.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { isMarkedRetriable, isThenable, messageOf } from '../../support/options/callbacks.ts';

/** Headers by their name; an array where a name is repeated. They can be sent again as they are. */
export type ReceivedHeaders = Readonly<Record<string, Buffer | null | readonly (Buffer | null)[]>>;

/**
 * A record that was read. All fields but `encoded` are own properties, so it can be spread, logged and serialized.
 *
 * `send(other, { ...record, partition: undefined })` forwards it.
 *
 * If a codec has refused its key or value, spreading, cloning and sending it throw. `JSON.stringify` omits that part with
 * one warning, or throws with `strict` of `connect`. In `onError`, it always omits it.
 */
export interface ReceivedRecord<Key = Buffer | null, Value = Buffer | null> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** Unix time in milliseconds; -1 for none. */
  readonly timestamp: number;
  /** @throws ClientError `CLIENT_SCHEMA` on each access if the key does not match the topic's codec */
  readonly key: Key;
  /** @throws ClientError `CLIENT_SCHEMA` on each access if the value does not match the topic's codec */
  readonly value: Value;
  readonly headers: ReceivedHeaders;
  /** The first header with this name as a string. */
  header(name: string): string | undefined;
  /** The raw bytes of the key and the value. Retries and the dead letter share them, so do not change them. */
  readonly encoded: EncodedParts;
}

/** Key and value of a record as bytes. */
export interface EncodedParts {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/** A record of a topic with codecs, as it is read. */
export type RecordOf<Key extends AnyCodec, Value extends AnyCodec> = ReceivedRecord<OutputOf<Key>, OutputOf<Value>>;

/** The record type of one topic selector, or for several a union that `topic` narrows. Names and patterns give raw bytes. */
export type RecordFrom<Selector extends TopicSelector> =
  Selector extends Topic<infer Key, infer Value, infer Name>
    ? RecordOf<Key, Value> & { readonly topic: Name }
    : ReceivedRecord & { readonly topic: Selector extends string ? Selector : string };

/** Limits how long an asynchronous codec may take. */
export type LimitCodec = (result: PromiseLike<unknown>) => Promise<unknown>;

type Part = 'key' | 'value';

const noHeaders: ReceivedHeaders = Object.freeze(Object.create(null));

/** A record of a batch. Its key and value are raw bytes until {@link decode} is called. */
export class DecodedRecord implements ReceivedRecord<unknown, unknown> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  key: unknown;
  value: unknown;
  readonly headers: ReceivedHeaders;
  readonly #codecs: Topic<AnyCodec, AnyCodec>;
  readonly #key: Buffer | null;
  readonly #value: Buffer | null;
  readonly #headers: readonly RecordHeader[];
  readonly #isStrict: boolean;
  #isDecoded: boolean;
  /** The decoding errors of the key and the value. */
  #errors: Map<Part, ClientError> | undefined;

  constructor(
    topic: Topic<AnyCodec, AnyCodec>,
    partition: number,
    offset: number,
    timestamp: number,
    key: Buffer | null,
    value: Buffer | null,
    headers: readonly RecordHeader[],
    isStrict = false,
  ) {
    this.#isStrict = isStrict;
    this.topic = topic.name;
    this.partition = partition;
    this.offset = offset;
    this.timestamp = timestamp;
    this.key = key;
    this.value = value;
    this.headers = headers.length === 0 ? noHeaders : byName(headers);
    this.#codecs = topic;
    this.#key = key;
    this.#value = value;
    this.#headers = headers;
    this.#isDecoded = topic.key === raw && topic.value === raw;
  }

  get encoded(): EncodedParts {
    return { key: this.#key, value: this.#value };
  }

  /** The length of key, value and headers. */
  get bytes(): number {
    let bytes = (this.#key?.length ?? 0) + (this.#value?.length ?? 0);
    for (const { key, value } of this.#headers) bytes += key.length + (value?.length ?? 0);
    return bytes;
  }

  header(name: string): string | undefined {
    return this.#headers.find(({ key }) => key === name)?.value?.toString();
  }

  /** The record as it was fetched, not yet decoded. A retry needs one, because a handler may have changed this one. */
  copy(): DecodedRecord {
    const { partition, offset, timestamp } = this;
    return new DecodedRecord(
      this.#codecs,
      partition,
      offset,
      timestamp,
      this.#key,
      this.#value,
      this.#headers,
      this.#isStrict,
    );
  }

  /** The error that reading this part throws, if any. */
  errorOf(part: Part): ClientError | undefined {
    return this.#errors?.get(part);
  }

  /** Call it before the record is passed to `onError`, so that serializing it there never throws. */
  markReported(): void {
    if (this.#errors !== undefined) Object.defineProperty(this, 'toJSON', { value: () => this.#validFields() });
  }

  /** All headers in their order. */
  listHeaders(): readonly RecordHeader[] {
    return this.#headers;
  }

  /**
   * Decodes the key and the value, unless they are already decoded. A further call repeats a failed decoding, because
   * a codec may have failed only while its registry was unreachable. Never throws: errors surface when the key or
   * value is read.
   * @returns a promise only if a codec is asynchronous
   */
  decode(limit: LimitCodec): Promise<unknown> | undefined {
    if (this.#isDecoded) return undefined;
    this.#isDecoded = true;
    const key = this.#decode('key', this.#key, limit);
    const value = this.#decode('value', this.#value, limit);
    return key === undefined || value === undefined ? (key ?? value) : Promise.all([key, value]);
  }

  #decode(part: Part, bytes: Buffer | null, limit: LimitCodec): Promise<void> | undefined {
    try {
      const result: unknown = this.#codecs[part].decode(bytes, { topic: this.topic, part });
      if (isThenable(result))
        return limit(result).then(
          (decoded) => this.#accept(part, decoded),
          (thrown) => this.#refuse(part, thrown),
        );
      this.#accept(part, result);
    } catch (thrown) {
      this.#refuse(part, thrown);
    }
    return undefined;
  }

  #accept(part: Part, value: unknown): void {
    if (this.#errors?.delete(part)) Object.defineProperty(this, part, { value, writable: true });
    else this[part] = value;
  }

  #refuse(part: Part, cause: unknown): void {
    const place = `the record at offset ${this.offset} of partition ${this.partition} of ${this.topic}`;
    const error = new ClientError('CLIENT_SCHEMA', `the ${part} of ${place} is not valid: ${messageOf(cause)}`, {
      cause,
      retriable: isMarkedRetriable(cause),
    });
    this.#isDecoded = false;
    this.#errors ??= new Map();
    this.#errors.set(part, error);
    const get = (): never => {
      throw error;
    };
    Object.defineProperty(this, part, { get });
    Object.defineProperty(this, 'toJSON', { value: () => this.#serialize(), configurable: true });
  }

  /**
   * A handler that stores a record without its refused part succeeds, and the record is committed. But programs also log
   * invalid records, so this throws only with `strict`, or if the part may be decoded later.
   */
  #serialize(): object {
    for (const [part, error] of this.#errors ?? []) {
      if (error.retriable || this.#isStrict) throw error;
      warnOnce(
        `JSON.stringify omits the invalid ${part} of a record of ${this.topic}, so a handler may store the record without it; to log invalid records, use onError or record.encoded (the option strict of connect makes this an error)`,
        'SB_INVALID_PART_OMITTED',
      );
    }
    return this.#validFields();
  }

  #validFields(): object {
    const { topic, partition, offset, timestamp, headers } = this;
    const valid = (part: Part): unknown => (this.#errors?.has(part) ? undefined : this[part]);
    return { topic, partition, offset, timestamp, key: valid('key'), value: valid('value'), headers };
  }
}

function byName(list: readonly RecordHeader[]): ReceivedHeaders {
  const headers: Record<string, Buffer | null | (Buffer | null)[]> = Object.create(null);
  for (const { key, value } of list) {
    const earlier = headers[key];
    const bytes = value as Buffer | null;
    if (earlier === undefined) headers[key] = bytes;
    else if (Array.isArray(earlier)) earlier.push(bytes);
    else headers[key] = [earlier, bytes];
  }
  return headers;
}
