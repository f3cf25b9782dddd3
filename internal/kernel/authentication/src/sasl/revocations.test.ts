import { TokenSecrets } from '@streambus/handlers';
import {
  createMetadataStateMachine,
  type DeltaListener,
  latestMetadataLevel,
  type MetadataStateMachine,
  metadataFeature,
} from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import {
  exchangeClientMessages,
  type Principal,
  revokingSaltPrefix,
  type SaslMechanism,
  scramMechanisms,
} from '@streambus/security';
import { makeBrokerConfig } from '@streambus/settings';
import { describe, expect, it, vi } from 'vitest';
import { TokenUsers } from './delegation-tokens.ts';
import { createCredential } from './password-hashing.ts';
import { Revocations } from './revocations.ts';
import { createSaslService } from './sasl-service.ts';

const hash = (salt: string) =>
  Promise.all(
    scramMechanisms.map((mechanism) =>
      createCredential('secret', { mechanism, iterations: 4096, salt: Buffer.from(salt) }),
    ),
  );
const [first, second, revoking] = await Promise.all([hash('first'), hash('second'), hash(revokingSaltPrefix)]);
const kind = 'changeScramCredentials';

function set(machine: MetadataStateMachine, user: string, credentials = first): void {
  machine.apply({ kind, set: credentials.map((each) => ({ user, ...structuredClone(each) })), remove: [] });
}

function remove(machine: MetadataStateMachine, user: string): void {
  machine.apply({ kind, set: [], remove: scramMechanisms.map((mechanism) => ({ user, mechanism })) });
}

function start() {
  const machine = createMetadataStateMachine();
  machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
  for (const user of ['ann', 'bob']) set(machine, user);
  const store = {
    get state() {
      return machine.state;
    },
    subscribe: (listener: DeltaListener) => machine.onDelta(listener),
  };
  const ports = { clock: createManualClock({ wallTimeMs: 0 }), random: createSeededRandom(1), logger: silentLogger };
  const { signal } = new AbortController();
  const service = createSaslService(makeBrokerConfig({}), {
    ...ports,
    store: () => store,
    delegationTokens: undefined,
    stopping: signal,
    disk: createMemoryDisk(),
  });
  const watch = (principal: Principal) => {
    const listener = vi.fn();
    const stop = service.onRevoked(principal, listener);
    return { principal, stop, isRevoked: () => listener.mock.calls.length > 0 };
  };
  /** @param during - called while the server handles each message */
  const authenticate = async (user: string, mechanism: SaslMechanism = 'PLAIN', during = (): void => {}) => {
    const exchange = service.start(mechanism, { remoteAddress: { host: 'a', port: 1 }, signal });
    let principal: Principal | undefined;
    await exchangeClientMessages(mechanism, { user, password: 'secret' }, 'nonce', async (message) => {
      const pending = exchange.step(message);
      during();
      const step = await pending;
      if (step.outcome === 'refused') throw new Error(step.reason);
      if (step.outcome === 'accepted') principal = step.principal;
      return step.reply;
    });
    return watch(principal ?? expect.unreachable());
  };
  return { machine, store, ports, authenticate, watch };
}

describe.each(['PLAIN', ...scramMechanisms] as const)('with %s', (mechanism) => {
  it('a removal ends the sessions of that user, also from before a change of the password', async () => {
    const { machine, authenticate, watch } = start();
    const [ann, cached, closed] = [
      await authenticate('ann', mechanism),
      await authenticate('ann', mechanism),
      await authenticate('ann', mechanism),
    ];
    const [bob, byCertificate] = [await authenticate('bob', mechanism), watch({ type: 'User', name: 'ann' })];
    closed.stop();
    set(machine, 'ann', second);
    expect(ann.isRevoked()).toBe(false);
    remove(machine, 'ann');
    set(machine, 'ann');
    const successor = await authenticate('ann', mechanism);
    expect([ann, cached, watch(ann.principal)].map((each) => each.isRevoked())).toEqual([true, true, true]);
    expect([closed, bob, byCertificate, successor].filter((each) => each.isRevoked())).toEqual([]);
  });

  it('an authentication in progress fails if the user is removed and created again', async () => {
    const { machine, authenticate } = start();
    await authenticate('ann');
    const recreate = (): void => {
      remove(machine, 'ann');
      set(machine, 'ann');
    };
    await expect(authenticate('ann', mechanism, recreate)).rejects.toThrow('revoked meanwhile');
  });
});

it('a revoking password ends only the sessions before it', async () => {
  const { machine, authenticate } = start();
  const earlier = await authenticate('ann');
  set(machine, 'ann', revoking);
  const later = await authenticate('ann');
  set(machine, 'ann', second.slice(1));
  expect([earlier.isRevoked(), later.isRevoked()]).toEqual([true, false]);
});

it.each([false, true])('a snapshot ends the sessions of a removed user; created again: %s', async (isRecreated) => {
  const { machine, authenticate } = start();
  const sessions = [await authenticate('ann'), await authenticate('bob')];
  const { machine: leader } = start();
  remove(leader, 'ann');
  set(leader, isRecreated ? 'ann' : 'carl', second);
  machine.restore(leader.snapshot());
  expect(sessions.map((each) => each.isRevoked())).toEqual([true, false]);
});

it('a delegation token ends with its owner, even while its credential is computed', async () => {
  const { machine, store, ports } = start();
  for (const name of ['ann', 'bob'])
    machine.apply({
      kind: 'createDelegationToken',
      tokenId: name,
      owner: `User:${name}`,
      requester: 'User:ann',
      renewers: [],
      issuedMs: 0,
      expiresMs: 9,
      maxMs: 9,
    });
  const revocations = new Revocations(store, silentLogger);
  const tokens = { secrets: new TokenSecrets('key'), maxLifetimeMs: 9, renewalMs: 9 };
  const users = new TokenUsers(tokens, () => machine.state, ports, revocations);
  const found = Promise.all(['ann', 'bob'].map((id) => users.find(id, 'SCRAM-SHA-256')));
  remove(machine, 'ann');
  expect((await found).map((user) => user && revocations.isRevoked(user.principal))).toEqual([true, false]);
});
