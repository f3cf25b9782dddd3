import { create, createFileRegistry, type DescMessage, fromBinary, toJson } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import avsc from 'avsc';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AvroSchema, ProtobufSchema, parseRecord } from '../../src/index.ts';
import { samplesOf, schemaPairs } from '../avro/random-schemas.ts';

const read = (schema: AvroSchema | ProtobufSchema, json: unknown, options = {}) =>
  schema.decode(schema.encode(parseRecord(JSON.stringify(json), schema, options), options), options);

describe('ProtoJSON', () => {
  const imports = ['any', 'duration', 'field_mask', 'struct', 'timestamp', 'wrappers'];
  const schema = new ProtobufSchema(`syntax = "proto3";
    ${imports.map((name) => `import "google/protobuf/${name}.proto";`).join('')}
    message Order {
      string order_id = 1; int64 cents = 2; fixed64 big = 3; bytes data = 4; double share = 5; int32 count = 6;
      string renamed = 7 [json_name = "other"];
      repeated Line lines = 8; map<string, sint64> sums = 9;
      google.protobuf.Duration wait = 10; google.protobuf.FieldMask mask = 11; repeated google.protobuf.Any extras = 12;
      google.protobuf.Int64Value limit = 13; google.protobuf.Struct free = 14; google.protobuf.Timestamp at = 15;
    }
    message Line { uint64 unit_price = 1; }`);

  it('is read as another library writes it', () => {
    const line = schema.encode({ unit_price: 7 }, { message: 'Line' });
    const record = schema.encode({
      order_id: '12',
      cents: -(2n ** 62n) - 1n,
      big: 2n ** 64n - 1n,
      data: new Uint8Array([251, 255, 0]),
      share: Number.NEGATIVE_INFINITY,
      renamed: 'x',
      lines: [{ unit_price: 5 }],
      sums: { someKey: -3 },
      wait: { seconds: 0, nanos: -500_000_000 },
      mask: { paths: ['order_id', 'lines.unit_price'] },
      extras: [
        { type_url: 'type.googleapis.com/Line', value: line },
        { type_url: 'type.googleapis.com/google.protobuf.Duration', value: new Uint8Array([8, 2]) },
      ],
      limit: 9,
      free: { someKey: '5' },
      at: '2027-02-28T17:30:00Z',
    });
    const file = [
      ...[
        wkt.AnySchema,
        wkt.DurationSchema,
        wkt.FieldMaskSchema,
        wkt.StructSchema,
        wkt.TimestampSchema,
        wkt.Int64ValueSchema,
      ].map((type) => type.file.proto),
      fromBinary(wkt.FileDescriptorProtoSchema, Buffer.from(schema.serialized, 'base64')),
    ];
    const registry = createFileRegistry(create(wkt.FileDescriptorSetSchema, { file }));
    const type = registry.getMessage('Order') as DescMessage;
    const json = toJson(type, fromBinary(type, record), { registry });
    expect(json).toMatchObject({ orderId: '12', other: 'x', wait: '-0.500s', limit: '9' });
    expect(read(schema, json)).toEqual(schema.decode(record));
  });

  it('may have any number as a string, and any message', () => {
    expect(read(schema, { count: '1e2', share: '1.5' })).toMatchObject({ count: 100, share: 1.5 });
    expect(read(schema, { unitPrice: '3' }, { message: 'Line' })).toEqual({ unit_price: 3 });
  });

  it.each([
    [{ orderId: 'a', order_id: 'b' }, 'order_id is given twice'],
    [{ cents: '1.5' }, 'cents: 1.5 is not an integer'],
    [{ cents: '' }, 'cents: "" is not an integer'],
    [{ cents: '9007199254740993e0' }, 'may have been rounded'],
    [{ data: 'no base64!' }, 'is not base64'],
    [{ wait: '90m' }, 'is not a duration such as "1.5s"'],
    [{ extras: [{ '@type': 'x/Nothing' }] }, 'names no message'],
  ])('refuses %j', (json, message) => expect(() => read(schema, json)).toThrow(message));
});

describe("Avro's JSON encoding", () => {
  const field = (type: unknown, json: unknown) => read(new AvroSchema(JSON.stringify(type)), json);
  const record = { type: 'record', name: 'a.R', fields: [{ name: 'string', type: 'string' }] };

  it('is read as another library writes it', async () => {
    await fc.assert(
      fc.property(schemaPairs, ([written]) => {
        const schema = new AvroSchema(JSON.stringify(written));
        const avro = avsc.Type.forSchema(written as avsc.Schema, { wrapUnions: true });
        for (const sample of samplesOf(written)) {
          const text = avro.toString(sample);
          expect(Buffer.from(schema.encode(parseRecord(text, schema)))).toEqual(avro.toBuffer(avro.fromString(text)));
        }
      }),
      { numRuns: 60 },
    );
  });

  it('takes the branch that is named', () => {
    const time = { type: 'long', logicalType: 'timestamp-millis' };
    expect(field(['int', time], { long: 5 })).toBe('1970-01-01T00:00:00.005Z');
    expect(field(['null', record], { 'a.R': { string: 'x' } })).toEqual({ string: 'x' });
    expect(() => field(['null', record], { R: { string: 1 } })).toThrow('1 is not a string');
  });

  it('leaves a record or a map with one key as it is', () => {
    expect(field(['string', record], { string: 'x' })).toEqual({ string: 'x' });
    expect(field(['null', { type: 'map', values: 'int' }], { map: 1 })).toEqual({ map: 1 });
    expect(field(['null', { type: 'map', values: 'int' }], { map: { a: 1 } })).toEqual({ a: 1 });
  });

  it('never takes a mistyped decimal for bytes', () => {
    expect(() => field({ type: 'bytes', logicalType: 'decimal', precision: 20 }, '12,50')).toThrow('not a decimal');
  });
});
