import { type Json, show } from '../base/json.ts';
import { deeper } from '../base/limits.ts';
import { PairResults } from '../base/pair-results.ts';
import { readItems } from './compare-arrays.ts';
import { ChoiceComparison } from './compare-choices.ts';
import { readObject } from './compare-objects.ts';
import { anything, Comparison, valueStepsPerStep } from './comparison.ts';
import { type Conjunction, conjunctionOf, dynamicAnchorsOf, evaluatorsOf, typesOf } from './conjunction.ts';
import { allows, type JsonKind, type JsonNode, kindOf, subschemasOf } from './model.ts';
import { isMultiple } from './numbers.ts';
import { findRangeProblem } from './ranges.ts';
import { fits } from './validate.ts';
import { invalid, undecided, type Verdict } from './validation.ts';
import { ValueSet } from './values.ts';

/** Checks whether every value that is valid under the writer's schema is also valid under the reader's. */
export class JsonComparison extends Comparison {
  readonly #results = new PairResults<JsonNode>();
  readonly #choices = new ChoiceComparison(this);
  readonly #valueSets = new Map<readonly Json[], ValueSet>();

  canRead(reader: JsonNode, writer: JsonNode, path = '', depth = 0): boolean {
    if (reader === writer || writer.never || this.same.has(reader, writer)) return true;
    return this.#results.ask(reader, writer, () => this.fits(conjunctionOf(writer), reader, path, deeper(depth)));
  }

  fits(writer: Conjunction, reader: JsonNode, path: string, depth: number): boolean {
    this.spend(1 + writer.bases.length);
    if (this.isStrict && Object.keys(reader).length > 0 && this.#hasDynamicRef(writer))
      return this.report(
        '$dynamicRef',
        path,
        `a $dynamicRef of ${this.roles.writer} may lead to a schema that allows more`,
      );
    const values = writer.bases.find((base) => base.enum !== undefined)?.enum;
    if (values !== undefined) return this.#readValues(values, writer, reader, path, depth);
    return this.#readKeywords(writer, reader, path, depth);
  }

  #hasDynamicRef({ bases }: Conjunction): boolean {
    return evaluatorsOf({ allOf: bases }).some(({ dynamicRef }) => dynamicRef !== undefined);
  }

  #readKeywords(writer: Conjunction, reader: JsonNode, path: string, depth: number): boolean {
    const { bases, choices } = conjunctionOf(reader);
    const wrong = [
      // every() would stop at the first incompatible keyword, and all of them must be reported.
      ...bases.filter((base) => !this.#readBase(base, writer, path, depth)),
      ...choices.filter((choice) => !this.#choices.readChoice(choice, writer, path, depth)),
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
      const [next, old] = [wanted[0], given[0]] as [JsonNode, JsonNode];
      if (this.same.has(next, old)) continue;
      // A schema that allows more may evaluate less, and leave the rest to the unevaluated keywords.
      if (!this.#isClosedAround(bases, name) && this.canRead(next, old, path, depth)) continue;
      this.problems.length = start;
      const { reader, writer: other } = this.roles;
      return this.report('$dynamicAnchor', path, `the anchor ${show(name)} allows less in ${reader} than in ${other}`);
    }
    return true;
  }

  /** Whether an unevaluated keyword at any depth depends on what the schema of a dynamic anchor evaluates. */
  #isClosedAround(bases: readonly JsonNode[], anchor: string): boolean {
    const all = new Set(bases);
    for (const node of all) {
      const inner = subschemasOf(node);
      this.spend(inner.length / valueStepsPerStep);
      for (const part of inner) all.add(part);
    }
    const closed = [...all].filter((node) => node.unevaluatedProperties ?? node.unevaluatedItems);
    return evaluatorsOf({ allOf: closed }).some(({ dynamicRef }) => dynamicRef?.anchor === anchor);
  }

  /** An enum has a finite set of values, so validate each of them against the reader. */
  #readValues(values: readonly Json[], writer: Conjunction, reader: JsonNode, path: string, depth: number): boolean {
    // Without `allOf`, nothing would have evaluated the properties and items that it describes.
    const alone = { allOf: [], unevaluatedProperties: anything, unevaluatedItems: anything };
    const bases = writer.bases.map((base) => (base.allOf === undefined ? base : { ...base, ...alone }));
    const possible = values.filter((value) => bases.every((base) => this.#validate(base, value) !== invalid));
    const refused = possible.filter((value) => !this.#readValue(value, writer, reader, depth));
    if (refused.length === 0) return true;
    const list = `${refused.slice(0, 5).map(show).join(', ')}${refused.length > 5 ? ', ...' : ''}`;
    return this.report('enum', path, `${this.roles.reader} does not allow ${list}`);
  }

  /** Other validators enforce the keywords that leave a value undecided here, so those are compared instead. */
  #readValue(value: Json, { bases, choices }: Conjunction, reader: JsonNode, depth: number): boolean {
    const verdict = this.#validate(reader, value);
    if (verdict !== undecided) return verdict !== invalid;
    const start = this.problems.length;
    const only: JsonNode = { types: new Set([kindOf(value)]), enum: [value] };
    const canRead = this.#readKeywords({ bases: [only, ...bases], choices }, reader, '', deeper(depth));
    this.problems.length = start;
    return canRead;
  }

  /** Whether the values of the writer's first enum are among those of the reader. */
  #hasValues(values: readonly Json[], writer: Conjunction): boolean {
    const written = writer.bases.find((base) => base.enum !== undefined)?.enum;
    if (written === undefined) return false;
    const allowed = this.#valueSets.get(values) ?? new ValueSet(values);
    this.#valueSets.set(values, allowed);
    return written.every((value) => allowed.has(value));
  }

  #validate(schema: JsonNode, value: Json): Verdict {
    const { verdict, steps } = fits(schema, value);
    this.spend(steps / valueStepsPerStep);
    return verdict;
  }

  #readBase(reader: JsonNode, writer: Conjunction, path: string, depth: number): boolean {
    const { roles } = this;
    this.spend(writer.bases.length);
    if (reader.never) return this.report('false', path, `${roles.reader} allows no value here`);
    if (reader.isOpaque && !this.isCovered(writer, (base) => base.isOpaque === true))
      return this.report('$ref', path, `${roles.reader} refers to a meta-schema, ${roles.writer} does not`);
    if (this.isStrict && reader.dynamicRef !== undefined)
      return this.report('$dynamicRef', path, `a $dynamicRef of ${roles.reader} may lead to a schema that allows less`);
    const kinds = typesOf(writer.bases);
    if (!this.#readTypes(reader, writer, kinds, path)) return false;
    const start = this.problems.length;
    if (reader.enum !== undefined && !this.#hasValues(reader.enum, writer))
      this.report('enum', path, `${roles.reader} allows only some values, ${roles.writer} any`);
    const range = findRangeProblem(reader, kinds, (test) => this.isCovered(writer, test));
    if (range !== undefined) this.report(range.keyword, path, range.message(roles));
    if (kinds.has('number') || kinds.has('integer')) this.#readMultiple(reader, writer, path);
    if (kinds.has('string')) this.#readPattern(reader, writer, path);
    if (kinds.has('array')) readItems(this, reader, writer, path, depth);
    if (kinds.has('object')) readObject(this, reader, writer, path, depth);
    this.#readConditions(reader, writer, path, depth);
    return this.problems.length === start;
  }

  #readTypes(reader: JsonNode, writer: Conjunction, kinds: ReadonlySet<JsonKind>, path: string): boolean {
    if (reader.types === undefined || [...kinds].every((kind) => allows(reader.types, kind))) return true;
    const hasTypes = this.isCovered(writer, ({ types, enum: values }) => {
      const written = values === undefined ? types : new Set(values.map(kindOf));
      return written !== undefined && [...written].every((kind) => allows(reader.types, kind));
    });
    if (hasTypes) return true;
    const written = kinds.size >= 6 ? 'any type' : [...kinds].join(' or ');
    return this.report(
      'type',
      path,
      `${this.roles.reader} allows ${[...reader.types].join(' or ')}, ${this.roles.writer} allows ${written}`,
    );
  }

  #readMultiple({ multipleOf }: JsonNode, writer: Conjunction, path: string): void {
    if (multipleOf === undefined) return;
    const isCovered = this.isCovered(
      writer,
      (base) => base.multipleOf !== undefined && isMultiple(base.multipleOf, multipleOf),
    );
    if (!isCovered)
      this.report(
        'multipleOf',
        path,
        `${this.roles.reader} allows only multiples of ${multipleOf}, ${this.roles.writer} also others`,
      );
  }

  #readPattern({ pattern }: JsonNode, writer: Conjunction, path: string): void {
    if (pattern === undefined || this.isCovered(writer, (base) => base.pattern?.source === pattern.source)) return;
    this.report(
      'pattern',
      path,
      `${this.roles.reader} has the pattern ${show(pattern.source)}, ${this.roles.writer} has another one or none`,
    );
  }

  #readConditions(reader: JsonNode, writer: Conjunction, path: string, depth: number): void {
    const { not: excluded } = reader;
    if (excluded !== undefined) {
      // The writer must exclude at least the values that the reader excludes.
      const test = (base: JsonNode): boolean => base.not !== undefined && this.canRead(base.not, excluded, path, depth);
      const start = this.problems.length;
      const isCovered = this.isCovered(writer, test);
      this.problems.length = start;
      if (!isCovered) this.report('not', path, `${this.roles.reader} excludes more than ${this.roles.writer}`);
    }
    if (reader.if === undefined || (reader.then === undefined && reader.else === undefined)) return;
    const parts = ['if', 'then', 'else'] as const;
    const isSame = (base: JsonNode): boolean => {
      return (
        base.if !== undefined &&
        parts.every((part) => this.#isEqual(reader[part] ?? anything, base[part] ?? anything, depth))
      );
    };
    if (!this.isCovered(writer, isSame))
      this.report('if', path, `${this.roles.reader} has other conditions than ${this.roles.writer}`);
  }

  #isEqual(one: JsonNode, other: JsonNode, depth: number): boolean {
    return this.canRead(one, other, '', depth) && this.canRead(other, one, '', depth);
  }
}
