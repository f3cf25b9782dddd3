import { DatabaseSync } from 'node:sqlite';
import { defineTable, type Transaction } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';
import { acquire, release } from '../src/lock.ts';
import { runSchedule } from '../src/scheduler.ts';
import { maintainView, orders } from '../src/sqlite-view.ts';

it('a lock has one holder, and its tokens grow through expiry, release and a failover', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1 });
  const { clock } = cluster;
  const take = (id: number) => cluster.store(id).transact((tx) => acquire(tx, 'report', 1000, clock.wallTimeMs()));
  expect((await clock.until(Promise.all([1, 2, 3].map(take)))).filter(Boolean)).toEqual([1]);
  await cluster.kill(await cluster.leader());
  await clock.advance(1000);
  const id = await cluster.leader();
  const giveBack = (token: number) => clock.until(cluster.store(id).transact((tx) => release(tx, 'report', token)));
  expect(await clock.until(take(id))).toBe(2);
  expect([await giveBack(1), await clock.until(take(id))]).toEqual([false, undefined]);
  expect([await giveBack(2), await clock.until(take(id))]).toEqual([true, 3]);
});

it('a schedule runs once in each period, also when the leader is cut off', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1, tickIntervalMs: 250, electionTimeoutTicks: 4 });
  const { clock } = cluster;
  const runs = defineTable<number>({ name: 'runs' });
  const run = (tx: Transaction, dueMs: number) => tx.set(runs, `${dueMs}`, (tx.get(runs, `${dueMs}`) ?? 0) + 1);
  const schedule = { name: 'count', everyMs: 5000, run, onError: (error: unknown) => expect.unreachable(`${error}`) };
  const running = [1, 2, 3].map((id) => runSchedule(cluster.store(id), schedule, clock));
  const untilRuns = (id: number, count: number) =>
    clock.until(cluster.store(id).node.waitFor(() => cluster.store(id).local.list(runs).length === count));
  const leader = await cluster.leader();
  await untilRuns(leader, 2);
  for (const id of [1, 2, 3]) if (id !== leader) cluster.hub.cut(leader, id);
  await untilRuns((leader % 3) + 1, 3);
  cluster.hub.healAll();
  await untilRuns(leader, 4);
  const rows = cluster.store(leader).local.list(runs);
  expect(rows).toEqual([0, 1, 2, 3].map((period) => ({ key: `${Number(rows[0]?.key) + period * 5000}`, value: 1 })));
  await clock.until(Promise.all([...running, ...[1, 2, 3].map((id) => cluster.store(id).stop())]));
});

it('a schedule continues after an exception', async () => {
  await using cluster = await startTestStores({ size: 1 });
  const [store, errors] = [cluster.store(1), [] as unknown[]];
  const runs = defineTable<boolean>({ name: 'runs' });
  const run = (tx: Transaction, dueMs: number): void => {
    if (errors.length === 0) throw new Error('the first run fails');
    tx.set(runs, `${dueMs}`, true);
  };
  const onError = (error: unknown) => errors.push(error);
  const running = runSchedule(store, { name: 'flaky', everyMs: 2000, run, onError }, cluster.clock);
  await cluster.clock.until(store.node.waitFor(() => store.local.list(runs).length === 2));
  expect(errors).toHaveLength(1);
  await cluster.clock.until(Promise.all([store.stop(), running]));
});

it('the SQLite view follows the store, and is right after a restart on the same database', async () => {
  await using cluster = await startTestStores({ snapshotAfterEntries: 2 });
  const { clock } = cluster;
  using database = new DatabaseSync(':memory:');
  const totals = async () => {
    await clock.until(cluster.store(1).node.readBarrier());
    await clock.settle();
    return database.prepare('SELECT customer, SUM(cents) AS cents FROM orders GROUP BY 1 ORDER BY 1').all();
  };
  const write = (run: (tx: Transaction) => void) => clock.until(cluster.store(2).transact(run));

  const first = maintainView(cluster.store(1), database);
  for (const id of ['1', '2', '3']) await write((tx) => tx.set(orders, id, { customer: 'ann', cents: 100 }));
  await write((tx) => tx.delete(orders, '3'));
  expect(await totals()).toEqual([{ customer: 'ann', cents: 200 }]);

  await cluster.kill(1);
  await first;
  await write((tx) => tx.delete(orders, '1'));
  await write((tx) => tx.set(orders, '4', { customer: 'bob', cents: 5 }));
  await cluster.restart(1);
  const second = maintainView(cluster.store(1), database);
  expect(await totals()).toEqual([
    { customer: 'ann', cents: 100 },
    { customer: 'bob', cents: 5 },
  ]);
  await clock.until(Promise.all([cluster.store(1).stop(), second]));
});
