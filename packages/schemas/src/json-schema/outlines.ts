import { isObject, type Json, own } from '../base/json.ts';
import { type Conjunction, conjunctionOf, typesOf } from './conjunction.ts';
import type { JsonNode } from './model.ts';
import { keyOf } from './values.ts';

/** What tells the objects of a union's options apart, without a look at the values of their other properties. */
export interface Outline {
  /** The properties that allow one value, with its {@link keyOf}. */
  readonly tags: ReadonlyMap<string, string>;
  /** The properties that are required and have no default. */
  readonly required: readonly string[];
  /** The only properties that are allowed, if the object is closed. */
  readonly allowed: ReadonlyMap<string, JsonNode> | undefined;
}

const knownOutlines = new WeakMap<JsonNode, readonly Outline[]>();

/** Each value of a schema has one of these outlines. A union of unions has one for each innermost option. */
export function outlinesOf(node: JsonNode): readonly Outline[] {
  const known = knownOutlines.get(node) ?? outlinesOfAll(conjunctionOf(node));
  knownOutlines.set(node, known);
  return known;
}

export function outlinesOfAll(conjunction: Conjunction): readonly Outline[] {
  const outlines: Outline[] = [];
  const open = [conjunction];
  // References can lead to one option on many paths, or in a cycle.
  const seen = new Set<JsonNode>();
  for (const { bases, choices } of open) {
    const outline = outlineOf(bases);
    if (choices[0] === undefined || outline.tags.size > 0) outlines.push(outline);
    else
      for (const option of choices[0].options) if (seen.size < seen.add(option).size) open.push(conjunctionOf(option));
  }
  return outlines;
}

function outlineOf(schemas: readonly JsonNode[]): Outline {
  const bases = typesOf(schemas).has('object') ? schemas : [];
  const tags = new Map<string, string>();
  for (const { properties = [] } of bases) {
    for (const [name, property] of properties) {
      // A `$ref` is the first part of `allOf`.
      const values = property.enum ?? property.allOf?.[0]?.enum;
      if (values?.length === 1) tags.set(name, keyOf(values[0] as Json));
    }
  }
  const required = bases.flatMap((base) =>
    [...(base.required ?? [])].filter((name) => !base.properties?.get(name)?.hasDefault),
  );
  const closed = bases.find((base) => base.additionalProperties?.never && base.patternProperties === undefined);
  return { tags, required, allowed: closed && (closed.properties ?? new Map()) };
}

/**
 * Whether the outlines show that neither of two schemas allows all the objects of the other. They may still share some,
 * such as those without an optional tag; `areDisjoint` proves that they do not.
 */
export function areUnrelated(some: readonly Outline[], others: readonly Outline[]): boolean {
  const pairs = some.length * others.length;
  return pairs > 0 && some.every((one) => others.every((other) => excludes(one, other) || excludes(other, one)));
}

function excludes({ tags, required }: Outline, other: Outline): boolean {
  for (const [name, value] of tags) if ((other.tags.get(name) ?? value) !== value) return true;
  const { allowed } = other;
  return allowed !== undefined && required.some((name) => !allowed.has(name));
}

/** The tags for which an object has another value. */
export function wrongTagsOf({ tags }: Outline, value: Json): string[] {
  if (!isObject(value)) return [];
  return [...tags].flatMap(([name, key]) => {
    const given = own(value, name);
    return given === undefined || keyOf(given) === key ? [] : [name];
  });
}
