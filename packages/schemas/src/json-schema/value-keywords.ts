import { type Json, show } from '../base/json.ts';
import type { JsonNode } from './model.ts';
import { isMultiple } from './numbers.ts';
import { type Check, undecided, valid } from './validation.ts';
import { ValueSet } from './values.ts';

function test<Value>(isValid: (value: Value) => boolean, describe: (value: Value) => string): Check<Value> {
  return (value, run) => (isValid(value) ? valid : run.reject(describe, value));
}

export function enumCheck(values: readonly Json[]): Check {
  const allowed = new ValueSet(values);
  const describe = (value: Json): string =>
    `${show(value)} is not one of ${values.slice(0, 10).map(show).join(', ')}${values.length > 10 ? ', ...' : ''}`;
  return (value, run) => (allowed.has(value, run) ? valid : run.reject(describe, value));
}

export function numberChecks(schema: JsonNode): Check<number | bigint>[] {
  const { minimum, maximum, exclusiveMinimum: above, exclusiveMaximum: below, multipleOf } = schema;
  const checks: Check<number | bigint>[] = [];
  const add = (isValid: (value: number | bigint) => boolean, problem: string): void =>
    void checks.push(test(isValid, (value) => `${show(value)} is ${problem}`));
  if (minimum !== undefined) add((value) => value >= minimum, `less than ${minimum}`);
  if (maximum !== undefined) add((value) => value <= maximum, `more than ${maximum}`);
  if (above !== undefined) add((value) => value > above, `not more than ${above}`);
  if (below !== undefined) add((value) => value < below, `not less than ${below}`);
  if (multipleOf !== undefined) add((value) => isMultiple(value, multipleOf), `not a multiple of ${multipleOf}`);
  return checks;
}

export function stringChecks({ pattern, hasFormat, minLength, maxLength }: JsonNode): Check<string>[] {
  const checks: Check<string>[] = [];
  if (pattern !== undefined) {
    const describe = (value: string): string => `${show(value)} does not match ${pattern.source}`;
    checks.push((value, run) => {
      run.spend(value.length >> 4);
      const matches = pattern.matches(value);
      if (matches === undefined) return undecided;
      return matches ? valid : run.reject(describe, value);
    });
  }
  for (const exactly of countChecks('characters', countCodePoints, minLength, maxLength)) {
    const [least, most] = [2 * (minLength ?? 0), maxLength ?? Number.POSITIVE_INFINITY];
    // A code point has one or two code units, so most strings need not be counted.
    checks.push((value, run) => {
      if (value.length >= least && value.length <= most) return valid;
      run.spend(value.length >> 4);
      return exactly(value, run, undefined);
    });
  }
  if (hasFormat) checks.push(() => undecided);
  return checks;
}

function countCodePoints(text: string): number {
  let count = 0;
  for (const _ of text) count++;
  return count;
}

/** @returns no check if there is no limit */
export function countChecks<Value>(
  what: string,
  count: (value: Value) => number,
  least = 0,
  most: number = Number.POSITIVE_INFINITY,
): Check<Value>[] {
  if (least === 0 && most === Number.POSITIVE_INFINITY) return [];
  const describe = (found: number): string => `${found} ${what}; the number must be from ${least} to ${most}`;
  return [
    (value, run) => {
      const found = count(value);
      return found >= least && found <= most ? valid : run.reject(describe, found);
    },
  ];
}
