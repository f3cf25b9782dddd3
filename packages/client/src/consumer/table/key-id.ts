import { isUint8Array } from '@streambus/runtime';

/** Converts a key to a `Map` key that compares by content. Prefixes keep different types apart. */
export function idOf(key: unknown): unknown {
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
