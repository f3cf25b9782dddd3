import { isDeepStrictEqual } from 'node:util';
import { formatExactly, isJsonObject, toError } from '@streambus/runtime';
import { didYouMean } from '@streambus/settings';
import { parseJson } from '../base/parse-json.ts';
import type { ConsumedRecord, RecordContent, RecordHeader, RecordOrigin, SchemaDigests } from './record.ts';

/**
 * A whole record in one line of JSON, from which {@link parseJsonLine} restores the record. Bytes that are not valid
 * UTF-8 become `{"base64": …}`.
 */
export function formatJsonLine(record: ConsumedRecord): Buffer {
  return formatLine(record, JSON.stringify(toJsonText(record.value)));
}

/**
 * Like {@link formatJsonLine}, but embeds a JSON value unquoted, for tools such as `jq`. A JSON string, `null` and
 * `{"base64": …}` then look like text, a tombstone and bytes, so their lines also have the original in `valueText`.
 */
export function formatParsedLine(record: ConsumedRecord): Buffer {
  const text = toJsonText(record.value);
  const json = typeof text === 'string' ? parseJson(text) : undefined;
  if (typeof text !== 'string' || json === undefined) return formatJsonLine(record);
  const isAmbiguous = json === null || typeof json === 'string' || base64Of(json) !== undefined;
  // The original text keeps the digits of numbers. In valid JSON, line breaks occur only between tokens.
  const embedded = text.trim().replace(/[\r\n]+/g, ' ');
  return formatLine(record, embedded, isAmbiguous ? `,"valueText":${JSON.stringify(text)}` : '');
}

function formatLine(record: ConsumedRecord, value: string, further = ''): Buffer {
  const { topic, partition, offset, timestamp, key, schemaDigests } = record;
  const headers = record.headers.map(([name, of]) => ({ key: toJsonText(name), value: toJsonText(of) }));
  // 64-bit numbers are inserted as text, because a JavaScript number would round them.
  const numbers = `"partition":${partition},"offset":${offset},"timestamp":${timestamp}`;
  const texts = `"key":${JSON.stringify(toJsonText(key))},"value":${value}`;
  const digests = schemaDigests === undefined ? '' : `,"schemaDigests":${JSON.stringify(schemaDigests)}`;
  const rest = `"headers":${JSON.stringify(headers)}${further}${digests}`;
  return Buffer.from(`{"topic":${JSON.stringify(topic)},${numbers},${texts},${rest}}\n`);
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function toJsonText(bytes: Buffer | null): string | { readonly base64: string } | null {
  if (bytes === null) return null;
  try {
    return decoder.decode(bytes);
  } catch {
    return { base64: bytes.toString('base64') };
  }
}

const example = '{"key":"k","value":"v","headers":[{"key":"h","value":"1"}]}';
const written = ['key', 'value', 'headers', 'partition', 'timestamp'];
/** Fields that describe a record's old position and are not sent. */
const ignored = ['topic', 'offset'];

/** @throws Error whose message the caller appends to the name of the line */
export function parseJsonLine(line: Buffer): RecordContent {
  const parsed = parseObject(line);
  const { valueText, schemaDigests, ...fields } =
    'payload' in parsed && !('value' in parsed) ? fromKcat(parsed) : parsed;
  const unknown = Object.keys(fields).find((name) => !written.includes(name) && !ignored.includes(name));
  if (unknown !== undefined) {
    const suggestion = didYouMean(unknown, written);
    throw new Error(`has the field ${JSON.stringify(unknown)}; allowed: ${written.join(', ')}${suggestion}`);
  }
  const { key = null, value, headers = [], partition, timestamp } = fields;
  if (value === undefined) throw new Error(`has no value; allowed: ${example}, and null as the value of a tombstone`);
  // A value that was edited after the export no longer agrees with its original.
  const isOriginal = typeof valueText === 'string' && isDeepStrictEqual(parseJson(valueText), value);
  return {
    key: toBytes('key', key),
    value: toBytes('value', isOriginal ? valueText : value),
    headers: toHeaders(headers),
    ...(partition === undefined ? {} : { partition: toPartition(partition) }),
    ...(timestamp === undefined ? {} : { timestamp: toTimestamp(timestamp) }),
    ...(('topic' in fields || 'offset' in fields) && { origin: toOrigin(fields) }),
    ...(schemaDigests !== undefined && schemaDigests !== null && { schemaDigests: toDigests(schemaDigests) }),
  };
}

type Fields = Readonly<Record<string, unknown>>;

function toOrigin({ topic, partition, offset }: Fields): RecordOrigin {
  return {
    topic: typeof topic === 'string' ? topic : undefined,
    partition: typeof partition === 'number' ? partition : undefined,
    offset: typeof offset === 'number' || typeof offset === 'bigint' ? offset : undefined,
  };
}

function toDigests(value: unknown): SchemaDigests {
  const isDigest = ([part, digest]: [string, unknown]): boolean =>
    (part === 'key' || part === 'value') && typeof digest === 'string' && /^[0-9a-f]{32}$/.test(digest);
  if (isJsonObject(value) && Object.entries(value).every(isDigest)) return value;
  throw new Error(`has ${show(value)} as its schemaDigests; allowed: what "consume --schema-digests" writes`);
}

/** Renames the fields of `kcat -J`, whose headers are one array of alternating names and values. */
function fromKcat({ payload, ts, tstype, broker: _, headers, ...others }: Fields): Fields {
  const isFlat = Array.isArray(headers) && headers.length % 2 === 0 && typeof headers[0] === 'string';
  const paired = isFlat ? headers.flatMap((key, at) => (at % 2 === 0 ? { key, value: headers[at + 1] } : [])) : headers;
  return {
    ...others,
    value: payload,
    headers: paired,
    ...(ts !== undefined && tstype !== 'unknown' && { timestamp: ts }),
  };
}

type ReviveNumber = (this: unknown, key: string, value: unknown, context: { readonly source?: string }) => unknown;

/** Reads integers from the source string if a JavaScript number would round them. */
export const exactNumbers: ReviveNumber = (_key, value, { source }) =>
  typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(source ?? '')
    ? BigInt(source ?? '')
    : value;

/** The significant digits of a number. */
export function digitsOf(number: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(number.replace(/e.*|\./gi, ''))?.[0] ?? '';
}

function parseObject(line: Buffer): Fields {
  let value: unknown;
  try {
    value = JSON.parse(decoder.decode(line), exactNumbers as (key: string, value: unknown) => unknown);
  } catch (thrown) {
    throw new Error(`is not valid JSON (${toError(thrown).message}); allowed: ${example}`);
  }
  if (isJsonObject(value)) return value;
  throw new Error(`is not a JSON object; allowed: ${example}`);
}

const maxShown = 80;

function show(value: unknown): string {
  const text = formatExactly(value);
  return text.length > maxShown ? `${text.slice(0, maxShown)}…` : text;
}

function toBytes(name: string, value: unknown): Buffer | null {
  if (value === null) return null;
  if (typeof value === 'string' && value.isWellFormed()) return Buffer.from(value);
  const base64 = base64Of(value);
  if (base64 !== undefined && isBase64(base64)) return Buffer.from(base64, 'base64');
  throw new Error(
    `has ${show(value)} as its ${name}; allowed: a string, {"base64":"…"}, or null, as "consume --json" writes`,
  );
}

function base64Of(value: unknown): string | undefined {
  const base64 = isJsonObject(value) && Object.keys(value).length === 1 ? value['base64'] : undefined;
  return typeof base64 === 'string' ? base64 : undefined;
}

/** `Buffer.from` drops a last character that is too short for a byte, which only truncated text has. */
function isBase64(text: string): boolean {
  const digits = /^([A-Za-z0-9+/]*)={0,2}$/.exec(text)?.[1];
  return digits !== undefined && digits.length % 4 !== 1;
}

function toHeaders(value: unknown): readonly RecordHeader[] {
  const refuse = (): Error =>
    new Error(`has ${show(value)} as its headers; allowed: [{"key":"h","value":"1"}], or {"h":"1"}`);
  if (isJsonObject(value)) return Object.entries(value).map(([name, of]) => [Buffer.from(name), toBytes(name, of)]);
  if (!Array.isArray(value)) throw refuse();
  return value.map((header: unknown) => {
    const name = isJsonObject(header) ? toBytes('header key', header['key'] ?? null) : null;
    if (!isJsonObject(header) || name === null) throw refuse();
    // A misspelled `value` would be sent as null.
    if (header['value'] === undefined && Object.keys(header).length > 1) throw refuse();
    return [name, toBytes('header value', header['value'] ?? null)];
  });
}

function toPartition(value: unknown): number {
  if (Number.isInteger(value) && (value as number) >= 0) return value as number;
  throw new Error(`has ${show(value)} as its partition; allowed: an integer from 0`);
}

function toTimestamp(value: unknown): bigint {
  if (typeof value === 'bigint') return value;
  if (Number.isInteger(value)) return BigInt(value as number);
  throw new Error(`has ${show(value)} as its timestamp; allowed: Unix time in milliseconds`);
}
