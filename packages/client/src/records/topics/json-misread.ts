import { isObject } from '@streambus/runtime';
import { type Difference, findDifference, type Outcome, type Path } from './json-compare.ts';
import { isDateText } from './json-dates.ts';
import { andThen, isPlain, jsonFormOf, type Later, memberOf } from './json-validation.ts';

/**
 * Finds where a schema makes something else of the JSON `text` than of the value, as it does if a fallback replaces the
 * string of a Date, or a default replaces an inherited getter.
 */
export function findMisread(value: unknown, text: string, ofValue: Outcome, ofText: Outcome): Later<Path | undefined> {
  let sent: unknown;
  const isLoss = ({ path, expected, actual }: Difference): boolean => {
    if (expected === undefined || typeof expected === 'function' || typeof expected === 'symbol') return false;
    if (isChosenByToJson(value, path)) return false;
    if (expected === Infinity || expected === -Infinity) return true;
    if (Number.isNaN(expected) && actual === null) return false;
    // The schema has turned a Date into a string of another format.
    if (typeof expected === 'string' && !isDateText(expected) && isDateText(actual)) return false;
    sent ??= JSON.parse(text);
    return actual === undefined || actual !== path.reduce(memberOf, sent);
  };
  return andThen(findDifference(ofValue, ofText, isLoss), (path) =>
    // The caller may have changed the value while an asynchronous schema ran.
    path !== undefined && JSON.stringify(value) === text ? path : undefined,
  );
}

/** Whether parsing the JSON of a value gives that value, apart from undefined fields. */
export function survivesJson(value: unknown): boolean {
  if (!isObject(value))
    return typeof value === 'string' || typeof value === 'boolean' || value === null || Number.isFinite(value);
  if (!isPlain(value) || 'toJSON' in value) return false;
  if (Array.isArray(value)) return value.every(survivesJson);
  for (const name in value) {
    const member = memberOf(value, name);
    if (member !== undefined && !survivesJson(member)) return false;
  }
  return true;
}

/** An object's `toJSON` omits or changes fields on purpose. A field that the value lacks may derive from any sibling. */
function isChosenByToJson(value: unknown, [name, ...rest]: Path): boolean {
  if (!isObject(value)) return false;
  const form = jsonFormOf(value, '');
  if (form !== value) return isObject(form);
  if (name !== undefined && name in value) return isChosenByToJson(memberOf(value, name), rest);
  return Object.values(value).some((member) => isChosenByToJson(member, []));
}
