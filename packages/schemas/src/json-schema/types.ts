import { upgradeNotice } from '@streambus/runtime';
import type { TypeOptions } from '../base/schema.ts';
import { bodyOf, listOf, literal, mapOf, TypeWriter, unionOf } from '../types/type-writer.ts';
import type { JsonKind, JsonNode } from './model.ts';

const kindTypes: Readonly<Partial<Record<JsonKind, string>>> = {
  null: 'null',
  boolean: 'boolean',
  integer: 'number | bigint',
  number: 'number | bigint',
  string: 'string',
};

/** A longer type gets a name, because repeating the types of shared schemas can make the text grow exponentially. */
const maxInlineLength = 2000;
/** Chains of references that are longer would overflow the stack. */
const maxTypeDepth = 400;

/** Generates TypeScript declarations for decoded records. Conditions and patterns are not represented. */
export function formatJsonTypes(root: JsonNode, name: string, options: TypeOptions): string {
  const writer = new TypeWriter();
  writer.declare({}, name, 'type', () => ` = ${new JsonTypes(writer, options).typeOf(root, `${name}Record`)};`);
  return writer.text;
}

class JsonTypes {
  readonly #writer: TypeWriter;
  readonly #requireDefaults: boolean | undefined;
  readonly #plainNumbers: boolean;
  readonly #types = new Map<JsonNode, string>();
  /** The schemas that are being expanded in the current declaration, with the arrays and maps around each. */
  #open = new Map<JsonNode, number>();
  #containers = 0;
  #depth = 0;

  constructor(writer: TypeWriter, { requireDefaults, plainNumbers = false }: TypeOptions) {
    this.#plainNumbers = plainNumbers;
    this.#requireDefaults = requireDefaults;
    this.#writer = writer;
  }

  /** @param name - for the declaration, if the schema needs one */
  typeOf(node: JsonNode, name: string): string {
    const known = this.#types.get(node);
    if (known !== undefined) return known;
    const containers = this.#open.get(node);
    // TypeScript allows a type to contain itself only inside an array or an object.
    if (containers === this.#containers || this.#depth > maxTypeDepth) return 'unknown';
    if (containers !== undefined) return this.#declareRecursive(node, name);
    const expanded = this.#expand(node, name);
    const inline = this.#types.get(node) ?? expanded;
    const type =
      inline.length > maxInlineLength ? this.#writer.declare({}, name, 'type', () => ` = ${inline};`) : inline;
    this.#types.set(node, type);
    return type;
  }

  #declareRecursive(node: JsonNode, name: string): string {
    const declared = this.#writer.declare({}, name, 'type', (chosen) => {
      this.#types.set(node, chosen);
      return ` = ${this.#inDeclaration(() => this.#expand(node, chosen))};`;
    });
    this.#types.set(node, declared);
    return declared;
  }

  #inDeclaration(describe: () => string): string {
    const outer = this.#open;
    this.#open = new Map();
    const text = describe();
    this.#open = outer;
    return text;
  }

  #expand(node: JsonNode, name: string): string {
    if (node.never === true) return 'never';
    if (node.enum !== undefined)
      return unionOf(node.enum.map((value) => (isPlain(value) ? literal(value) : 'unknown')));
    this.#open.set(node, this.#containers);
    this.#depth++;
    const parts = [this.#plainTypeOf(node, name)];
    for (const options of [node.anyOf, node.oneOf])
      if (options !== undefined) parts.push(unionOf(options.map((option) => this.typeOf(option, name))));
    for (const part of node.allOf ?? []) parts.push(this.typeOf(part, name));
    this.#depth--;
    this.#open.delete(node);
    const known = parts.filter((part) => part !== 'unknown');
    if (known.length < 2) return known[0] ?? 'unknown';
    return known.map((part) => (part.includes('|') ? `(${part})` : part)).join(' & ');
  }

  #contained(node: JsonNode, name: string): string {
    this.#containers++;
    const type = this.typeOf(node, name);
    this.#containers--;
    return type;
  }

  #plainTypeOf(node: JsonNode, name: string): string {
    const { types, properties, items, prefixItems } = node;
    const isObject = properties !== undefined || node.required !== undefined;
    const kinds: readonly JsonKind[] =
      types !== undefined ? [...types] : isObject ? ['object'] : items !== undefined ? ['array'] : [];
    if (kinds.length === 0) return 'unknown';
    return unionOf(
      kinds.map((kind) => {
        if (kind === 'object') return this.#objectType(node, name);
        if (this.#plainNumbers && (kind === 'number' || (kind === 'integer' && hasSafeRange(node)))) return 'number';
        if (kind !== 'array') return kindTypes[kind] ?? 'unknown';
        const inner = [...(prefixItems ?? []), ...(items === undefined ? [] : [items])];
        return listOf(
          inner.length === 0 ? 'unknown' : unionOf(inner.map((item) => this.#contained(item, `${name}Item`))),
        );
      }),
    );
  }

  /** A required property with a default can be added compatibly, so older records may lack it. */
  #mayBeMissing({ hasDefault }: JsonNode): boolean {
    if (hasDefault !== true) return false;
    if (this.#requireDefaults === undefined) {
      upgradeNotice(
        'formatTypes makes a required property optional if it has a default, because older records may lack it; set requireDefaults to true to keep it required, or to false to keep this',
        'SB_REQUIRE_DEFAULTS',
      );
    }
    return this.#requireDefaults !== true;
  }

  #objectType(node: JsonNode, name: string): string {
    const {
      properties = new Map<string, JsonNode>(),
      required = new Set<string>(),
      additionalProperties: others,
    } = node;
    if (properties.size === 0 && required.size === 0)
      return mapOf(others === undefined ? 'unknown' : this.#contained(others, `${name}Value`));
    const describe = (): string => {
      const named = [...properties].map(([property, inner]) => ({
        name: property,
        type: this.typeOf(inner, `${name}${capitalized(property)}`),
        isOptional: !required.has(property) || this.#mayBeMissing(inner),
      }));
      const unnamed = [...required].filter((property) => !properties.has(property));
      return bodyOf([...named, ...unnamed.map((property) => ({ name: property, type: 'unknown' }))]);
    };
    return this.#writer.declare(node, name, 'interface', () => this.#inDeclaration(describe));
  }
}

function capitalized(property: string): string {
  return property.replaceAll(/(?:^|[^A-Za-z0-9]+)([A-Za-z0-9]?)/g, (_, letter: string) => letter.toUpperCase());
}

function isPlain(value: unknown): boolean {
  return value === null || (typeof value !== 'object' && typeof value !== 'bigint');
}

function hasSafeRange({ minimum, exclusiveMinimum, maximum, exclusiveMaximum }: JsonNode): boolean {
  const isSafe = (limit: number | bigint | undefined): boolean =>
    limit !== undefined && Math.abs(Number(limit)) <= Number.MAX_SAFE_INTEGER;
  return isSafe(minimum ?? exclusiveMinimum) && isSafe(maximum ?? exclusiveMaximum);
}
