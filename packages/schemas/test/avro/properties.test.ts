import { seedCount } from '@streambus/runtime/seeds';
import avsc from 'avsc';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rabinFingerprint } from '../../src/avro/fingerprint.ts';
import { AvroSchema, formatRecord, parseRecord, SchemaError } from '../../src/index.ts';
import { samplesOf, schemaPairs, type Written } from './random-schemas.ts';

/** More in the long test beside this one. */
const runs = seedCount(100, 6000);

const parse = (written: Written): AvroSchema => new AvroSchema(JSON.stringify(written));
/** avsc writes the records, so that both directions are checked by another library. */
const parseWithAvsc = (written: Written): avsc.Type =>
  avsc.Type.forSchema(written as avsc.Schema, { wrapUnions: true });

function canDecode(reader: AvroSchema, writer: AvroSchema, record: Uint8Array): boolean {
  try {
    reader.decode(record, { writer });
    return true;
  } catch (error) {
    if (error instanceof SchemaError && error.code === 'INVALID_DATA') return false;
    throw error;
  }
}

describe('random Avro schemas and changes', () => {
  it('reads all records of compatible schemas, and fails for a record of incompatible ones', async () => {
    const responses = { compatible: 0, incompatible: 0 };
    await fc.assert(
      fc.property(schemaPairs, ([written, changed]) => {
        const [writer, reader] = [parse(written), parse(changed)];
        const problems = reader.findReadProblems(writer);
        const avro = parseWithAvsc(written);
        const results = samplesOf(written).map((sample) => canDecode(reader, writer, avro.toBuffer(sample)));
        if (problems.length === 0) expect(results).not.toContain(false);
        else expect(results, JSON.stringify(problems)).toContain(false);
        responses[problems.length === 0 ? 'compatible' : 'incompatible']++;
      }),
      { numRuns: runs },
    );
    expect(Math.min(responses.compatible, responses.incompatible)).toBeGreaterThan(runs / 20);
  });

  it('writes and reads the same bytes as another library', async () => {
    await fc.assert(
      fc.property(schemaPairs, ([written]) => {
        const schema = parse(written);
        const avro = parseWithAvsc(written);
        for (const sample of samplesOf(written)) {
          const record = avro.toBuffer(sample);
          expect(Buffer.from(schema.encode(schema.decode(record)))).toEqual(record);
        }
      }),
      { numRuns: runs },
    );
  });

  it('has an example that can be encoded', async () => {
    await fc.assert(
      fc.property(schemaPairs, ([written]) => {
        const schema = parse(written);
        expect(schema.encode(parseRecord(formatRecord(schema.createExample())))).toBeDefined();
      }),
      { numRuns: runs },
    );
  });

  it('stays the same schema when its text is parsed again', async () => {
    await fc.assert(
      fc.property(schemaPairs, ([written]) => {
        const schema = parse(written);
        const again = new AvroSchema(schema.text);
        expect(again.text).toBe(schema.text);
        expect(again.fingerprint).toBe(schema.fingerprint);
        // avsc has the canonical form, but not its checksum.
        expect(schema.fingerprint).toBe(rabinFingerprint(JSON.stringify(parseWithAvsc(written).schema())));
      }),
      { numRuns: runs },
    );
  });
});
