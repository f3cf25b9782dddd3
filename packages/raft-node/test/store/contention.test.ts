import { defineTable } from '@streambus/raft-node';
import { startTestStores, type TestStoreCluster } from '@streambus/raft-node/testing';
import { sized } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';

const counters = defineTable<{ count: number; by: number }>({ name: 'counters' });

/** The value names its writer, so that the increments of two nodes are never equal. */
function increment(cluster: TestStoreCluster, id: number, key = 'hot'): Promise<number> {
  return cluster.store(id).transact((tx) => {
    const count = (tx.get(counters, key)?.count ?? 0) + 1;
    tx.set(counters, key, { count, by: id });
    return count;
  });
}

it.each([1, sized(4, 16)])(
  'gives every node at least a tenth of a hot key, with %i callers on each',
  async (callers) => {
    await using cluster = await startTestStores({ messageDelayMs: 1, storage: 'memory' });
    const results: number[] = [];
    const shares = await cluster.clock.until(
      Promise.all(
        [1, 2, 3].map(async (id) => {
          let commits = 0;
          const call = async (): Promise<void> => {
            for (; results.length < 100 * callers; commits++) results.push(await increment(cluster, id));
          };
          await Promise.all(Array.from({ length: callers }, call));
          return commits;
        }),
      ),
    );
    expect(results.toSorted((a, b) => a - b)).toEqual(results.map((_, index) => index + 1));
    expect(Math.min(...shares) / results.length).toBeGreaterThan(0.1);
  },
);

it.each(sized([250], [120, 250]))(
  'gives every node a share of a hot key when messages take %i ms',
  async (messageDelayMs) => {
    await using cluster = await startTestStores({ messageDelayMs, storage: 'memory' });
    let total = 0;
    const shares = [1, 2, 3].map(async (id) => {
      let commits = 0;
      for (; total < 40; commits++) total = Math.max(total, await increment(cluster, id));
      return commits;
    });
    expect(Math.min(...(await cluster.clock.until(Promise.all(shares), { limitMs: 120_000 })))).toBeGreaterThan(4);
  },
);

it('pipelines the transactions of one node, without a conflict', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1, storage: 'memory' });
  const follower = ((await cluster.leader()) % 3) + 1;
  await cluster.clock.until(increment(cluster, follower, 'other'));
  const before = cluster.store(follower).node.status().applied;
  const counts = await cluster.clock.until(
    Promise.all(Array.from({ length: 1500 }, () => increment(cluster, follower))),
  );
  expect(counts).toEqual(counts.map((_, index) => index + 1));
  expect(cluster.store(follower).node.status().applied - before).toBe(1500);
});

it('lets a follower commit a transaction that reads a range which the leader keeps changing', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1, storage: 'memory' });
  const leader = await cluster.leader();
  let isDone = false;
  const writers = ['a', 'b', 'c'].map(async (key) => {
    while (!isDone) await increment(cluster, leader, key);
  });
  await cluster.clock.advance(20);
  let runs = 0;
  const sum = cluster.store((leader % 3) + 1).transact((tx) => {
    runs++;
    tx.set(counters, 'sum', { count: tx.list(counters).reduce((total, { value }) => total + value.count, 0), by: 0 });
  });
  await cluster.clock.until(sum, { limitMs: 200 }).finally(() => {
    isDone = true;
  });
  await cluster.clock.until(Promise.all(writers));
  expect(runs).toBeGreaterThan(1);
  expect(runs).toBeLessThanOrEqual(4);
});

it('releases the turn of a transaction that writes nothing when it runs again', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1, storage: 'memory' });
  const take = (id: number): Promise<boolean> =>
    cluster.store(id).transact((tx) => {
      if (tx.get(counters, 'hot') !== undefined) return false;
      tx.set(counters, 'hot', { count: 0, by: id });
      return true;
    });
  const taken = await cluster.clock.until(Promise.all([1, 2, 3].map(take)));
  expect(taken.filter(Boolean)).toHaveLength(1);
  // The limit is simulated time, far below the lifetime of a claim.
  expect(await cluster.clock.until(increment(cluster, taken.indexOf(true) + 1), { limitMs: 50 })).toBe(1);
});

it('continues when a node dies while it has the next turn', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1 });
  const leader = await cluster.leader();
  const follower = (leader % 3) + 1;
  await cluster.clock.until(Promise.all([leader, follower].map((id) => increment(cluster, id, `${id}`))));
  let runs = 0;
  const first = increment(cluster, leader);
  const second = cluster.store(follower).transact((tx) => {
    if (++runs === 2) cluster.hub.kill(follower);
    tx.set(counters, 'hot', { count: (tx.get(counters, 'hot')?.count ?? 0) + 100, by: follower });
  });
  second.catch(() => {});
  await cluster.clock.until(first);
  await cluster.clock.until(cluster.store(follower).node.waitFor(() => runs === 2));
  expect(await cluster.clock.until(increment(cluster, leader), { limitMs: 1000 })).toBe(2);
});
