import { isObject, type Json } from '../base/json.ts';
import type { Validation } from './validation.ts';

/** Building a key is about as slow as one step of a validation for this many characters. */
const charactersPerStep = 8;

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
  #hasContainers = false;

  /** @param run - is charged for the keys */
  constructor(values: readonly Json[], run?: Validation) {
    for (const value of values) {
      if (typeof value === 'string') this.#strings.add(value);
      else this.#others.add(chargedKeyOf(value, run));
      this.#hasContainers ||= isContainer(value);
    }
  }

  get size(): number {
    return this.#strings.size + this.#others.size;
  }

  /** @param run - is charged for the key */
  has(value: Json, run?: Validation): boolean {
    if (typeof value === 'string') return this.#strings.has(value);
    const isPossible = isContainer(value) ? this.#hasContainers : this.#others.size > 0;
    return isPossible && this.#others.has(chargedKeyOf(value, run));
  }
}

const isContainer = (value: Json): boolean => Array.isArray(value) || isObject(value);

function chargedKeyOf(value: Json, run: Validation | undefined): string {
  const key = keyOf(value);
  run?.spend(Math.floor(key.length / charactersPerStep));
  return key;
}
