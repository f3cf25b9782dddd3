import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { json } from './codecs.ts';
import type { StandardSchema } from './standard-schema.ts';

const encode = async (schema: StandardSchema, value: unknown) =>
  await json(schema).encode(value, { topic: 'orders', part: 'value' });

it.each([
  [z.object({ at: z.date() }), { at: new Date(0) }],
  [z.set(z.string()), new Set(['a'])],
  [z.date().check(z.refine(async () => true)), new Date(0)],
])('refuses a value whose JSON its readers would refuse', async (schema, value) => {
  await expect(encode(schema, value)).rejects.toThrow('readers would refuse its JSON');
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
