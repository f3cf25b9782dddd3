import { isObject, type Json, type JsonObject, own, show } from '../base/json.ts';
import { deeper } from '../base/limits.ts';
import { findMisspeltKeyword } from '../base/misspelling.ts';
import type { SchemaReference } from '../base/schema.ts';
import { refuseSchema, SchemaError } from '../base/schema-error.ts';
import { describeTagMistakes } from '../base/tags.ts';
import { Documents, type Located, type Scope } from './documents.ts';
import type { JsonKind, JsonNode } from './model.ts';
import { Pattern } from './pattern.ts';
import { keyOf, ValueSet } from './values.ts';

const kinds = new Set<unknown>(['null', 'boolean', 'integer', 'number', 'string', 'array', 'object']);
const counts = [
  'minLength',
  'maxLength',
  'minItems',
  'maxItems',
  'minContains',
  'maxContains',
  'minProperties',
  'maxProperties',
] as const;
const schemas = [
  'contains',
  'propertyNames',
  'not',
  'if',
  'then',
  'else',
  'additionalProperties',
  'unevaluatedItems',
  'unevaluatedProperties',
] as const;

const limits = ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf'] as const;
const validatingKeywords = new Set<string>([
  ...counts,
  ...schemas,
  ...limits,
  ...'type enum const pattern items uniqueItems properties patternProperties required allOf anyOf oneOf'.split(' '),
  ...'prefixItems additionalItems dependencies dependentRequired dependentSchemas format'.split(' '),
]);
const contentKeywords = ['contentEncoding', 'contentMediaType', 'contentSchema'];
/** Keywords that restrict values in some validators. */
const unenforcedKeywords = [...contentKeywords, 'divisibleBy', 'disallow', 'extends', 'confluent:rules'];

/** Keywords whose misspelling lets wrong values pass. */
const effectiveKeywords = new Set([...validatingKeywords, '$ref']);
const knownKeywords = new Set([
  ...effectiveKeywords,
  ...unenforcedKeywords,
  ...'$schema $id id $anchor $dynamicAnchor $dynamicRef $recursiveAnchor $recursiveRef $vocabulary $defs'.split(' '),
  ...'definitions $comment title description default examples deprecated readOnly writeOnly'.split(' '),
  ...'nullable discriminator components example externalDocs xml'.split(' '),
]);
/** Names such as `x-owner` and `connect.type` are extensions on purpose. */
const extensionName = /^x-|[.:]/;

/** Keywords that have no effect without another one. */
const neededKeywords = new Map([
  ['then', 'if'],
  ['else', 'if'],
  ['minContains', 'contains'],
  ['maxContains', 'contains'],
]);

export interface ParsedJsonSchema {
  readonly root: JsonNode;
  /** Lists what is not enforced. It may have to compile patterns. */
  findWarnings(): string[];
}

/**
 * Parses a JSON Schema of the drafts 4, 6, 7, 2019-09 or 2020-12; without `$schema` it is draft 7.
 *
 * @throws SchemaError
 */
export function parseJsonSchema(
  json: Json,
  references: readonly SchemaReference[],
  isLenient: boolean,
): ParsedJsonSchema {
  return new Parser(new Documents(json, references), isLenient).parse();
}

class Parser {
  readonly #documents: Documents;
  readonly #isLenient: boolean;
  /** Parsed nodes by their JSON object, because many references can lead to the same schema. */
  readonly #nodes = new Map<JsonObject, JsonNode>();
  /** References are resolved after their containing schema is parsed, because they can form cycles. */
  readonly #pending: (() => void)[] = [];
  readonly #patterns = new Map<string, { readonly pattern: Pattern; readonly path: string }>();
  readonly #dynamicAnchors = new Map<string, Map<string, JsonNode>>();
  /** The first path at which each keyword that is not enforced occurs. */
  readonly #unenforced = new Map<string, string>();

  constructor(documents: Documents, isLenient: boolean) {
    this.#documents = documents;
    this.#isLenient = isLenient;
  }

  parse(): ParsedJsonSchema {
    const root = this.#nodeAt(this.#documents.start, '');
    for (let next = this.#pending.pop(); next !== undefined; next = this.#pending.pop()) next();
    const [patterns, unenforced] = [this.#patterns, this.#unenforced];
    const warn = (path: string, what: string): string => `${path === '' ? '' : `${path}: `}${what} is not enforced`;
    const findWarnings = (): string[] => [
      ...Array.from(patterns.values())
        .filter(({ pattern }) => !pattern.isEnforced)
        .map(({ pattern, path }) => warn(path, `the pattern ${show(pattern.source)}`)),
      ...Array.from(unenforced, ([what, path]) => warn(path, what)),
    ];
    return { root, findWarnings };
  }

  #nodeAt({ json, ...scope }: Located, path: string): JsonNode {
    return this.#nodeOf(json, { ...scope, path, depth: 0 });
  }

  #nodeOf(json: Json, outer: Context): JsonNode {
    if (json === true) return {};
    if (json === false) return { never: true };
    if (!isObject(json))
      return refuseSchema(outer.path, `${show(json)} is not a schema; it must be an object, true or false`);
    const known = this.#nodes.get(json);
    if (known !== undefined) return known;
    const node: JsonNode = {};
    this.#nodes.set(json, node);
    const context = { ...outer, ...this.#documents.scopeOf(json, outer), depth: deeper(outer.depth) };
    this.#readDynamicAnchors(node, context);
    const references = ['$ref', '$dynamicRef', '$recursiveRef'].filter((name) => Object.hasOwn(json, name));
    const standsAlone = references.length > 0 && context.draft.refStandsAlone;
    // Older drafts ignore an id beside a `$ref`, but many schemas rely on it.
    const bases = standsAlone ? [outer.base, context.base, context.documentBase] : [context.base];
    for (const keyword of references.toReversed())
      this.#pending.push(() => this.#follow(node, keyword, json[keyword] as Json, bases, context));
    this.#noteUnknown(json, context);
    for (const keyword of unenforcedKeywords)
      if (Object.hasOwn(json, keyword)) this.#noteUnenforced(`"${keyword}"`, context.path);
    if (standsAlone) {
      for (const ignored of Object.keys(json).filter((keyword) => validatingKeywords.has(keyword)))
        this.#noteUnenforced(`"${ignored}" beside "$ref", before draft 2019-09,`, context.path);
      return node;
    }
    readValues(node, json, context);
    readNumbers(node, json, context, this.#isLenient);
    readCounts(node, json, context);
    this.#readText(node, json, context);
    this.#noteIneffective(json, context);
    this.#readCombinations(node, json, context);
    this.#readItems(node, json, context);
    this.#readProperties(node, json, context);
    this.#readDependencies(node, json, context);
    return node;
  }

  #follow(node: JsonNode, keyword: string, reference: Json, bases: readonly string[], context: Context): void {
    const { path } = context;
    if (typeof reference !== 'string') refuseSchema(path, `$ref is ${show(reference)}, not a string`);
    const located = this.#documents.find(reference, bases, context, path);
    if (located === undefined) this.#noteUnenforced(`the meta-schema ${show(reference)}`, path);
    const target: JsonNode = located === undefined ? { isOpaque: true } : this.#nodeAt(located, path);
    node.allOf = [...(node.allOf ?? []), target];
    const anchor = reference.split('#')[1] ?? '';
    // The reference is dynamic only if its static target has the anchor too.
    if (
      keyword !== '$ref' &&
      located &&
      this.#documents.dynamicAnchorsOf(located.base).get(anchor)?.json === located.json
    )
      node.dynamicRef = { anchor, target };
  }

  #readDynamicAnchors(node: JsonNode, { base, path }: Context): void {
    const declared = this.#documents.dynamicAnchorsOf(base);
    if (declared.size === 0) return;
    const known = this.#dynamicAnchors.get(base);
    const anchors = known ?? new Map<string, JsonNode>();
    node.dynamicAnchors = anchors;
    if (known !== undefined) return;
    this.#dynamicAnchors.set(base, anchors);
    for (const [name, located] of declared) this.#pending.push(() => anchors.set(name, this.#nodeAt(located, path)));
  }

  #readText(node: JsonNode, json: JsonObject, context: Context): void {
    const pattern = own(json, 'pattern');
    if (pattern !== undefined) node.pattern = this.#pattern(pattern, context);
    const format = own(json, 'format');
    if (typeof format === 'string') {
      node.hasFormat = true;
      this.#noteUnenforced(`the format ${show(format)}`, context.path);
    }
    if (contentKeywords.some((keyword) => Object.hasOwn(json, keyword))) node.hasFormat = true;
  }

  #noteUnknown(json: JsonObject, { path }: Context): void {
    for (const mistake of describeTagMistakes(json)) this.#noteUnenforced(mistake, path);
    for (const name of Object.keys(json)) {
      if (knownKeywords.has(name)) continue;
      const meant = findMisspeltKeyword(name, effectiveKeywords);
      if (meant !== undefined) this.#noteUnenforced(`${show(name)}, which may mean "${meant}",`, path);
      else if (!extensionName.test(name)) this.#noteUnenforced(`the unknown keyword ${show(name)}`, path);
    }
  }

  #noteIneffective(json: JsonObject, { path }: Context): void {
    for (const [keyword, needed] of neededKeywords)
      if (Object.hasOwn(json, keyword) && !Object.hasOwn(json, needed))
        this.#noteUnenforced(`"${keyword}" without "${needed}"`, path);
    if ((own(json, 'additionalItems') ?? true) !== true && !Array.isArray(own(json, 'items')))
      this.#noteUnenforced('"additionalItems" without an array of "items"', path);
    if (Object.hasOwn(json, 'prefixItems') && Array.isArray(own(json, 'items')))
      this.#noteUnenforced('"prefixItems" beside an array of "items"', path);
    if (Object.hasOwn(json, 'confluent:tags') && [own(json, 'type')].flat().includes('object'))
      this.#noteUnenforced('"confluent:tags" on an object instead of its properties', path);
    if (own(json, 'nullable') === true) this.#noteUnenforced('"nullable" of OpenAPI', path);
    if (Object.hasOwn(json, 'discriminator')) this.#noteUnenforced('"discriminator" of OpenAPI', path);
    const unique = own(json, 'uniqueItems');
    if (unique !== undefined && typeof unique !== 'boolean')
      this.#noteUnenforced(`"uniqueItems" with the value ${show(unique)}`, path);
  }

  #pattern(source: Json, { path }: Context): Pattern {
    const known = typeof source === 'string' ? this.#patterns.get(source) : undefined;
    if (known !== undefined) return known.pattern;
    const pattern = typeof source === 'string' ? Pattern.parse(source) : undefined;
    if (pattern === undefined) refuseSchema(path, `${show(source)} is not a regular expression`);
    this.#patterns.set(pattern.source, { pattern, path });
    return pattern;
  }

  #noteUnenforced(what: string, path: string): void {
    if (!this.#unenforced.has(what)) this.#unenforced.set(what, path);
  }

  #readCombinations(node: JsonNode, json: JsonObject, context: Context): void {
    for (const name of ['allOf', 'anyOf', 'oneOf'] as const) {
      const list = own(json, name);
      if (list !== undefined) node[name] = this.#list(list, name, context);
    }
    for (const name of schemas) {
      const value = own(json, name);
      if (value !== undefined) node[name] = this.#nodeOf(value, inside(context, name));
    }
  }

  #readItems(node: JsonNode, json: JsonObject, context: Context): void {
    const items = own(json, 'items');
    const prefix = Array.isArray(items) ? items : own(json, 'prefixItems');
    const rest = Array.isArray(items) ? own(json, 'additionalItems') : items;
    const stray = items === undefined ? keyOf(own(json, 'additionalItems') ?? true) : 'true';
    if (stray !== 'true' && stray !== '{}') node.strayItems = stray;
    if (prefix !== undefined) node.prefixItems = this.#list(prefix as Json, 'items', context);
    if (rest !== undefined) node.items = this.#nodeOf(rest, inside(context, 'items'));
  }

  #readProperties(node: JsonNode, json: JsonObject, context: Context): void {
    const properties = own(json, 'properties');
    if (properties !== undefined) node.properties = this.#map(properties, 'properties', context);
    const patterns = own(json, 'patternProperties');
    if (patterns !== undefined) {
      node.patternProperties = [...this.#map(patterns, 'patternProperties', context)].map(([source, inner]) => ({
        pattern: this.#pattern(source, context),
        node: inner,
      }));
    }
    const required = own(json, 'required');
    if (required !== undefined) node.required = new Set(parseNames(required, 'required', context));
  }

  #readDependencies(node: JsonNode, json: JsonObject, context: Context): void {
    const dependents = new Map<string, readonly string[]>();
    const dependentSchemas = new Map<string, JsonNode>();
    for (const keyword of ['dependencies', 'dependentRequired', 'dependentSchemas']) {
      const map = own(json, keyword);
      if (map === undefined) continue;
      if (!isObject(map)) refuseSchema(context.path, `"${keyword}" is ${show(map)}, not an object`);
      for (const [name, value] of Object.entries(map as JsonObject)) {
        // A property can be in `dependencies` and in one of its successors. Both apply.
        if (Array.isArray(value)) {
          dependents.set(name, [...(dependents.get(name) ?? []), ...parseNames(value as Json, keyword, context)]);
          continue;
        }
        const [earlier, schema] = [dependentSchemas.get(name), this.#nodeOf(value, inside(context, keyword))];
        dependentSchemas.set(name, earlier === undefined ? schema : { allOf: [earlier, schema] });
      }
    }
    if (dependents.size > 0) node.dependentRequired = dependents;
    if (dependentSchemas.size > 0) node.dependentSchemas = dependentSchemas;
  }

  #list(json: Json, name: string, context: Context): JsonNode[] {
    if (!Array.isArray(json)) return refuseSchema(context.path, `"${name}" is ${show(json)}, not an array`);
    return (json as Json[]).map((item, index) => this.#nodeOf(item, inside(context, `${name}[${index}]`)));
  }

  #map(json: Json, name: string, context: Context): Map<string, JsonNode> {
    if (!isObject(json)) return refuseSchema(context.path, `"${name}" is ${show(json)}, not an object`);
    return new Map(
      Object.entries(json).map(([key, value]) => [key, this.#nodeOf(value, inside(context, `${name}.${key}`))]),
    );
  }
}

/** The location of a schema. */
interface Context extends Scope {
  readonly path: string;
  readonly depth: number;
}

function inside(context: Context, name: string): Context {
  return { ...context, path: context.path === '' ? name : `${context.path}.${name}` };
}

function readValues(node: JsonNode, json: JsonObject, { path }: Context): void {
  const type = own(json, 'type');
  if (type !== undefined) {
    const types = Array.isArray(type) ? (type as Json[]) : [type];
    const unknown = types.find((name) => !kinds.has(name));
    if (unknown !== undefined || types.length === 0)
      refuseSchema(path, `"type" is ${show(unknown ?? type)}; it must be one of ${[...kinds].join(', ')}`);
    node.types = new Set(types as JsonKind[]);
  }
  const values = own(json, 'enum');
  if (values !== undefined && !Array.isArray(values)) refuseSchema(path, `"enum" is ${show(values)}, not an array`);
  const constant = own(json, 'const');
  if (constant !== undefined)
    node.enum = values === undefined || new ValueSet(values as Json[]).has(constant) ? [constant] : [];
  else if (values !== undefined) node.enum = values as Json[];
  if (Object.hasOwn(json, 'default')) node.hasDefault = true;
}

function readNumbers(node: JsonNode, json: JsonObject, context: Context, isLenient: boolean): void {
  const { path, draft } = context;
  for (const name of limits) {
    const value = own(json, name);
    if (value === undefined || (draft.isDraft4 && typeof value === 'boolean')) continue;
    // A limit beyond the range of a double, such as 1e400, is stored as null.
    if (value === null && isLenient) continue;
    if (typeof value !== 'number' && typeof value !== 'bigint') {
      throw wrongKeyword(path, name, value, 'a number');
    }
    if (name === 'multipleOf' && value <= 0)
      refuseSchema(path, `"multipleOf" is ${show(value)}; it has to be more than 0`);
    node[name] = value;
  }
  for (const [limit, exclusive] of [
    ['minimum', 'exclusiveMinimum'],
    ['maximum', 'exclusiveMaximum'],
  ] as const) {
    if (!draft.isDraft4 || own(json, exclusive) !== true || node[limit] === undefined) continue;
    node[exclusive] = node[limit];
    delete node[limit];
  }
}

function readCounts(node: JsonNode, json: JsonObject, { path }: Context): void {
  for (const name of counts) {
    const value = own(json, name);
    if (value === undefined) continue;
    const count = typeof value === 'bigint' ? Number(value) : value;
    if (typeof count !== 'number' || !Number.isInteger(count) || count < 0) {
      throw wrongKeyword(path, name, value, 'a count');
    }
    node[name] = count;
  }
  if (own(json, 'uniqueItems') === true) node.uniqueItems = true;
}

function parseNames(json: Json, name: string, { path }: Context): string[] {
  const isList = Array.isArray(json) && (json as Json[]).every((item) => typeof item === 'string');
  return isList
    ? (json as unknown as string[])
    : refuseSchema(path, `"${name}" is ${show(json)}, not an array of names`);
}

function wrongKeyword(path: string, name: string, value: Json, expected: string): SchemaError {
  return new SchemaError(
    'INVALID_SCHEMA',
    `${path === '' ? '' : `${path}: `}"${name}" is ${show(value)}, not ${expected}`,
  );
}
