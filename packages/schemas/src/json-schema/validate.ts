import { omitsAddedField } from '../base/added-fields.ts';
import { type Json, type JsonObject, show } from '../base/json.ts';
import { copyOriginToParsed } from '../base/objects.ts';
import { withPlace } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';
import { combinationChecks, withUnevaluated } from './combination-keywords.ts';
import { arrayChecks, type Compiled, objectChecks } from './container-keywords.ts';
import type { JsonKind, JsonNode } from './model.ts';
import {
  allOf,
  and,
  type Check,
  holderOf,
  invalid,
  type Problem,
  type Surplus,
  undecided,
  Validation,
  type Verdict,
  valid,
} from './validation.ts';
import { enumCheck, numberChecks, stringChecks } from './value-keywords.ts';

/**
 * Nested schemas can take exponential time to validate. A document may use this many steps, plus `stepsPerByte` for
 * each of its bytes.
 */
const freeSteps = 100_000;
const stepsPerByte = 200;

export function maxStepsFor(bytes: number): number {
  return freeSteps + stepsPerByte * bytes;
}

/**
 * Validates a value. One whose validity depends on a keyword that is not enforced passes.
 *
 * @param bytes - the size of its JSON text
 * @throws SchemaError INVALID_DATA with the path and the reason
 */
export function validate(schema: JsonNode, value: Json, bytes: number): void {
  const problem = findProblem(schema, value, bytes);
  if (problem !== undefined) refuse(problem);
}

/**
 * Like {@link validate}, but deletes the added fields that the schema does not allow from the value.
 *
 * @param original - what was serialized to `value`; it may be what a decoder returned
 * @returns whether it has deleted any
 */
export function validateOmittingAdded(schema: JsonNode, value: Json, bytes: number, original: unknown): boolean {
  if (compile(schema).check(value, new Validation(maxStepsFor(bytes)), undefined) !== invalid) return false;
  copyOriginToParsed(original, value);
  for (;;) {
    const problem = findProblem(schema, value, bytes);
    if (problem === undefined) return true;
    const { surplus } = problem;
    if (surplus === undefined) refuse(problem);
    const holder = holderOf(problem, value);
    if (!Object.hasOwn(holder, surplus) || !omitsAddedField(holder, surplus)) refuse(problem);
    Reflect.deleteProperty(holder, surplus);
  }
}

/** Like {@link validate} for a value of another version: it deletes the properties that the schema does not allow. */
export function adapt(schema: JsonNode, value: Json, bytes: number): void {
  if (compile(schema).check(value, new Validation(maxStepsFor(bytes)), undefined) !== invalid) return;
  const tolerated: Surplus[] = [];
  const problem = findProblem(schema, value, bytes, tolerated);
  if (problem !== undefined) refuse(problem);
  for (const [holder, name] of tolerated) Reflect.deleteProperty(holder, name);
}

function findProblem(schema: JsonNode, value: Json, bytes: number, tolerated?: Surplus[]): Problem | undefined {
  const compiled = compile(schema);
  const maxSteps = maxStepsFor(bytes);
  if (compiled.check(value, new Validation(maxSteps, false, tolerated), undefined) !== invalid) return undefined;
  const run = new Validation(maxSteps, true, tolerated);
  compiled.check(value, run, undefined);
  return run.problem ?? { place: [], message: 'the value is not valid' };
}

function refuse({ place, message }: Problem): never {
  return withPlace(place.toReversed(), () => refuseData(message));
}

/** Validates a value without describing its problem. @throws SchemaError SCHEMA_TOO_COMPLEX */
export function fits(schema: JsonNode, value: Json): { readonly verdict: Verdict; readonly steps: number } {
  const run = new Validation(freeSteps);
  const verdict = compile(schema).check(value, run, undefined);
  return { verdict, steps: run.steps };
}

const compiledSchemas = new WeakMap<JsonNode, Compiled>();

export function compile(schema: JsonNode): Compiled {
  const known = compiledSchemas.get(schema);
  if (known !== undefined) return known;
  const compiled: Compiled = {
    check(value, run, seen) {
      compiled.check = checkOf(schema);
      return compiled.check(value, run, seen);
    },
  };
  compiledSchemas.set(schema, compiled);
  return compiled;
}

function checkOf(schema: JsonNode): Check {
  if (schema.never) return (value, run) => run.reject(isNotAllowed, value);
  if (schema.isOpaque) return opaqueCheck;
  const direct = directCheck(schema);
  const check =
    (schema.unevaluatedProperties ?? schema.unevaluatedItems) ? withUnevaluated(schema, direct, compile) : direct;
  const anchors = schema.dynamicAnchors;
  if (anchors === undefined) return check;
  return (value, run, seen) => {
    if (run.dynamicScope.includes(anchors)) return check(value, run, seen);
    run.dynamicScope.push(anchors);
    const verdict = check(value, run, seen);
    run.dynamicScope.pop();
    return verdict;
  };
}

/** A schema whose keywords are not known may evaluate any property or item. */
const opaqueCheck: Check = (value, run, seen) => {
  run.spend(1);
  if (seen !== undefined && typeof value === 'object' && value !== null)
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) seen.add(key);
  return undecided;
};

const isNotAllowed = (value: Json): string => `${show(value)} is not allowed`;

export const kindBits: Readonly<Record<JsonKind, number>> = {
  null: 1,
  boolean: 2,
  integer: 4,
  // Every integer is a number too.
  number: 4 | 8,
  string: 16,
  array: 32,
  object: 64,
};
const fractionBit = 8;

export function allowedBits({ types }: JsonNode): number {
  return types === undefined ? -1 : [...types].reduce((bits, kind) => bits | kindBits[kind], 0);
}

function bitOf(value: Json): number {
  if (typeof value === 'string') return kindBits.string;
  if (typeof value === 'number') return Number.isInteger(value) ? kindBits.integer : fractionBit;
  if (typeof value !== 'object') return typeof value === 'boolean' ? kindBits.boolean : kindBits.integer;
  if (value === null) return kindBits.null;
  return Array.isArray(value) ? kindBits.array : kindBits.object;
}

/** Checks all keywords but the unevaluated ones. */
function directCheck(schema: JsonNode): Check {
  const types = [...(schema.types ?? [])];
  const allowed = allowedBits(schema);
  const hasOtherType = (value: Json): string => `${show(value)} is not of the type ${types.join(' or ')}`;
  const ofEnum = schema.enum && enumCheck(schema.enum);
  const ofString = allOf(stringChecks(schema));
  const ofNumber = allOf(numberChecks(schema));
  const ofArray = allOf(arrayChecks(schema, compile));
  const ofObject = allOf(objectChecks(schema, compile));
  const combined = allOf(combinationChecks(schema, compile));
  return (value, run, seen) => {
    run.spend(1);
    const bit = bitOf(value);
    if ((bit & allowed) === 0) return run.reject(hasOtherType, value);
    if (ofEnum?.(value, run, seen) === invalid) return invalid;
    run.enter();
    let verdict: Verdict | undefined;
    if (bit === kindBits.string) verdict = ofString?.(value as string, run, seen);
    else if (bit === kindBits.object) verdict = ofObject?.(value as JsonObject, run, seen);
    else if (bit === kindBits.array) verdict = ofArray?.(value as Json[], run, seen);
    else if ((bit & kindBits.number) !== 0) verdict = ofNumber?.(value as number, run, seen);
    verdict ??= valid;
    if (combined !== undefined && verdict !== invalid) verdict = and(verdict, combined(value, run, seen));
    run.depth--;
    return verdict;
  };
}
