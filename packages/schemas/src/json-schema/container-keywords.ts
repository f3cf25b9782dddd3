import { type Json, type JsonObject, show } from '../base/json.ts';
import type { JsonNode } from './model.ts';
import { and, type Check, invalid, undecided, type Validation, type Verdict, valid } from './validation.ts';
import { countChecks } from './value-keywords.ts';
import { ValueSet } from './values.ts';

/** A schema that is compiled at its first use, because schemas can be recursive and large. */
export interface Compiled {
  check: Check;
}
export type Compile = (schema: JsonNode) => Compiled;

/** For a schema that only tests a value, as that of `if` does: tolerance would change the outcome. */
export function withoutTolerance(schema: Compiled): Compiled {
  return {
    check(value, run, seen) {
      const { tolerated } = run;
      run.tolerated = undefined;
      const verdict = schema.check(value, run, seen);
      run.tolerated = tolerated;
      return verdict;
    },
  };
}

const isMissing = (name: string): string => `the property ${show(name)} is missing`;

export function objectChecks(schema: JsonNode, compile: Compile): Check<JsonObject>[] {
  const { minProperties, maxProperties, required, dependentRequired, dependentSchemas } = schema;
  const checks = countChecks<JsonObject>(
    'properties',
    (value) => Object.keys(value).length,
    minProperties,
    maxProperties,
  );
  const hasProperties = (schema.properties ?? schema.patternProperties ?? schema.additionalProperties) !== undefined;
  if (required !== undefined && !hasProperties) checks.push(requiredCheck([...required], isMissing));
  const dependents = [
    ...Array.from(dependentRequired ?? [], ([name, needed]) => {
      const check = requiredCheck(needed, (absent) => `${isMissing(absent)}, which ${show(name)} needs`);
      return { name, dependent: { check } };
    }),
    ...Array.from(dependentSchemas ?? [], ([name, node]) => ({ name, dependent: compile(node) })),
  ];
  for (const { name, dependent } of dependents) {
    checks.push((value, run, seen) => {
      run.spend(1);
      return Object.hasOwn(value, name) ? dependent.check(value, run, seen) : valid;
    });
  }
  if (schema.propertyNames !== undefined) checks.push(namesCheck(compile(schema.propertyNames)));
  if (hasProperties) checks.push(propertiesCheck(schema, compile));
  return checks;
}

function requiredCheck(names: readonly string[], describe: (name: string) => string): Check<JsonObject> {
  return (value, run) => {
    for (const name of names) if (!Object.hasOwn(value, name)) return run.reject(describe, name);
    return valid;
  };
}

function namesCheck(names: Compiled): Check<JsonObject> {
  return (value, run) => {
    let verdict: Verdict = valid;
    for (const name of Object.keys(value)) {
      verdict = and(verdict, names.check(name, run, undefined));
      if (verdict === invalid) return run.rejectAt(name);
    }
    return verdict;
  };
}

/** Also checks `required`, by counting the required properties that it meets. */
function propertiesCheck(schema: JsonNode, compile: Compile): Check<JsonObject> {
  const { properties = new Map<string, JsonNode>(), required = new Set<string>() } = schema;
  const known = new Map(
    [...properties.keys(), ...required].map((name) => {
      const node = properties.get(name);
      return [name, { compiled: node && compile(node), required: required.has(name) ? 1 : 0 }];
    }),
  );
  const findMissing = requiredCheck([...required], isMissing);
  const withoutDefault = [...required].filter((name) => properties.get(name)?.hasDefault !== true);
  const findMissingWithoutDefault = requiredCheck(withoutDefault, isMissing);
  const checkRest = restCheck(schema, compile);
  return (value, run, seen) => {
    const checkRequired = run.tolerated === undefined ? findMissing : findMissingWithoutDefault;
    if (run.explains && checkRequired(value, run, seen) === invalid) return invalid;
    let verdict: Verdict = valid;
    let missing = required.size;
    // The fastest loop over a parsed object, which inherits no enumerable property.
    for (const name in value) {
      const item = value[name] as Json;
      const property = known.get(name);
      missing -= property?.required ?? 0;
      let own = property?.compiled?.check(item, run, undefined);
      if (own === invalid) return run.rejectAt(name);
      if (own === undefined || schema.patternProperties !== undefined) own = checkRest(value, name, item, run, own);
      if (own === undefined) continue;
      if (own === invalid) return invalid;
      verdict = and(verdict, own);
      seen?.add(name);
    }
    return missing === 0 ? verdict : and(verdict, checkRequired(value, run, seen));
  };
}

/** Applies `patternProperties` and `additionalProperties` to a property. Its result is undefined if no schema applies. */
function restCheck({ patternProperties = [], additionalProperties }: JsonNode, compile: Compile) {
  const patterns = patternProperties.map(({ pattern, node }) => ({ pattern, compiled: compile(node) }));
  const others = additionalProperties && compile(additionalProperties);
  return (
    holder: JsonObject,
    name: string,
    item: Json,
    run: Validation,
    named: Verdict | undefined,
  ): Verdict | undefined => {
    let verdict = named;
    run.spend(1 + patterns.length);
    for (const { pattern, compiled } of patterns) {
      const matches = pattern.matches(name);
      if (matches !== false)
        verdict = and(verdict ?? valid, matches ? compiled.check(item, run, undefined) : undecided);
      if (verdict === invalid) break;
    }
    if (verdict === undefined && additionalProperties?.never) return run.handleSurplus(holder, name);
    verdict ??= others?.check(item, run, undefined);
    return verdict === invalid ? run.rejectAt(name) : verdict;
  };
}

export function arrayChecks(schema: JsonNode, compile: Compile): Check<readonly Json[]>[] {
  const checks: Check<readonly Json[]>[] = [];
  if (schema.uniqueItems) {
    checks.push((value, run) => {
      run.spend(value.length);
      const isUnique = value.length < 2 || new ValueSet(value, run).size === value.length;
      return isUnique ? valid : run.reject(() => 'an item exists twice', value);
    });
  }
  checks.push(...countChecks<readonly Json[]>('items', ({ length }) => length, schema.minItems, schema.maxItems));
  if (schema.prefixItems ?? schema.items) checks.push(itemsCheck(schema, compile));
  if (schema.contains !== undefined) checks.push(containsCheck(schema, withoutTolerance(compile(schema.contains))));
  return checks;
}

function itemsCheck({ prefixItems = [], items }: JsonNode, compile: Compile): Check<readonly Json[]> {
  const first = prefixItems.map(compile);
  const rest = items && compile(items);
  const describe = (index: number): string => `at most ${index} items are allowed`;
  return (value, run, seen) => {
    let verdict: Verdict = valid;
    for (let index = 0; index < value.length; index++) {
      const compiled = index < first.length ? first[index] : rest;
      if (compiled === undefined) break;
      verdict = and(verdict, compiled.check(value[index] as Json, run, undefined));
      if (verdict === invalid)
        return (prefixItems[index] ?? items)?.never ? run.reject(describe, index) : run.rejectAt(index);
      seen?.add(index);
    }
    return verdict;
  };
}

function containsCheck(schema: JsonNode, contains: Compiled): Check<readonly Json[]> {
  const { minContains: least = 1, maxContains: most = Number.POSITIVE_INFINITY } = schema;
  const describe = (found: number): string =>
    `${found} items match "contains"; the number must be from ${least} to ${most}`;
  return (value, run, seen) => {
    let certain = 0;
    let possible = 0;
    for (const [index, item] of value.entries()) {
      const verdict = contains.check(item, run, undefined);
      if (verdict === invalid) continue;
      possible++;
      if (verdict === valid) certain++;
      seen?.add(index);
    }
    if (possible < least || certain > most) return run.reject(describe, possible < least ? possible : certain);
    return certain >= least && possible <= most ? valid : undecided;
  };
}
