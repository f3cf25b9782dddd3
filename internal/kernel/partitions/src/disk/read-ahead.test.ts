import { type Disk, readWholeFile } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { ReadAheadDisk } from './read-ahead.ts';

/** A disk in memory that can read many directories at once, and has 30 of them. */
async function createBench() {
  const memory = createMemoryDisk({ directories: ['/t'] });
  const disk: Disk = Object.assign(memory, {
    readFolders: (paths: readonly string[], names: RegExp) => Promise.all(paths.map((path) => contentsOf(path, names))),
  });
  const contentsOf = async (path: string, names: RegExp) => {
    const entries = await Promise.all(
      (await disk.list(path)).map(async (entry) => ({
        ...entry,
        sizeBytes: (await disk.stat(`${path}/${entry.name}`))?.sizeBytes ?? 0,
      })),
    );
    const wanted = entries.filter(({ name }) => names.test(name));
    const read = async (name: string) => [name, await readWholeFile(disk, `${path}/${name}`)] as const;
    return { entries, files: new Map(await Promise.all(wanted.map(({ name }) => read(name)))) };
  };
  const directories = Array.from({ length: 30 }, (_, index) => `/t/${index}`);
  for (const directory of directories) {
    await disk.makeDirectory(directory);
    for (const name of ['0.log', 'checkpoint']) await write(disk, `${directory}/${name}`, `${directory} ${name}`);
  }
  const ahead = new ReadAheadDisk(disk);
  ahead.expect(directories);
  return { memory, disk, ahead, directories };
}

async function write(disk: Disk, path: string, text: string): Promise<void> {
  const file = await disk.open(path, 'write');
  await file.write([new TextEncoder().encode(text)], 0);
  await file.close();
}

async function everything(disk: Disk, directory: string): Promise<unknown> {
  const names = (await disk.list(directory)).map(({ name }) => name);
  const read = async (name: string) => [
    await disk.stat(`${directory}/${name}`),
    await readWholeFile(disk, `${directory}/${name}`),
  ];
  return [names, await disk.stat(`${directory}/none`), await Promise.all(names.map(read))];
}

describe('a disk that reads ahead', () => {
  it('returns the same as the disk itself, without a call for each small file', async () => {
    const { memory, disk, ahead, directories } = await createBench();
    await ahead.stat('/t/0');
    const { open, list, stat } = memory.operationCounts;
    for (const directory of directories) await readWholeFile(ahead, `${directory}/checkpoint`);
    expect(memory.operationCounts).toMatchObject({ open, list, stat });
    for (const directory of directories)
      expect(await everything(ahead, directory)).toMatchObject((await everything(disk, directory)) as object);
  });

  it.each<[string, (disk: Disk) => Promise<unknown>]>([
    ['written', (disk) => write(disk, '/t/7/checkpoint', 'new')],
    ['replaced', (disk) => disk.rename('/t/8/checkpoint', '/t/7/checkpoint')],
    ['removed', (disk) => disk.remove('/t/7/checkpoint')],
    ['removed with its directory', (disk) => disk.remove('/t/7')],
  ])('shows a file that was %s', async (_, change) => {
    const { disk, ahead } = await createBench();
    await ahead.stat('/t/7');
    await change(ahead);
    for (const path of ['/t/7', '/t/7/checkpoint', '/t/8/checkpoint']) {
      expect(await ahead.stat(path)).toEqual(await disk.stat(path));
    }
  });
});
