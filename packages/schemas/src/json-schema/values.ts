import { isObject, type Json } from '../base/json.ts';

/** Returns the same string for values that JSON Schema treats as equal, such as 1 and 1.0. */
export function keyOf(value: Json): string {
  if (Array.isArray(value)) return `[${(value as Json[]).map(keyOf).join()}]`;
  if (typeof value === 'number' && Number.isInteger(value)) return String(BigInt(value));
  if (!isObject(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const entries = Object.keys(value)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${keyOf(value[name] as Json)}`);
  return `{${entries.join()}}`;
}

/** A set of JSON values. Strings, the usual members, need no key. */
export class ValueSet {
  readonly #strings = new Set<string>();
  readonly #others = new Set<string>();

  constructor(values: readonly Json[]) {
    for (const value of values) {
      if (typeof value === 'string') this.#strings.add(value);
      else this.#others.add(keyOf(value));
    }
  }

  get size(): number {
    return this.#strings.size + this.#others.size;
  }

  has(value: Json): boolean {
    return typeof value === 'string'
      ? this.#strings.has(value)
      : this.#others.size > 0 && this.#others.has(keyOf(value));
  }
}
