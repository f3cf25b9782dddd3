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

it('names the full disk when a call times out, and still exports its local state', async () => {
  await using cluster = await startTestStores();
  const { clock } = cluster;
  const store = cluster.store(await cluster.leader());
  await clock.until(store.transact((tx) => tx.set(counters, 'a', 1)));
  const backup = await clock.until(store.export());
  for (const { disk } of cluster.living) disk.setCapacity(disk.usedBytes);
  const options = { timeoutMs: 500 };
  const remove = () => store.transact((tx) => tx.delete(counters, 'a'), options);
  for (const call of [remove, remove, () => store.read(() => {}, options), () => store.export(options)])
    await expect(clock.until<unknown>(call())).rejects.toThrow('the disk is full');
  expect(await clock.until(store.export({ local: true }))).toEqual(backup);
});
