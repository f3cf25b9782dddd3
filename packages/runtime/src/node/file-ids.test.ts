import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { makeTestDirectory } from '../../test/temporary-directory.ts';
import { createNodeDisk } from './node-disk.ts';

it.each([
  { kind: 'are equal as doubles, as on NTFS', ids: [2n ** 60n, 2n ** 60n + 1n] },
  { kind: 'are unknown', ids: [0n, 0n] },
])('renameNew does not mistake an existing file for its own link if their ids $kind', async ({ ids }) => {
  const directory = makeTestDirectory();
  const [from, to] = [join(directory, 'new'), join(directory, 'existing')];
  for (const path of [from, to]) fs.writeFileSync(path, '');
  const stat = vi.spyOn(fs, 'stat').mockImplementation((path, ...rest: unknown[]) => {
    const id = ids[path === from ? 0 : 1];
    const ino = (rest[0] as fs.StatOptions).bigint === true ? id : Number(id);
    (rest.at(-1) as (error: null, stats: object) => void)(null, { ino });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    stat.mockRestore();
    syncBuiltinESMExports();
  });
  await expect(createNodeDisk().renameNew?.(from, to)).rejects.toMatchObject({ code: 'DISK_EXISTS' });
  expect(stat).toHaveBeenCalledTimes(2);
  expect(fs.existsSync(from)).toBe(true);
});
