import { expect, it } from 'vitest';
import { emptyReport, fuzzSchemas } from '../src/schemas/fuzz-schemas.ts';

const first = Number(process.env['TEST_SEED'] ?? 1);

it(`only a SchemaError stops the work on generated schemas and records (TEST_SEED=${first})`, () => {
  const report = emptyReport();
  for (let seed = first; seed < first + 200; seed++) fuzzSchemas(seed, report);
  expect(report.problems).toEqual([]);
  for (const type of ['AVRO', 'JSON', 'PROTOBUF'])
    for (const outcome of ['compare done', 'validate done', 'validate rejected'])
      expect(report.counts.get(`${type} ${outcome}`)).toBeGreaterThan(0);
});

it('choices that are nested at every level of a JSON Schema do not overflow the stack', () => {
  const report = emptyReport();
  fuzzSchemas(27_981, report);
  expect(report.problems).toEqual([]);
});
