import { StreamBusError } from '@streambus/runtime';

/**
 * - `NOT_LEADER`: this broker does not lead the partition. Nothing was written, and the request is forwarded.
 * - `CONFLICT`: the log does not end at the expected offset. Nothing was written; the registry catches up and retries.
 * - `UNAVAILABLE`: too few replicas, a full disk or a lost leadership. `outcome` says whether records may have been
 *   written.
 */
export type SchemaLogErrorCode = 'NOT_LEADER' | 'CONFLICT' | 'UNAVAILABLE';

/** Records of `_schemas` were not written, or may not have been. */
export class SchemaLogError extends StreamBusError<SchemaLogErrorCode> {
  static override readonly classId: string = '@streambus/registry/SchemaLogError';
  override readonly name = 'SchemaLogError';

  constructor(code: SchemaLogErrorCode, message: string, cause?: unknown) {
    super(code, message, {
      outcome: code === 'UNAVAILABLE' ? 'unknown' : 'rejected',
      retriable: true,
      ...(cause === undefined ? {} : { cause }),
    });
  }
}
