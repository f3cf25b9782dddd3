import * as fc from 'fast-check';

/** A schema as it is written. */
export type Written = string | readonly Written[] | WrittenObject;

interface WrittenObject {
  readonly type: string;
  readonly name?: string;
  readonly size?: number;
  readonly symbols?: readonly string[];
  readonly items?: Written;
  readonly values?: Written;
  readonly fields?: readonly WrittenField[];
}

interface WrittenField {
  readonly name: string;
  readonly type: Written;
  readonly default?: unknown;
}

const primitives = ['null', 'boolean', 'int', 'long', 'float', 'double', 'string', 'bytes'];
const letters = ['a', 'b', 'c', 'd'];

/** Defaults that fit a type of their own kind. */
const defaults: Readonly<Record<string, unknown>> = {
  null: null,
  boolean: true,
  int: 7,
  long: -7,
  float: 0.5,
  double: 1.5,
  string: 'x',
  bytes: 'ÿ',
  array: [],
  map: {},
};

/** A schema, and one that differs from it in a few places. */
export const schemaPairs: fc.Arbitrary<readonly [Written, Written]> = fc.gen().map((gen) => {
  const maker = new Maker(gen);
  const old = maker.create(3);
  return [old, maker.change(old)] as const;
});

class Maker {
  readonly #gen: fc.GeneratorValue;
  #names = 0;

  constructor(gen: fc.GeneratorValue) {
    this.#gen = gen;
  }

  create(depth: number): Written {
    const kind = this.#pick(
      depth === 0
        ? primitives
        : [...primitives, 'array', 'map', 'enum', 'fixed', 'union', 'record', 'record', 'record'],
    );
    switch (kind) {
      case 'array':
        return { type: 'array', items: this.create(depth - 1) };
      case 'map':
        return { type: 'map', values: this.create(depth - 1) };
      case 'enum':
        return { type: 'enum', name: `E${this.#names++}`, symbols: this.#some(letters) };
      case 'fixed':
        return { type: 'fixed', name: `F${this.#names++}`, size: this.#pick([1, 2, 4]) };
      case 'union':
        return this.#union(depth - 1);
      case 'record':
        return {
          type: 'record',
          name: `R${this.#names++}`,
          fields: this.#some(letters).map((name) => this.#field(name, depth - 1)),
        };
      default:
        return kind;
    }
  }

  /** The same type, with each part replaced, extended or shortened now and then. */
  change(type: Written): Written {
    if (this.#happens(12)) return this.create(1);
    if (isUnion(type)) {
      const branches = type.map((branch) => this.change(branch)).filter(() => !this.#happens(8));
      return distinct(this.#happens(6) ? [...branches, this.#pick(primitives)] : branches);
    }
    if (this.#happens(10)) return distinct([this.#pick(['null', 'string', 'long']), type]);
    if (typeof type === 'string') return this.#happens(6) ? this.#pick(primitives) : type;
    if (type.items !== undefined) return { ...type, items: this.change(type.items) };
    if (type.values !== undefined) return { ...type, values: this.change(type.values) };
    if (type.symbols !== undefined) return this.#happens(3) ? { ...type, symbols: this.#some(letters) } : type;
    if (type.fields === undefined) return this.#happens(8) ? { ...type, size: 3 } : type;
    const fields = type.fields
      .filter(() => !this.#happens(8))
      .map((field) => ({ name: field.name, type: this.change(field.type) }));
    const added = letters.find((name) => !fields.some((field) => field.name === name));
    return { ...type, fields: added !== undefined && this.#happens(3) ? [...fields, this.#field(added, 1)] : fields };
  }

  #field(name: string, depth: number): WrittenField {
    const type = this.create(depth);
    const kind = typeof type === 'string' ? type : isUnion(type) ? 'union' : type.type;
    return kind in defaults && this.#happens(2) ? { name, type, default: defaults[kind] } : { name, type };
  }

  #union(depth: number): Written {
    return distinct(Array.from({ length: this.#pick([1, 2, 3]) }, () => this.create(depth)));
  }

  #happens(once: number): boolean {
    return this.#gen(fc.integer, { min: 0, max: once - 1 }) === once - 1;
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#gen(fc.nat, { max: items.length - 1 })] as T;
  }

  #some(items: readonly string[]): string[] {
    return this.#gen(fc.subarray<string>, [...items], { minLength: 1 });
  }
}

function isUnion(type: Written): type is readonly Written[] {
  return Array.isArray(type);
}

/** A union without unions inside, and with each type once. */
function distinct(branches: readonly Written[]): Written {
  const byName = new Map<string, Written>();
  for (const branch of branches.flatMap((one) => (isUnion(one) ? one : [one]))) {
    const { type, name } = typeof branch === 'string' ? { type: branch, name: undefined } : (branch as WrittenObject);
    byName.set(name ?? type, branch);
  }
  return byName.size === 0 ? 'null' : [...byName.values()];
}

/**
 * Values that together use every part of a type: each branch of a union, each symbol, an element of each list.
 * Values of unions have the name of their type around them.
 */
export function samplesOf(type: Written): unknown[] {
  if (isUnion(type)) {
    return type.flatMap((branch) => {
      const name =
        typeof branch === 'string' ? branch : ((branch as WrittenObject).name ?? (branch as WrittenObject).type);
      return samplesOf(branch).map((value) => (name === 'null' ? null : { [name]: value }));
    });
  }
  if (typeof type === 'string') return primitiveSamples[type] ?? [];
  if (type.items !== undefined) return [samplesOf(type.items)];
  if (type.values !== undefined)
    return [Object.fromEntries(samplesOf(type.values).map((value, index) => [`key ${index}`, value]))];
  if (type.symbols !== undefined) return [...type.symbols];
  if (type.size !== undefined) return [Buffer.alloc(type.size, 7)];
  const columns = (type.fields ?? []).map((field) => ({ name: field.name, values: samplesOf(field.type) }));
  const rows = Math.max(1, ...columns.map(({ values }) => values.length));
  return Array.from({ length: rows }, (_, row) =>
    Object.fromEntries(columns.map(({ name, values }) => [name, values[row % values.length]])),
  );
}

const primitiveSamples: Readonly<Record<string, unknown[]>> = {
  null: [null],
  boolean: [true, false],
  int: [0, -1, 2 ** 31 - 1, -(2 ** 31)],
  long: [0, 64, -(2 ** 40), 2 ** 52],
  float: [0.5, -1024],
  double: [Math.PI, -0],
  string: ['', 'Zoë 東京 🚚'],
  bytes: [Buffer.alloc(0), Buffer.from('text')],
};
