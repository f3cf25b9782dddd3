import { defineTable, type Row } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { delay } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import * as z from 'zod/mini';

const numbers = defineTable<number>({ name: 'numbers' });

it('gives fast and slow watchers exactly the changes of their prefix', async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory' });
  const [{ clock }, store, random] = [cluster, cluster.store(1), createSeededRandom(1)];
  async function follow(prefix: string, delayMs: number): Promise<void> {
    const known = new Map<string, number>();
    let steps = 0;
    for await (const step of store.watch(numbers, { prefix })) {
      expect([...step].length > 0).toBe(steps++ > 0);
      expect([...step].filter(({ key, value }) => known.get(key) === value)).toEqual([]);
      for (const { key, value } of step) value === undefined ? known.delete(key) : known.set(key, value);
      if (delayMs > 0) await new Promise<void>((resolve) => clock.setTimer(delayMs, resolve));
    }
    const rows = [...known.keys()].sort().map((key) => ({ key, value: known.get(key) }));
    expect(rows).toEqual(store.local.list(numbers, { prefix }));
  }
  const watchers = Promise.all(
    ['1', '12', '123', '9', 'none'].flatMap((prefix) => [follow(prefix, 0), follow(prefix, 7)]),
  );
  for (let round = 0; round < 60; round++) {
    const write = store.transact((tx) => {
      for (let left = round % 10 === 0 ? 300 : 2; left > 0; left--) {
        const [key, value] = [`${random.below(2000)}`, random.below(3)];
        if (value === 0) tx.delete(numbers, key);
        else tx.set(numbers, key, value);
      }
    });
    await clock.until(write);
    await clock.advance(1);
  }
  await clock.advance(20);
  await clock.until(Promise.all([store.stop(), watchers]));
});

it('reports the changes of a prefix that arrive in a snapshot', async () => {
  await using cluster = await startTestStores();
  const { clock } = cluster;
  const set = (key: string) => clock.until(cluster.store(1).transact((tx) => tx.set(numbers, key, 1)));
  for (const key of ['eu/kept', 'eu/gone']) await set(key);
  const { machine } = cluster.member(1);
  const earlier = await clock.until(cluster.store(1).export());
  await clock.until(cluster.store(1).transact((tx) => tx.delete(numbers, 'eu/gone')));
  for (const key of ['eu/new', 'us/new']) await set(key);
  const steps = cluster.store(1).watch(numbers, { prefix: 'eu/' });
  await steps.next();
  const next = steps.next();
  await clock.advance(1);
  machine.restore(earlier);
  expect(JSON.stringify((await next).value)).toBe('[{"key":"eu/gone","value":1},{"key":"eu/new"}]');
});

it('throws for a refused row after the other rows of its step', async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory' });
  const store = cluster.store(1);
  for (const value of [1, 2, 3]) await cluster.clock.until(store.transact((tx) => tx.set(numbers, `${value}`, value)));
  const { value: step } = await store.watch(defineTable({ name: 'numbers', schema: z.literal([1, 3]) })).next();
  const rows: Row<unknown>[] = [];
  expect(() => {
    for (const row of step) rows.push(row);
  }).toThrow('cannot read key "2"');
  expect(rows.map(({ value }) => value)).toEqual([1, 3]);
});

it.each(['leader', 'follower', 'learner'])(
  'with requireLeader, fails on a %s that is cut off, and only there',
  async (role) => {
    await using cluster = await startTestStores({ storage: 'memory' });
    const { clock } = cluster;
    const leader = await cluster.leader();
    const id = role === 'leader' ? leader : (leader % 3) + 1;
    const [isolated, connected] = [cluster.store(id), cluster.store((id % 3) + 1)];
    if (role === 'learner') await clock.until(connected.node.changeMembership([{ type: 'demote', id }]));
    const watch = (store: typeof isolated) => store.watch(numbers, { requireLeader: true });
    const [failing, lasting] = [watch(isolated), watch(connected)];
    await clock.until(Promise.all([failing.next(), lasting.next()]));
    const [failure, change] = [failing.next(), lasting.next()];
    await clock.advance(2500);
    for (const other of [1, 2, 3]) if (other !== id) cluster.hub.cut(id, other);

    const noLeader = { code: 'RAFT_NODE_NOT_LEADER', retriable: true };
    const cutMs = clock.monotonicMs();
    await expect(clock.until(failure)).rejects.toMatchObject(noLeader);
    expect(clock.monotonicMs() - cutMs).toBeLessThanOrEqual(4000);
    await expect(clock.until(watch(isolated).next())).rejects.toMatchObject(noLeader);
    await clock.until(connected.transact((tx) => tx.set(numbers, 'a', 1)));
    const first = watch(isolated).next();
    cluster.hub.healAll();
    for (const step of [change, first]) expect([...(await clock.until(step)).value]).toEqual([{ key: 'a', value: 1 }]);
  },
);

it.each([0, 700])(
  'with requireLeader, fails on a lagging node whose steps keep coming and take %i ms',
  async (stepMs) => {
    await using cluster = await startTestStores({ size: 1, storage: 'memory' });
    const [{ clock }, store] = [cluster, cluster.store(1)];
    const steps = store.watch(numbers, { requireLeader: true });
    await clock.until(steps.next());
    const { node } = cluster.member(1);
    vi.spyOn(node, 'readBarrier').mockImplementation(
      async (options) => (await node.waitFor(() => false, options)) as never,
    );
    let failure: unknown;
    const consume = async (): Promise<void> => {
      for await (const _ of steps) await delay(clock, stepMs);
    };
    consume().catch((thrown: unknown) => {
      failure = thrown;
    });
    for (let value = 0; value < 18; value++) {
      await clock.until(store.transact((tx) => tx.set(numbers, 'a', value)));
      await clock.advance(300);
    }
    expect(failure).toMatchObject({ code: 'RAFT_NODE_NOT_LEADER' });
  },
);

it('ends without an error while its first step waits for a leader', async () => {
  await using cluster = await startTestStores({ storage: 'memory' });
  for (const id of [2, 3]) cluster.hub.cut(1, id);
  const [store, controller] = [cluster.store(1), new AbortController()];
  const aborted = store.watch(numbers, { requireLeader: true, signal: controller.signal }).next();
  const stopped = store.watch(numbers, { requireLeader: true }).next();
  controller.abort();
  expect((await aborted).done).toBe(true);
  await cluster.clock.until(store.stop());
  expect((await stopped).done).toBe(true);
});
