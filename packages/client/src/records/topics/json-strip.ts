import { isDeepStrictEqual } from 'node:util';
import { isDate, isObject } from '@streambus/runtime';
import { readJson } from './json-dates.ts';
import { andThen, type Later, memberOf, type Validate } from './json-validation.ts';

/** Omits the fields of JSON that make no difference to a schema, which has turned `input` into `output`. */
export function stripJson(text: string, input: unknown, output: unknown, validate: Validate<unknown>): Later<string> {
  const kept = intersect(input, output);
  if (kept === input) return text;
  const shorter = JSON.stringify(kept);
  return andThen(readJson(shorter, validate), ({ result }) =>
    result.issues === undefined && isDeepStrictEqual(result.value, output)
      ? shorter
      : stripUnread(text, input, output, validate),
  );
}

/** The input without the fields that the output lacks. It is copied where it differs, because the output may contain it. */
function intersect(input: unknown, output: unknown): unknown {
  if (input === output || !isObject(input)) return input;
  if (Array.isArray(input)) return intersectItems(input, output);
  let copy: Record<string, unknown> | undefined;
  for (const name in input) {
    const member: unknown = Reflect.get(input, name);
    const kept = hasField(output, name) ? intersect(member, memberOf(output, name)) : undefined;
    if (kept === member) continue;
    copy ??= { ...input };
    copy[name] = kept;
  }
  return copy ?? input;
}

function intersectItems(input: readonly unknown[], output: unknown): unknown {
  let copy: unknown[] | undefined;
  for (let at = 0; at < input.length; at++) {
    const kept = intersect(input[at], Array.isArray(output) ? output[at] : undefined);
    if (kept === input[at]) continue;
    copy ??= [...input];
    copy[at] = kept;
  }
  return copy ?? input;
}

function hasField(output: unknown, name: string): boolean {
  return isObject(output) && (Object.hasOwn(output, name) || (name in output && !(name in Object.prototype)));
}

/** For a schema that renames, combines or generates fields, so that its output does not show which ones it needs. */
function stripUnread(text: string, input: unknown, output: unknown, validate: Validate<unknown>): Later<string> {
  const observed = observe(input);
  return andThen(validate(observed.value), (seen) => {
    if (seen.issues !== undefined) return text;
    readAll(seen.value);
    const shorter = JSON.stringify(observed.readPart());
    if (shorter === text) return text;
    return andThen(readJson(shorter, validate), ({ result }) =>
      andThen(validate(input), (again) =>
        !result.issues && !again.issues && isEquivalent(result.value, output, again.value) ? shorter : text,
      ),
    );
  });
}

/** Copies parsed JSON with getters that record which fields are read. */
function observe(input: unknown): { readonly value: unknown; readPart(): unknown } {
  if (!isObject(input) || isDate(input)) return { value: input, readPart: () => input };
  if (Array.isArray(input)) {
    const items = input.map(observe);
    return { value: items.map(({ value }) => value), readPart: () => items.map((item) => item.readPart()) };
  }
  const value = {};
  const fields = Object.entries(input).map(([name, member]) => ({ name, ...observe(member), isRead: false }));
  for (const field of fields) {
    const get = (): unknown => {
      field.isRead = true;
      return field.value;
    };
    const set = (next: unknown): void => {
      field.value = next;
    };
    Object.defineProperty(value, field.name, { get, set, enumerable: true, configurable: true });
  }
  const readPart = (): unknown =>
    Object.fromEntries(fields.filter(({ isRead }) => isRead).map((field) => [field.name, field.readPart()]));
  return { value, readPart };
}

/** A schema may pass an object on without reading its fields. */
function readAll(output: unknown): void {
  const found = new Set([output]);
  for (const part of found) {
    if (!isObject(part)) continue;
    for (const member of part instanceof Map || part instanceof Set ? part : Object.values(part)) found.add(member);
  }
}

/** Compares an output with two of the whole input. Where these differ, the schema generates a value such as an id. */
function isEquivalent(output: unknown, before: unknown, after: unknown, seen = new Set<object>()): boolean {
  const names = isObject(before) ? Object.keys(before) : [];
  if (!isObject(output) || names.length === 0)
    return isDeepStrictEqual(output, before) || !isDeepStrictEqual(before, after);
  if (seen.has(output)) return true;
  seen.add(output);
  return [...new Set([...names, ...Object.keys(output)])].every((name) =>
    isEquivalent(memberOf(output, name), memberOf(before, name), memberOf(after, name), seen),
  );
}
