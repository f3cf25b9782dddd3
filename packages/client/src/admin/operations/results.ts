import { errorCodes } from '@streambus/kafka';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import { ClientError } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';

/** The items of an operation that failed: a `ClientError` with the broker's error, or the error of the transport. */
export type Errors<Key> = ReadonlyMap<Key, Error>;

/** The outcome of an operation on several items. Every requested item has a value or an error. */
export interface Results<Key, Value> {
  readonly values: ReadonlyMap<Key, Value>;
  readonly errors: Errors<Key>;
}

/** The error fields of a response, or of one of its entries. */
export interface Status {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** Throws if any item failed. A final error takes precedence, because a retry would end with it anyway. */
export function throwIfAny(errors: Errors<unknown>): void {
  const all = [...errors.values()];
  const error = all.find((each) => each instanceof ClientError && !each.retriable) ?? all[0];
  if (error !== undefined) throw error;
}

/** Returns the values, or throws if any item failed. */
export function valuesOf<Key, Value>({ values, errors }: Results<Key, Value>): ReadonlyMap<Key, Value> {
  throwIfAny(errors);
  return values;
}

/** Returns the value of one item, or throws its error. */
export function valueAt<Key, Value>({ values, errors }: Results<Key, Value>, key: Key): Value {
  const value = values.get(key);
  if (value === undefined || errors.has(key)) throw errors.get(key) ?? new RangeError(`${key} was not requested`);
  return value;
}

/** The name of the Kafka error behind an error, such as `TOPIC_ALREADY_EXISTS`. */
export function kafkaErrorOf(error: unknown): ClientError['kafkaError'] {
  return error instanceof ClientError ? error.kafkaError : undefined;
}

/** Converts the status of an entry. An entry that the response omits counts as failed. */
export function errorOf(status: Status | undefined, what: string): ClientError | undefined {
  if (status === undefined) return omittedError(what);
  return status.errorCode === 0 ? undefined : protocolError(what, status.errorCode, status.errorMessage);
}

/** The error for a requested item that the response omits. */
export function omittedError(what: string): ClientError {
  return protocolError(what, errorCodes.UNKNOWN_SERVER_ERROR, 'the response omits it');
}

/** @throws ClientError unless the status is a success */
export function requireSuccess(status: Status | undefined, what: string): asserts status is Status {
  const error = errorOf(status, what);
  if (error !== undefined) throw error;
}

export class ResultCollector<Key, Value> implements Results<Key, Value> {
  readonly values: Map<Key, Value> = new Map();
  readonly errors: Map<Key, Error> = new Map();

  /** Records the error of a response's entry, or else its value. */
  add<Entry extends Status>(key: Key, entry: Entry | undefined, what: string, toValue: (entry: Entry) => Value): void {
    const error = errorOf(entry, what);
    if (error !== undefined) this.errors.set(key, error);
    else if (entry !== undefined) this.values.set(key, toValue(entry));
  }

  /** Runs a request. If it rejects, its items fail and those of other requests are unaffected. */
  async attempt(keys: readonly Key[], request: () => Promise<void>): Promise<void> {
    try {
      await request();
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      for (const key of keys) if (!this.values.has(key)) this.errors.set(key, toError(thrown));
    }
  }
}

/** Splits items into requests of limited size. */
export function* inBatches<Item>(items: readonly Item[], size: number): Generator<readonly Item[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}

export function indexBy<Key, Item>(items: readonly Item[], keyOf: (item: Item) => Key): ReadonlyMap<Key, Item> {
  return new Map(items.map((item) => [keyOf(item), item]));
}
