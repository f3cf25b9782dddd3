import { parseExactly } from '@streambus/runtime';
import { isObject, type Json, type JsonObject, own, parseJson, show } from '../base/json.ts';
import { deeper } from '../base/limits.ts';
import type { SchemaReference } from '../base/schema.ts';
import { refuseSchema } from '../base/schema-error.ts';
import { describeTagMistakes } from '../base/tags.ts';
import { findWrongDefaults } from './defaults.ts';
import { formatType } from './format.ts';
import { describeUnenforced } from './logical-types.ts';
import {
  type AvroType,
  type Field,
  type NamedType,
  namespaceOf,
  type PrimitiveKind,
  primitiveKinds,
  typeName,
  type UnionType,
} from './model.ts';

const validName = /^[A-Za-z_][A-Za-z0-9_]*$/;
/** Java's parser allows the letters and digits of all scripts, so other registries have stored them. */
const storedName = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
const orders = ['ascending', 'descending', 'ignore'];
const tagsOnRecord = '"confluent:tags" on a record instead of its fields';

/** The attributes that Avro defines for each kind of type. All others, including `logicalType`, go to `properties`. */
const attributes = {
  record: new Set(['type', 'name', 'namespace', 'aliases', 'doc', 'fields']),
  enum: new Set(['type', 'name', 'namespace', 'aliases', 'doc', 'symbols', 'default']),
  fixed: new Set(['type', 'name', 'namespace', 'aliases', 'doc', 'size']),
  array: new Set(['type', 'items']),
  map: new Set(['type', 'values']),
  primitive: new Set(['type']),
  field: new Set(['name', 'type', 'aliases', 'doc', 'default', 'order']),
};

/**
 * Parses an Avro schema. The references are parsed first, in order, so each may use the types of earlier ones.
 *
 * @throws SchemaError
 */
export function parseAvro(text: string, references: readonly SchemaReference[], isLenient: boolean): ParsedAvro {
  const parser = new Parser(isLenient);
  const parsed = new Set<string>();
  for (const reference of references) {
    // A schema that defines several types may be referenced under the name of each.
    if (parsed.has(reference.text)) continue;
    parsed.add(reference.text);
    parser.parse(parseJson(withoutComments(reference.text)), `reference ${reference.name}`);
  }
  const external = new Set(parser.types.keys());
  const type = parser.parse(parseText(text, parser.decimalDefaults), '');
  const unenforced = Array.from(
    parser.unenforced,
    ([what, path]) => `${path === '' ? '' : `${path}: `}${what} is not enforced`,
  );
  return {
    type,
    named: [...parser.types.values()],
    external,
    wrongDefaults: findWrongDefaults(parser.fieldsWithDefaults),
    unenforced,
  };
}

/** @param decimalDefaults - receives the objects whose default is an integer with a decimal point */
function parseText(text: string, decimalDefaults: Set<Json>): Json {
  const plain = withoutComments(text);
  const json = parseJson(plain);
  if (!/"default"\s*:\s*-?\d+\.0/.test(plain)) return json;
  return parseExactly(plain, (holder, key, source) => {
    if (key === 'default' && /^-?\d{1,15}\.0+$/.test(source)) decimalDefaults.add(holder as Json);
  }) as Json;
}

/** Java refuses a default with a decimal point for any other type. */
function allowsFractions(type: AvroType): boolean {
  return type.kind === 'union' ? type.branches.some(allowsFractions) : type.kind === 'float' || type.kind === 'double';
}

/** The tags of a field reach the values in its unions, arrays and maps, but not the fields of a record there. */
function holdsRecord(type: AvroType): boolean {
  if (type.kind === 'union') return type.branches.some(holdsRecord);
  if (type.kind === 'array') return holdsRecord(type.items);
  return type.kind === 'map' ? holdsRecord(type.values) : type.kind === 'record';
}

/** Java's parser allows comments. They become spaces, so that positions in error messages stay right. */
function withoutComments(text: string): string {
  if (!/\/[*/]/.test(text)) return text;
  const blank = (part: string): string => (part.startsWith('"') ? part : part.replaceAll(/[^\r\n]/g, ' '));
  return text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/[^\r\n]*|\/\*.*?(?:\*\/|$)/gs, blank);
}

interface ParsedAvro {
  readonly type: AvroType;
  readonly named: readonly NamedType[];
  /** Names of the types that are defined in referenced schemas. */
  readonly external: ReadonlySet<string>;
  readonly wrongDefaults: readonly string[];
  readonly unenforced: readonly string[];
}

/** The location of a type in the schema. */
interface Place {
  /** The path for error messages, such as `Order.lines`. */
  readonly path: string;
  readonly namespace: string;
  readonly depth: number;
}

class Parser {
  /** Fields with a default, which is checked once all types are complete. */
  readonly fieldsWithDefaults: { readonly field: Field; readonly path: string }[] = [];
  readonly decimalDefaults = new Set<Json>();
  readonly types = new Map<string, NamedType>();
  /** The first path at which each logical type or rule that is not enforced occurs. */
  readonly unenforced = new Map<string, string>();
  readonly #names: RegExp;
  readonly #isLenient: boolean;

  constructor(isLenient: boolean) {
    this.#isLenient = isLenient;
    this.#names = isLenient ? storedName : validName;
  }

  parse(json: Json, path: string): AvroType {
    return this.#parseType(json, { path, namespace: '', depth: 0 });
  }

  #parseType(json: Json, place: Place): AvroType {
    const type = this.#buildType(json, place);
    this.#noteUnenforced(describeUnenforced(type), place.path);
    if (!isObject(json)) return type;
    this.#noteIgnoredAttributes(json, type, place.path);
    // Rules select fields by their own tags.
    if (!Object.hasOwn(json, 'confluent:tags')) return type;
    if (type.kind === 'record') this.#noteUnenforced(tagsOnRecord, place.path);
    else this.#noteUnenforced('"confluent:tags" on a type instead of its field', place.path);
    return type;
  }

  /** @param json - the type's own object, or a field or wrapper around it */
  #noteIgnoredAttributes(json: JsonObject, type: AvroType, path: string): void {
    for (const mistake of describeTagMistakes(json)) this.#noteUnenforced(mistake, path);
    if (Object.hasOwn(json, 'confluent:rules')) this.#noteUnenforced('"confluent:rules"', path);
    const name = own(json, 'logicalType');
    if (typeof name !== 'string') return;
    const branches = type.kind === 'union' ? type.branches : [type];
    if (!branches.some((branch) => branch.kind !== 'union' && branch.properties['logicalType'] === name))
      this.#noteUnenforced(`the logical type ${show(name)} outside the type`, path);
  }

  #noteUnenforced(what: string | undefined, path: string): void {
    if (what !== undefined && !this.unenforced.has(what)) this.unenforced.set(what, path);
  }

  #buildType(json: Json, place: Place): AvroType {
    if (typeof json === 'string') return this.#findType(json, place);
    const inner = { ...place, depth: deeper(place.depth) };
    if (Array.isArray(json)) return this.#parseUnion(json, inner);
    if (!isObject(json)) return refuseSchema(place.path, `${show(json)} is not a type`);
    const type = own(json, 'type');
    if (type === undefined) return refuseSchema(place.path, 'a type needs the attribute "type"');
    // A wrapper such as {"type": {"type": "string"}} is equivalent to the type inside it.
    if (typeof type !== 'string') return this.#parseType(type, inner);
    if (isPrimitive(type)) return { kind: type, properties: otherAttributes(json, attributes.primitive) };
    switch (type) {
      case 'record':
      case 'error':
        return this.#parseRecord(json, inner);
      case 'enum':
        return this.#parseEnum(json, inner);
      case 'fixed':
        return this.#parseFixed(json, inner);
      case 'array':
        return {
          kind: 'array',
          items: this.#parseType(attribute(json, 'items', place), { ...inner, path: `${place.path}[]` }),
          properties: otherAttributes(json, attributes.array),
        };
      case 'map':
        return {
          kind: 'map',
          values: this.#parseType(attribute(json, 'values', place), { ...inner, path: `${place.path}{}` }),
          properties: otherAttributes(json, attributes.map),
        };
      default:
        return this.#findType(type, place);
    }
  }

  #findType(name: string, { path, namespace }: Place): AvroType {
    if (isPrimitive(name)) return { kind: name, properties: {} };
    const type = this.types.get(fullName(name, namespace)) ?? this.types.get(name);
    return (
      type ??
      refuseSchema(
        path,
        `unknown type ${show(name)}; a type has to be defined before it is used, here or in a reference`,
      )
    );
  }

  #parseUnion(json: readonly Json[], place: Place): UnionType {
    const names = new Set<string>();
    const branches = json.map((item) => {
      const branch = this.#parseType(item, place);
      if (branch.kind === 'union') return refuseSchema(place.path, 'a union cannot contain a union');
      const name = typeName(branch);
      if (names.has(name)) return refuseSchema(place.path, `the union has ${name} twice`);
      names.add(name);
      return branch;
    });
    return { kind: 'union', branches };
  }

  #parseRecord(json: JsonObject, place: Place): AvroType {
    const fields: Field[] = [];
    const isError = json['type'] === 'error';
    const record = this.#define(
      { kind: 'record', isError, fields, ...this.#parseNamed(json, attributes.record, place) },
      place,
    );
    const list = own(json, 'fields');
    if (!Array.isArray(list)) return refuseSchema(record.name, `"fields" is ${show(list)}, not an array`);
    const names = new Set<string>();
    const namespace = namespaceOf(record.name);
    for (const item of list as Json[]) {
      const field = this.#parseField(item, { path: record.name, namespace, depth: place.depth });
      if (names.has(field.name)) refuseSchema(record.name, `the field ${field.name} exists twice`);
      names.add(field.name);
      fields.push(field);
    }
    return record;
  }

  #parseField(json: Json, place: Place): Field {
    if (!isObject(json)) return refuseSchema(place.path, `${show(json)} is not a field`);
    const name = checkName(this.#names, own(json, 'name'), place.path, 'a field');
    const path = `${place.path}.${name}`;
    const order = own(json, 'order');
    if (order !== undefined && (isContainer(order) || !orders.includes(String(order)))) {
      refuseSchema(path, `"order" is ${show(order)}; it must be one of ${orders.join(', ')}`);
    }
    const value = own(json, 'default');
    const type = this.#parseType(attribute(json, 'type', { path }), { ...place, path });
    this.#noteIgnoredAttributes(json, type, path);
    if (Object.hasOwn(json, 'confluent:tags') && holdsRecord(type)) this.#noteUnenforced(tagsOnRecord, path);
    const field: Field = {
      name,
      type,
      aliases: parseAliases(json, path),
      properties: otherAttributes(json, attributes.field),
      ...parseDoc(json),
      ...(order === undefined ? {} : { order: String(order) }),
      ...(value === undefined ? {} : { default: value }),
      ...(this.decimalDefaults.has(json) && allowsFractions(type) && { hasDecimalDefault: true }),
    };
    if (value !== undefined) this.fieldsWithDefaults.push({ field, path });
    return field;
  }

  #parseEnum(json: JsonObject, place: Place): AvroType {
    const named = this.#parseNamed(json, attributes.enum, place);
    const list = own(json, 'symbols');
    if (!Array.isArray(list)) return refuseSchema(named.name, `"symbols" is ${show(list)}, not an array`);
    const symbols = (list as Json[]).map((symbol) => checkName(this.#names, symbol, named.name, 'a symbol'));
    if (new Set(symbols).size < symbols.length) refuseSchema(named.name, 'a symbol exists twice');
    const value = own(json, 'default');
    if (value !== undefined && (isContainer(value) || !symbols.includes(String(value)))) {
      refuseSchema(named.name, `the default ${show(value)} is not one of its symbols`);
    }
    return this.#define(
      { kind: 'enum', symbols, ...named, ...(value === undefined ? {} : { default: String(value) }) },
      place,
    );
  }

  #parseFixed(json: JsonObject, place: Place): AvroType {
    const named = this.#parseNamed(json, attributes.fixed, place);
    const size = own(json, 'size');
    if (typeof size !== 'number' || !Number.isInteger(size) || size < 0 || size > 2 ** 31 - 1) {
      return refuseSchema(named.name, `"size" is ${show(size)}; a size is a number of bytes`);
    }
    return this.#define({ kind: 'fixed', size, ...named }, place);
  }

  #parseNamed(json: JsonObject, known: ReadonlySet<string>, place: Place): Omit<NamedType, 'kind'> {
    const given = own(json, 'name');
    const space = own(json, 'namespace');
    const namespace = typeof space === 'string' ? space : place.namespace;
    const name = fullName(checkName(this.#names, given, place.path, `the ${String(json['type'])}`, true), namespace);
    return {
      name,
      aliases: parseAliases(json, name).map((alias) => fullName(alias, namespaceOf(name))),
      properties: otherAttributes(json, known),
      ...parseDoc(json),
    };
  }

  #define<T extends NamedType>(type: T, { path }: Place): T {
    if (isPrimitive(type.name)) refuseSchema(path, `${type.name} is the name of a type of Avro`);
    const known = this.types.get(type.name);
    if (known !== undefined)
      return this.#isLenient && isRepetition(type, known) ? known : refuseSchema(path, `${type.name} is defined twice`);
    this.types.set(type.name, type);
    return type;
  }
}

/** Java's parser (1.12) lets references repeat an equal enum or fixed type, so other registries have stored that. */
function isRepetition<T extends NamedType>(type: T, known: NamedType): known is T {
  const format = (one: NamedType): string => formatType({ ...one, doc: '', aliases: [] }, { sorted: true });
  return type.kind !== 'record' && type.kind === known.kind && format(type) === format(known);
}

/** `String()` throws for an object that has a property `toString`. */
function isContainer(value: Json): boolean {
  return typeof value === 'object' && value !== null;
}

function isPrimitive(name: string): name is PrimitiveKind {
  return (primitiveKinds as readonly string[]).includes(name);
}

function fullName(name: string, namespace: string): string {
  if (name.startsWith('.')) return name.slice(1);
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`;
}

function checkName(
  pattern: RegExp,
  name: Json | undefined,
  path: string,
  what: string,
  mayHaveNamespace = false,
): string {
  if (name === undefined) return refuseSchema(path, `${what} needs a name`);
  if (typeof name !== 'string') return refuseSchema(path, `${show(name)} is not a name`);
  // Like the Apache Avro library, do not validate namespaces: some real ones contain hyphens.
  if (pattern.test(mayHaveNamespace ? name.slice(name.lastIndexOf('.') + 1) : name)) return name;
  return refuseSchema(path, `the name ${show(name)} is not allowed: names have letters from A to Z, digits and _`);
}

function attribute(json: JsonObject, name: string, { path }: { readonly path: string }): Json {
  return own(json, name) ?? refuseSchema(path, `${show(json['type'] ?? 'a field')} needs the attribute "${name}"`);
}

/** The specification allows any string, so that a new version can correct an invalid name. */
function parseAliases(json: JsonObject, path: string): string[] {
  const aliases = own(json, 'aliases');
  if (aliases === undefined) return [];
  if (!Array.isArray(aliases)) return refuseSchema(path, `"aliases" is ${show(aliases)}, not an array`);
  return (aliases as Json[]).map((alias) =>
    typeof alias === 'string' ? alias : refuseSchema(path, `${show(alias)} is not a name`),
  );
}

function parseDoc(json: JsonObject): { doc?: string } {
  const doc = own(json, 'doc');
  return typeof doc === 'string' ? { doc } : {};
}

function otherAttributes(json: JsonObject, known: ReadonlySet<string>): JsonObject {
  const entries = Object.entries(json).filter(([name]) => !known.has(name));
  return entries.length === 0 ? noAttributes : Object.fromEntries(entries);
}

const noAttributes: JsonObject = {};
