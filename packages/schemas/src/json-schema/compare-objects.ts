import { fieldPath } from '../base/incompatibility.ts';
import { show } from '../base/json.ts';
import { UnevaluatedComparison } from './compare-unevaluated.ts';
import { anything, type Comparison, valueStepsPerStep } from './comparison.ts';
import { type Conjunction, conjunctionOf, evaluatorsOf } from './conjunction.ts';
import { otherProperties, schemasOf, unnamedEvaluatorsOf } from './member-schemas.ts';
import type { JsonNode } from './model.ts';
import { mayMatchSameText } from './pattern-syntax.ts';

export function readObject(
  comparison: Comparison,
  reader: JsonNode,
  writer: Conjunction,
  path: string,
  depth: number,
): void {
  readRequired(comparison, reader, writer, path);
  readProperties(comparison, reader, writer, path, depth);
  const { roles } = comparison;
  const { propertyNames } = reader;
  if (propertyNames !== undefined) {
    const test = (base: JsonNode): boolean =>
      comparison.canRead(propertyNames, base.propertyNames ?? { types: new Set(['string']) }, path, depth);
    comparison.readPart(writer, test, path);
  }
  for (const [name, schema] of reader.dependentSchemas ?? []) {
    const test = (base: JsonNode): boolean => {
      const own = base.dependentSchemas?.get(name);
      return own !== undefined && comparison.canRead(schema, own, path, depth);
    };
    if (!comparison.isCovered(writer, test))
      comparison.report('dependentSchemas', path, `${roles.reader} wants more of objects with ${show(name)}`);
  }
}

function readRequired(comparison: Comparison, reader: JsonNode, writer: Conjunction, path: string): void {
  const { roles } = comparison;
  const isRequired = (name: string): boolean =>
    comparison.isCovered(writer, ({ required }) => required?.has(name) === true);
  for (const name of reader.required ?? []) {
    // The property may be missing if the reader has a default for it.
    if (reader.properties?.get(name)?.hasDefault || isRequired(name)) continue;
    comparison.report(
      'required',
      fieldPath(path, name),
      `the property is required in ${roles.reader}, but not in ${roles.writer}`,
    );
  }
  for (const [name, needed] of reader.dependentRequired ?? []) {
    const missing = needed.filter((other) => {
      return (
        !isRequired(other) &&
        !comparison.isCovered(writer, (base) => base.dependentRequired?.get(name)?.includes(other) === true)
      );
    });
    if (missing.length > 0) {
      comparison.report(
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
function readProperties(
  comparison: Comparison,
  reader: JsonNode,
  writer: Conjunction,
  path: string,
  depth: number,
): void {
  const parts = [...comparison.partsOf(writer)];
  const hasOthers = reader.patternProperties !== undefined || otherProperties(reader) !== undefined;
  const evaluators = parts.flatMap((base) => (base.unevaluatedProperties ? evaluatorsOf(base) : []));
  comparison.spend(evaluators.length / valueStepsPerStep);
  const own = hasOthers ? [...parts, ...evaluators].flatMap(({ properties }) => [...(properties?.keys() ?? [])]) : [];
  const unevaluated = new UnevaluatedComparison(comparison, reader, depth);
  // The `$ref` or the union around an object says nothing about properties, and would be blamed for allowing any.
  const describing = writer.bases.filter((base) => base.properties ?? base.patternProperties ?? otherProperties(base));
  const described = describing.length === 0 || reader.unevaluatedProperties ? writer : { ...writer, bases: describing };
  for (const name of new Set([...(reader.properties?.keys() ?? []), ...own])) {
    comparison.spend((reader.patternProperties?.length ?? 0) + parts.length);
    const start = comparison.problems.length;
    for (const wanted of schemasOf(reader, name)) {
      const test = (base: JsonNode): boolean =>
        unevaluated
          .writtenAt(base, name, wanted)
          .some((schema) => comparison.canRead(wanted, schema, fieldPath(path, name), depth));
      comparison.readPart(described, test, fieldPath(path, name));
    }
    explainUnlisted(comparison, start, reader, parts, name);
  }
  const others = otherProperties(reader);
  // Unlike `additionalProperties`, `unevaluatedProperties` also spares the patterns of `allOf` and `$ref`.
  const sparing =
    others !== undefined && others === reader.unevaluatedProperties ? conjunctionOf(reader).bases : [reader];
  const patterns = new Set<string | undefined>(
    sparing.flatMap(({ patternProperties = [] }) => patternProperties.map(({ pattern }) => pattern.source)),
  );
  if (others !== undefined) {
    const remainingOf = (base: JsonNode): JsonNode[] => {
      const remaining = unnamedEvaluatorsOf(comparison, base).filter(({ pattern }) => !patterns.has(pattern?.source));
      const mayBeExempt = remaining.length > 0 && others === reader.unevaluatedProperties;
      return mayBeExempt && unevaluated.keepsExempt(base, undefined, others) ? [] : remaining.map(({ node }) => node);
    };
    const test = (base: JsonNode): boolean =>
      [otherProperties(base) ?? anything, ...remainingOf(base)].every((schema) =>
        comparison.canRead(others, schema, `${path}{}`, depth),
      );
    comparison.readPart(writer, test, `${path}{}`);
  }
  for (const { pattern, node } of reader.patternProperties ?? []) {
    const test = (base: JsonNode): boolean => {
      const same = base.patternProperties?.find((other) => other.pattern.source === pattern.source);
      const overlapping = [...(base.patternProperties ?? []), ...unnamedEvaluatorsOf(comparison, base)].filter(
        (other) => other.pattern === undefined || mayMatchSameText(other.pattern.source, pattern.source),
      );
      const written = same ? [same.node] : [otherProperties(base) ?? anything, ...overlapping.map((one) => one.node)];
      comparison.spend(base.patternProperties?.length ?? 0);
      return written.every((schema) => comparison.canRead(node, schema, `${path}{}`, depth));
    };
    comparison.readPart(writer, test, `${path}{}`);
  }
  for (const { pattern, node } of parts.flatMap(({ patternProperties = [] }) => patternProperties)) {
    if (others === undefined || patterns.has(pattern.source)) continue;
    comparison.readPart(writer, () => comparison.canRead(others, node, `${path}{}`, depth), `${path}{}`);
  }
}

/** Adds the cause to the problem at `index`, if that is a property which only one of the schemas lists. */
function explainUnlisted(
  { problems, roles }: Comparison,
  index: number,
  reader: JsonNode,
  written: readonly JsonNode[],
  name: string,
): void {
  const problem = problems[index];
  if (problem === undefined) return;
  const explain = (cause: string): void => {
    problems[index] = { ...problem, message: `${problem.message}, because ${cause}` };
  };
  if (written.every((base) => schemasOf(base, name).length === 0))
    explain(`${roles.writer} does not list the property and lacks "additionalProperties": false`);
  else if (reader.additionalProperties?.never && schemasOf(reader, name).includes(reader.additionalProperties))
    explain('it does not list the property and has "additionalProperties": false');
}
