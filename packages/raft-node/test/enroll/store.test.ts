import { defineTable, forceNewCluster, type Store, startStore } from '@streambus/raft-node';
import { delay } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { type DiskImage, diskFrom, takeImage } from '../disk-image.ts';
import { peersOf, World } from '../simulation/world.ts';

const three = [1, 2, 3];
const numbers = defineTable<number>({ name: 'numbers' });
const noLeader = { code: 'RAFT_NODE_NOT_LEADER', retriable: true };
const firstStep = async (store: Store) => [...(await store.watch(numbers, { requireLeader: true }).next()).value];

/** Stores with `whenEmpty: 'enroll'` and the default timeouts. */
function createStores() {
  const world = new World();
  const { clock, network } = world;
  const running = new Map<number, Store>();
  const until = <Result>(promise: Promise<Result>) => clock.until(promise, { limitMs: 120_000 });
  const stop = async (...ids: number[]) => until(Promise.all(ids.map((id) => running.get(id)?.stop())));
  return {
    world,
    until,
    stop,
    async start(nodeId: number, disk = world.diskOf(nodeId), more = {}): Promise<Store> {
      const options = { clusterId: 'test', nodeId, directory: '/raft', peers: peersOf(...three), ...more };
      const logger = createRecordingLogger();
      const store = await until(startStore({ ...options, whenEmpty: 'enroll', logger }, { clock, network, disk }));
      running.set(nodeId, store);
      return store;
    },
    async found(more = {}): Promise<Store> {
      for (const id of [2, 3]) await this.start(id, undefined, more);
      const store = await this.start(1, undefined, more);
      await until(store.transact((tx) => tx.set(numbers, 'a', 1)));
      for (const each of running.values()) await until(each.node.readBarrier());
      return store;
    },
    async [Symbol.asyncDispose]() {
      await stop(...running.keys());
    },
  };
}

const emptyDisk = () => diskFrom(new Map());

describe('a watch with requireLeader', () => {
  it.each([0, 1200])('outlasts the founding of nodes that start %i ms apart', async (gapMs) => {
    await using stores = createStores();
    const steps = [];
    for (const id of three) {
      steps.push(firstStep(await stores.start(id)));
      await stores.world.clock.advance(gapMs);
    }
    expect(await stores.until(Promise.all(steps))).toEqual([[], [], []]);
  });

  it('outlasts the replacement of a wiped node, and then fails without a leader as usual', async () => {
    await using stores = createStores();
    await stores.found();
    await stores.stop(3);
    const wiped = await stores.start(3, await emptyDisk());
    const watch = wiped.watch(numbers, { requireLeader: true });
    expect([...(await stores.until(watch.next())).value]).toEqual([{ key: 'a', value: 1 }]);
    await stores.world.clock.advance(5000);
    await stores.stop(1, 2);
    await expect(stores.world.clock.until(watch.next(), { limitMs: 4100 })).rejects.toMatchObject(noLeader);
  });

  it('outlasts a slow first catch-up', async () => {
    await using stores = createStores();
    const store = await stores.found({ snapshotAfterEntries: 4 });
    const texts = defineTable<string>({ name: 'texts' });
    for (let key = 0; key < 40; key++)
      await stores.until(store.transact((tx) => tx.set(texts, `${key}`, 'x'.repeat(200_000))));
    await stores.stop(3);
    const disk = await emptyDisk();
    const open = disk.open.bind(disk);
    disk.open = async (...args) => {
      const file = await open(...args);
      const write = file.write.bind(file);
      file.write = async (chunks, position) => {
        await delay(stores.world.clock, chunks.reduce((bytes, { length }) => bytes + length, 0) / 500);
        return write(chunks, position);
      };
      return file;
    };
    expect(await stores.until(firstStep(await stores.start(3, disk)))).toEqual([{ key: 'a', value: 1 }]);
  });

  it.each([[[]], [[2]]])('fails in time if only the peers %j run, and names an absent one', async (peers) => {
    await using stores = createStores();
    for (const id of peers) await stores.start(id);
    const step = stores.world.clock.until(firstStep(await stores.start(1)), { limitMs: 3100 });
    await expect(step).rejects.toMatchObject({ ...noLeader, message: expect.stringMatching(/to enroll.*node 3/) });
  });

  it.each(['restarted', 'wiped'])('fails in time on a %s node whose cluster has no leader', async (how) => {
    await using stores = createStores();
    await stores.found();
    await stores.stop(...three);
    if (how === 'wiped') await stores.start(2);
    const store = await stores.start(3, how === 'wiped' ? await emptyDisk() : undefined);
    await expect(stores.world.clock.until(firstStep(store), { limitMs: 3100 })).rejects.toMatchObject(noLeader);
  });

  it('fails in time on a node that the leader refuses', async () => {
    await using stores = createStores();
    await stores.found({ admitsUnknown: () => false });
    const store = await stores.start(4, undefined, { peers: peersOf(...three, 4) });
    await expect(stores.world.clock.until(firstStep(store), { limitMs: 3100 })).rejects.toMatchObject(noLeader);
  });
});

it('after a restore of all volumes, the advice of the error brings the store back', async () => {
  await using stores = createStores();
  const { world, until } = stores;
  const store = await stores.found();
  const snapshots: DiskImage[] = [];
  for (const id of three) {
    await until(store.transact((tx) => tx.set(numbers, `before-${id}`, id)));
    await world.clock.advance(5000);
    snapshots.push(await takeImage(world.diskOf(id), '/raft'));
  }
  await stores.stop(...three);
  const failing: Store[] = [];
  for (const [index, image] of snapshots.entries()) failing.push(await stores.start(index + 1, await diskFrom(image)));
  await world.clock.advance(10_000);
  const advice = /restored from snapshots, keep them: stop all nodes, call forceNewCluster on the newest/;
  const failure = { code: 'RAFT_NODE_IDENTITY_MISSING', message: expect.stringMatching(advice) };
  expect(failing.map(({ node }) => node.status().failure)).toMatchObject([failure, failure, undefined]);
  await stores.stop(...three);

  const force = async (nodeId: number, image: DiskImage, dryRun: boolean) => {
    const options = { clusterId: 'test', nodeId, directory: '/raft', lostMembers: three.filter((id) => id !== nodeId) };
    const disk = await diskFrom(image);
    return {
      nodeId,
      image,
      disk,
      ...(await until(forceNewCluster({ ...options, dryRun }, { disk, clock: world.clock }))),
    };
  };
  const results = [];
  for (const [index, image] of snapshots.entries()) results.push(await force(index + 1, image, true));
  const newest = results.reduce((one, other) =>
    (other.lastTerm - one.lastTerm || other.lastIndex - one.lastIndex) > 0 ? other : one,
  );
  const { disk } = await force(newest.nodeId, newest.image, false);
  const restored = [];
  for (const id of three) restored.push(await stores.start(id, id === newest.nodeId ? disk : await emptyDisk()));
  for (const each of restored) {
    await until(each.node.waitFor(({ members }) => members.voters.length === 3));
    await until(each.transact((tx) => tx.set(numbers, 'a', 2)));
    expect((await until(firstStep(each))).map(({ key }) => key)).toEqual(['a', 'before-1', 'before-2', 'before-3']);
  }
});
