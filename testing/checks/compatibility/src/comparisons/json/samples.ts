import type { StandardSchema } from '@streambus/client';
import type { Random } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { type Conversion, createLookup, currency, listConversions, Private, type Trace } from './conversions.ts';
import type { Library, Shape } from './libraries.ts';

/** The name of a generated field tells its role, so that a difference can be judged without the product. */
export const roles = {
  /** No schema declares it. */
  surplus: ['surplus'],
  /** The schema reads it, and its output does not depend on it. */
  removed: ['secret', 'tier', 'authorization', 'email'],
  /** Readers need it, although the sender's output looks the same without it. */
  subtle: ['shard', 'end', 'held', 'fallback', 'currency', 'reminders'],
} as const;

/** The default of numbers. No other field has this value. */
export const defaultNumber = 42;

export type Role = keyof typeof roles;

/**
 * - `date`: has a Date for a schema of dates
 * - `needed`: readers need a field that the output lacks
 * - `hiding`: the output has an instance with methods
 * - `asynchronous`: the outermost conversion is asynchronous, and computes a field
 * - `enum`: a removed field refuses other values
 * - `doubtful`: such a field is inside a conversion that makes something new
 * - `generated`: a default differs at each run
 * - `lossy`: JSON empties a part
 * - `invalid`: the schema refuses the value
 */
export type Trait =
  'date' | 'needed' | 'hiding' | 'asynchronous' | 'enum' | 'doubtful' | 'generated' | 'lossy' | 'invalid';

/** The content of the fields that make no difference to readers. Undefined leaves them out. */
export interface Filling {
  readonly surplus?: 'a' | 'b' | undefined;
  readonly removed?: 'a' | 'b' | undefined;
  /** For the removed fields that the manual allows to be stored. */
  readonly excused?: 'a' | 'b' | undefined;
}

/** A generated schema with its values. */
export interface Sample {
  readonly schema: StandardSchema;
  readonly description: string;
  readonly traits: readonly Trait[];
  fill(filling: Filling, place?: Place): unknown;
}

/** What the conversions around a value do. */
interface Place {
  readonly isHidden?: boolean;
  readonly isConverted?: boolean;
}

/** Has a method, but nothing to hide. */
class Model {
  isModel(): boolean {
    return true;
  }
}

class Data {}

export interface TracedSample extends Sample {
  readonly trace: Trace;
}

export function drawSample(library: Library, seed: number): TracedSample {
  const random = createSeededRandom(seed);
  const generator = new Generator(library, random);
  const sample = generator.draw(1 + random.below(3));
  return { ...(random.below(16) === 0 ? generator.withLookup(sample) : sample), trace: generator.trace };
}

type Fields = (filling: Filling, place: Place) => object;

class Generator {
  readonly trace: Trace = { largestCount: 0, requested: new Set() };
  readonly #lib: Library;
  readonly #random: Random;
  #generated = 0;

  constructor(library: Library, random: Random) {
    this.#lib = library;
    this.#random = random;
  }

  draw(depth: number): Sample {
    if (depth === 0) return this.#leaf();
    const inner = this.draw(depth - 1);
    return this.#pick([
      () => this.#container(inner),
      () => this.#object(inner, this.draw(this.#random.below(depth))),
      () => this.#removal(inner),
      () => this.#removal(inner),
      () => this.#union(inner),
      () => this.#conversion(inner),
      () => this.#subtleConversion(inner, this.#oneOf(this.#oneOf(listConversions(this.#lib, this.trace)))),
    ]);
  }

  /** An asynchronous schema that computes anything keeps all fields that it reads. */
  withLookup(inner: Sample): Sample {
    const lib = this.#lib;
    const object = lib.object({ a: inner.schema, currency: lib.optional(lib.string()) });
    const schema = lib.transformAsync(object, createLookup(this.trace));
    const sample = converted(
      this.#withFields('lookup', schema, inner, () => ({ currency })),
      'needed',
      'asynchronous',
    );
    return { ...sample, fill: (filling) => sample.fill(filling, { isHidden: true }) };
  }

  #pick(choices: readonly (() => Sample)[]): Sample {
    return this.#oneOf(choices)();
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)] as Item;
  }

  #leaf(): Sample {
    const lib = this.#lib;
    const leaf = (description: string, schema: StandardSchema, value: unknown, ...traits: Trait[]) => ({
      description,
      schema,
      traits,
      fill: () => value,
    });
    const number = this.#random.below(3);
    const date = new Date(this.#random.uint32());
    if (this.#random.below(25) === 0)
      return this.#pick([
        () => leaf('set', lib.unknown(), new Set([number]), 'lossy'),
        () => leaf('invalid', lib.number(), 'text', 'invalid'),
      ]);
    const withDefault = lib.withDefault(lib.number(), () => defaultNumber);
    const parsedDate = lib.transform(lib.string(), (text) => new Date(text));
    return this.#pick([
      () => leaf('string', lib.string(), `text ${number}`),
      () => leaf('number', lib.number(), number),
      () => leaf('boolean', lib.boolean(), number === 0),
      () => leaf('enum', lib.oneOf('on', 'off'), 'on'),
      () => leaf('null', lib.nullable(lib.string()), null),
      () => leaf('default', withDefault, defaultNumber + number),
      () => leaf('unknown', lib.unknown(), { any: [{ number }, {}] }),
      () => leaf('date', lib.date(), date, 'date'),
      () => leaf('parsedDate', parsedDate, date.toJSON()),
    ]);
  }

  #container(inner: Sample): Sample {
    const lib = this.#lib;
    const around = (name: string, schema: StandardSchema, wrap: (make: () => unknown) => unknown): Sample => ({
      schema,
      description: `${name}(${inner.description})`,
      traits: inner.traits,
      fill: (filling, place) => wrap(() => inner.fill(filling, place)),
    });
    const toMap = lib.transform(lib.record(inner.schema), (all) => new Map(Object.entries(all)));
    const asMap = around('map', toMap, (make) => ({ one: make() }));
    return this.#pick([
      () => around('array', lib.array(inner.schema), (make) => [make(), make()]),
      () => around('record', lib.record(inner.schema), (make) => ({ one: make(), two: make() })),
      () => around('nullable', lib.nullable(inner.schema), (make) => make()),
      () => around('orNone', lib.union([lib.oneOf('none'), inner.schema]), (make) => make()),
      () => around('strict', lib.strictObject({ a: inner.schema }), (make) => ({ a: make() })),
      () => around('loose', lib.looseObject({ a: inner.schema }), (make) => ({ a: make(), extra: 'kept' })),
      () => converted(asMap, 'needed'),
    ]);
  }

  /** An object with the field `a`, and in half of the cases a surplus field. */
  #withFields(name: string, schema: StandardSchema, inner: Sample, more: Fields = () => ({})): Sample {
    const hasSurplus = this.#random.below(2) === 0;
    return {
      schema,
      description: `${name}(${inner.description})`,
      traits: inner.traits,
      fill: (filling, place = {}) => ({
        a: inner.fill(filling, place),
        surplus: hasSurplus ? filling.surplus : undefined,
        ...more(filling, { ...place, isHidden: place.isHidden || inner.traits.includes('hiding') }),
      }),
    };
  }

  #object(inner: Sample, other: Sample): Sample {
    const lib = this.#lib;
    const [a, b] = [inner.schema, other.schema];
    const pair = (name: string, schema: StandardSchema, ...traits: Trait[]): Sample => {
      const first = this.#withFields(name, schema, inner);
      return {
        schema,
        description: `${first.description.slice(0, -1)}, ${other.description})`,
        traits: [...inner.traits, ...other.traits, ...traits],
        fill: (filling, place) => ({ ...Object(first.fill(filling, place)), b: other.fill(filling, place) }),
      };
    };
    const generated = lib.withDefault(lib.number(), () => this.#generated++);
    return this.#pick([
      () => pair('object', lib.object({ a, b })),
      () => pair('optional', lib.object({ a: lib.optional(a), b, absent: lib.optional(lib.string()) })),
      () => pair('defaults', lib.object({ a, b, role: lib.withDefault(lib.string(), () => 'user') })),
      () => pair('generated', lib.object({ a, b, generated }), 'generated'),
      () => pair('intersection', lib.intersection(lib.object({ a }), lib.object({ b }))),
    ]);
  }

  /** Schemas that read a field, and remove it. */
  #removal(inner: Sample): Sample {
    const lib = this.#lib;
    const a = inner.schema;
    const object = (shape: Shape, convert: (all: Record<string, unknown>) => unknown): StandardSchema =>
      lib.transform(lib.object({ a, secret: lib.optional(lib.string()), ...shape }), ({ secret, ...rest }) =>
        convert(rest),
      );
    const secret: Fields = (filling, place) => ({ secret: removed(filling, place.isHidden, 'hash-') });
    const dropping = (name: string, schema: StandardSchema, more: object = {}): Sample =>
      this.#withFields(name, schema, inner, (filling, place) => ({ ...secret(filling, place), ...more }));
    // An enum refuses other values, so nothing shows that a conversion ignores it.
    const tier: Fields = (filling, place) => ({
      tier: removed(filling, place.isHidden || place.isConverted)?.concat('-tier'),
    });
    const headers = lib.transform(lib.record(lib.string()), ({ authorization, ...rest }) => rest);
    const withHeaders: Fields = (filling, place) => {
      const authorization = removed(filling, place.isHidden, 'key-');
      return { headers: { host: 'shop', ...(authorization && { authorization }) } };
    };
    const same = (rest: unknown): unknown => rest;
    const withoutTier = object({ tier: lib.optional(lib.oneOf('a-tier', 'b-tier')) }, ({ tier, ...rest }) => rest);
    const withKind = lib.transform(withoutTier, (rest) => ({ ...rest, kind: 'user' }));
    const withoutToken = object({ token: lib.string() }, ({ token, ...rest }) => rest);
    const renaming = object({ old: lib.string() }, ({ old, ...rest }) => ({ ...rest, name: old }));
    return this.#pick([
      () => dropping('drop', object({}, same)),
      () => dropping('dropWithDefault', object({ role: lib.withDefault(lib.string(), () => 'user') }, same)),
      () =>
        dropping(
          'dropIntoData',
          object({}, (rest) => Object.assign(new Data(), rest)),
        ),
      () =>
        converted(
          dropping(
            'dropAndAdd',
            object({}, (rest) => ({ ...rest, kind: 'user' })),
          ),
        ),
      () => converted(dropping('dropAndRename', renaming, { old: 'ann' }), 'needed'),
      () => withTraits(dropping('dropRequired', withoutToken, { token: 'required' }), 'needed'),
      () =>
        converted(
          dropping(
            'dropIntoModel',
            object({}, (rest) => Object.assign(new Model(), rest)),
          ),
          'hiding',
        ),
      () => withTraits(this.#withFields('dropEnum', withoutTier, inner, tier), 'enum'),
      () => converted(withTraits(this.#withFields('dropEnumAndAdd', withKind, inner, tier), 'enum')),
      () => this.#withFields('dropFromRecord', lib.object({ a, headers }), inner, withHeaders),
    ]);
  }

  /** A value with a field of the branch that does not match. */
  #union(inner: Sample): Sample {
    const lib = this.#lib;
    const a = inner.schema;
    const erased: Fields = (filling, place) => ({
      type: 'erased',
      email: removed(filling, place.isHidden, 'ann@example.co'),
    });
    const branches = [
      lib.object({ type: lib.oneOf('created'), email: lib.email() }),
      lib.object({ type: lib.oneOf('erased'), a }),
    ];
    return this.#pick([
      () => this.#withFields('union', lib.union(branches), inner, erased),
      () => this.#withFields('discriminated', lib.discriminatedUnion('type', branches), inner, erased),
    ]);
  }

  /** Schemas whose readers need a field that the output lacks. */
  #conversion(inner: Sample): Sample {
    const lib = this.#lib;
    const a = inner.schema;
    const reshaped = (name: string, convert: Conversion['convert']): Sample =>
      converted(this.#withFields(name, lib.transform(lib.object({ a }), convert), inner), 'needed');
    const hidden: Sample = {
      schema: lib.transform(lib.object({ held: lib.optional(a) }), (all) => new Private(all)),
      description: `private(${inner.description})`,
      traits: inner.traits,
      fill: (filling, place) => ({ held: inner.fill(filling, place), surplus: filling.surplus }),
    };
    return this.#pick([
      () => reshaped('rename', ({ a: renamed }) => ({ renamed })),
      () => reshaped('wrap', (all) => [all]),
      // The codec cannot see a loss in private state.
      () => (inner.traits.includes('lossy') ? inner : converted(hidden, 'needed', 'hiding')),
    ]);
  }

  #subtleConversion(inner: Sample, { name, shape, values, makes, convert }: Conversion): Sample {
    const lib = this.#lib;
    const schema = lib.transform(lib.object({ a: inner.schema, ...shape }), convert);
    const sample = this.#withFields(name, schema, inner, () => values);
    if (makes === 'nothing') return withTraits(sample, 'needed');
    return makes === 'instance' ? converted(sample, 'needed', 'hiding') : converted(sample, 'needed');
  }
}

function removed(filling: Filling, isExcused: boolean | undefined, prefix = ''): string | undefined {
  const content = isExcused ? filling.excused : filling.removed;
  return content && prefix + content;
}

function withTraits(sample: Sample, ...traits: Trait[]): Sample {
  return { ...sample, traits: [...sample.traits, ...traits] };
}

/** Marks a sample whose schema makes something new, which hides its parts if it contains an instance with methods. */
function converted(sample: Sample, ...added: Trait[]): Sample {
  const { traits } = withTraits(sample, ...added);
  const hides = added.length > 0 && traits.includes('hiding');
  return {
    ...sample,
    traits: traits.includes('enum') ? [...traits, 'doubtful'] : traits,
    fill: (filling, place) => sample.fill(filling, { isConverted: true, isHidden: place?.isHidden || hides }),
  };
}
