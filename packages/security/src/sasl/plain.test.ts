import { expect, it } from 'vitest';
import { createPlainExchange } from './plain.ts';

const alice = { type: 'User', name: 'alice' };
const plain = (message: string | Uint8Array) =>
  createPlainExchange(async (user, password) => (user === 'alice' && password === 'secret' ? alice : undefined)).step(
    Buffer.from(message as string),
  );

it.each(['\0alice\0secret', 'alice\0alice\0secret'])('accepts %j', async (message) => {
  expect(await plain(message)).toEqual({ outcome: 'accepted', reply: new Uint8Array(), principal: alice });
});

it.each([
  ['a wrong password', '\0alice\0Secret', 'alice'],
  ['an unknown user', '\0bob\0secret', 'bob'],
  ['an authorization id of another user', 'bob\0alice\0secret', 'alice'],
  ['two parts', 'alice\0secret', undefined],
  ['four parts', '\0alice\0secret\0', undefined],
  ['no user', '\0\0secret', undefined],
  ['no password', '\0alice\0', 'alice'],
  ['nothing', '', undefined],
  ['bytes that are not UTF-8', Uint8Array.of(0, 0xff, 0, 0x61), undefined],
])('refuses %s, and does not tell the password', async (_case, message, user) => {
  const step = await plain(message);
  expect(step).toMatchObject({ outcome: 'refused', user });
  expect(JSON.stringify(step)).not.toMatch(/secret/i);
});

it.each([false, null, undefined])('refuses a client for which the check returns %s', async (verdict) => {
  const exchange = createPlainExchange(async () => verdict as undefined);
  expect(await exchange.step(Buffer.from('\0alice\0guess'))).toMatchObject({ outcome: 'refused' });
});

it('does not take true for a principal', async () => {
  const exchange = createPlainExchange(async () => true as never);
  await expect(exchange.step(Buffer.from('\0alice\0secret'))).rejects.toThrow('check returned true');
});
