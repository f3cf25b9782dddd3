import { defineTable, type Transaction } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';

const texts = defineTable<string>({ name: 'texts' });
const full = { code: 'RAFT_NODE_STORAGE_FULL', outcome: 'rejected', retriable: false };
/** Adds a row of 200 bytes. */
const add = (key: number) => (tx: Transaction) => tx.set(texts, `${key}`, 'x'.repeat(194));

it('admits exactly as many concurrent transactions as fit, and counts one row once', async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory', maxBytes: 600 });
  const store = cluster.store(1);
  const calls = [1, 1, 1, 1, 2, 3, 4, 5].map((key) => store.transact(add(key)));
  const results = await cluster.clock.until(Promise.allSettled(calls));
  expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: full }, { reason: full }]);
  expect(store.status().bytes).toBe(600);
});

it('allows replacement and deletion above the limit, and sees the room that another node has made', async () => {
  await using cluster = await startTestStores({ storage: 'memory', messageDelayMs: 1, maxBytes: 200 });
  const { clock } = cluster;
  const leader = await cluster.leader();
  const follower = (leader % 3) + 1;
  const transact = (run: (tx: Transaction) => void) => clock.until(cluster.store(leader).transact(run));
  await clock.until(Promise.all([1, 2, 3].map((id) => cluster.store(id).transact(add(id)))));
  await expect(transact(add(4))).rejects.toMatchObject(full);
  await transact((tx) => {
    tx.delete(texts, '1');
    add(4)(tx);
  });
  cluster.hub.cut(leader, follower);
  for (const key of ['2', '3', '4']) await transact((tx) => tx.delete(texts, key));
  expect(cluster.store(follower).status().bytes).toBe(600);
  const lagging = cluster.store(follower).transact(add(5));
  cluster.hub.healAll();
  await clock.until(lagging);
  expect(cluster.store(follower).status().bytes).toBe(200);
});

it('counts indexes, and the room that a deletion makes in them', async () => {
  const tables = [defineTable<string>({ name: 'texts', indexes: { text: (row) => row } })];
  await using cluster = await startTestStores({ size: 1, storage: 'memory', maxBytes: 500, tables });
  const store = cluster.store(1);
  const transact = (run: (tx: Transaction) => void) => cluster.clock.until(store.transact(run));
  await transact(add(1));
  await expect(transact(add(2))).rejects.toMatchObject(full);
  expect(store.status()).toMatchObject({ bytes: 200, indexBytes: 201 });
  await transact((tx) => tx.delete(texts, '1'));
  await transact(add(2));
});
