import {
  createMetadataStateMachine,
  createMetadataStore,
  type DelegationToken,
  latestMetadataLevel,
  metadataFeature,
} from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { startTokenRemoval } from './expired-tokens.ts';
import type { LeadershipSource } from './while-metadata-leader.ts';

it('the controller removes delegation tokens that have expired', async () => {
  const clock = createManualClock({ wallTimeMs: 0 });
  const stateMachine = createMetadataStateMachine();
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore({}, { proposer, stateMachine, clock, random: createSeededRandom(1) });
  await store.setFeatureLevel({ name: metadataFeature, level: latestMetadataLevel });
  const hour = 3_600_000;
  const users = { owner: 'User:a', requester: 'User:a', renewers: [] };
  const token = (tokenId: string, expiresMs: number): DelegationToken => ({
    tokenId,
    ...users,
    issuedMs: 0,
    expiresMs,
    maxMs: 24 * hour,
  });
  for (const each of [token('short', hour), token('long', 2 * hour)]) await store.createDelegationToken(each);
  const node = {
    status: () => ({ role: 'leader' }),
    subscribe: () => () => {},
    readBarrier: async () => 0,
    waitFor: async () => {},
  } as unknown as LeadershipSource;
  const stop = startTokenRemoval({ node, store, clock, logger: silentLogger });
  const left = () => [...store.state.delegationTokens.keys()];
  await clock.advance(hour - 1);
  expect(left()).toEqual(['long', 'short']);
  await clock.advance(hour / 2);
  expect(left()).toEqual(['long']);
  stop();
  await clock.advance(2 * hour);
  expect([left(), clock.pendingTimers]).toEqual([['long'], 0]);
});
