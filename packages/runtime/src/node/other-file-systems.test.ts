import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { constants } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorName } from 'node:util';
import { describe, expect, it, type MockInstance, onTestFinished, vi } from 'vitest';
import { makeTestDirectory } from '../../test/temporary-directory.ts';
import { createNodeDisk } from './node-disk.ts';

function install(spy: MockInstance): void {
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

function respondTo(call: 'statfs' | 'stat' | 'mkdir', error: Error | null, result?: (path: string) => object): void {
  install(
    vi.spyOn(fs, call).mockImplementation((...args: unknown[]) => {
      (args.at(-1) as (error: Error | null, result?: object) => void)(error, result?.(String(args[0])));
    }),
  );
}

it.each([{ bsize: 1_048_576, frsize: 4096 }, { bsize: 4096 }])('counts blocks of 4 KiB for %o', async (sizes) => {
  respondTo('statfs', null, () => ({ ...sizes, blocks: 10, bavail: 1 }));
  const disk = createNodeDisk();
  expect([await disk.freeBytes('.'), await disk.totalBytes?.('.')]).toEqual([4096, 40_960]);
});

it('accepts an existing directory for which mkdir reports EPERM, like the root of a drive', async () => {
  respondTo('mkdir', Object.assign(new Error('not permitted'), { code: 'EPERM' }));
  const disk = createNodeDisk();
  await disk.makeDirectory(import.meta.dirname);
  await expect(disk.makeDirectory(join(import.meta.dirname, 'missing'))).rejects.toMatchObject({ code: 'DISK_DENIED' });
});

it('takes an exceeded quota for a full disk, under each name that Node and the write thread give it', async () => {
  const errno = -constants.errno.EDQUOT;
  const error = Object.assign(new Error('unknown error'), { code: '', errno });
  respondTo('mkdir', error);
  for (const code of ['UNKNOWN', getSystemErrorName(errno), 'EDQUOT']) {
    error.code = code;
    await expect(createNodeDisk().makeDirectory('new')).rejects.toMatchObject({ code: 'DISK_FULL', retriable: true });
  }
  Object.assign(error, { code: 'UNKNOWN', errno: -constants.errno.ESTALE });
  await expect(createNodeDisk().makeDirectory('new')).rejects.toMatchObject({ code: 'DISK_IO' });
});

describe('a lock', () => {
  it('creates no journal, which a full XFS would refuse', async () => {
    const directory = makeTestDirectory();
    const lock = await createNodeDisk().lock(`${directory}/lock`);
    const names = fs.readdirSync(directory).sort();
    await lock.release();
    expect(names).toEqual(['lock', 'lock.db']);
  });

  it('blames permissions only if the disk has space for its file', async () => {
    const path = `${makeTestDirectory()}/lock`;
    fs.mkdirSync(`${path}.db`);
    await expect(createNodeDisk().lock(path)).rejects.toMatchObject({ code: 'DISK_DENIED' });
    install(vi.spyOn(fs.promises, 'writeFile').mockRejectedValue(Object.assign(new Error('full'), { code: 'ENOSPC' })));
    await expect(createNodeDisk().lock(path)).rejects.toMatchObject({ code: 'DISK_FULL' });
  });
});

describe('blocks behind the end of a file', () => {
  const mebibyte = 1024 ** 2;

  /** A disk with 1 MiB unallocated, and a file that has 3 MiB behind its end. */
  function setUp() {
    const directory = makeTestDirectory();
    fs.mkdirSync(`${directory}/topic`);
    const path = `${directory}/topic/segment`;
    const space = { type: 0x58465342, bsize: mebibyte, bavail: 1 };
    const stats = { dev: 1, ino: 2, size: mebibyte, blocks: (4 * mebibyte) / 512 };
    const stat = vi.fn(() => ({ ...stats }));
    respondTo('statfs', null, () => ({ ...space }));
    respondTo('stat', null, (asked) => (asked === path ? stat() : { dev: 1, ino: 1, size: 0, blocks: 0 }));
    const disk = createNodeDisk();
    const write = async (): Promise<void> => {
      const file = await disk.open(path, 'write');
      onTestFinished(() => file.close());
      await file.write([new Uint8Array(1)], mebibyte - 1);
    };
    const free = async (): Promise<number> => (await disk.freeBytes(directory)) / mebibyte;
    return { directory, path, space, stats, stat, disk, write, free };
  }

  it('are free on XFS until appends use them, and then the file is forgotten', async () => {
    const { stats, stat, write, free } = setUp();
    await write();
    expect([await free(), await free(), await free()]).toEqual([4, 4, 4]);
    stats.size = 4 * mebibyte - 4096;
    expect(await free()).toBe(1);
    stat.mockClear();
    await free();
    expect(stat).not.toHaveBeenCalled();
  });

  it('are not free on another disk, or on another file system', async () => {
    const { space, stats, write, free } = setUp();
    await write();
    stats.dev = 2;
    expect(await free()).toBe(1);
    [stats.dev, space.type] = [1, 0xef53];
    expect(await free()).toBe(1);
  });

  it.each(['before', 'after'])('count once if XFS takes them back just %s the file is measured', async (when) => {
    const { space, stats, stat, write, free } = setUp();
    await write();
    stat.mockImplementationOnce(() => {
      const earlier = { ...stats };
      [stats.blocks, space.bavail] = [mebibyte / 512, 4];
      return when === 'after' ? earlier : stats;
    });
    expect(await free()).toBe(4);
  });

  it('are found for the files of another process', async () => {
    const { directory, path, disk, free } = setUp();
    fs.writeFileSync(path, '');
    expect(await free()).toBe(1);
    await disk.trackPreallocation?.(directory);
    expect(await free()).toBe(4);
  });
});
