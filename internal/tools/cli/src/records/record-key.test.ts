import { expect, it } from 'vitest';
import { withKeyField } from './record-key.ts';

const read = withKeyField((value) => ({ key: null, headers: [], value }), 'id');

it.each([
  ['{"ID":1}', /for the key; did you mean ID\?$/],
  ['[{"id":1}]', /because it is an array/],
  ['{"name":"a"}', /^has no field id for the key$/],
  ['null', /^has no field id for the key$/],
])('explains why %s has no key', (line, message) => expect(() => read(Buffer.from(line))).toThrow(message));
