import { InvariantError } from './assert.ts';
import { toError } from './errors.ts';
import { isError } from './realms.ts';

/** The message of the log line that reports a programming error. */
export const programmingErrorMessage: string = 'programming error: this is a bug in StreamBus, please report it';

const languageErrors = new Set(['TypeError', 'RangeError', 'ReferenceError']);

/** Node also throws TypeError and RangeError for invalid URLs, text and addresses. Only these codes indicate a bug. */
const codesOfWrongCalls: readonly unknown[] = [
  'ERR_BUFFER_OUT_OF_BOUNDS',
  'ERR_INVALID_ARG_TYPE',
  'ERR_INVALID_THIS',
  'ERR_MISSING_ARGS',
  'ERR_OUT_OF_RANGE',
];

/** The messages with which `fetch` reports a network failure, and V8 reports that it is out of memory. */
const operatingMessages = new Set(['fetch failed', 'terminated', 'Array buffer allocation failed']);

interface Reports {
  readonly listeners: Set<(error: Error) => void>;

  readonly reported: WeakSet<Error>;
  readonly ofInput: WeakSet<Error>;
}

const reportsKey = Symbol.for('@streambus/runtime/programming-errors');

/** A process may load several copies of this package, and a listener must receive the reports of all of them. */
function reports(): Reports {
  const shared = globalThis as { [reportsKey]?: Reports };
  shared[reportsKey] ??= { listeners: new Set(), reported: new WeakSet(), ofInput: new WeakSet() };
  return shared[reportsKey];
}

/**
 * Marks an error, such as a RangeError, as caused by input or by a user's callback, so that it is not taken for a bug.
 */
export function inputError<Thrown>(thrown: Thrown): Thrown {
  if (isError(thrown)) reports().ofInput.add(thrown);
  return thrown;
}

/**
 * Whether a thrown value is a failed assertion, or a TypeError, RangeError or ReferenceError that input does not
 * explain.
 */
export function isProgrammingError(thrown: unknown): boolean {
  if (thrown instanceof InvariantError) return true;
  if (typeof thrown !== 'object' || thrown === null) return false;
  // Compare by name, because errors from another realm (such as a `vm` context) have different classes.
  if (!('name' in thrown) || !languageErrors.has(String(thrown.name))) return false;
  const error = toError(thrown);
  if (error !== thrown || reports().ofInput.has(error)) return false;
  return 'code' in error ? codesOfWrongCalls.includes(error.code) : !operatingMessages.has(error.message);
}

/**
 * Reports a programming error to the listeners of {@link onProgrammingError}, once. Call it first in a `catch` that
 * swallows errors or has to continue.
 *
 * @returns whether it is a programming error
 */
export function reportIfProgrammingError(thrown: unknown): boolean {
  if (!isProgrammingError(thrown)) return false;
  const error = toError(thrown);
  const { listeners, reported } = reports();
  if (reported.has(error)) return true;
  reported.add(error);
  for (const listener of [...listeners]) listener(error);
  return true;
}

/** Reports a programming error and throws it unchanged. Call it first in a `catch` that converts errors. */
export function rethrowProgrammingError(thrown: unknown): void {
  if (reportIfProgrammingError(thrown)) throw thrown;
}

/** A handler for `.catch()` that ignores operating errors, and reports programming errors. */
export function fallbackTo<Value>(value: Value): (thrown: unknown) => Value {
  return (thrown) => {
    reportIfProgrammingError(thrown);
    return value;
  };
}

/**
 * Listens for the programming errors of the whole process. The listener must not throw.
 *
 * @returns a function that removes the listener
 */
export function onProgrammingError(listener: (error: Error) => void): () => void {
  const { listeners } = reports();
  const own = (error: Error): void => listener(error);
  listeners.add(own);
  return () => void listeners.delete(own);
}
