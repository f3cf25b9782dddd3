import { isError } from './realms.ts';
import { isInstance } from './same-class.ts';

/**
 * Whether a failed operation may have taken effect.
 *
 * - `rejected`: it did not take effect, so a retry cannot apply it twice.
 * - `unknown`: it may have taken effect, or may still do so.
 */
export type Outcome = 'rejected' | 'unknown';

/** Properties of a {@link StreamBusError} other than its message. */
export interface StreamBusErrorOptions {
  /** Default `rejected`. */
  readonly outcome?: Outcome;
  /** Whether the same call may succeed later without any change by the caller. Default false. */
  readonly retriable?: boolean;
  /** The underlying error, if there is one. */
  readonly cause?: unknown;
}

/**
 * Base class of all operational errors of StreamBus: disk, network, invalid input, refused requests.
 *
 * Each package derives one class with a fixed set of codes. Codes are part of the API; messages are not. A message
 * names the subject, its value and what is allowed.
 *
 * `instanceof` also recognises errors of another installed copy of the package.
 */
export abstract class StreamBusError<Code extends string = string> extends Error {
  /** Identifies the class in every copy of its package: each derived class has its own, `PACKAGE/CLASS`. */
  static readonly classId: string = '@streambus/runtime/StreamBusError';
  /** The error code, one of those that the package documents. */
  readonly code: Code;
  /** Whether the operation may have taken effect. */
  readonly outcome: Outcome;
  /** Whether a retry may succeed. */
  readonly retriable: boolean;

  protected constructor(code: Code, message: string, options: StreamBusErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    this.outcome = options.outcome ?? 'rejected';
    this.retriable = options.retriable ?? false;
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: derived classes inherit this method, and `this` is the one that is asked for.
    return isInstance(this, value);
  }
}

/** Converts a thrown value to an `Error`. */
export function toError(thrown: unknown): Error {
  try {
    return isError(thrown) ? thrown : new Error(`a value that is not an error was thrown: ${String(thrown)}`);
  } catch {
    // An object without a prototype cannot be converted to a string.
    return new Error('a value that is not an error was thrown');
  }
}
