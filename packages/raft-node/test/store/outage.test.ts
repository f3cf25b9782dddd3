import { defineTable } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';
import { recordWarnings } from '../warnings.ts';

const counters = defineTable<number>({ name: 'counters' });

it('commits a transaction once after a long loss of the majority, without a warning', async () => {
  using warnings = recordWarnings();
  await using cluster = await startTestStores();
  const leader = await cluster.leader();
  const store = cluster.store(leader);
  const increment = (): Promise<void> =>
    store.transact((tx) => tx.set(counters, 'a', (tx.get(counters, 'a') ?? 0) + 1));
  await cluster.clock.until(increment());
  const followers = [1, 2, 3].filter((id) => id !== leader);
  const pending = increment();
  await Promise.all(followers.map((id) => cluster.kill(id)));
  await cluster.clock.advance(10_000);
  expect(store.local.get(counters, 'a')).toBe(1);
  for (const id of followers) await cluster.restart(id);
  await cluster.clock.until(pending);
  expect(store.local.get(counters, 'a')).toBe(2);
  expect(warnings.all).toEqual([]);
});
