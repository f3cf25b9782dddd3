import { isDate, isObject } from '@streambus/runtime';
import { findDifference } from './json-compare.ts';
import { type Reading, readJson } from './json-dates.ts';
import { andThen, isPlain, type Later, memberOf, type Validate, type Validation } from './json-validation.ts';

/**
 * Omits the fields of JSON that a schema does not read. An equal output without a field would not prove that: the field
 * may be in private state, or equal a default that is different for the reader. So the schema is observed.
 */
export function stripJson(
  text: string,
  { input, parse, hasDates }: Reading<unknown>,
  output: unknown,
  validate: Validate<unknown>,
): Later<string> {
  if (!hasSurplus(input, output)) return text;
  const usages: Usages = new Map();
  const observed = observe(parse(), usages);
  return andThen(validate(observed), (seen) => {
    // `structuredClone` refuses a proxy.
    if (seen.issues !== undefined) for (const usage of usages.values()) usage.isEnumerated = true;
    const isTransparent = inspectOutput(seen.issues === undefined ? seen.value : output, usages);
    const select = (replaceCopied?: () => unknown): unknown =>
      selectFields(observed, output, { usages, isTransparent, replaceCopied });
    const whole = { output, repeat: () => validate(parse()) };
    const isSame = (result: Validation<unknown>, makeInput: () => unknown): Later<boolean> => {
      if (result.issues !== undefined) return false;
      const changed = { output: result.value, repeat: () => validate(makeInput()) };
      return andThen(findDifference(whole, changed), (path) => path === undefined);
    };
    const verified = (shorter: string, otherwise: () => Later<string>): Later<string> =>
      andThen(readJson(shorter, validate), (reading) =>
        andThen(isSame(reading.result, reading.parse), (same) => (same ? shorter : otherwise())),
      );

    const read = JSON.stringify(select());
    // The search for dates may take another course in a shorter text.
    const withoutUnread = (): Later<string> => (hasDates && read !== text ? verified(read, () => text) : read);
    if (!isTransparent || ![...usages.values()].some(({ isEnumerated }) => isEnumerated)) return withoutUnread();
    // A schema that begins with `{ ...input }` reads a copy, unobserved. It must ignore both an invalid and a missing field.
    const shortest = JSON.stringify(select(() => undefined));
    if (shortest === read) return withoutUnread();
    // A field with a JSON type refuses a bigint, and `structuredClone` accepts it.
    const withInvalid = (): unknown => select(() => -1n);
    return andThen(validate(withInvalid()), (result) =>
      andThen(isSame(result, withInvalid), (same) => (same ? verified(shortest, withoutUnread) : withoutUnread())),
    );
  });
}

/** Whether the input has a field that the output lacks. */
function hasSurplus(input: unknown, output: unknown): boolean {
  if (input === output || !isObject(input)) return false;
  if (Array.isArray(input))
    return input.some((item, at) => hasSurplus(item, Array.isArray(output) ? output[at] : undefined));
  for (const name in input)
    if (!hasField(output, name) || hasSurplus(memberOf(input, name), memberOf(output, name))) return true;
  return false;
}

function hasField(output: unknown, name: string): boolean {
  return isObject(output) && (Object.hasOwn(output, name) || (name in output && !(name in Object.prototype)));
}

/** What a schema has done with an object or array of its input. It is the handler of the object's proxy. */
class Usage implements ProxyHandler<object> {
  /** The schema gets a copy of these, which it may change. */
  readonly members: object;
  /** The fields that it has asked for by name, present or not. */
  readonly named = new Set<string | symbol>();
  isEnumerated = false;
  isInOutput = false;

  constructor(members: object) {
    this.members = members;
  }

  get(target: object, name: string | symbol): unknown {
    this.#record(name);
    return Reflect.get(target, name);
  }

  has(target: object, name: string | symbol): boolean {
    this.#record(name);
    return name in target;
  }

  getOwnPropertyDescriptor(target: object, name: string | symbol): PropertyDescriptor | undefined {
    this.#record(name);
    return Reflect.getOwnPropertyDescriptor(target, name);
  }

  ownKeys(target: object): (string | symbol)[] {
    this.isEnumerated = true;
    return Reflect.ownKeys(target);
  }

  #record(name: string | symbol): void {
    // `await` and type checks ask any object for these.
    const isGeneric = typeof name === 'symbol' || name === 'then' || name === 'constructor';
    if (!this.isEnumerated && (!isGeneric || Object.hasOwn(this.members, name))) this.named.add(name);
  }
}

/** By the object that the schema gets. */
type Usages = Map<unknown, Usage>;

function observe(input: unknown, usages: Usages): unknown {
  if (!isObject(input) || !isPlain(input)) return input;
  for (const name of Object.keys(input)) {
    const member = memberOf(input, name);
    if (isObject(member)) Reflect.set(input, name, observe(member, usages));
  }
  const usage = new Usage(input);
  const observed = Array.isArray(input) ? [...input] : new Proxy({ ...input }, usage);
  usages.set(observed, usage);
  return observed;
}

/**
 * Marks the objects that a schema has passed on.
 *
 * @returns false if the output may hide more of them, in a private field or a closure
 */
function inspectOutput(output: unknown, usages: Usages): boolean {
  let isTransparent = true;
  const found = new Set([output]);
  for (const part of found) {
    if (typeof part === 'function') isTransparent = false;
    if (!isObject(part) || ArrayBuffer.isView(part)) continue;
    const usage = usages.get(part);
    if (usage !== undefined) usage.isInOutput = true;
    const isCollection = part instanceof Map || part instanceof Set;
    isTransparent &&= isPlain(part) || isCollection || isDate(part) || part instanceof URL;
    for (const member of isCollection ? part : Object.values(part))
      if (isObject(member) || typeof member === 'function') found.add(member);
  }
  return isTransparent;
}

interface Selection {
  readonly usages: Usages;
  readonly isTransparent: boolean;
  /** Replaces the fields that were only enumerated, and that the output lacks. Default: they are kept. */
  readonly replaceCopied: (() => unknown) | undefined;
}

/** Copies an observed input without its unread fields. */
function selectFields(observed: unknown, output: unknown, selection: Selection): unknown {
  const usage = isObject(observed) ? selection.usages.get(observed) : undefined;
  if (usage === undefined) return observed;
  const { members, named, isEnumerated, isInOutput } = usage;
  if (Array.isArray(members))
    return members.map((item, at) => selectFields(item, Array.isArray(output) ? output[at] : undefined, selection));
  const isWhole = isInOutput || (named.size === 0 && !selection.isTransparent);
  const fields: [string, unknown][] = [];
  for (const [name, member] of Object.entries(members)) {
    const isNeeded = isWhole || named.has(name) || hasField(output, name);
    if (!isNeeded && !isEnumerated) continue;
    const replace = isNeeded ? undefined : selection.replaceCopied;
    fields.push([name, replace ? replace() : selectFields(member, memberOf(output, name), selection)]);
  }
  return Object.fromEntries(fields);
}
