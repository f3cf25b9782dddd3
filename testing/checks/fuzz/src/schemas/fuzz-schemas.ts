import { checkCompatibility, parseSchema, type Schema, SchemaError } from '@streambus/schemas';
import { Dice } from '../dice.ts';
import { randomRecord, randomVersions } from './random-schemas.ts';

export interface SchemaReport {
  /** How often each operation succeeded, and how often it was rejected. */
  readonly counts: Map<string, number>;
  readonly problems: string[];
  slowest: { readonly cpuMs: number; readonly what: string };
}

export const emptyReport = (): SchemaReport => ({ counts: new Map(), problems: [], slowest: { cpuMs: 0, what: '' } });

/** Runs every operation on the schemas of one seed. Only a `SchemaError` may stop one. */
export function fuzzSchemas(seed: number, report: SchemaReport): void {
  const dice = new Dice(seed);
  const { type, texts } = randomVersions(dice);
  const attempt = <T>(operation: string, run: () => T): T | undefined => {
    const what = `seed ${seed}: ${type} ${operation}`;
    const before = process.cpuUsage();
    let outcome = 'rejected';
    try {
      const result = run();
      outcome = 'done';
      return result;
    } catch (thrown) {
      if (!(thrown instanceof SchemaError)) report.problems.push(`${what}: ${(thrown as Error).stack?.slice(0, 600)}`);
      return undefined;
    } finally {
      const key = `${type} ${operation} ${outcome}`;
      report.counts.set(key, (report.counts.get(key) ?? 0) + 1);
      const cpuMs = process.cpuUsage(before).user / 1000;
      if (cpuMs > report.slowest.cpuMs) report.slowest = { cpuMs, what };
    }
  };
  const schemas = texts.flatMap((each) => attempt('parse', () => parseSchema(type, each)) ?? []);
  const [first] = schemas;
  for (const schema of schemas) {
    attempt('format', () => [schema.text, schema.normalized, schema.identity, schema.warnings]);
    attempt('types', () => schema.formatTypes());
    attempt('compare', () => checkCompatibility('FULL', schema, [first as Schema]));
    const example = attempt('example', () => schema.encode(schema.createExample()));
    const records = [...(example === undefined ? [] : [example]), randomRecord(dice, type), randomRecord(dice, type)];
    for (const record of records) {
      const isValid = attempt('validate', () => [validateLikeDecode(schema, record)]) !== undefined;
      const isDecoded = attempt('decode', () => [decodeUnlessTooLarge(schema, record)]) !== undefined;
      if (isValid !== isDecoded)
        report.problems.push(`seed ${seed}: ${type} validate says ${isValid}, decode ${isDecoded}`);
      attempt('resolve', () => first?.decode(record, { writer: schema }));
    }
  }
}

/** Only validation rejects a byte order mark in JSON, and a Protobuf record that lacks a required field. */
function validateLikeDecode(schema: Schema, record: Uint8Array): void {
  try {
    schema.validate(record);
  } catch (thrown) {
    if (!(thrown instanceof SchemaError)) throw thrown;
    if (thrown.message.endsWith('byte order mark')) schema.validate(record.subarray(3));
    else if (!/^the required field \S+ is missing$/.test(thrown.message)) throw thrown;
  }
}

/** The value of a valid Protobuf record can exceed a limit that only decoding has. */
function decodeUnlessTooLarge(schema: Schema, record: Uint8Array): void {
  try {
    schema.decode(record);
  } catch (thrown) {
    if (!(thrown instanceof SchemaError && /and its value more than \d+ fields$/.test(thrown.message))) throw thrown;
  }
}
