import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { emptyReport, fuzzSchemas } from '../src/schemas/fuzz-schemas.ts';

it(`only a SchemaError stops the work on generated schemas and records (TEST_SEED=${firstSeed})`, () => {
  const report = emptyReport();
  for (let seed = firstSeed; seed < firstSeed + 200; seed++) fuzzSchemas(seed, report);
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
