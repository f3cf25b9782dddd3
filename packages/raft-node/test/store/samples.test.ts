import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { defineTable, foundStore, type Store, startStore } from '@streambus/raft-node';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryNetwork } from '@streambus/runtime/testing';
import { makeTemporaryDirectory } from '@streambus-testing/processes';
import { expect, it, onTestFinished } from 'vitest';

const rows = defineTable<{ n: number; revision: number; text: string }>({ name: 'rows' });
const peers = { 1: '127.0.0.1:29491', 2: '127.0.0.1:29492', 3: '127.0.0.1:29493' };
const keys = Array.from({ length: 1000 }, (_, n) => String(n).padStart(4, '0'));
/** Every tenth row was deleted after the snapshot, so only the log has that. */
const expected = keys.map((_, n) => (n % 10 === 0 ? undefined : { n, revision: 2, text: 'ü😀' }));
const readRows = (store: Store) => store.read((view) => keys.map((key) => view.get(rows, key)));

/** The sample of 0.4.0 deleted the rows by index lookups on all nodes at once, so its log also has entries that the leader rejected. */
const versions = ['0.3.0', '0.4.0', '0.5.0'];

/** The archive has the directories of three nodes after `kill -9`, and an export. */
async function unpack(version: string): Promise<string> {
  const temporary = await makeTemporaryDirectory();
  onTestFinished(async () => await temporary[Symbol.asyncDispose]());
  const archive = fileURLToPath(new URL(`samples/${version}.tar.xz`, import.meta.url));
  execFileSync('tar', ['-xf', archive, '-C', temporary.path]);
  return `${temporary.path}/store`;
}

it.for(versions)('opens the directories of %s whole, and writes to them', async (version) => {
  const root = await unpack(version);
  // The directories record fixed ports, which other processes may use.
  const network = createMemoryNetwork({ clock: nodeClock });
  const start = (nodeId: number) =>
    startStore({ clusterId: 'sample', nodeId, directory: `${root}/${nodeId}`, peers }, { network });
  await using one = await start(1);
  await using two = await start(2);
  await using three = await start(3);
  for (const store of [one, two, three]) expect(await readRows(store)).toEqual(expected);
  const row = { n: 0, revision: 3, text: 'new' };
  await one.transact((tx) => tx.set(rows, '0000', row));
  expect(await readRows(three)).toEqual([row, ...expected.slice(1)]);
});

it.for(versions)('founds a store from an export of %s', async (version) => {
  const root = await unpack(version);
  const options = { clusterId: 'copy', nodeId: 1, directory: `${root}/copy`, peers: { 1: peers[1] } };
  await foundStore({ ...options, state: await readFile(`${root}/export`) });
  await using store = await startStore(options, { network: createMemoryNetwork({ clock: nodeClock }) });
  expect(await readRows(store)).toEqual(expected);
});
