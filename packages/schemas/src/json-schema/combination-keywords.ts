import { isObject, type Json, type JsonObject, show } from '../base/json.ts';
import { type Compile, type Compiled, withoutTolerance } from './container-keywords.ts';
import { explainChoice } from './explain-choice.ts';
import type { JsonNode } from './model.ts';
import {
  and,
  type Check,
  invalid,
  type Problem,
  type Seen,
  type Surplus,
  undecided,
  type Validation,
  type Verdict,
  valid,
} from './validation.ts';
import { ValueSet } from './values.ts';

/** The keywords that apply other schemas to the same value. */
export function combinationChecks(schema: JsonNode, compile: Compile): Check[] {
  const { dynamicRef } = schema;
  const checks = (schema.allOf ?? []).map((part): Check => {
    const compiled = compile(part);
    if (part !== dynamicRef?.target) return (value, run, seen) => compiled.check(value, run, seen);
    return (value, run, seen) => {
      const outermost = run.dynamicScope.find((anchors) => anchors.has(dynamicRef.anchor));
      return compile(outermost?.get(dynamicRef.anchor) ?? part).check(value, run, seen);
    };
  });
  if (schema.anyOf !== undefined) checks.push(withConstants(schema.anyOf, choiceCheck(schema.anyOf, compile, false)));
  if (schema.oneOf !== undefined) checks.push(withConstants(schema.oneOf, choiceCheck(schema.oneOf, compile, true)));
  if (schema.not !== undefined) checks.push(notCheck(withoutTolerance(compile(schema.not))));
  if (schema.if !== undefined)
    checks.push(
      conditionCheck(withoutTolerance(compile(schema.if)), compile(schema.then ?? {}), compile(schema.else ?? {})),
    );
  return checks;
}

/** Tries a schema, and marks its properties and items as evaluated only if the value may be valid. */
function attempt(schema: Compiled, value: Json, run: Validation, seen: Seen | undefined): Verdict {
  if (seen === undefined) return schema.check(value, run, undefined);
  const own: Seen = new Set();
  const verdict = schema.check(value, run, own);
  if (verdict !== invalid) for (const key of own) seen.add(key);
  return verdict;
}

/** A choice of distinct constants is the usual way to give titles to the values of an enum. It takes one lookup. */
function withConstants(options: readonly JsonNode[], choice: Check): Check {
  const isConstant = (option: JsonNode): boolean =>
    Object.entries(option).every(([keyword, value]) => (keyword === 'enum') === (value !== undefined)) &&
    option.enum !== undefined;
  if (!options.every(isConstant)) return choice;
  const values = options.flatMap((option) => option.enum ?? []);
  const constants = new ValueSet(values);
  if (constants.size < values.length) return choice;
  return (value, run, seen) => (constants.has(value, run) ? valid : choice(value, run, seen));
}

function choiceCheck(schemas: readonly JsonNode[], compile: Compile, isExclusive: boolean): Check {
  const options = schemas.map(compile);
  return (value, run, seen) => {
    if (run.tolerated !== undefined) return checkClosest(options, value, run, run.tolerated, seen);
    let certain = 0;
    let possible = 0;
    const problems: (Problem | undefined)[] | undefined = run.explains ? [] : undefined;
    for (const option of options) {
      const verdict = attempt(option, value, run, seen);
      if (verdict === valid && !isExclusive && seen === undefined) return valid;
      if (verdict === valid) certain++;
      if (verdict !== invalid) possible++;
      problems?.push(run.problem);
    }
    if (possible > 0) return verdictOf(certain, possible, isExclusive) ?? run.reject(fitsSeveral, [value, certain]);
    if (problems !== undefined) run.problem = explainChoice(schemas, problems, value);
    return invalid;
  };
}

/** With tolerance, a value may fit several options. It belongs to the one that keeps most of its properties. */
function checkClosest(
  options: readonly Compiled[],
  value: Json,
  run: Validation,
  tolerated: Surplus[],
  seen: Seen | undefined,
): Verdict {
  const start = tolerated.length;
  const fitting = options.flatMap((option) => {
    const keys: Seen | undefined = seen && new Set();
    const verdict = option.check(value, run, keys);
    const surplus = tolerated.splice(start);
    return verdict === invalid ? [] : [{ surplus, keys }];
  });
  const [closest] = fitting.sort((one, other) => one.surplus.length - other.surplus.length);
  if (closest === undefined) return run.reject(fitsNone, value);
  for (const surplus of closest.surplus) tolerated.push(surplus);
  for (const { surplus, keys = [] } of fitting)
    if (surplus.length === closest.surplus.length) for (const key of keys) seen?.add(key);
  return valid;
}

const fitsNone = (value: Json): string => `${show(value)} fits no option`;

/** @returns undefined if too many options match */
function verdictOf(certain: number, possible: number, isExclusive: boolean): Verdict | undefined {
  if (isExclusive && certain > 1) return undefined;
  return certain > 0 && (!isExclusive || possible === 1) ? valid : undecided;
}

const fitsSeveral = ([value, count]: readonly [Json, number]): string =>
  `${show(value)} fits ${count} schemas of "oneOf"`;

function notCheck(excluded: Compiled): Check {
  const describe = (value: Json): string => `${show(value)} is what "not" excludes`;
  return (value, run) => {
    const verdict = excluded.check(value, run, undefined);
    if (verdict === valid) return run.reject(describe, value);
    return verdict === invalid ? valid : undecided;
  };
}

function conditionCheck(condition: Compiled, ifTrue: Compiled, ifFalse: Compiled): Check {
  return (value, run, seen) => {
    const verdict = attempt(condition, value, run, seen);
    if (verdict !== undecided) return (verdict === valid ? ifTrue : ifFalse).check(value, run, seen);
    const one = attempt(ifTrue, value, run, seen);
    return one === attempt(ifFalse, value, run, seen) ? one : undecided;
  };
}

/** @param closed - the object or array with the item, if it allows nothing unevaluated */
function checkUnevaluated(
  closed: Json | undefined,
  key: string | number,
  item: Json,
  rest: Compiled,
  run: Validation,
): Verdict {
  if (closed !== undefined && typeof key === 'string') return run.handleSurplus(closed as JsonObject, key);
  const verdict = rest.check(item, run, undefined);
  return verdict === invalid ? run.rejectAt(key) : verdict;
}

/** Adds `unevaluatedProperties` and `unevaluatedItems` to the check of all other keywords. */
export function withUnevaluated(schema: JsonNode, others: Check, compile: Compile): Check {
  return (value, run, seen) => {
    const rest = isObject(value) ? schema.unevaluatedProperties : Array.isArray(value) && schema.unevaluatedItems;
    if (!rest) return others(value, run, seen);
    const own: Seen = new Set();
    let verdict = others(value, run, own);
    if (verdict === invalid) return invalid;
    const compiled = compile(rest);
    for (const [key, item] of isObject(value) ? Object.entries(value) : (value as Json[]).entries()) {
      seen?.add(key);
      if (own.has(key)) continue;
      verdict = and(verdict, checkUnevaluated(rest.never ? value : undefined, key, item, compiled, run));
      if (verdict === invalid) return invalid;
    }
    return verdict;
  };
}
