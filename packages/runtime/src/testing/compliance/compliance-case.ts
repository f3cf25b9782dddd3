import { isUint8Array } from '../../base/realms.ts';

/** A behavior that every implementation of a port must have. */
export interface ComplianceCase<Subject> {
  /** The topic of the case, and the behavior that it checks. */
  readonly name: string;
  /** Rejects with a description of the failure. */
  run(subject: Subject): Promise<void>;
}

/** Thrown when an implementation fails a compliance case. */
class ComplianceError extends Error {
  override readonly name = 'ComplianceError';
}

export function requireThat(condition: boolean, what: string): asserts condition {
  if (!condition) throw new ComplianceError(`it must be so that ${what}`);
}

/** Requires that two values have the same content. All kinds of byte arrays are treated alike. */
export function requireEqual(actual: unknown, expected: unknown): void {
  const [actualText, expectedText] = [textOf(actual), textOf(expected)];
  if (actualText === expectedText) return;
  throw new ComplianceError(`expected ${clip(expectedText)}, and it is ${clip(actualText)}`);
}

/** Asserts that the action throws or rejects with a matching message. @returns the error */
export async function requireError(action: () => unknown, message: RegExp = /(?:)/): Promise<Error> {
  let thrown: unknown;
  try {
    await action();
  } catch (error) {
    thrown = error;
  }
  if (!(thrown instanceof Error)) throw new ComplianceError('an error is expected, and none was thrown');
  requireThat(message.test(thrown.message), `the message '${thrown.message}' matches ${message}`);
  return thrown;
}

/** Requires that a promise is rejected with an error that has a code. @returns the error */
export async function refusalOf(promise: Promise<unknown>): Promise<Error & { readonly code: unknown }> {
  const error = await requireError(() => promise);
  if (!('code' in error)) throw new ComplianceError(`the error has no code: ${error.message}`);
  return error as Error & { readonly code: unknown };
}

export function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function textOf(value: unknown): string {
  if (value === undefined) return 'undefined';
  // Buffer has its own `toJSON`, so the replacer reads the original value from the parent object.
  return JSON.stringify({ value }, function (this: Record<string, unknown>, key, field: unknown) {
    const own = this[key];
    return isUint8Array(own) ? `bytes ${own.join(' ')}` : field;
  });
}

function clip(text: string): string {
  return text.length < 400 ? text : `${text.slice(0, 400)}…`;
}
