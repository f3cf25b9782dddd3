import { SchemaError } from '@streambus/schemas';

/** The code and message of the SchemaError that `run` throws, or `none`. */
export function problemOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    if (error instanceof SchemaError) return `${error.code}: ${error.message}`;
    throw error;
  }
  return 'none';
}
