import { fieldPath, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import { type Json, show } from '../base/json.ts';
import { deeper, maxComparisons, refuseComparison } from '../base/limits.ts';
import { PairResults } from '../base/pair-results.ts';
import { pushAll } from '../base/push-all.ts';
import {
  type Choice,
  type Conjunction,
  conjunctionOf,
  differInTag,
  dynamicAnchorsOf,
  evaluatorsOf,
  everyBase,
  split,
  typesOf,
} from './conjunction.ts';
import { allows, type JsonKind, type JsonNode, kindOf } from './model.ts';
import { isMultiple } from './numbers.ts';
import { mayMatchSameText } from './pattern-syntax.ts';
import { findRangeProblem } from './ranges.ts';
import { SameSchemas } from './same-schemas.ts';
import { fits } from './validate.ts';

const anything: JsonNode = {};
/** A validation step is cheaper than a comparison step by about this factor. */
const valueStepsPerStep = 20;

/** Checks whether every value that is valid under the writer's schema is also valid under the reader's. */
export class JsonComparison {
  readonly problems: Incompatibility[] = [];
  readonly #roles: Roles;
  readonly #maxSteps: number;
  #steps = 0;
  readonly #results = new PairResults<JsonNode>();
  readonly #same = new SameSchemas((steps) => this.#spend(steps / valueStepsPerStep));
  /** The index at which to start searching each array of options. New versions usually keep the order of options. */
  readonly #nextOptions = new Map<readonly JsonNode[], number>();

  /** The options of each `oneOf` that the writer does not have. */
  readonly #addedOptions = new Map<readonly JsonNode[], readonly JsonNode[]>();

  constructor(roles: Roles, maxSteps: number = maxComparisons) {
    this.#roles = roles;
    this.#maxSteps = maxSteps;
  }

  canRead(reader: JsonNode, writer: JsonNode, path = '', depth = 0): boolean {
    if (reader === writer || writer.never || this.#same.has(reader, writer)) return true;
    return this.#results.ask(reader, writer, () => this.#fits(conjunctionOf(writer), reader, path, deeper(depth)));
  }

  /** Charges work that grows faster than the schema size. @throws SchemaError SCHEMA_TOO_COMPLEX at the limit */
  #spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > this.#maxSteps) refuseComparison(this.#maxSteps);
  }

  /** Whether all values of a conjunction are valid under a schema. */
  #fits(writer: Conjunction, reader: JsonNode, path: string, depth: number): boolean {
    this.#spend(1 + writer.bases.length);
    const values = writer.bases.find((base) => base.enum !== undefined)?.enum;
    if (values !== undefined) return this.#readValues(values, writer, reader, path);
    const { bases, choices } = conjunctionOf(reader);
    const wrong = [
      // every() would stop at the first incompatible keyword, and all of them must be reported.
      ...bases.filter((base) => !this.#readBase(base, writer, path, depth)),
      ...choices.filter((choice) => !this.#readChoice(choice, writer, path, depth)),
    ];
    return this.#readOverrides(bases, writer, path, depth) && wrong.length === 0;
  }

  /** A `$dynamicRef` is compared by its static target, so the schemas that replace that target are compared here. */
  #readOverrides(bases: readonly JsonNode[], writer: Conjunction, path: string, depth: number): boolean {
    if (!bases.some(({ dynamicAnchors }) => dynamicAnchors)) return true;
    const written = dynamicAnchorsOf(writer.bases);
    for (const [name, wanted] of dynamicAnchorsOf(bases)) {
      const given = written.get(name) ?? [];
      if (given.length === 0 || (wanted.length < 2 && given.length < 2)) continue;
      const start = this.problems.length;
      if (this.canRead(wanted[0] as JsonNode, given[0] as JsonNode, path, depth)) continue;
      this.problems.length = start;
      const { reader, writer: other } = this.#roles;
      return this.#report('$dynamicAnchor', path, `the anchor ${show(name)} allows less in ${reader} than in ${other}`);
    }
    return true;
  }

  /** An enum has a finite set of values, so validate each of them against the reader. */
  #readValues(values: readonly unknown[], writer: Conjunction, reader: JsonNode, path: string): boolean {
    // Without `allOf`, nothing would have evaluated the properties and items that it describes.
    const alone = { allOf: [], unevaluatedProperties: anything, unevaluatedItems: anything };
    const bases = writer.bases.map((base) => (base.allOf === undefined ? base : { ...base, ...alone }));
    const possible = values.filter((value) => bases.every((base) => this.#allows(base, value)));
    const refused = possible.filter((value) => !this.#allows(reader, value));
    if (refused.length === 0) return true;
    const list = `${refused.slice(0, 5).map(show).join(', ')}${refused.length > 5 ? ', ...' : ''}`;
    return this.#report('enum', path, `${this.#roles.reader} does not allow ${list}`);
  }

  #allows(schema: JsonNode, value: unknown): boolean {
    const { isFitting, steps } = fits(schema, value as Json);
    this.#spend(steps / valueStepsPerStep);
    return isFitting;
  }

  #readChoice(choice: Choice, writer: Conjunction, path: string, depth: number): boolean {
    const start = this.problems.length;
    if (writer.choices.some((written) => this.#isSameChoice(choice, written))) return true;
    const options = split(writer);
    // A value that matches several schemas of an anyOf is invalid under a oneOf.
    const mayOverlap = choice.isExclusive && options !== undefined && !options.isExclusive && options.parts.length > 1;
    const parts = mayOverlap ? [] : (options?.parts ?? []);
    // If one option accepts all values, it also accepts the values of each part. Parts are faster to compare, so try
    // the whole conjunction only when splitting does not help.
    if (parts.length < 2 || choice.options.length === 1) {
      if (this.#readOption(choice, writer, path, depth)) return true;
    }
    if (parts.length > 0) {
      const wrong = parts.filter((part) => !this.#readChoice(choice, part, path, deeper(depth)));
      if (wrong.length === 0) return true;
    }
    if (this.problems.length > start) return false;
    const keyword = choice.isExclusive ? 'oneOf' : 'anyOf';
    return this.#report(
      keyword,
      path,
      `no schema of ${keyword} in ${this.#roles.reader} allows all that ${this.#roles.writer} allows`,
    );
  }

  #isSameChoice({ options, isExclusive }: Choice, written: Choice): boolean {
    if ((isExclusive && !written.isExclusive) || options.length !== written.options.length) return false;
    return options.every((option, index) => this.#same.has(option, written.options[index] as JsonNode));
  }

  /**
   * Whether the values of one option also match a new option of a `oneOf`, which makes them invalid. Only an option
   * that contains the other is found: like Confluent's registry, this allows adding an open object to others.
   */
  #overlaps(matched: JsonNode, { options }: Choice, writer: Conjunction, depth: number): boolean {
    const start = this.problems.length;
    const written = writer.bases.flatMap(({ oneOf = [] }) => oneOf);
    const added =
      this.#addedOptions.get(options) ?? options.filter((one) => !written.some((other) => this.#same.has(one, other)));
    this.#addedOptions.set(options, added);
    const overlaps = added.some(
      (option) =>
        option !== matched &&
        !option.never &&
        !differInTag(matched, option) &&
        (this.#fits(writer, option, '', deeper(depth)) || this.canRead(matched, option, '', depth)),
    );
    this.problems.length = start;
    return overlaps;
  }

  /** Whether a single option accepts all values of a conjunction. */
  #readOption(choice: Choice, writer: Conjunction, path: string, depth: number): boolean {
    const { options } = choice;
    const start = this.problems.length;
    const first = this.#nextOptions.get(options) ?? 0;
    for (let tried = 0; tried < options.length; tried++) {
      const index = (first + tried) % options.length;
      const canRead = this.#fits(writer, options[index] as JsonNode, path, deeper(depth));
      const problems = this.problems.splice(start);
      if (canRead) {
        this.#nextOptions.set(options, index + 1);
        return !choice.isExclusive || !this.#overlaps(options[index] as JsonNode, choice, writer, depth);
      }
      if (options.length === 1) pushAll(this.problems, problems);
    }
    return false;
  }

  /** Whether a keyword is satisfied by one of the writer's schemas, or by each option of a choice. */
  #isCovered(writer: Conjunction, test: (base: JsonNode) => boolean): boolean {
    const start = this.problems.length;
    // References can lead to one option on exponentially many paths, or in a cycle.
    const known = new Map<JsonNode, boolean>();
    const coversOption = (option: JsonNode, depth: number): boolean => {
      if (!known.has(option)) {
        known.set(option, false);
        this.#spend(1 / valueStepsPerStep);
        known.set(option, covers(conjunctionOf(option), deeper(depth)));
      }
      return known.get(option) === true;
    };
    const covers = ({ bases, choices }: Conjunction, depth: number): boolean =>
      bases.some(test) || choices.some(({ options }) => options.every((option) => coversOption(option, depth)));
    const isCovered = covers(writer, 0);
    // Failed attempts do not count if another one succeeded, so discard their problems.
    if (isCovered) this.problems.length = start;
    return isCovered;
  }

  /** Reports an unreadable part, also when the result was memoized and so added no problem. */
  #readPart(writer: Conjunction, test: (base: JsonNode) => boolean, path: string): void {
    const start = this.problems.length;
    if (this.#isCovered(writer, test) || this.problems.length > start) return;
    this.#report('schema', path, `${this.#roles.reader} does not allow all that ${this.#roles.writer} allows`);
  }

  #partsOf(writer: Conjunction): ReadonlySet<JsonNode> {
    const parts = everyBase(writer);
    this.#spend(parts.size);
    return parts;
  }

  /** Whether a subschema may evaluate a property or an item, so that the unevaluated keywords do not apply to it. */
  #mayEvaluate(node: JsonNode, key: string | number): boolean {
    const isItem = typeof key === 'number';
    if ((isItem ? node.unevaluatedItems : node.unevaluatedProperties) === undefined) return false;
    const parts = evaluatorsOf(node);
    this.#spend(parts.length / valueStepsPerStep);
    const schemas = parts.flatMap((part) => (isItem ? [itemAt(part, key), part.contains] : [...schemasOf(part, key)]));
    return [...schemas, isItem ? node.contains : undefined].some((schema) => schema !== undefined && !schema.never);
  }

  /**
   * What a schema of the writer guarantees for a property or an item. Its unevaluated keywords guarantee nothing for
   * one that a subschema evaluates. They still match those of the reader if a subschema there evaluates it too, because
   * the subschemas are compared separately.
   */
  #writtenAt(base: JsonNode, key: string | number, reader: JsonNode, wanted: JsonNode): readonly JsonNode[] {
    const isUnevaluated = (node: JsonNode, schema: JsonNode): boolean =>
      schema === node.unevaluatedItems || schema === node.unevaluatedProperties;
    const schemas = typeof key === 'number' ? [itemAt(base, key) ?? anything] : schemasOf(base, key);
    const [first] = schemas;
    if (first === undefined) return [anything];
    if (!isUnevaluated(base, first) || !this.#mayEvaluate(base, key)) return schemas;
    return isUnevaluated(reader, wanted) && this.#mayEvaluate(reader, key) ? schemas : [anything];
  }

  #readBase(reader: JsonNode, writer: Conjunction, path: string, depth: number): boolean {
    const roles = this.#roles;
    this.#spend(writer.bases.length);
    if (reader.never) return this.#report('false', path, `${roles.reader} allows no value here`);
    const kinds = typesOf(writer.bases);
    if (!this.#readTypes(reader, writer, kinds, path)) return false;
    const start = this.problems.length;
    if (reader.enum !== undefined)
      this.#report('enum', path, `${roles.reader} allows only some values, ${roles.writer} any`);
    const range = findRangeProblem(reader, kinds, (test) => this.#isCovered(writer, test));
    if (range !== undefined) this.#report(range.keyword, path, range.message(roles));
    if (kinds.has('number') || kinds.has('integer')) this.#readMultiple(reader, writer, path);
    if (kinds.has('string')) this.#readPattern(reader, writer, path);
    if (kinds.has('array')) this.#readItems(reader, writer, path, depth);
    if (kinds.has('object')) this.#readObject(reader, writer, path, depth);
    this.#readConditions(reader, writer, path, depth);
    return this.problems.length === start;
  }

  #readTypes(reader: JsonNode, writer: Conjunction, kinds: ReadonlySet<JsonKind>, path: string): boolean {
    if (reader.types === undefined || [...kinds].every((kind) => allows(reader.types, kind))) return true;
    const hasTypes = this.#isCovered(writer, ({ types, enum: values }) => {
      const written = values === undefined ? types : new Set(values.map(kindOf));
      return written !== undefined && [...written].every((kind) => allows(reader.types, kind));
    });
    if (hasTypes) return true;
    const written = kinds.size >= 6 ? 'any type' : [...kinds].join(' or ');
    return this.#report(
      'type',
      path,
      `${this.#roles.reader} allows ${[...reader.types].join(' or ')}, ${this.#roles.writer} allows ${written}`,
    );
  }

  #readMultiple({ multipleOf }: JsonNode, writer: Conjunction, path: string): void {
    if (multipleOf === undefined) return;
    const isCovered = this.#isCovered(
      writer,
      (base) => base.multipleOf !== undefined && isMultiple(base.multipleOf, multipleOf),
    );
    if (!isCovered)
      this.#report(
        'multipleOf',
        path,
        `${this.#roles.reader} allows only multiples of ${multipleOf}, ${this.#roles.writer} also others`,
      );
  }

  #readPattern({ pattern }: JsonNode, writer: Conjunction, path: string): void {
    if (pattern === undefined || this.#isCovered(writer, (base) => base.pattern?.source === pattern.source)) return;
    this.#report(
      'pattern',
      path,
      `${this.#roles.reader} has the pattern ${show(pattern.source)}, ${this.#roles.writer} has another one or none`,
    );
  }

  #readItems(reader: JsonNode, writer: Conjunction, path: string, depth: number): void {
    const roles = this.#roles;
    if (reader.uniqueItems && !this.#isCovered(writer, (base) => base.uniqueItems === true)) {
      this.#report('uniqueItems', path, `items have to be unique in ${roles.reader}, but not in ${roles.writer}`);
    }
    const hasStrayItems = ({ strayItems }: JsonNode): boolean =>
      strayItems === reader.strayItems || strayItems === 'false';
    if (reader.strayItems !== undefined && !this.#isCovered(writer, hasStrayItems))
      this.#report('additionalItems', path, `${roles.reader} restricts additional items more than ${roles.writer}`);
    let places = reader.prefixItems?.length ?? 0;
    for (const { prefixItems = [] } of this.#partsOf(writer)) places = Math.max(places, prefixItems.length);
    // The last iteration covers all items after `prefixItems`.
    for (let place = 0; place <= places; place++) {
      const wanted = itemAt(reader, place);
      if (wanted === undefined) continue;
      const inner = place < places ? `${path}[${place}]` : `${path}[]`;
      const test = (base: JsonNode): boolean => {
        if (base.maxItems !== undefined && base.maxItems <= place) return true;
        return this.#writtenAt(base, place, reader, wanted).some((item) => this.canRead(wanted, item, inner, depth));
      };
      this.#readPart(writer, test, inner);
    }
    const { contains } = reader;
    if (contains === undefined) return;
    const { minContains: least = 1, maxContains: most } = reader;
    const hasEnough = (base: JsonNode): boolean =>
      base.contains !== undefined &&
      (base.minContains ?? 1) >= least &&
      this.canRead(contains, base.contains, `${path}[]`, depth);
    // The writer's limit counts only if it covers every item that the reader counts.
    const hasNoMore = ({ contains: counted, maxContains = Infinity, maxItems = Infinity }: JsonNode): boolean =>
      most === undefined ||
      maxItems <= most ||
      (counted !== undefined && maxContains <= most && this.canRead(counted, contains, `${path}[]`, depth));
    const isCovered = (least === 0 || this.#isCovered(writer, hasEnough)) && this.#isCovered(writer, hasNoMore);
    if (!isCovered) this.#report('contains', path, `${roles.reader} wants items that ${roles.writer} does not`);
  }

  #readObject(reader: JsonNode, writer: Conjunction, path: string, depth: number): void {
    this.#readRequired(reader, writer, path);
    this.#readProperties(reader, writer, path, depth);
    const { propertyNames, roles } = { propertyNames: reader.propertyNames, roles: this.#roles };
    if (propertyNames !== undefined) {
      const test = (base: JsonNode): boolean =>
        this.canRead(propertyNames, base.propertyNames ?? { types: new Set(['string']) }, path, depth);
      this.#readPart(writer, test, path);
    }
    for (const [name, schema] of reader.dependentSchemas ?? []) {
      const test = (base: JsonNode): boolean => {
        const own = base.dependentSchemas?.get(name);
        return own !== undefined && this.canRead(schema, own, path, depth);
      };
      if (!this.#isCovered(writer, test))
        this.#report('dependentSchemas', path, `${roles.reader} wants more of objects with ${show(name)}`);
    }
  }

  #readRequired(reader: JsonNode, writer: Conjunction, path: string): void {
    const roles = this.#roles;
    const isRequired = (name: string): boolean =>
      this.#isCovered(writer, ({ required }) => required?.has(name) === true);
    for (const name of reader.required ?? []) {
      // The property may be missing if the reader has a default for it.
      if (reader.properties?.get(name)?.hasDefault || isRequired(name)) continue;
      this.#report(
        'required',
        fieldPath(path, name),
        `the property is required in ${roles.reader}, but not in ${roles.writer}`,
      );
    }
    for (const [name, needed] of reader.dependentRequired ?? []) {
      const missing = needed.filter((other) => {
        return (
          !isRequired(other) &&
          !this.#isCovered(writer, (base) => base.dependentRequired?.get(name)?.includes(other) === true)
        );
      });
      if (missing.length > 0) {
        this.#report(
          'dependentRequired',
          fieldPath(path, name),
          `the property needs ${missing.join(', ')} in ${roles.reader}, but not in ${roles.writer}`,
        );
      }
    }
  }

  /**
   * Compares the schemas that apply to each property: from `properties`, `patternProperties` or
   * `additionalProperties`.
   */
  #readProperties(reader: JsonNode, writer: Conjunction, path: string, depth: number): void {
    const parts = [...this.#partsOf(writer)];
    const hasOthers = reader.patternProperties !== undefined || otherProperties(reader) !== undefined;
    const evaluators = writer.bases.flatMap((base) => (base.unevaluatedProperties ? evaluatorsOf(base) : []));
    this.#spend(evaluators.length / valueStepsPerStep);
    const own = hasOthers ? [...parts, ...evaluators].flatMap(({ properties }) => [...(properties?.keys() ?? [])]) : [];
    for (const name of new Set([...(reader.properties?.keys() ?? []), ...own])) {
      this.#spend((reader.patternProperties?.length ?? 0) + parts.length);
      for (const wanted of schemasOf(reader, name)) {
        const test = (base: JsonNode): boolean =>
          this.#writtenAt(base, name, reader, wanted).some((schema) =>
            this.canRead(wanted, schema, fieldPath(path, name), depth),
          );
        this.#readPart(writer, test, fieldPath(path, name));
      }
    }
    const others = otherProperties(reader);
    if (others !== undefined) {
      this.#readPart(
        writer,
        (base) => this.canRead(others, otherProperties(base) ?? anything, `${path}{}`, depth),
        `${path}{}`,
      );
    }
    const patterns = new Set(reader.patternProperties?.map(({ pattern }) => pattern.source));
    for (const { pattern, node } of reader.patternProperties ?? []) {
      const test = (base: JsonNode): boolean => {
        const same = base.patternProperties?.find((other) => other.pattern.source === pattern.source);
        const overlapping = (base.patternProperties ?? []).filter((other) =>
          mayMatchSameText(other.pattern.source, pattern.source),
        );
        const written = same ? [same.node] : [otherProperties(base) ?? anything, ...overlapping.map((one) => one.node)];
        this.#spend(base.patternProperties?.length ?? 0);
        return written.every((schema) => this.canRead(node, schema, `${path}{}`, depth));
      };
      this.#readPart(writer, test, `${path}{}`);
    }
    for (const { pattern, node } of parts.flatMap(({ patternProperties = [] }) => patternProperties)) {
      if (others === undefined || patterns.has(pattern.source)) continue;
      this.#readPart(writer, () => this.canRead(others, node, `${path}{}`, depth), `${path}{}`);
    }
  }

  #readConditions(reader: JsonNode, writer: Conjunction, path: string, depth: number): void {
    const { not: excluded } = reader;
    if (excluded !== undefined) {
      // The writer must exclude at least the values that the reader excludes.
      const test = (base: JsonNode): boolean => base.not !== undefined && this.canRead(base.not, excluded, path, depth);
      const start = this.problems.length;
      const isCovered = this.#isCovered(writer, test);
      this.problems.length = start;
      if (!isCovered) this.#report('not', path, `${this.#roles.reader} excludes more than ${this.#roles.writer}`);
    }
    if (reader.if === undefined || (reader.then === undefined && reader.else === undefined)) return;
    const parts = ['if', 'then', 'else'] as const;
    const isSame = (base: JsonNode): boolean => {
      return (
        base.if !== undefined &&
        parts.every((part) => this.#isEqual(reader[part] ?? anything, base[part] ?? anything, depth))
      );
    };
    if (!this.#isCovered(writer, isSame))
      this.#report('if', path, `${this.#roles.reader} has other conditions than ${this.#roles.writer}`);
  }

  #isEqual(one: JsonNode, other: JsonNode, depth: number): boolean {
    return this.canRead(one, other, '', depth) && this.canRead(other, one, '', depth);
  }

  #report(code: string, path: string, message: string): false {
    this.problems.push({ code, path, message });
    return false;
  }
}

/** The schemas that a property must match. An empty result allows any value. */
function schemasOf(node: JsonNode, name: string): readonly JsonNode[] {
  const property = node.properties?.get(name);
  // Assume that an unsupported pattern matches.
  const matching = (node.patternProperties ?? [])
    .filter(({ pattern }) => pattern.matches(name) !== false)
    .map((one) => one.node);
  const schemas = property === undefined ? matching : [property, ...matching];
  const others = otherProperties(node);
  return schemas.length > 0 || others === undefined ? schemas : [others];
}

function itemAt(node: JsonNode, index: number): JsonNode | undefined {
  return node.prefixItems?.[index] ?? node.items ?? node.unevaluatedItems;
}

function otherProperties(node: JsonNode): JsonNode | undefined {
  return node.additionalProperties ?? node.unevaluatedProperties;
}
