import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { collectWarnings, unique } from '../../../test/support/real-cluster.ts';
import { type JsonOptions, json } from './codecs.ts';
import type { StandardSchema } from './standard-schema.ts';

const encode = async (schema: StandardSchema, value: unknown, options?: JsonOptions, topic = 'orders') =>
  await json(schema, options).encode(value, { topic, part: 'value' });

const unreadable = it.each([
  [z.object({ at: z.date() }), { at: new Date(0) }],
  [z.set(z.string()), new Set(['a'])],
  [z.date().check(z.refine(async () => true)), new Date(0)],
  [z.transform((date: unknown) => (date as Date).getTime()), new Date(0)],
]);

unreadable('with strict, refuses a value whose JSON its readers would refuse', async (schema, value) => {
  await expect(encode(schema, value, { strict: true })).rejects.toThrow('readers would refuse its JSON');
  await expect(encode(schema, value, { strip: true })).rejects.toThrow('readers would refuse its JSON');
});

unreadable('sends a value whose JSON its readers would refuse, and warns once', async (schema, value) => {
  const [warnings, topic] = [collectWarnings(), unique('orders')];
  for (let left = 2; left > 0; left--) expect(await encode(schema, value, {}, topic)).toBe(JSON.stringify(value));
  expect(warnings).toEqual([expect.stringMatching(`${topic}.+option strict`)]);
});

it.each([
  { strip: undefined, sent: '{"id":1}', warned: [expect.stringContaining('strip: false')] },
  { strip: true, sent: '{"id":1}', warned: [] },
  { strip: false, sent: '{"id":1,"total":950}', warned: [] },
])('with strip: $strip, sends $sent', async ({ strip, sent, warned }) => {
  const [warnings, topic, schema] = [collectWarnings(), unique('orders'), z.object({ id: z.number() })];
  expect(await encode(schema, { id: 1 }, { strip }, topic)).toBe('{"id":1}');
  expect(warnings).toEqual([]);
  for (let left = 2; left > 0; left--) expect(await encode(schema, { id: 1, total: 950 }, { strip }, topic)).toBe(sent);
  expect(warnings).toEqual(warned);
});

it('names an invalid option, and ignores the index that map passes', () => {
  expect([z.string()].map(json)).toHaveLength(1);
  expect(() => json(z.string(), { strip: 'no' as never })).toThrow('strip of json is "no"');
});

it('refuses a value that only its JSON would get past the schema', async () => {
  await expect(encode(z.record(z.string(), z.number()), new Map([['a', 1]]))).rejects.toThrow();
});

const renaming = z.pipe(
  z.object({ old: z.optional(z.string()) }),
  z.transform(({ old }) => ({ name: old })),
);

it.each([
  [z.object({ id: z.number() }), { id: 1, password: 'secret' }, '{"id":1}'],
  [z.array(z.object({ at: z.coerce.date() })), [{ at: 0, password: 'secret' }], '[{"at":0}]'],
  [z.looseObject({ id: z._default(z.number(), 1) }), { more: 2 }, '{"more":2}'],
  [renaming, { old: 'ann' }, '{"old":"ann"}'],
])('sends the fields that make a difference to readers', async (schema, value, expected) => {
  expect(await encode(schema, value)).toBe(expected);
});
