import { type Clock, isJsonObject } from '@streambus/runtime';
import { parseInTurns } from '../base/long-json.ts';
import { refuse } from '../base/registry-error.ts';

/** Reads the fields of a JSON body. A wrong type results in status 400. Unknown fields are ignored. */
export class Body {
  readonly #fields: Readonly<Record<string, unknown>>;

  /** @throws RegistryError BAD_REQUEST */
  constructor(fields: unknown, place: string = 'the body') {
    this.#fields = isJsonObject(fields) ? fields : refuse('BAD_REQUEST', `${place} must be a JSON object`);
  }

  static async parse(clock: Clock, text: string): Promise<Body> {
    let value: unknown;
    try {
      value = await parseInTurns(clock, text.replace(/^\uFEFF/, ''));
    } catch (error) {
      refuse('BAD_REQUEST', `the body is not JSON: ${(error as Error).message}`);
    }
    return new Body(value);
  }

  /** Whether the field is there, even if it is null. */
  has(name: string): boolean {
    return Object.hasOwn(this.#fields, name);
  }

  get names(): readonly string[] {
    return Object.keys(this.#fields);
  }

  value(name: string): unknown {
    return this.has(name) ? (this.#fields[name] ?? undefined) : undefined;
  }

  text(name: string): string | undefined {
    const value = this.value(name);
    return value === undefined ? undefined : readText(value, name);
  }

  integer(name: string): number | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    const number = typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value;
    if (Number.isInteger(number) && Math.abs(number as number) <= 0x7fffffff) return number as number;
    return refuse('BAD_REQUEST', `${name} must be an integer, not ${JSON.stringify(value)?.slice(0, 60)}`);
  }

  boolean(name: string): boolean | undefined {
    const value = this.value(name);
    if (value === undefined || typeof value === 'boolean') return value;
    if (value === 'true' || value === 'false') return value === 'true';
    return refuse('BAD_REQUEST', `${name} must be true or false`);
  }

  object(name: string): Body | undefined {
    const value = this.value(name);
    return value === undefined ? undefined : new Body(value, name);
  }

  list<T>(name: string, read: (item: unknown) => T): readonly T[] | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    return Array.isArray(value) ? value.map(read) : refuse('BAD_REQUEST', `${name} must be an array`);
  }
}

/** Numbers and booleans are accepted as strings. @throws RegistryError BAD_REQUEST */
export function readText(value: unknown, name: string): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return refuse('BAD_REQUEST', `${name} must be a string`);
}
