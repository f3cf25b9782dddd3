import { createMetadataStateMachine } from '@streambus/metadata';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { createCredential } from './password-hashing.ts';
import type { PasswordClient } from './password-queue.ts';
import { StoredUsers } from './stored-users.ts';

const client: PasswordClient = { remoteAddress: { host: 'a' }, signal: new AbortController().signal };

it('forgets a password that was right when the user gets another one, or is removed', async () => {
  let { scramCredentials } = createMetadataStateMachine().state;
  const users = new StoredUsers(
    () => scramCredentials,
    { clock: createManualClock(), random: createSeededRandom(1) },
    { track: (principal) => principal },
  );
  const setPassword = async (password: string): Promise<void> => {
    const credential = await createCredential(password, {
      mechanism: 'SCRAM-SHA-256',
      iterations: 4096,
      salt: Buffer.from('salt'),
    });
    scramCredentials = scramCredentials.set('alice', [credential]);
  };
  const check = async (password: string): Promise<boolean> =>
    (await users.checkPassword('alice', password, client)) !== undefined;

  await setPassword('old');
  for (let login = 0; login < 2; login++) expect(await check('old')).toBe(true);
  await setPassword('new');
  expect(await check('new')).toBe(true);
  expect(await check('old')).toBe(false);
  scramCredentials = scramCredentials.delete('alice');
  expect(await check('new')).toBe(false);
});

it('the credential that was set last has the password', async () => {
  const [first, last] = await Promise.all([
    createCredential('old', { mechanism: 'SCRAM-SHA-256', iterations: 4096, salt: Buffer.from('salt') }),
    createCredential('new', { mechanism: 'SCRAM-SHA-512', iterations: 4096, salt: Buffer.from('salt') }),
  ]);
  const outdated = { ...first, isOutdated: true as const };
  let scramCredentials = createMetadataStateMachine().state.scramCredentials.set('alice', [outdated, last]);
  const users = new StoredUsers(
    () => scramCredentials,
    { clock: createManualClock(), random: createSeededRandom(1) },
    { track: (principal) => principal },
  );
  const accepted = async (): Promise<readonly boolean[]> =>
    Promise.all(
      ['old', 'new'].map(async (password) => (await users.checkPassword('alice', password, client)) !== undefined),
    );
  expect(await accepted()).toEqual([false, true]);
  // An operator who removes it closes the way in, and does not open the former one again.
  scramCredentials = scramCredentials.set('alice', [outdated]);
  expect(await accepted()).toEqual([false, false]);
  // Clients still authenticate by the mechanism itself, as with Apache Kafka.
  expect(users.find('alice', 'SCRAM-SHA-256')).toBeDefined();
});
