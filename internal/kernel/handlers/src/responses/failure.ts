import { type ErrorName, errorCode } from '@streambus/kafka';

/** The fields of a response that say what went wrong. */
export interface Failure {
  readonly errorCode: number;
  readonly errorMessage: string;
}

export function failure(error: ErrorName, errorMessage: string): Failure {
  return { errorCode: errorCode(error), errorMessage };
}

/** The fields of a response without an error. */
export const success: { readonly errorCode: number; readonly errorMessage: null } = {
  errorCode: errorCode('NONE'),
  errorMessage: null,
};

/** Quotes a name from a request for an error message, truncated to 100 characters. */
export function quoted(name: string): string {
  return JSON.stringify(name.length > 100 ? `${name.slice(0, 100)}…` : name);
}
