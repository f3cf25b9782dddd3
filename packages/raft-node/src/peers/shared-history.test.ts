import { expect, it } from 'vitest';
import { createKnownPeersInMemory } from '../storage/known-peers.ts';
import { historyDigests, sharesHistory } from './shared-history.ts';

it('evidence holds only for a common member, and only from its sender to its receiver', async () => {
  const [known, foreign] = [createKnownPeersInMemory(), createKnownPeersInMemory()];
  await known.remember(1, 'one');
  await foreign.remember(1, 'another one');
  const history = historyDigests(known, 4, 3);
  const introduction = { type: 'introduce', storageId: 'four', hasAccepted: false, history } as const;
  expect(sharesHistory(known, 4, 3, introduction)).toBe(true);
  expect(sharesHistory(foreign, 4, 3, introduction)).toBe(false);
  expect(sharesHistory(known, 3, 4, introduction)).toBe(false);
  expect(sharesHistory(known, 9, 3, introduction)).toBe(false);
  expect(sharesHistory(known, 4, 2, introduction)).toBe(false);
});

it('a member that the receiver has met needs no digests', async () => {
  const known = createKnownPeersInMemory();
  await known.remember(4, 'four');
  expect(sharesHistory(known, 4, 3, { type: 'introduce', storageId: 'four', hasAccepted: false })).toBe(true);
  expect(sharesHistory(known, 4, 3, { type: 'introduce', storageId: 'other', hasAccepted: false })).toBe(false);
});

it('an introduction has at most 32 digests', async () => {
  const known = createKnownPeersInMemory();
  for (let id = 1; id <= 33; id++) await known.remember(id, `storage ${id}`);
  expect(historyDigests(known, 1, 2)).toHaveLength(32);
});
