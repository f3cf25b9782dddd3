import fs, { constants, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { makeTestDirectory } from '../../test/temporary-directory.ts';
import { openToVerify, replaceFile } from '../ports/disk.ts';
import { createNodeDisk } from './node-disk.ts';

/** The flags with which this process has a file open, as Linux tells them. */
function openFlagsOf(path: string): number[] {
  return readdirSync('/proc/self/fd').flatMap((descriptor) => {
    try {
      if (readlinkSync(`/proc/self/fd/${descriptor}`) !== path) return [];
      const [, flags = ''] = /^flags:\s+(\d+)$/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'utf8')) ?? [];
      return [Number.parseInt(flags, 8)];
    } catch {
      // The descriptor by which the directory was read.
      return [];
    }
  });
}

describe('a file opened as durable', () => {
  it.skipIf(process.platform !== 'linux')(
    'has the system sync each write (needs Linux; elsewhere a sync follows it)',
    async () => {
      const directory = makeTestDirectory();
      const path = join(directory, 'file');
      const disk = createNodeDisk();
      for (const mode of ['write', 'durable'] as const) {
        const file = await disk.open(path, mode);
        await file.write([Uint8Array.of(1)], 0);
        expect(openFlagsOf(path).map((flags) => (flags & constants.O_DSYNC) !== 0)).toEqual([mode === 'durable']);
        await file.close();
      }
    },
  );
});

it.skipIf(process.platform !== 'linux')(
  'opens files so that reading a cached part writes no access time (needs Linux)',
  async () => {
    const directory = makeTestDirectory();
    const path = join(directory, 'file');
    for (const mode of ['write', 'read'] as const) {
      const file = await createNodeDisk().open(path, mode);
      expect(openFlagsOf(path).map((flags) => (flags & constants.O_NOATIME) !== 0)).toEqual([true]);
      await file.close();
    }
  },
);

it('writes in the event loop only where the caller may be blocked, as a disk can hang', async () => {
  const directory = makeTestDirectory();
  const { writevSync } = fs;
  const blocking: number[] = [];
  fs.writevSync = (descriptor, chunks, position) => {
    blocking.push(position ?? -1);
    return writevSync(descriptor, chunks, position);
  };
  syncBuiltinESMExports();
  try {
    const file = await createNodeDisk().open(join(directory, 'file'), 'write');
    await file.write([Uint8Array.of(1)], 0);
    await file.write([Uint8Array.of(2)], 1, true);
    await file.write([Uint8Array.of(3)], 2, false);
    await file.close();
    expect([...readFileSync(join(directory, 'file'))]).toEqual([1, 2, 3]);
    expect(blocking).toEqual([1]);
  } finally {
    fs.writevSync = writevSync;
    syncBuiltinESMExports();
  }
});

describe('a file opened past the cache of the system', () => {
  it.each([0, 1, 4096, 1024 * 1024, 3 * 1024 * 1024 + 5])(
    'reads %d bytes as they are, from any place',
    async (size) => {
      const directory = makeTestDirectory();
      const path = join(directory, 'file');
      const content = Uint8Array.from({ length: size }, (_, at) => at % 251);
      await replaceFile(createNodeDisk(), path, content);
      const file = await openToVerify(createNodeDisk(), path);
      for (const [position, length] of [
        [0, size + 1],
        [0, 1000],
        [4095, 5000],
        [size - 1, 10],
        [size + 5000, 1],
      ] as const) {
        if (position < 0) continue;
        const target = new Uint8Array(length);
        const expected = content.subarray(position, position + length);
        expect(await file.read(target, position)).toBe(expected.length);
        expect(Buffer.compare(target.subarray(0, expected.length), expected)).toBe(0);
      }
      await file.close();
    },
  );
});

describe('a directory', () => {
  it.skipIf(process.platform !== 'linux')(
    'is refused where the file system takes no new name (needs Linux)',
    async () => {
      const disk = createNodeDisk();
      for (const path of ['/proc/streambus', '/proc/streambus/data'])
        await expect(disk.makeDirectory(path)).rejects.toMatchObject({ code: 'DISK_NOT_FOUND' });
    },
  );
});
