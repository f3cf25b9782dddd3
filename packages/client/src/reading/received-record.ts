import { createRecordCursor, headersOf, type RecordHeader } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import type { AnyCodec, OutputOf } from '../topics/codec.ts';
import { raw } from '../topics/codecs.ts';
import type { Topic } from '../topics/topic.ts';

/** Headers by their name; an array where a name is repeated. They can be sent again as they are. */
export type ReceivedHeaders = Readonly<Record<string, Buffer | null | readonly Buffer[]>>;

/** A record that was read. */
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
  /** The raw bytes of the key and the value. */
  readonly encoded: EncodedParts;
}

/** Key and value of a record as bytes. */
export interface EncodedParts {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/** A record of a topic with codecs, as it is read. */
export type RecordOf<Key extends AnyCodec, Value extends AnyCodec> = ReceivedRecord<OutputOf<Key>, OutputOf<Value>>;

/** The positions of a record and its parts in the uncompressed batch. Lengths are -1 for null. */
export interface RecordPlace {
  readonly start: number;
  readonly end: number;
  readonly keyStart: number;
  readonly keyBytes: number;
  readonly valueStart: number;
  readonly valueBytes: number;
}

/** A value that its codec does not accept. */
class Refusal {
  readonly error: ClientError;

  constructor(error: ClientError) {
    this.error = error;
  }
}

/** Marks a part that has not been decoded yet. */
const unread = Symbol('unread');

/** A record of a batch. Its parts are located lazily. */
export class DecodedRecord implements ReceivedRecord<unknown, unknown> {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  readonly #section: Buffer;
  readonly #start: number;
  readonly #end: number;
  readonly #keyStart: number;
  readonly #keyBytes: number;
  readonly #valueStart: number;
  readonly #valueBytes: number;
  #key: unknown = unread;
  #value: unknown = unread;

  constructor(
    topic: Topic<AnyCodec, AnyCodec>,
    partition: number,
    offset: number,
    timestamp: number,
    section: Buffer,
    place: RecordPlace,
  ) {
    this.#topic = topic;
    this.partition = partition;
    this.offset = offset;
    this.timestamp = timestamp;
    this.#section = section;
    this.#start = place.start;
    this.#end = place.end;
    this.#keyStart = place.keyStart;
    this.#keyBytes = place.keyBytes;
    this.#valueStart = place.valueStart;
    this.#valueBytes = place.valueBytes;
  }

  get topic(): string {
    return this.#topic.name;
  }

  get key(): unknown {
    if (this.#key === unread) this.#key = this.#encoded('key');
    return valueOrError(this.#key);
  }

  get value(): unknown {
    if (this.#value === unread) this.#value = this.#encoded('value');
    return valueOrError(this.#value);
  }

  get encoded(): EncodedParts {
    return { key: this.#encoded('key'), value: this.#encoded('value') };
  }

  get encodedKey(): Buffer | null {
    return this.#encoded('key');
  }

  get headers(): ReceivedHeaders {
    const headers: Record<string, Buffer | null | Buffer[]> = Object.create(null);
    for (const { key, value } of this.listHeaders()) {
      const earlier = headers[key];
      const bytes = value as Buffer | null;
      if (earlier === undefined) headers[key] = bytes;
      else headers[key] = [earlier, bytes].flat().map((each) => each ?? Buffer.alloc(0));
    }
    return headers;
  }

  header(name: string): string | undefined {
    const found = this.listHeaders().find(({ key }) => key === name);
    return found?.value === null ? undefined : found?.value.toString();
  }

  /** The length of key and value. */
  get bytes(): number {
    return Math.max(0, this.#keyBytes) + Math.max(0, this.#valueBytes);
  }

  /** Decodes the key and the value eagerly, because some codecs are asynchronous. @returns a promise only if one is */
  decode(): Promise<void> | undefined {
    const { key, value } = this.#topic;
    // Raw bytes are located lazily, on first access.
    if (key === raw && value === raw) return undefined;
    const decodedKey = key === raw ? unread : this.#decode('key');
    const decodedValue = value === raw ? unread : this.#decode('value');
    if (!(decodedKey instanceof Promise) && !(decodedValue instanceof Promise)) {
      this.#key = decodedKey;
      this.#value = decodedValue;
      return undefined;
    }
    return Promise.all([decodedKey, decodedValue]).then((both) => {
      [this.#key, this.#value] = both;
    });
  }

  /** All headers in their order. */
  listHeaders(): readonly RecordHeader[] {
    const cursor = createRecordCursor(this.#section, this.#start, this.#end);
    cursor.next();
    return headersOf(this.#section, cursor);
  }

  #encoded(part: 'key' | 'value'): Buffer | null {
    const start = part === 'key' ? this.#keyStart : this.#valueStart;
    const length = part === 'key' ? this.#keyBytes : this.#valueBytes;
    return length < 0 ? null : this.#section.subarray(start, start + length);
  }

  /** @returns the value, a {@link Refusal}, or a promise for one of them */
  #decode(part: 'key' | 'value'): unknown {
    try {
      const value: unknown = this.#topic[part].decode(this.#encoded(part), { topic: this.topic, part });
      return value instanceof Promise ? value.catch((thrown) => this.#refuse(part, thrown)) : value;
    } catch (thrown) {
      return this.#refuse(part, thrown);
    }
  }

  #refuse(part: 'key' | 'value', thrown: unknown): Refusal {
    const place = `the record at offset ${this.offset} of partition ${this.partition} of ${this.topic}`;
    const message = `the ${part} of ${place} is not valid: ${toError(thrown).message}`;
    return new Refusal(new ClientError('CLIENT_SCHEMA', message, { cause: thrown }));
  }
}

function valueOrError(decoded: unknown): unknown {
  if (decoded instanceof Refusal) throw decoded.error;
  return decoded;
}
