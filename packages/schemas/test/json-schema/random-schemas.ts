import * as fc from 'fast-check';

/** A JSON Schema of draft 7 as it is written. */
export type Written = boolean | { readonly [keyword: string]: unknown };

const names = ['a', 'b', 'n_a'];
const texts = ['', 'x', 'xy', 'X', 'zzz 🚚'];
const numbers = [-1, 0, 0.5, 1, 2, 3, 6, 10];

/** Values that schemas of {@link schemaPairs} tell apart. */
export const values: fc.Arbitrary<unknown> = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<unknown>(null, true, false, ...texts, ...numbers),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom(...names, 'other'), tie('value'), { maxKeys: 3 }),
  ),
})).value;

/** A schema, and one that differs from it in a few keywords. */
export const schemaPairs: fc.Arbitrary<readonly [Written, Written]> = fc.gen().map((gen) => {
  const maker = new Maker(gen);
  const old = maker.create(3);
  return [old, maker.change(old)] as const;
});

class Maker {
  readonly #gen: fc.GeneratorValue;

  constructor(gen: fc.GeneratorValue) {
    this.#gen = gen;
  }

  create(depth: number): Written {
    if (this.#happens(12)) return !this.#happens(3);
    const keywords = Array.from({ length: this.#pick([1, 1, 2, 3]) }, () => this.#keyword(depth));
    return Object.assign({}, ...keywords) as Written;
  }

  change(schema: Written): Written {
    if (typeof schema === 'boolean' || this.#happens(12)) return this.create(1);
    const kept = Object.entries(schema).flatMap(([keyword, value]) =>
      this.#happens(8) ? [] : [[keyword, this.#changeValue(keyword, value)]],
    );
    return { ...(Object.fromEntries(kept) as object), ...(this.#happens(6) ? this.#keyword(1) : {}) };
  }

  #changeValue(keyword: string, value: unknown): unknown {
    if (
      ['additionalItems', 'additionalProperties', 'not'].includes(keyword) ||
      (keyword === 'items' && !Array.isArray(value))
    )
      return this.change(value as Written);
    if (['anyOf', 'allOf', 'items'].includes(keyword)) return (value as Written[]).map((schema) => this.change(schema));
    if (['properties', 'patternProperties'].includes(keyword)) {
      return Object.fromEntries(
        Object.entries(value as object).map(([name, schema]) => [name, this.change(schema as Written)]),
      );
    }
    if (typeof value === 'number' && this.#happens(3))
      return keyword === 'multipleOf' ? this.#pick([1, 2, 3, 6]) : value + 1;
    return value;
  }

  #keyword(depth: number): object {
    const kinds = ['type', 'type', 'enum', 'range', 'multiple', 'length', 'pattern', 'size'];
    const nested = ['items', 'tuple', 'properties', 'properties', 'closed', 'patterns', 'anyOf', 'allOf', 'not'];
    switch (this.#pick(depth === 0 ? kinds : [...kinds, ...nested])) {
      case 'type':
        return { type: this.#some(['null', 'boolean', 'integer', 'number', 'string', 'array', 'object']) };
      case 'enum':
        return { enum: this.#some<unknown>([null, 1, 'x', [1], { a: 1 }]) };
      case 'range':
        return { [this.#pick(['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum'])]: this.#pick(numbers) };
      case 'multiple':
        return { multipleOf: this.#pick([0.5, 1, 2, 3, 6]) };
      case 'length':
        return { [this.#pick(['minLength', 'maxLength'])]: this.#pick([0, 1, 2]) };
      case 'pattern':
        return { pattern: this.#pick(['^x', '^[a-z]*$', 'X']) };
      case 'size':
        return { [this.#pick(['minItems', 'maxItems', 'minProperties', 'maxProperties'])]: this.#pick([0, 1, 2]) };
      case 'items':
        return { items: this.create(depth - 1), ...(this.#happens(4) ? { uniqueItems: true } : {}) };
      case 'tuple':
        return {
          items: [this.create(depth - 1)],
          ...(this.#happens(2) ? { additionalItems: this.create(0) } : {}),
        };
      case 'closed':
        return {
          properties: this.#map(depth - 1),
          additionalProperties: this.#happens(2) ? false : this.create(depth - 1),
        };
      case 'patterns':
        return { patternProperties: { '^n_': this.create(depth - 1) } };
      case 'anyOf':
        return { anyOf: [this.create(depth - 1), this.create(depth - 1)] };
      case 'allOf':
        return { allOf: [this.create(depth - 1), this.create(depth - 1)] };
      case 'not':
        return { not: this.create(depth - 1) };
      default:
        return { properties: this.#map(depth - 1), ...(this.#happens(2) ? { required: this.#some(names) } : {}) };
    }
  }

  #map(depth: number): object {
    return Object.fromEntries(this.#some(names).map((name) => [name, this.create(depth)]));
  }

  #happens(once: number): boolean {
    return this.#gen(fc.integer, { min: 0, max: once - 1 }) === once - 1;
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#gen(fc.nat, { max: items.length - 1 })] as T;
  }

  #some<T>(items: readonly T[]): T[] {
    return this.#gen(fc.subarray<T>, [...items], { minLength: 1 });
  }
}
