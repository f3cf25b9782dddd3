import { formatExactly } from '@streambus/runtime';
import { type Json, parseJson, setOwn } from '../base/json.ts';

/** Formats a decoded record as JSON. Bytes become `{"base64": "…"}`; NaN and infinities become strings. */
export function formatRecord(value: unknown): string {
  return formatExactly(plain(value));
}

/** Parses the output of {@link formatRecord} for `encode`. @throws SchemaError INVALID_DATA if it is not JSON */
export function parseRecord(text: string): unknown {
  return revive(parseJson(text, 'INVALID_DATA'));
}

function plain(value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return { base64: Buffer.from(value).toString('base64') };
  return Array.isArray(value) ? value.map(plain) : mapValues(value, plain);
}

function revive(value: Json): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return (value as readonly Json[]).map(revive);
  const { base64, ...others } = value as { readonly [key: string]: Json };
  const isBytes = typeof base64 === 'string' && Object.keys(others).length === 0;
  return isBytes ? new Uint8Array(Buffer.from(base64, 'base64')) : mapValues(value, (part) => revive(part as Json));
}

function mapValues(object: object, change: (value: unknown) => unknown): Record<string, unknown> {
  const changed: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(object)) setOwn(changed, key, change(value));
  return changed;
}
