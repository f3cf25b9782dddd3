import { readSnapshotFile, startRaftNode } from '@streambus/raft-node';
import { type Disk, readWholeFile } from '@streambus/runtime';
import { createNodeDisk, freePort } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeTemporaryDirectory } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import { createJournal, decode, encode } from './journal.ts';
import { runFileFault } from './simulation/file-faults.ts';
import { filesBelow, harms, inflict } from './simulation/harm.ts';
import { peersOf, World } from './simulation/world.ts';
import { expectWarnings, recordWarnings } from './warnings.ts';

// file-faults.long.test.ts harms every file.
it.each(harms)('a follower catches up in an idle cluster although the leader’s snapshot is %s', async (harm) => {
  expect(await runFileFault({ victim: 'leader', path: '/raft/snapshot', harm, isBusy: false })).toBe('healed');
});

it.each(['peers', 'peers-marks'])('%s is written again with what the node knows', async (name) => {
  expectWarnings('SB_RAFT_FILE_REWRITTEN');
  await using world = new World();
  for (const id of [1, 2]) await world.start(id, { peers: peersOf(1, 2), tickIntervalMs: 250 });
  await world.clock.advance(12_000);
  const [disk, path] = [world.diskOf(1), `/raft/${name}`];
  const before = await readWholeFile(disk, path);
  await disk.remove(path);
  await world.clock.advance(6000);
  expect(await readWholeFile(disk, path)).toEqual(before);
});

it('the simulated disk treats a deleted open file as the real one does', async () => {
  async function observe(disk: Disk, directory: string) {
    const path = `${directory}/file`;
    const file = await disk.open(path, 'write');
    await file.write([encode('old')], 0);
    await disk.remove(path);
    await file.write([encode('new')], 3);
    await file.sync();
    const content = new Uint8Array(await file.size());
    await file.read(content, 0);
    const names = await disk.list(directory);
    const renamed = await disk.rename(path, `${path}.2`).catch(({ code }) => code);
    const successor = await disk.open(path, 'create');
    await file.write([encode('late')], 0);
    const successorBytes = await successor.size();
    await Promise.all([file.close(), successor.close()]);
    return { content: decode(content), names, renamed, successorBytes };
  }
  await using directory = await makeTemporaryDirectory();
  const real = await observe(createNodeDisk(), directory.path);
  expect(real).toEqual({ content: 'oldnew', names: [], renamed: 'DISK_NOT_FOUND', successorBytes: 0 });
  expect(await observe(createMemoryDisk({ directories: ['/d'] }), '/d')).toEqual(real);
});

describe('on a real disk, a node that stops', () => {
  const disk = createNodeDisk();

  async function start(directory: string) {
    const stateMachine = createJournal();
    const peers = { 1: `127.0.0.1:${await freePort()}` };
    return { stateMachine, node: await startRaftNode({ clusterId: 'c', nodeId: 1, directory, peers, stateMachine }) };
  }

  it('saves what it has acknowledged into a deleted log, and says so', async () => {
    using warnings = recordWarnings();
    await using directory = await makeTemporaryDirectory();
    const { node } = await start(directory.path);
    await node.proposeOnce(encode('before'));
    for (const path of await filesBelow(disk, directory.path))
      if (path.endsWith('.log')) await inflict(disk, path, 'deleted');
    await node.proposeOnce(encode('after'));
    await node.stop();
    expect(warnings.all).toEqual([expect.stringMatching(/was deleted while.*state is in .*snapshot/)]);
    expect((await readSnapshotFile(`${directory.path}/snapshot`)).map(decode)).toEqual(['["before","after"]']);
  });

  it('replaces its deleted snapshot and identity', async () => {
    expectWarnings('SB_RAFT_FILE_REWRITTEN');
    await using directory = await makeTemporaryDirectory();
    const { node } = await start(directory.path);
    await node.proposeOnce(encode('kept'));
    await node.takeSnapshot();
    for (const name of ['snapshot', 'identity']) await inflict(disk, `${directory.path}/${name}`, 'deleted');
    await node.stop();
    const again = await start(directory.path);
    await again.node.stop();
    expect([again.stateMachine.entries, again.node.status().snapshotIndex]).toEqual([['kept'], node.status().applied]);
  });
});
