import { forceNewCluster, foundCluster, readSnapshotFile } from '@streambus/raft-node';
import { type Disk, makeDurableDirectory, parentDirectory, readWholeFile, replaceFile } from '@streambus/runtime';
import type { Transport } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { encode } from './journal.ts';
import { filesBelow, inflict } from './simulation/harm.ts';
import { addressAt, peersOf, World } from './simulation/world.ts';

const peers = peersOf(1, 2, 3);
/** The machine that gets the copy. */
const elsewhere = 9;

async function startOriginal(): Promise<World> {
  const world = new World();
  for (const id of [1, 2, 3]) await world.start(id, { peers });
  await world.clock.until(world.process(1).node.proposeOnce(encode('kept')));
  return world;
}

async function copy(from: Disk, to: Disk, path: string, newPath = path): Promise<void> {
  await makeDurableDirectory(to, parentDirectory(newPath));
  await replaceFile(to, newPath, await readWholeFile(from, path));
}

it('a copy of the snapshot file founds a cluster, unless it is damaged', async () => {
  await using world = await startOriginal();
  const { clock } = world;
  const disk = world.diskOf(elsewhere);
  await clock.until(world.process(2).node.readBarrier());
  await clock.until(world.process(2).node.takeSnapshot());
  await copy(world.diskOf(2), disk, '/raft/snapshot', '/backups/monday');
  const state = await readSnapshotFile('/backups/monday', { disk });
  const identity = { clusterId: 'restored', nodeId: elsewhere };
  await clock.until(foundCluster({ ...identity, directory: '/raft', state }, { disk, clock }));
  await world.start(elsewhere, { ...identity, peers: peersOf(elsewhere), whenEmpty: 'join' });
  expect(world.process(elsewhere).entries()).toEqual(['kept']);
  await inflict(disk, '/backups/monday', 'altered');
  for (const file of ['/backups/monday', '/backups/tuesday'])
    await expect(readSnapshotFile(file, { disk })).rejects.toMatchObject({ code: 'RAFT_NODE_STORAGE_DAMAGED', file });
});

describe('a copy of a directory, started after forceNewCluster', () => {
  async function forceCopy(world: World, renamed: { newClusterId?: string } = {}): Promise<void> {
    const [from, disk] = [world.diskOf(1), world.diskOf(elsewhere)];
    await world.stop(1);
    for (const path of await filesBelow(from, '/raft')) await copy(from, disk, path);
    await world.start(1, { peers });
    const options = { clusterId: 'test', nodeId: 1, directory: '/raft', lostMembers: [2, 3], ...renamed };
    await world.clock.until(forceNewCluster(options, { disk, clock: world.clock }));
    await world.clock.until(world.process(1).node.proposeOnce(encode('only in the original')));
    await world.clock.advance(1000);
  }

  /** Counts the connections that the original nodes lose. */
  function countDisconnects(world: World): () => number {
    let count = 0;
    const onPeerDown = () => void count++;
    for (const id of [1, 2, 3]) (world.process(id).node.transport as Transport).subscribe({ onPeerDown });
    return () => count;
  }

  const own = { 1: addressAt(8001) };

  it.each([
    ['only its own address', own],
    ['the addresses of the original', { ...peers, ...own }],
  ])('does not disturb the original with %s, and grows at once', async (_, configured) => {
    await using world = await startOriginal();
    const { clock } = world;
    await forceCopy(world);
    const disconnects = countDisconnects(world);
    const options = { nodeId: 1, peers: configured, whenEmpty: 'join' } as const;
    const forced = await world.start(elsewhere, options);
    await clock.until(forced.changeMembership([{ type: 'addLearner', id: 2, address: addressAt(8002) }]));
    const added = await world.start(10, { nodeId: 2, peers: { ...own, 2: addressAt(8002) }, whenEmpty: 'join' });
    await clock.until(added.changeMembership([{ type: 'promote', id: 2 }]), { limitMs: 10_000 });
    await clock.advance(3000);
    await world.stop(elsewhere);
    await world.start(elsewhere, options);
    await clock.until(added.proposeOnce(encode('only in the copy')), { limitMs: 10_000 });
    await clock.advance(3000);
    expect([disconnects(), world.process(10).entries()]).toEqual([0, ['kept', 'only in the copy']]);
  });

  it('with newClusterId, does not disturb it even if a new member is given an address of the original', async () => {
    await using world = await startOriginal();
    await forceCopy(world, { newClusterId: 'staging' });
    const disconnects = countDisconnects(world);
    const forced = await world.start(elsewhere, { clusterId: 'staging', nodeId: 1, peers: own, whenEmpty: 'join' });
    await world.clock.until(forced.changeMembership([{ type: 'addLearner', id: 2, address: addressAt(7002) }]));
    await world.clock.advance(5000);
    expect([disconnects(), world.process(elsewhere).entries()]).toEqual([0, ['kept']]);
  });
});
