import { foundCluster, readSnapshotFile } from '@streambus/raft-node';
import { type Disk, parentDirectory, readWholeFile, replaceFile } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { decode, encode } from './journal.ts';
import { filesBelow } from './simulation/harm.ts';
import { peersOf, World } from './simulation/world.ts';

async function contentOf(disk: Disk, directory: string): Promise<Map<string, Uint8Array>> {
  const content = new Map<string, Uint8Array>();
  if ((await disk.stat(directory)) === undefined) return content;
  // A lock file only names its holder.
  const paths = (await filesBelow(disk, directory)).filter((path) => !path.endsWith('/lock'));
  for (const path of paths) content.set(path, await readWholeFile(disk, path));
  return content;
}

type Successor = (world: World, olderCopy: ReadonlyMap<string, Uint8Array>) => Promise<unknown>;

const restore: Successor = async (world) => {
  const [disk, { clock }] = [world.diskOf(1), world];
  const options = { clusterId: 'new', nodeId: 1, directory: '/restored', state: encode('["backup"]') };
  await clock.until(foundCluster(options, { disk, clock }));
  await disk.rename('/restored', '/raft');
};

/** What an operator puts at the path of a directory whose node still runs. */
const successors: Record<string, Successor> = {
  nothing: async () => {},
  'an empty directory': (world) => world.diskOf(1).makeDirectory('/raft'),
  'a restored backup': restore,
  'a restore in progress': async (world, olderCopy) => {
    await restore(world, olderCopy);
    await world.diskOf(1).remove('/raft/identity');
  },
  'an older copy': async (world, olderCopy) => {
    for (const [path, bytes] of olderCopy) {
      await world.diskOf(1).makeDirectory(parentDirectory(path));
      await replaceFile(world.diskOf(1), path, bytes);
    }
  },
};

/** What the node does next. */
const sequels: Record<string, (world: World) => Promise<unknown>> = {
  stops: async () => {},
  'checks its files': (world) => world.clock.advance(6000),
  'takes a snapshot': (world) => expect(world.clock.until(world.process(1).node.takeSnapshot())).rejects.toThrow(),
};

describe.each(Object.entries(successors))('a node whose directory is replaced by %s', (_, replace) => {
  it.each(Object.entries(sequels))('%s, changes no file there, and saves its state', async (_, proceed) => {
    await using world = new World();
    const [disk, logger] = [world.diskOf(1), createRecordingLogger()];
    const node = await world.start(1, { peers: peersOf(1), logger });
    await world.clock.until(node.proposeOnce(encode('first')));
    const olderCopy = await contentOf(disk, '/raft');
    await world.clock.until(node.proposeOnce(encode('last')));
    await disk.rename('/raft', '/old');
    await replace(world, olderCopy);
    const before = await contentOf(disk, '/raft');
    await proceed(world);
    await world.stop(1);

    const message = `${logger.lines.find(({ level }) => level === 'error')?.fields['err']}`;
    const [, path = ''] =
      /moved or replaced while the node was running; its applied state is in (.*)/.exec(message) ?? [];
    expect((await readSnapshotFile(path, { disk })).map(decode)).toEqual(['["first","last"]']);
    const after = await contentOf(disk, '/raft');
    expect(before.has(path)).toBe(false);
    after.delete(path);
    expect(after).toEqual(before);
  });
});
