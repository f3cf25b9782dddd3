import { expect, it } from 'vitest';
import { decodeMessage, encodeMessage } from './messages.ts';

it('decodes a list of null structs, which are shorter than their fields', () => {
  const inner = {
    type: 'struct',
    versions: '0+',
    nullable: '0+',
    fields: { id: { type: 'uuid', versions: '0+' } },
  } as const;
  const fields = { list: { type: 'array', versions: '0+', items: { inner } } } as const;
  const schema = { name: 'NullStructs', versions: '0', flexible: '0+', fields } as const;
  const message = { list: [{ inner: null }, { inner: null }] };
  expect(decodeMessage(schema, 0, encodeMessage(schema, 0, message))).toEqual(message);
});
