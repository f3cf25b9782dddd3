import { seedCount } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { ProtobufSchema } from '../../src/index.ts';
import { filePairs, type RandomField, sampleOf, textOf } from './random-files.ts';

/** More in the long test beside this one. */
const runs = seedCount(80, 6000);

/** Changes of which a record shows that it cannot be read. Others are refused by a rule, such as that messages stay. */
const visible = new Set(['FIELD_KIND_CHANGED', 'FIELD_SCALAR_KIND_CHANGED']);

const typeOf = (fields: readonly RandomField[], prefix: string): protobuf.Type =>
  protobuf.parse(textOf(fields, prefix), { keepCase: true }).root.lookupType('Record');

/** One text for all values that types with the same encoding have. */
function show(value: unknown): string {
  if (value instanceof Uint8Array) return Buffer.from(value).toString();
  return typeof value === 'object' ? JSON.stringify(value) : String(Number(value) === 1 ? 1 : value);
}

/** A single value is the last one of a list. */
function isSame(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other)) return one.map(show).join() === other.map(show).join();
  return show([one].flat().at(-1)) === show([other].flat().at(-1));
}

/** The values that another library reads, by the number of their field. Undefined if it cannot read the record. */
function read(type: protobuf.Type, record: Uint8Array): ReadonlyMap<number, unknown> | undefined {
  try {
    const object = type.toObject(type.decode(record), { longs: Number });
    return new Map(Object.entries(object).map(([name, value]) => [type.fields[name]?.id ?? 0, value]));
  } catch {
    return undefined;
  }
}

describe('random Protobuf schemas and changes', () => {
  it('keep the values of compatible fields, and lose those of incompatible ones', async () => {
    const responses = { compatible: 0, incompatible: 0 };
    await fc.assert(
      fc.property(filePairs, ([written, changed]) => {
        // Names of fields are not in a record.
        const [writer, reader] = [typeOf(written, 'old_'), typeOf(changed, 'new_')];
        const record = writer.encode(writer.fromObject(sampleOf(written, 'old_'))).finish();
        const [before, after] = [read(writer, record), read(reader, record)];
        const problems = new ProtobufSchema(textOf(changed, 'new_')).findReadProblems(
          new ProtobufSchema(textOf(written, 'old_')),
        );
        const common = [...(before ?? [])].filter(([number]) => changed.some((field) => field.number === number));
        const lost = common.filter(([number, value]) => !isSame(after?.get(number), value));
        if (problems.length === 0) expect(lost).toEqual([]);
        else if (problems.some(({ code }) => visible.has(code))) expect(lost, JSON.stringify(problems)).not.toEqual([]);
        responses[problems.length === 0 ? 'compatible' : 'incompatible']++;
      }),
      { numRuns: runs },
    );
    expect(Math.min(responses.compatible, responses.incompatible)).toBeGreaterThan(runs / 20);
  });

  it('stay the same schema as a descriptor', async () => {
    await fc.assert(
      fc.property(filePairs, ([written]) => {
        const schema = new ProtobufSchema(textOf(written, 'field_'));
        expect(new ProtobufSchema(schema.serialized).identity).toBe(schema.identity);
      }),
      { numRuns: runs },
    );
  });
});
