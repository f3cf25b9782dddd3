import { defineTable, whileLeader } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';

const numbers = defineTable<number>({ name: 'numbers' });

it('finishes running calls, refuses later ones, and hands over to a voter that is alive', async () => {
  await using cluster = await startTestStores({ messageDelayMs: 1 });
  const { clock } = cluster;
  const leader = await cluster.leader();
  const [dead = 0, heir = 0] = [1, 2, 3].filter((id) => id !== leader);
  await cluster.kill(dead);
  const store = cluster.store(leader);
  const add = () => store.transact((tx) => tx.set(numbers, 'n', (tx.get(numbers, 'n') ?? 0) + 1));
  const running = [add(), add(), store.read(() => 1), store.export()];
  const startMs = clock.monotonicMs();
  const stopping = store.stop({ drainMs: 5000 });
  const late = expect(add()).rejects.toMatchObject({ code: 'RAFT_NODE_STOPPED', outcome: 'rejected' });
  await clock.until(Promise.all([...running, stopping, late]));
  expect(clock.monotonicMs() - startMs).toBeLessThan(100);
  expect(cluster.store(heir).node.status().role).toBe('leader');
  await cluster.restart(dead);
  expect(await clock.until(cluster.store(heir).read((view) => view.get(numbers, 'n')))).toBe(2);
});

it.each([
  ['after drainMs', 300],
  ['at a second stop', 0],
])('fails the calls that cannot finish %s', async (_, expectedMs) => {
  await using cluster = await startTestStores({ storage: 'memory' });
  const [{ clock }, store] = [cluster, cluster.store(1)];
  for (const id of [2, 3]) cluster.hub.cut(1, id);
  const stuck = expect(store.read(() => 1)).rejects.toMatchObject({ code: 'RAFT_NODE_STOPPED' });
  const startMs = clock.monotonicMs();
  await clock.until(Promise.all([stuck, store.stop({ drainMs: 300 }), expectedMs === 0 && store.stop()]));
  expect(clock.monotonicMs() - startMs).toBe(expectedMs);
});

it('ends a task of whileLeader that keeps writing, without an error', async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory' });
  const store = cluster.store(1);
  let stopping: Promise<void> | undefined;
  const leading = whileLeader(store.node, async ({ signal }) => {
    for (;;) {
      await store.transact((tx) => tx.set(numbers, 'n', 1), { signal });
      stopping ??= store.stop({ drainMs: 1000 });
    }
  });
  await expect(cluster.clock.until(leading.then(() => stopping))).resolves.toBeUndefined();
});

it('refuses wrong options, and still works as a callback', async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory' });
  const store = cluster.store(1);
  for (const options of [{ drainMs: -1 }, { drainMs: '5' }, { drain: 5 }, { timeoutMs: 5 }])
    await expect(store.stop(options as never)).rejects.toThrow('drainMs');
  expect(store.node.status().phase).toBe('running');
  await cluster.clock.until(Promise.resolve({ rows: 1 }).then(store.stop));
  expect(store.node.status().phase).toBe('stopped');
});
