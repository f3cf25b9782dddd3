import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeTestDirectory } from '../../test/temporary-directory.ts';
import { readWholeFile } from '../ports/disk.ts';
import { createNodeDisk } from './node-disk.ts';

it.each([1, 700])('writes %d files as single calls do', async (count) => {
  const root = makeTestDirectory();
  const disk = createNodeDisk();
  const paths = Array.from({ length: count }, (_, index) => join(root, `${index}`));
  for (const text of ['a longer one', 'text']) {
    await Promise.all(paths.map((path) => disk.writeFile?.(path, new TextEncoder().encode(text + path))));
    for (const path of paths) expect(readFileSync(path, 'utf8')).toBe(text + path);
  }
  const refused = [join(root, 'missing', '0'), ...paths].map((path) => disk.writeFile?.(path, Uint8Array.of(1)));
  await expect(refused[0]).rejects.toMatchObject({ code: 'DISK_NOT_FOUND' });
  await Promise.all(refused.slice(1));
});

it('reads many directories as single calls do', async () => {
  const root = makeTestDirectory();
  const directories = Array.from({ length: 5 }, (_, index) => join(root, `${index}`));
  for (const [index, directory] of directories.entries()) {
    mkdirSync(join(directory, 'below'), { recursive: true });
    for (const name of ['b.json', 'a.log', 'A.json', 'ü.json'])
      writeFileSync(join(directory, name), name.repeat(index));
  }
  const disk = createNodeDisk();
  const missing = join(root, 'missing');
  const found = (await disk.readFolders?.([missing, ...directories], /\.json$/)) ?? [];
  expect(found).toHaveLength(6);
  expect(found[0]).toBeUndefined();
  for (const [index, directory] of directories.entries()) {
    const { entries = [], files } = found[index + 1] ?? {};
    expect(entries.map(({ name, kind }) => ({ name, kind }))).toEqual(await disk.list(directory));
    for (const { name, kind, sizeBytes } of entries) {
      if (kind !== 'file') continue;
      expect(sizeBytes).toBe((await disk.stat(join(directory, name)))?.sizeBytes);
      const content = name.endsWith('.json') ? await readWholeFile(disk, join(directory, name)) : undefined;
      expect(files?.get(name)).toEqual(content);
    }
  }
});
