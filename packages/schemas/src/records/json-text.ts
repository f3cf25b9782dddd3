import { formatExactly, isUint8Array, parseExactly, rawJson } from '@streambus/runtime';
import { checkBase64, toBytes } from '../base/base64.ts';
import { exactDigitsOf, type Json, mapValues, parseJson, setOwn } from '../base/json.ts';
import type { MessageOptions, Schema } from '../base/schema.ts';

/** Formats a decoded record as JSON. Bytes become `{"base64": "…"}`; NaN and infinities become strings. */
export function formatRecord(value: unknown): string {
  return formatExactly(plain(value));
}

/**
 * Parses the output of {@link formatRecord} for `encode`.
 *
 * @param schema - the schema that will encode it. With it, Avro decimals and JSON numbers keep all their digits,
 * `{"base64": "…"}` is encoded as bytes only where the schema allows them, and the standard JSON of Protobuf and Avro
 * is accepted too.
 * @param options - the Protobuf message that will encode it
 * @throws SchemaError INVALID_DATA if it is not JSON
 */
export function parseRecord(
  text: string,
  schema?: Pick<Schema, 'type' | 'fromStandardJson'>,
  options: MessageOptions = {},
): unknown {
  const rounded = parseJson(text, 'INVALID_DATA');
  const needsDigits = (schema?.type === 'AVRO' || schema?.type === 'JSON') && /[\d.]{16}/.test(text);
  const value = needsDigits ? parseWithAllDigits(text) : rounded;
  if (schema?.type === 'JSON') return value;
  const revived = revive(value, schema !== undefined);
  return schema?.fromStandardJson === undefined ? revived : schema.fromStandardJson(revived, options);
}

function parseWithAllDigits(text: string): Json {
  const long: [holder: Record<string, unknown>, key: string, value: unknown][] = [];
  const outer = parseExactly(`[${text}]`, (holder, key, source) => {
    const value = toExactNumber(source);
    if (value !== undefined) long.push([holder as Record<string, unknown>, key, value]);
  });
  for (const [holder, key, value] of long) setOwn(holder, key, value);
  return (outer as Json[])[0] as Json;
}

/** What a `number` may round becomes a `bigint` or raw JSON, which the encoders accept as a number. */
function toExactNumber(source: string): unknown {
  const integer = /^(-?\d+)(?:\.0+)?$/.exec(source)?.[1];
  if (integer !== undefined) return Number.isSafeInteger(Number(integer)) ? undefined : BigInt(integer);
  const digits = /[1-9](?:\d*[1-9])?/.exec(source.replace(/\.|[eE].*/g, ''))?.[0] ?? '';
  return digits.length > 15 && String(Number(source)) !== source ? rawJson(source) : undefined;
}

function plain(value: unknown): unknown {
  if (Object.is(value, -0)) return rawJson('-0.0');
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value !== 'object' || value === null || exactDigitsOf(value) !== undefined) return value;
  if (isUint8Array(value)) return { base64: Buffer.from(value).toString('base64') };
  return Array.isArray(value) ? value.map(plain) : mapValues(value, plain);
}

/** @param hasSchema - whether the encoder may still find an object where base64 is not valid */
function revive(value: Json, hasSchema: boolean): unknown {
  if (typeof value !== 'object' || value === null || exactDigitsOf(value) !== undefined) return value;
  if (Array.isArray(value)) return (value as readonly Json[]).map((part) => revive(part, hasSchema));
  if (!hasSchema) checkBase64(value);
  return toBytes(value) ?? mapValues(value, (part) => revive(part as Json, hasSchema));
}
