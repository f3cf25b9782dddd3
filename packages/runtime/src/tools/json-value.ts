import { inputError } from '../base/programming-errors.ts';

/** A part of a value that JSON would alter. */
interface Alteration {
  /** Such as `.items[2]`. */
  readonly path: string;
  readonly found: string;
}

/**
 * Checks that `JSON.parse(JSON.stringify(value))` reads the same as the value, compared with `===` part by part. So it
 * allows a property that is `undefined`, which becomes absent, and -0, which becomes 0.
 *
 * @throws TypeError that names the path
 */
export function assertJsonValue(value: unknown): void {
  const alteration = findAlteration(value, []);
  if (alteration === undefined) return;
  const allowed = 'null, a boolean, a finite number, a string, an array or a plain object';
  const message = `value${alteration.path} is ${alteration.found}, which JSON would alter; it must be ${allowed}`;
  throw inputError(new TypeError(message));
}

function findAlteration(value: unknown, ancestors: object[]): Alteration | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined;
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : { path: '', found: `${value}` };
  if (typeof value !== 'object') return { path: '', found: value === undefined ? 'undefined' : `a ${typeof value}` };
  if (ancestors.includes(value)) return { path: '', found: 'a circular reference' };
  ancestors.push(value);
  const alteration = Array.isArray(value) ? findInArray(value, ancestors) : findInObject(value, ancestors);
  ancestors.pop();
  return alteration ?? findHiddenPart(value);
}

function findInArray(items: readonly unknown[], ancestors: object[]): Alteration | undefined {
  // `Array.prototype` is itself an array, in every realm. The prototype of a subclass is not.
  if (!Array.isArray(Object.getPrototypeOf(items))) return instanceOfClass(items);
  for (let index = 0; index < items.length; index++) {
    const inner = findAlteration(items[index], ancestors);
    if (inner !== undefined) return { path: `[${index}]${inner.path}`, found: inner.found };
  }
  return Object.keys(items).length > items.length ? { path: '', found: 'an array with named properties' } : undefined;
}

function findInObject(object: object, ancestors: object[]): Alteration | undefined {
  const prototype: object | null = Object.getPrototypeOf(object);
  // An object of another realm has another `Object.prototype`.
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return instanceOfClass(object);
  for (const key of Object.keys(object)) {
    const property: unknown = Reflect.get(object, key);
    const inner = property === undefined ? undefined : findAlteration(property, ancestors);
    if (inner !== undefined) return { path: `.${key}${inner.path}`, found: inner.found };
  }
  return undefined;
}

/** What affects the JSON, or is lost in it, although `Object.keys` does not list it. */
function findHiddenPart(object: object): Alteration | undefined {
  if (typeof Reflect.get(object, 'toJSON') === 'function') return { path: '.toJSON', found: 'a function' };
  const symbol = Object.getOwnPropertySymbols(object).find((key) =>
    Object.prototype.propertyIsEnumerable.call(object, key),
  );
  return symbol === undefined ? undefined : { path: `[${String(symbol)}]`, found: 'a property with a symbol key' };
}

function instanceOfClass(object: object): Alteration {
  return { path: '', found: `an instance of ${object.constructor?.name || 'a class'}` };
}
