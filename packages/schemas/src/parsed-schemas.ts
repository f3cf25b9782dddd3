import type { Schema, SchemaReference, SchemaType } from './base/schema.ts';
import { parseSchema } from './parse-schema.ts';

/** A schema as a registry stores it. */
export interface SchemaSource {
  readonly type: SchemaType;
  readonly text: string;
  readonly references: readonly SchemaReference[];
}

/** A cache of stored schemas, which are parsed leniently. */
export class ParsedSchemas {
  readonly #maxSchemas: number;
  readonly #parsed = new Map<string, Schema>();

  /** @param maxSchemas - the cache is cleared when it reaches this size */
  constructor(maxSchemas: number) {
    this.#maxSchemas = maxSchemas;
  }

  /** @throws SchemaError as {@link parseSchema} */
  parse({ type, text, references }: SchemaSource): Schema {
    const key = references.length === 0 ? `${type} ${text}` : JSON.stringify([type, text, references]);
    let found = this.#parsed.get(key);
    if (found === undefined) {
      found = parseSchema(type, text, references, { lenient: true });
      if (this.#parsed.size >= this.#maxSchemas) this.#parsed.clear();
      this.#parsed.set(key, found);
    }
    return found;
  }
}
