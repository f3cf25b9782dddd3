import { StreamBusError } from '@streambus/runtime';

/**
 * - `INVALID_SCHEMA`: the text is not a valid schema in its format.
 * - `SCHEMA_TOO_COMPLEX`: the schema is valid, but exceeds a limit of this package.
 * - `INVALID_DATA`: bytes that do not match the schema, or a value that cannot be encoded with it.
 */
export type SchemaErrorCode = 'INVALID_SCHEMA' | 'SCHEMA_TOO_COMPLEX' | 'INVALID_DATA';

/** An invalid schema or record. The message gives the location and what is expected there. */
export class SchemaError extends StreamBusError<SchemaErrorCode> {
  static override readonly classId: string = '@streambus/schemas/SchemaError';
  override readonly name = 'SchemaError';

  constructor(code: SchemaErrorCode, message: string, cause?: unknown) {
    super(code, message, cause === undefined ? {} : { cause });
  }
}

/** @throws SchemaError INVALID_SCHEMA */
export function refuseSchema(place: string, problem: string): never {
  throw new SchemaError('INVALID_SCHEMA', place === '' ? problem : `${place}: ${problem}`);
}

/** @throws SchemaError INVALID_DATA */
export function refuseData(problem: string): never {
  throw new SchemaError('INVALID_DATA', problem);
}
