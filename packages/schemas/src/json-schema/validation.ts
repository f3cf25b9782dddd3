import { type Json, type JsonObject, show } from '../base/json.ts';
import { maxDepth } from '../base/limits.ts';
import type { Place } from '../base/place.ts';
import { refuseData, SchemaError } from '../base/schema-error.ts';
import type { JsonNode } from './model.ts';

export const invalid = 0;
/** The verdict depends on a keyword that is not enforced. Under `not` or `oneOf` it must not count as a match. */
export const undecided = 1;
export const valid = 2;
/** Ordered, so that "and" is the minimum and "or" the maximum. */
export type Verdict = typeof invalid | typeof undecided | typeof valid;

/** The properties and items that a schema has evaluated, for `unevaluatedProperties` and `unevaluatedItems`. */
export type Seen = Set<string | number>;

/** A compiled schema or keyword. */
export type Check<Value = Json> = (value: Value, run: Validation, seen: Seen | undefined) => Verdict;

export interface Problem {
  /** Innermost first. */
  readonly place: Place;
  readonly message: string;
  /** The property that the object at this place must not have, if that is the problem. */
  readonly surplus?: string;
}

/** The object within a value that has the surplus property of a problem. */
export function holderOf({ place }: Problem, value: Json): JsonObject {
  return place.reduceRight<unknown>((outer, key) => (outer as JsonObject)[key], value) as JsonObject;
}

/** A property that its object must not have. */
export type Surplus = readonly [holder: JsonObject, name: string];

/** The state of one validation. */
export class Validation {
  /** Whether problems are described. That is slow, so it is done in a second run for invalid values. */
  readonly explains: boolean;
  problem: Problem | undefined;
  /**
   * Set for a value of another version of the schema. Properties that are not allowed are then collected here instead
   * of being rejected, and a required property may be missing if it has a default.
   */
  tolerated: Surplus[] | undefined;
  steps = 0;
  depth = 0;
  /** The dynamic anchors of the schema resources that have been entered, outermost first. */
  readonly dynamicScope: ReadonlyMap<string, JsonNode>[] = [];
  readonly #maxSteps: number;

  constructor(maxSteps: number, explains = false, tolerated?: Surplus[]) {
    this.#maxSteps = maxSteps;
    this.explains = explains;
    this.tolerated = tolerated;
  }

  /** @throws SchemaError SCHEMA_TOO_COMPLEX at the limit */
  spend(steps: number): void {
    this.steps += steps;
    if (this.steps > this.#maxSteps)
      throw new SchemaError('SCHEMA_TOO_COMPLEX', `checking the record takes more than ${this.#maxSteps} steps`);
  }

  /** Increments the depth, which the caller decrements afterwards. @throws SchemaError INVALID_DATA at the limit */
  enter(): void {
    if (++this.depth > 2 * maxDepth) refuseData(`more than ${2 * maxDepth} levels of nested schemas`);
  }

  reject<Value>(describe: (value: Value) => string, value: Value): typeof invalid {
    if (this.explains) this.problem = { place: [], message: describe(value) };
    return invalid;
  }

  handleSurplus(holder: JsonObject, name: string): Verdict {
    if (this.tolerated !== undefined) {
      this.tolerated.push([holder, name]);
      return valid;
    }
    if (this.explains)
      this.problem = { place: [], message: `the property ${show(name)} is not allowed`, surplus: name };
    return invalid;
  }

  /** Adds the property or item in which the last problem was found to its path. */
  rejectAt(key: string | number): typeof invalid {
    this.problem?.place.push(key);
    return invalid;
  }
}

export function and(one: Verdict, other: Verdict): Verdict {
  return one < other ? one : other;
}

/** Combines checks that must all pass. */
export function allOf<Value>(checks: readonly Check<Value>[]): Check<Value> | undefined {
  if (checks.length < 2) return checks[0];
  return (value, run, seen) => {
    let verdict: Verdict = valid;
    for (let at = 0; at < checks.length && verdict !== invalid; at++)
      verdict = and(verdict, (checks[at] as Check<Value>)(value, run, seen));
    return verdict;
  };
}
