import type { Cases } from './cases.ts';
import type { Call, Kind, Member, Shape } from './types.ts';

export type Path = readonly (string | number)[];

/** One change to the arguments of a valid call. */
export interface Mutation {
  /** Such as `options.retentionMs: -1`. */
  readonly label: string;
  readonly kind: 'wrong' | 'default' | 'misspelled' | 'surplus' | 'aborted' | 'throws' | 'rejects' | 'returns';
  /** Into the array of arguments. */
  readonly path: Path;
  /** The wrong argument, or the wrong result of a callback. */
  readonly value?: unknown;
  /** An error must contain one of these. */
  readonly names: readonly string[];
}

interface Place {
  readonly path: Path;
  readonly label: string;
  readonly names: readonly string[];
  readonly isOptional: boolean;
  readonly isInOptions: boolean;
}

type Limits = Pick<Cases, 'opaque' | 'sampled' | 'reportsSurplus'>;

const ports = ['Clock', 'Random', 'Disk', 'Network', 'Tls', 'Logger', 'Connection', 'AbortSignal'];
const maxDepth = 5;

export function mutationsOf(calls: readonly Call[], args: readonly unknown[], limits: Limits): Mutation[] {
  const fits = ({ parameters }: Call): boolean =>
    (args.length <= parameters.length || parameters.at(-1)?.isRest === true) &&
    parameters.every(({ shape, isOptional }, at) => (args[at] === undefined ? isOptional : allows(shape, args[at])));
  const { parameters = [], allowsPromise = false } = calls.find(fits) ?? calls[0] ?? {};
  const mutations = parameters.flatMap(({ name, shape, isOptional }, index) => {
    // The compiler numbers a parameter that is destructured.
    const label = name.startsWith('__') ? 'options' : name;
    const isInOptions = /options|dependencies|ports/i.test(label) && !name.startsWith('__');
    const names = shape.alternatives.some(({ kind }) => kind === 'object') ? [label, 'options'] : [label];
    return [...mutate(shape, args[index], { path: [index], label, names, isOptional, isInOptions }, limits)];
  });
  if (limits.reportsSurplus && allowsPromise && !parameters.some(({ name }) => name === 'options'))
    mutations.push({
      label: 'surplus options',
      kind: 'surplus',
      path: [parameters.length],
      names: ['signal', 'takes only'],
    });
  return mutations;
}

function allows({ kinds }: Shape, value: unknown): boolean {
  return kinds.has('any') || kinds.has(typeof value as Kind) || (typeof value === 'string' && kinds.has('literal'));
}

function* mutate(shape: Shape, value: unknown, place: Place, limits: Limits): Generator<Mutation> {
  const { kinds } = shape;
  if (kinds.has('any')) return;
  const { path, names } = place;
  const mutation = (kind: Mutation['kind'], text: string, wrong?: unknown): Mutation => {
    return { label: `${place.label}: ${text}`, kind, path, names, value: wrong };
  };
  const isOptional = place.isOptional || kinds.has('undefined');
  if (place.isOptional && path.length > 1) yield mutation('default', 'undefined');
  if (!isOptional) {
    // A missing options object may count as an empty one. That is valid, or lacks an option that the error names.
    const isOptions = path.length === 1 && /Options$/.test(shape.name);
    const required = isOptions ? shape.members.filter((member) => !member.isOptional).map(({ name }) => name) : [];
    if (!isOptions || required.length > 0) yield { ...mutation('wrong', 'undefined'), names: [...names, ...required] };
  }
  for (const wrong of wrongValues(kinds))
    yield mutation('wrong', typeof wrong === 'string' ? 'a string' : `${wrong}`, wrong);
  if (shape.alternatives.some(({ name }) => name === 'AbortSignal')) yield mutation('aborted', 'aborted');
  const callback = shape.alternatives.find(({ kind }) => kind === 'function')?.calls[0];
  if (callback !== undefined && (value === undefined || typeof value === 'function')) {
    yield mutation('throws', 'throws');
    yield mutation('rejects', 'rejects');
    for (const [text, result] of wrongResults(callback)) yield mutation('returns', `returns ${text}`, result);
  }
  if (
    path.length < maxDepth &&
    !shape.alternatives.some(({ name }) => ports.includes(name) || limits.opaque?.includes(name))
  )
    yield* mutateInside(shape, value, place, limits);
}

function wrongValues(kinds: ReadonlySet<Kind>): unknown[] {
  return [
    ...(kinds.has('string') ? [] : ['wrong']),
    ...(kinds.has('null') ? [] : [null]),
    ...(kinds.has('number') ? [Number.NaN] : []),
    -1,
  ];
}

/** Whether the type restricts the result. Any function may be given for one that returns `void`. */
function hasResult({ result }: Call): boolean {
  const kinds = result.awaitedAlternatives.map(({ kind }) => kind);
  return !kinds.includes('any') && kinds.some((kind) => kind !== 'undefined');
}

function wrongResults(callback: Call): (readonly [text: string, result: unknown])[] {
  if (!hasResult(callback)) return [];
  const allowed = callback.result.awaitedAlternatives;
  const unless = (kind: Kind, text: string, result: unknown) =>
    allowed.some((each) => each.kind === kind) ? [] : [[text, result] as const];
  return [
    ...unless('undefined', 'nothing', undefined),
    ...unless('string', 'a string', 'wrong'),
    ...unless('number', 'a number', 7),
    ...(allowed.some((each) => each.allowsEmptyObject) ? [] : [['an object', {}] as const]),
    ...(callback.allowsPromise ? [] : [['a promise', Promise.resolve()] as const]),
  ];
}

function* mutateInside(shape: Shape, value: unknown, place: Place, limits: Limits): Generator<Mutation> {
  const objects = shape.alternatives.filter(({ kind }) => kind === 'object');
  const inside = (key: string | number, names: readonly string[], isOptional: boolean, isInOptions: boolean): Place => {
    const label = typeof key === 'number' ? `${place.label}[${key}]` : `${place.label}.${key}`;
    return { path: [...place.path, key], label, names, isOptional, isInOptions };
  };
  if (Array.isArray(value)) {
    const item = objects.find((each) => each.item !== undefined)?.item;
    if (item !== undefined && value.length > 0)
      yield* mutate(item, value[0], inside(0, place.names, false, false), limits);
    return;
  }
  // An options object that the example omits is misused too, if an empty one is valid.
  const given = value === undefined ? {} : value;
  if (!isPlain(given)) return;
  const object = objects.find((each) => describes(each, given));
  if (object === undefined) return;
  const { members, item } = object;
  const isInOptions = place.isInOptions || /(Options|Dependencies)$/.test(object.name);
  for (const { name, shape: inner, isOptional } of members) {
    if (limits.sampled?.includes(object.name) && !(name in given)) continue;
    // The message may name the enclosing value instead, unless that is a whole options object.
    const names = [
      name,
      ...(place.path.length > 1 || !isInOptions ? place.names.filter((each) => each !== 'options') : []),
    ];
    yield* mutate(inner, given[name], inside(name, names, isOptional, isInOptions && /options/i.test(name)), limits);
  }
  const [key] = Object.keys(given);
  if (item !== undefined && members.length === 0 && key !== undefined)
    yield* mutate(item, given[key], inside(key, [key, ...place.names], false, false), limits);
  const misspelled = isInOptions && item === undefined ? toMisspell(members, given) : undefined;
  if (misspelled !== undefined)
    yield { label: `${place.label}: misspelled`, kind: 'misspelled', path: [...place.path, misspelled], names: [] };
}

/** Whether a value has the required members of a type, and its literals. */
function describes({ members }: Shape, value: Readonly<Record<string, unknown>>): boolean {
  return members.every(({ name, shape, isOptional }) => {
    if (value[name] === undefined) return isOptional || shape.kinds.has('undefined');
    const literals = shape.alternatives.map(({ literal }) => literal);
    return literals.includes(undefined) || literals.includes(value[name] as string);
  });
}

/** Prefers an option that the example does not set, so that the call stays valid. */
function toMisspell(members: readonly Member[], given: Readonly<Record<string, unknown>>): string | undefined {
  const names = members.filter(({ isOptional }) => isOptional).map(({ name }) => name);
  return names.find((name) => given[name] === undefined) ?? names[0];
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

export const omitted = Symbol('omitted');

/** A copy with one value replaced. Missing objects on the path are created. */
export function replaced<Parent>(parent: Parent, [key, ...rest]: Path, value: unknown): Parent {
  if (key === undefined) return value as Parent;
  const copy: object = Array.isArray(parent) ? [...parent] : { ...(parent as object) };
  if (rest.length === 0 && value === omitted) Reflect.deleteProperty(copy, key);
  else Reflect.set(copy, key, replaced(Reflect.get(copy, key), rest, value));
  return copy as Parent;
}
