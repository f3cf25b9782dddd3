import type { ErrorName } from '@streambus/kafka';

/** A request that cannot be carried out, and why. */
export class Refusal extends Error {
  readonly error: ErrorName;

  constructor(error: ErrorName, message: string) {
    super(message);
    this.error = error;
  }
}
