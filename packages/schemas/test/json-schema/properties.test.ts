import { seedCount } from '@streambus/runtime/seeds';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JsonSchema, SchemaError } from '../../src/index.ts';
import { schemaPairs, values, type Written } from './random-schemas.ts';

/** More in the long test beside this one. */
const runs = seedCount(60, 4000);

const ajv = new Ajv({ strict: false, allErrors: false });
const parse = (written: Written): JsonSchema => new JsonSchema(JSON.stringify(written));

function accepts(schema: JsonSchema, value: unknown): boolean {
  try {
    schema.decode(Buffer.from(JSON.stringify(value)));
    return true;
  } catch (error) {
    if (error instanceof SchemaError && error.code === 'INVALID_DATA') return false;
    throw error;
  }
}

// Parsed again, since ajv tells objects with different prototypes apart.
const documents = fc
  .array(values, { minLength: 40, maxLength: 40 })
  .map((list) => JSON.parse(JSON.stringify(list)) as unknown[]);

describe('random JSON Schemas and changes', () => {
  it('accept the same documents as in another library', async () => {
    await fc.assert(
      fc.property(schemaPairs, documents, ([written], list) => {
        const schema = parse(written);
        const validate = ajv.compile(written as object);
        for (const value of list) expect(accepts(schema, value), JSON.stringify(value)).toBe(validate(value));
        ajv.removeSchema();
      }),
      { numRuns: runs },
    );
  });

  it('accept each document of a compatible schema', async () => {
    const responses = { compatible: 0, incompatible: 0 };
    await fc.assert(
      fc.property(schemaPairs, documents, ([written, changed], list) => {
        const [writer, reader] = [parse(written), parse(changed)];
        const isCompatible = reader.findReadProblems(writer).length === 0;
        responses[isCompatible ? 'compatible' : 'incompatible']++;
        const refused = list.filter((value) => accepts(writer, value) && !accepts(reader, value));
        if (isCompatible) expect(refused.map((value) => JSON.stringify(value))).toEqual([]);
      }),
      { numRuns: runs },
    );
    expect(Math.min(responses.compatible, responses.incompatible)).toBeGreaterThan(runs / 20);
  });
});
