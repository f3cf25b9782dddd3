import { isUint8Array } from './realms.ts';
import { isInstance } from './same-class.ts';

/**
 * A broken invariant: a bug in StreamBus, never a failure of the environment.
 *
 * Code that catches one must shut the node down, because its state can no longer be trusted.
 */
export class InvariantError extends Error {
  static readonly classId: string = '@streambus/runtime/InvariantError';
  override readonly name = 'InvariantError';

  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: derived classes inherit this method, and `this` is the one that is asked for.
    return isInstance(this, value);
  }
}

/**
 * Checks an invariant, in production too.
 *
 * @param condition - what must be true
 * @param message - names the broken rule and its values; pass a function if formatting the text is too expensive for
 * the hot path
 * @throws InvariantError when the condition is false
 */
export function assert(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throwInvariantError(message);
}

/** Keeps `assert` so small that V8 inlines it even into functions that have used up their budget for inlining. */
function throwInvariantError(message: string | (() => string)): never {
  throw new InvariantError(typeof message === 'string' ? message : message());
}

/**
 * Ends an exhaustive `switch` over a union: the compiler reports a missing case, and reaching it at run time throws.
 */
export function assertNever(value: never, what: string): never {
  throw new InvariantError(`unhandled ${what}: ${String(value)}`);
}

/** Asserts that the value is a non-negative safe integer, as terms, indexes, offsets and sizes are. */
export function assertSafeCount(value: number, what: string): void {
  assert(
    Number.isSafeInteger(value) && value >= 0,
    () => `${what} is ${value}; it must be an integer from 0 to 2^53-1`,
  );
}

/**
 * Checks an argument that must be a `Uint8Array`, also of another realm. Copying a string or an `ArrayBuffer` in its place would give zeros.
 *
 * @throws TypeError
 */
export function requireBytes(value: unknown, what: string): asserts value is Uint8Array {
  if (isUint8Array(value)) return;
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  const hint = typeof value === 'string' ? ': encode it with Buffer.from' : '';
  throw new TypeError(`${what} is of type ${type}; it must be a Uint8Array or a Buffer${hint}`);
}
