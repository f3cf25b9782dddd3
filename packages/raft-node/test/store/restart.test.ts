import { defineTable } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';

const flags = defineTable<boolean>({ name: 'flags' });

it.each([
  ['a clean stop', 3],
  ['a crash while idle', 3],
  ['a crash of the only voter', 1],
])('starts without peers with all of its rows after %s', async (end, size) => {
  await using cluster = await startTestStores({ size });
  const { clock } = cluster;
  for (const key of ['a', 'b']) await clock.until(cluster.store(1).transact((tx) => tx.set(flags, key, true)));
  const rows = cluster.store(1).local.list(flags);
  const backup = await clock.until(cluster.store(1).export());
  if (end === 'a clean stop') await clock.until(cluster.store(1).stop());
  if (end === 'a crash while idle') await clock.advance(1200);
  for (const { id } of cluster.living) await cluster.kill(id);

  await cluster.restart(1);
  const store = cluster.store(1);
  expect(store.local.list(flags)).toEqual(rows);
  expect([...(await store.watch(flags).next()).value]).toEqual(rows);
  expect(await clock.until(store.export({ local: true }))).toEqual(backup);
});

it('does not apply an uncommitted entry at its start', async () => {
  await using cluster = await startTestStores();
  const { clock } = cluster;
  const leader = await cluster.leader();
  const store = cluster.store(leader);
  await clock.until(store.transact((tx) => tx.set(flags, 'committed', true)));
  for (const { id } of cluster.living) if (id !== leader) await cluster.kill(id);
  const lost = store.transact((tx) => tx.set(flags, 'uncommitted', true), { timeoutMs: 50 });
  await expect(clock.until(lost)).rejects.toMatchObject({ outcome: 'unknown' });
  await clock.until(store.stop());
  await cluster.kill(leader);
  await cluster.restart(leader);
  expect(cluster.store(leader).local.list(flags)).toEqual([{ key: 'committed', value: true }]);
});

it('stops although the disk has no room for the commit index', async () => {
  await using cluster = await startTestStores({ size: 1 });
  const store = cluster.store(1);
  await cluster.clock.until(store.transact((tx) => tx.set(flags, 'a', true)));
  cluster.member(1).disk.setCapacity(0);
  await expect(cluster.clock.until(store.stop())).resolves.toBeUndefined();
});
