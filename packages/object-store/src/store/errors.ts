import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Error codes of an {@link ObjectStore}.
 *
 * - `STORE_NOT_FOUND`: there is no such object.
 * - `STORE_CONDITION_FAILED`: the condition of a write is not met; nothing was written, unless `outcome` is `unknown`.
 * - `STORE_DENIED`: the credentials are missing, wrong or lack a permission.
 * - `STORE_MISSING`: the bucket or directory does not exist.
 * - `STORE_FULL`: no space is left. Retriable.
 * - `STORE_UNREACHABLE`: the connection failed or was lost. Retriable.
 * - `STORE_BUSY`: the store kept throttling requests or returning internal errors. Retriable.
 * - `STORE_UNCONDITIONAL`: the store ignores the conditions of writes.
 * - `STORE_INVALID`: a key, a location, an option or another argument is invalid.
 * - `STORE_FAILED`: any other response.
 */
export const objectStoreErrorCodes = [
  'STORE_NOT_FOUND',
  'STORE_CONDITION_FAILED',
  'STORE_DENIED',
  'STORE_MISSING',
  'STORE_FULL',
  'STORE_UNREACHABLE',
  'STORE_BUSY',
  'STORE_UNCONDITIONAL',
  'STORE_INVALID',
  'STORE_FAILED',
] as const;

/** One of {@link objectStoreErrorCodes}. */
export type ObjectStoreErrorCode = (typeof objectStoreErrorCodes)[number];

/** An error of an object store. The message names the operation, the object and the reason. */
export class ObjectStoreError extends StreamBusError<ObjectStoreErrorCode> {
  static override readonly classId: string = '@streambus/object-store/ObjectStoreError';
  override readonly name = 'ObjectStoreError';

  constructor(code: ObjectStoreErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/** Whether a thrown value is an {@link ObjectStoreError} with this code. */
export function isStoreError(thrown: unknown, code: ObjectStoreErrorCode): boolean {
  return thrown instanceof ObjectStoreError && thrown.code === code;
}

/** The error of a write of which an earlier attempt may have taken effect, whatever happened to the last one. */
export function withUnknownOutcome(thrown: unknown): unknown {
  if (!(thrown instanceof ObjectStoreError) || thrown.outcome === 'unknown') return thrown;
  const { code, message, retriable, cause } = thrown;
  return new ObjectStoreError(code, message, { retriable, cause, outcome: 'unknown' });
}

export function invalidArgument(message: string): ObjectStoreError {
  return new ObjectStoreError('STORE_INVALID', message);
}
