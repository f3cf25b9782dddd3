import { SchemaError } from './schema-error.ts';

const maxParts = 10_000;

/** Limits the size of an example, which is exponential if each of a chain of types uses the next one twice. */
export class ExampleBudget {
  #left = maxParts;

  /** @throws SchemaError SCHEMA_TOO_COMPLEX */
  spend(parts = 1): void {
    this.#left -= parts;
    if (this.#left < 0)
      throw new SchemaError('SCHEMA_TOO_COMPLEX', `an example of the schema has more than ${maxParts} parts`);
  }
}
