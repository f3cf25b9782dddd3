import { describe, expect, it } from 'vitest';
import { compileAvro } from './avro.ts';

const bytes = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex.replaceAll(' ', ''), 'hex'));
const decode = (schema: unknown, hex: string): unknown => JSON.parse(compileAvro(JSON.stringify(schema))(bytes(hex)));

describe('Avro', () => {
  it('decodes the examples of its specification', () => {
    const fields = [
      { name: 'a', type: 'long' },
      { name: 'b', type: 'string' },
    ];
    const record = { type: 'record', name: 'test', fields };
    expect(decode(record, '36 06 66 6f 6f')).toEqual({ a: 27, b: 'foo' });
    expect(decode({ type: 'array', items: 'long' }, '04 06 36 00')).toEqual([3, 27]);
    expect(decode(['null', 'string'], '00')).toBeNull();
    expect(decode(['null', 'string'], '02 02 61')).toBe('a');
    // With the id of a schema in front.
    expect(decode(record, '00 00 00 00 07 36 06 66 6f 6f')).toEqual({ a: 27, b: 'foo' });
  });

  it('decodes maps, enums, fixed bytes, references and numbers of 64 bits', () => {
    const schema = {
      type: 'record',
      name: 'Node',
      namespace: 'shop',
      fields: [
        { name: 'kind', type: { type: 'enum', name: 'Kind', symbols: ['LEAF', 'BRANCH'] } },
        { name: 'also', type: 'shop.Kind' },
        { name: 'code', type: { type: 'fixed', name: 'Code', size: 2 } },
        { name: 'counts', type: { type: 'map', values: { type: 'int', logicalType: 'date' } } },
        { name: 'next', type: ['null', 'Node'] },
      ],
    };
    const last = '00 00 41 ff 00 00';
    expect(decode(schema, `02 00 41 42 01 06 02 78 01 00 02 ${last}`)).toEqual({
      kind: 'BRANCH',
      also: 'LEAF',
      code: 'AB',
      counts: { x: -1 },
      next: { kind: 'LEAF', also: 'LEAF', code: 'A\u00ff', counts: {}, next: null },
    });
    expect(compileAvro('"long"')(bytes('fe ff ff ff ff ff ff ff ff 01'))).toBe('9223372036854775807');
  });

  it('refuses a schema that is none, and content that does not fit', () => {
    expect(() => compileAvro('"strin"')).toThrow('"strin" is not an Avro type.');
    expect(() => decode('string', '06 66')).toThrow('the content ends too early');
    expect(() => decode('long', '02 02')).toThrow('1 bytes are left');
    expect(() => decode({ type: 'array', items: 'null' }, 'fe ff ff ff ff 0f')).toThrow('elements are not shown');
    const endless = { type: 'record', name: 'a', fields: [{ name: 'a', type: 'a' }] };
    expect(() => decode(endless, '')).toThrow('in one another');
  });
});
