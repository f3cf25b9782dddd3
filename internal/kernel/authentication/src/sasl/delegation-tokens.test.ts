import { TokenSecrets } from '@streambus/handlers';
import { type DelegationToken, sortedMapOf } from '@streambus/metadata';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { TokenUsers } from './delegation-tokens.ts';
import { matchesPassword } from './password-hashing.ts';

const clock = createManualClock({ wallTimeMs: 1_000 });
const secrets = new TokenSecrets('key');
const password = Buffer.from(secrets.secretOf('t')).toString('base64');
const token: DelegationToken = {
  tokenId: 't',
  owner: 'User:alice',
  requester: 'User:admin',
  renewers: [],
  issuedMs: 0,
  expiresMs: 2_000,
  maxMs: 3_000,
};

function usersOf(tokens: readonly DelegationToken[], isOn = true): TokenUsers {
  const delegationTokens = sortedMapOf(tokens.map((each) => [each.tokenId, each]));
  return new TokenUsers(
    isOn ? { secrets, maxLifetimeMs: 1, renewalMs: 1 } : undefined,
    () => ({ delegationTokens }),
    {
      clock,
      random: createSeededRandom(1),
    },
    { track: (principal) => principal },
  );
}

it.each(['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)(
  'a delegation token authenticates its owner with %s, until it expires',
  async (mechanism) => {
    const users = usersOf([token]);
    const user = await users.find('t', mechanism);
    expect(user).toMatchObject({ principal: { type: 'User', name: 'alice', tokenId: 't' }, expiresMs: 2_000 });
    const credential = { mechanism, ...(user?.credential ?? { iterations: 0 }) } as Parameters<
      typeof matchesPassword
    >[1];
    expect([await matchesPassword(password, credential), await matchesPassword('other', credential)]).toEqual([
      true,
      false,
    ]);
    // Computing it again would take milliseconds for each of hundreds of clients.
    expect((await users.find('t', mechanism))?.credential).toBe(user?.credential);
  },
);

it('no token authenticates when it has expired, is unknown, or tokens are switched off', async () => {
  const expired = usersOf([{ ...token, expiresMs: 1_000 }]);
  const found = [expired.find('t', 'SCRAM-SHA-256'), usersOf([]).find('t', 'SCRAM-SHA-256')];
  expect(await Promise.all([...found, usersOf([token], false).find('t', 'SCRAM-SHA-256')])).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
