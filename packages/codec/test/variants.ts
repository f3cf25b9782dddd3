import { sortedMapOf } from '@streambus/metadata';

/**
 * Copies of a value, each with one part replaced, at any depth. Like versions of a state, they share all other parts.
 *
 * @param replace - returns the replacements of a part, given its path such as `.isr.0.brokerId`
 */
export function* variants<Value>(
  value: Value,
  replace: (part: unknown, path: string) => readonly unknown[],
  path = '',
): Generator<[variant: Value, path: string]> {
  for (const other of replace(value, path)) yield [other as Value, path];
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return;
  const entries = isMap(value) ? [...value] : Object.entries(value);
  for (const [index, [key, part]] of entries.entries()) {
    for (const [other, where] of variants(part, replace, `${path}.${key}`))
      yield [rebuilt(value, entries.with(index, [key, other])) as Value, where];
  }
}

/** Replaces maps by their entries. Sorted maps have private fields, so any two would compare as equal. */
export function comparable(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (isMap(value) || Array.isArray(value)) return Array.from(value, comparable);
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, comparable(part)]));
}

function isMap(value: object): value is Iterable<[string, unknown]> {
  return Symbol.iterator in value && !Array.isArray(value);
}

function rebuilt(like: object, entries: readonly [string, unknown][]): unknown {
  if (Array.isArray(like)) return entries.map(([, part]) => part);
  if (like instanceof Map) return new Map(entries);
  return isMap(like) ? sortedMapOf(entries) : Object.fromEntries(entries);
}
