import { expect, it } from 'vitest';
import { decodeMessage, encodeMessage } from './messages.ts';

const schema = {
  name: 'TaggedBytes',
  versions: '0',
  flexible: '0+',
  fields: {
    inline: { type: 'bytes', versions: '0+' },
    tagged: { type: 'bytes', versions: '0+', nullable: '0+', tag: 0, tagged: '0+', default: null },
    after: { type: 'int8', versions: '0+', tag: 1, tagged: '0+', default: 0 },
  },
} as const;

it.each([0, 126, 127, 511, 512, 20_000, 200_000])('encodes a tagged field of %i bytes', (length) => {
  const message = { inline: Buffer.alloc(length, 1), tagged: Buffer.alloc(length, 2), after: 3 };
  const { inline, tagged, after } = decodeMessage(schema, 0, encodeMessage(schema, 0, message));
  expect([message.inline.equals(inline), tagged && message.tagged.equals(tagged), after]).toEqual([true, true, 3]);
});
