import type { RecordHeaderInput } from '@streambus/kafka';
import { isObject, showValue } from '@streambus/runtime';
import { invalid } from '../support/errors/client-error.ts';
import { isThenable } from '../support/options/callbacks.ts';

/** A header whose value is `undefined` is omitted. */
type HeaderValue = string | Uint8Array | null | undefined;

/**
 * An object keyed by name, or pairs of names and values, such as an array, a `Map` or the `Headers` of a request. An
 * array of values repeats the name.
 */
export type OutgoingHeaders =
  | Readonly<Record<string, HeaderValue | readonly HeaderValue[]>>
  | Iterable<readonly [name: string, value: HeaderValue | readonly HeaderValue[]]>;

/** Converts headers to the form that batches have. @throws ClientError `CLIENT_INVALID` */
export function listHeaders(headers: OutgoingHeaders): RecordHeaderInput[] {
  if (!isObject(headers))
    throw invalid(`headers is ${showValue(headers)}; it must be an object, a Map or an array of pairs`);
  if (isThenable(headers)) throw invalid('headers is a promise; await it first');
  const listed: RecordHeaderInput[] = [];
  for (const pair of Symbol.iterator in headers ? headers : Object.entries(headers)) {
    if (!Array.isArray(pair) || typeof pair[0] !== 'string')
      throw invalid(`headers has the entry ${showValue(pair)}; it must be [name, value] with a string as the name`);
    const [key, value] = pair;
    if (Array.isArray(value)) for (const each of value) add(listed, key, each);
    else add(listed, key, value);
  }
  return listed;
}

function add(listed: RecordHeaderInput[], key: string, value: unknown): void {
  if (value === undefined) return;
  if (value !== null && typeof value !== 'string' && !ArrayBuffer.isView(value))
    throw invalid(`the header ${key} is of type ${typeof value}; it must be a string, a Uint8Array or null`);
  listed.push({ key, value: value as RecordHeaderInput['value'] });
}
