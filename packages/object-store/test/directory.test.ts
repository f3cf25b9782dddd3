import { mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { type Disk, DiskError, nextTurn } from '@streambus/runtime';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryDisk, type DiskLoss, type DiskOperation } from '@streambus/runtime/testing';
import { makeTemporaryDirectory } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import { type ObjectStore, openDirectoryStore } from '../src/index.ts';
import { objectStoreCompliance } from '../src/testing/index.ts';

const [one, two] = ['one', 'two'].map((text) => new TextEncoder().encode(text)) as [Uint8Array, Uint8Array];
const directory = { directories: ['/backup'] };

function open(disk: Disk, wallTimeMs = nodeClock.wallTimeMs): ObjectStore {
  return openDirectoryStore('/backup', { disk, clock: { ...nodeClock, wallTimeMs }, random: nodeRandom });
}

async function keysOf(store: ObjectStore): Promise<readonly string[]> {
  return (await store.list().next()).value?.objects.map(({ key }) => key) ?? [];
}

/** A disk whose process is killed before one of its operations. */
function diskOfVictim(isLast: (operation: DiskOperation) => boolean, loss: DiskLoss) {
  let [isDead, isWatched] = [false, true];
  const disk = createMemoryDisk({
    ...directory,
    beforeOperation: (operation) => {
      if (isWatched && !isDead && isLast(operation)) {
        isDead = true;
        disk.crash(loss);
      }
      if (isDead) throw new DiskError('DISK_IO', 'the process was killed');
    },
  });
  return {
    disk,
    /** Others use the disk from now on. */
    bury() {
      [isDead, isWatched] = [false, false];
    },
  };
}

describe('a process that is killed while it creates an object', () => {
  it.each(['none', 'unsynced'] as const)('leaves it whole or absent, and blocks nothing (loss: %s)', async (loss) => {
    let isOver = false;
    for (let after = 0; !isOver; after++) {
      let left = after;
      const { disk, bury } = diskOfVictim(() => left-- === 0, loss);
      const first = open(disk).put('a/b', one, { ifAbsent: true });
      isOver = await first.then(
        () => true,
        () => false,
      );
      bury();
      const store = open(disk);
      const isThere = (await store.stat('a/b')) !== undefined;
      const second = store.put('a/b', two, { ifAbsent: true });
      if (isThere) await expect(second).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' });
      else await second;
      expect((await store.get('a/b')).bytes).toEqual(isThere ? one : two);
    }
  });

  it('leaves a file that a later list removes', async () => {
    const { disk, bury } = diskOfVictim(({ kind }) => kind === 'rename', 'none');
    await expect(open(disk).put('a', one, { ifAbsent: true })).rejects.toThrow('killed');
    bury();
    expect(await keysOf(open(disk))).toEqual([]);
    expect(await disk.list('/backup')).toHaveLength(1);
    const later = nodeClock.wallTimeMs() + 25 * 3_600_000;
    expect(await keysOf(open(disk, () => later))).toEqual([]);
    expect(await disk.list('/backup')).toEqual([]);
  });
});

it('does not mistake the backup copies of other programs for its temporary files', async () => {
  const disk = createMemoryDisk({ directories: ['/backup', '/backup/database.2026-02~'] });
  await (await disk.open('/backup/dump.2026-03~', 'create')).close();
  expect(await keysOf(open(disk))).toEqual([]);
  expect(await disk.list('/backup')).toHaveLength(2);
});

it('keeps a subdirectory in which another writer has begun a file', async () => {
  const disk = createMemoryDisk({ directories: ['/backup/a'] });
  const unfinished = `/backup/a/b.${nodeClock.wallTimeMs()}-${'0'.repeat(16)}~`;
  await (await disk.open(unfinished, 'create')).close();
  await expect(open(disk).put('a', one)).rejects.toMatchObject({ code: 'STORE_FAILED' });
  expect(await disk.stat(unfinished)).toBeDefined();
});

describe('a directory on a file system without hard links', () => {
  it.each(objectStoreCompliance)('$name', async ({ run }) => {
    const disk = createMemoryDisk(directory);
    disk.renameNew = async () => false;
    await run({ store: open(disk) });
  });
});

it.each([true, false])('fails while its file system is unmounted (the mount point stays: %s)', async (stays) => {
  await using root = await makeTemporaryDirectory();
  const [mounted, away] = [join(root.path, 'mounted'), join(root.path, 'away')];
  mkdirSync(mounted);
  const store = openDirectoryStore(mounted, { disk: createNodeDisk(), clock: nodeClock, random: nodeRandom });
  await store.put('a/b', one);
  renameSync(mounted, away);
  if (stays) mkdirSync(mounted);
  const calls = [
    () => store.get('a/b'),
    () => store.stat('a/b'),
    () => store.list().next(),
    () => store.put('a/c', two),
    () => store.remove(['a/b']),
  ];
  for (const call of calls) await expect(call(), String(call)).rejects.toMatchObject({ code: 'STORE_MISSING' });
  renameSync(away, mounted);
  expect(await keysOf(store)).toEqual(['a/b']);
});

it('occupies few threads while its file system hangs, and finishes every call afterwards', async () => {
  const server = Promise.withResolvers<void>();
  let blocked = 0;
  const disk = createMemoryDisk({
    ...directory,
    beforeOperation() {
      blocked++;
      return server.promise;
    },
  });
  const store = open(disk);
  const calls = Array.from({ length: 40 }, (_, at) => (at % 2 === 0 ? keysOf(store) : store.put(`key-${at}`, one)));
  await nextTurn(nodeClock);
  expect(blocked).toBe(8);
  server.resolve();
  await Promise.all(calls);
  expect(await keysOf(store)).toHaveLength(20);
});

it('lists the root of a file system, whose lost+found only root may read', async () => {
  const disk = createMemoryDisk({ directories: ['/backup', '/backup/lost+found'] });
  let denied = '/backup/lost+found';
  const list = disk.list.bind(disk);
  disk.list = (path) => (path === denied ? Promise.reject(new DiskError('DISK_DENIED', path)) : list(path));
  const store = open(disk);
  await store.put('a/b', one);
  expect((await store.list({ inFolders: true }).next()).value?.folders).toEqual(['a/']);
  expect(await keysOf(store)).toEqual(['a/b']);
  denied = '/backup/a';
  await expect(keysOf(store)).rejects.toMatchObject({ code: 'STORE_DENIED' });
});

it.each(['/backup/a', '/backup/a/b'])('syncs the name of %s, which a killed process had just created', async (path) => {
  const disk = createMemoryDisk(directory);
  await disk.makeDirectory(path);
  await open(disk).put('a/b/c', one);
  disk.crash('unsynced');
  expect(await keysOf(open(disk))).toEqual(['a/b/c']);
});

describe('an object whose writer was killed before it synced the name', () => {
  async function leaveUnsynced() {
    const disk = createMemoryDisk({ directories: ['/backup/a'] });
    disk.failNext({ operation: 'syncDirectory', code: 'DISK_IO', pathIncludes: '/backup/a' });
    await expect(open(disk).put('a/b', one)).rejects.toMatchObject({ code: 'STORE_FAILED' });
    return disk;
  }

  const putAgain = (store: ObjectStore) => store.put('a/b', one, { ifAbsent: true });

  it.each<[string, (store: ObjectStore) => Promise<unknown>]>([
    ['get', (store) => store.get('a/b')],
    ['stat', (store) => store.stat('a/b')],
    ['list', keysOf],
    [
      'a failed condition',
      (store) => expect(putAgain(store)).rejects.toMatchObject({ code: 'STORE_CONDITION_FAILED' }),
    ],
  ])('survives a power failure once %s has reported it', async (_name, observe) => {
    const disk = await leaveUnsynced();
    await observe(open(disk));
    disk.crash('unsynced');
    expect(await keysOf(open(disk))).toEqual(['a/b']);
  });

  it('does not fail a condition while it cannot be synced', async () => {
    const disk = await leaveUnsynced();
    disk.failNext({ operation: 'syncDirectory', code: 'DISK_IO', pathIncludes: '/backup/a' });
    await expect(putAgain(open(disk))).rejects.toMatchObject({ code: 'STORE_FAILED' });
  });

  it.each(['DISK_DENIED', 'DISK_IO', 'DISK_FULL'] as const)('can be read if syncs fail with %s', async (code) => {
    const disk = await leaveUnsynced();
    disk.failNext({ operation: 'syncDirectory', code, times: 3 });
    const store = open(disk);
    expect(await keysOf(store)).toEqual(['a/b']);
    expect(await store.stat('a/b')).toMatchObject({ sizeBytes: one.length });
    expect((await store.get('a/b')).bytes).toEqual(one);
  });
});

it('makes as many calls to the disk for the first page of 200 objects as for that of 2', async () => {
  const countCalls = async (objects: number): Promise<number> => {
    let calls = 0;
    const store = open(createMemoryDisk({ ...directory, beforeOperation: () => void calls++ }));
    for (let at = 0; at < objects; at++) await store.put(`a/${at}`, one);
    calls = 0;
    expect((await store.list({ prefix: 'a/', pageSize: 1 }).next()).value?.objects).toEqual([
      { key: 'a/0', sizeBytes: 3 },
    ]);
    return calls;
  };
  expect(await countCalls(200)).toBe(await countCalls(2));
});

it('fails if its file system is unmounted between two pages', async () => {
  const disk = createMemoryDisk(directory);
  const store = open(disk);
  for (const key of ['a/1', 'a/2']) await store.put(key, one);
  const pages = store.list({ pageSize: 1 });
  await pages.next();
  await disk.rename('/backup', '/away');
  await expect(pages.next()).rejects.toMatchObject({ code: 'STORE_MISSING' });
});
