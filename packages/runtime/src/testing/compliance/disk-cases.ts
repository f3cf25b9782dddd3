import type { DiskFile, DiskOpenMode } from '../../ports/disk.ts';
import { type Disk, readWholeFile, replaceFile } from '../../ports/disk.ts';
import {
  bytesOf,
  type ComplianceCase,
  refusalOf as errorOf,
  requireEqual,
  requireError,
  requireThat,
} from './compliance-case.ts';

/** A disk with an empty directory for one case alone. */
export interface DiskSubject {
  readonly disk: Disk;
  /** Absolute path of the directory. */
  readonly folder: string;
}

interface DiskBench {
  readonly disk: Disk;
  readonly directory: string;
  open(file: string, mode: DiskOpenMode): Promise<DiskFile>;
  put(file: string, text: string): Promise<void>;
  textOf(file: string): Promise<string>;
  /** Returns the error code that the promise rejects with. */
  refusalOf(promise: Promise<unknown>): Promise<unknown>;
}

/** Makes a case that closes the files it has opened. */
function diskCase(name: string, body: (bench: DiskBench) => Promise<void>): ComplianceCase<DiskSubject> {
  return {
    name,
    async run({ disk, folder: directory }) {
      const files: DiskFile[] = [];
      const open = async (file: string, mode: DiskOpenMode): Promise<DiskFile> => {
        const opened = await disk.open(`${directory}/${file}`, mode);
        files.push(opened);
        return opened;
      };
      const put = async (file: string, text: string): Promise<void> => {
        const opened = await open(file, 'write');
        await opened.truncate(0);
        await opened.write([bytesOf(text)], 0);
        await opened.close();
      };
      const textOf = async (file: string): Promise<string> =>
        Buffer.from(await readWholeFile(disk, `${directory}/${file}`)).toString();
      const refusalOf = async (promise: Promise<unknown>): Promise<unknown> => (await errorOf(promise)).code;
      try {
        await body({ disk, directory, open, put, textOf, refusalOf });
      } finally {
        for (const file of files) await file.close();
      }
    },
  };
}

/** The compliance suite for `Disk`. Each case needs an empty directory. */
export const diskCompliance: readonly ComplianceCase<DiskSubject>[] = [
  diskCase('Open: read: a missing file is DISK_NOT_FOUND', async ({ open, refusalOf }) => {
    requireEqual(await refusalOf(open('absent', 'read')), 'DISK_NOT_FOUND');
  }),

  diskCase('Open: write: makes an empty file, keeps one that is there', async ({ open }) => {
    const file = await open('a', 'write');
    requireEqual(await file.size(), 0);
    await file.write([bytesOf('kept')], 0);
    requireEqual(await (await open('a', 'write')).size(), 4);
  }),

  diskCase('Open: durable: makes an empty file, keeps one that is there', async ({ open }) => {
    const file = await open('a', 'durable');
    requireEqual(await file.size(), 0);
    await file.write([bytesOf('kept')], 0);
    requireEqual(await (await open('a', 'durable')).size(), 4);
  }),

  diskCase('Open: create and secret: a file that is there is DISK_EXISTS', async ({ open, refusalOf }) => {
    for (const mode of ['create', 'secret'] as const) {
      await open(mode, mode);
      requireEqual(await refusalOf(open(mode, mode)), 'DISK_EXISTS');
    }
  }),

  diskCase(
    'Open: a missing folder is DISK_NOT_FOUND in every mode, a file in place of a folder too',
    async ({ open, put, refusalOf }) => {
      await put('file', 'x');
      for (const mode of ['read', 'write', 'create', 'secret', 'durable'] as const) {
        requireEqual(await refusalOf(open('absent/a', mode)), 'DISK_NOT_FOUND');
        requireEqual(await refusalOf(open('file/a', mode)), 'DISK_NOT_FOUND');
      }
    },
  ),

  diskCase('Open: write: a folder cannot be opened', async ({ disk, directory, open, refusalOf }) => {
    await disk.makeDirectory(`${directory}/sub`);
    requireEqual(await refusalOf(open('sub', 'write')), 'DISK_IO');
  }),

  diskCase('Open: the file tells the path it was opened by', async ({ directory, open }) => {
    requireEqual((await open('a', 'create')).path, `${directory}/a`);
  }),

  diskCase('Read and write: chunks land one after the other from the position on', async ({ open, textOf }) => {
    const file = await open('a', 'create');
    await file.write([bytesOf('he'), new Uint8Array(0), bytesOf('llo'), bytesOf(' world')], 0);
    await file.write([bytesOf('J')], 0);
    requireEqual(await textOf('a'), 'Jello world');
    const middle = new Uint8Array(3);
    requireEqual(await file.read(middle, 2), 3);
    requireEqual(Buffer.from(middle).toString(), 'llo');
  }),

  diskCase('Read and write: more chunks than one system call takes', async ({ disk, directory, open }) => {
    const file = await open('a', 'create');
    const chunks = Array.from({ length: 2500 }, (_, index) => Uint8Array.of(index & 0xff, index >> 8));
    await file.write(chunks, 0);
    requireEqual(await readWholeFile(disk, `${directory}/a`), Buffer.concat(chunks));
  }),

  diskCase('Read and write: no chunks, and an empty one, change nothing', async ({ open }) => {
    const file = await open('a', 'create');
    await file.write([], 10);
    await file.write([new Uint8Array(0)], 10);
    requireEqual(await file.size(), 0);
  }),

  diskCase('Read and write: a read past the end is short, wholly past it is 0', async ({ open, put }) => {
    await put('a', 'abc');
    const file = await open('a', 'read');
    requireEqual(await file.read(new Uint8Array(10), 1), 2);
    requireEqual(await file.read(new Uint8Array(10), 3), 0);
    requireEqual(await file.read(new Uint8Array(10), 1000), 0);
    requireEqual(await file.read(new Uint8Array(0), 0), 0);
  }),

  diskCase('Read and write: a gap reads as zeros', async ({ disk, directory, open }) => {
    const file = await open('a', 'create');
    await file.write([bytesOf('x')], 3);
    requireEqual(await readWholeFile(disk, `${directory}/a`), Uint8Array.of(0, 0, 0, 120));
  }),

  diskCase('Read and write: a file opened for reading refuses writes', async ({ open, put, textOf, refusalOf }) => {
    await put('a', 'abc');
    const file = await open('a', 'read');
    await refusalOf(file.write([bytesOf('x')], 0));
    await refusalOf(file.truncate(0));
    requireEqual(await textOf('a'), 'abc');
  }),

  diskCase('Read and write: two handles see the same bytes', async ({ open }) => {
    const writer = await open('a', 'create');
    const reader = await open('a', 'read');
    await writer.write([bytesOf('new')], 0);
    requireEqual(await reader.size(), 3);
  }),

  diskCase(
    'Read and write: durable: writes land, reads see them, and sync and truncate are as elsewhere',
    async ({ open, textOf }) => {
      const file = await open('a', 'durable');
      await file.write([bytesOf('du'), bytesOf('rable')], 0);
      const middle = new Uint8Array(3);
      requireEqual(await file.read(middle, 2), 3);
      requireEqual(Buffer.from(middle).toString(), 'rab');
      await file.truncate(2);
      await file.sync();
      requireEqual(await textOf('a'), 'du');
    },
  ),

  diskCase('Read and write: sync resolves, after writes and without any', async ({ disk, directory, open, textOf }) => {
    const file = await open('a', 'create');
    await file.sync();
    await file.write([bytesOf('x')], 0);
    await file.sync();
    await disk.syncDirectory(directory);
    requireEqual(await textOf('a'), 'x');
  }),

  diskCase('Truncate: cuts; what was cut off does not come back', async ({ disk, directory, open }) => {
    const file = await open('a', 'create');
    await file.write([bytesOf('secret')], 0);
    await file.truncate(1);
    await file.truncate(3);
    requireEqual(await readWholeFile(disk, `${directory}/a`), Uint8Array.of(115, 0, 0));
  }),

  diskCase('Close: harmless twice; every use afterwards is DISK_CLOSED', async ({ open, refusalOf }) => {
    const file = await open('a', 'create');
    await file.close();
    await file.close();
    requireEqual(await refusalOf(file.read(new Uint8Array(1), 0)), 'DISK_CLOSED');
    requireEqual(await refusalOf(file.write([bytesOf('x')], 0)), 'DISK_CLOSED');
    requireEqual(await refusalOf(file.sync()), 'DISK_CLOSED');
    requireEqual(await refusalOf(file.truncate(0)), 'DISK_CLOSED');
    requireEqual(await refusalOf(file.size()), 'DISK_CLOSED');
  }),

  diskCase('Folders: list: names with their kinds, sorted by code unit', async ({ disk, directory, put }) => {
    await put('b', '');
    await put('C', '');
    await put('ä', '');
    await disk.makeDirectory(`${directory}/a`);
    requireEqual(await disk.list(directory), [
      { name: 'C', kind: 'file' },
      { name: 'a', kind: 'directory' },
      { name: 'b', kind: 'file' },
      { name: 'ä', kind: 'file' },
    ]);
  }),

  diskCase('Folders: list: a missing folder is DISK_NOT_FOUND', async ({ disk, directory, refusalOf }) => {
    requireEqual(await refusalOf(disk.list(`${directory}/absent`)), 'DISK_NOT_FOUND');
  }),

  diskCase('Folders: stat: length and kind, undefined when nothing is there', async ({ disk, directory, put }) => {
    await put('a', 'four');
    requireEqual(await disk.stat(`${directory}/a`), { kind: 'file', sizeBytes: 4 });
    requireEqual((await disk.stat(directory))?.kind, 'directory');
    requireEqual(await disk.stat(`${directory}/absent`), undefined);
    requireEqual(await disk.stat(`${directory}/a/below`), undefined);
  }),

  diskCase(
    'Folders: makeDirectory: with parents, harmless when there, DISK_EXISTS over a file',
    async ({ disk, directory, put, refusalOf }) => {
      await disk.makeDirectory(`${directory}/x/y/z`);
      await disk.makeDirectory(`${directory}/x/y/z`);
      requireEqual((await disk.stat(`${directory}/x/y/z`))?.kind, 'directory');
      await put('file', '');
      requireEqual(await refusalOf(disk.makeDirectory(`${directory}/file`)), 'DISK_EXISTS');
    },
  ),

  diskCase('Folders: syncDirectory: a missing folder is DISK_NOT_FOUND', async ({ disk, directory, refusalOf }) => {
    requireEqual(await refusalOf(disk.syncDirectory(`${directory}/absent`)), 'DISK_NOT_FOUND');
  }),

  diskCase(
    'Rename: moves a file over another; open handles stay on their files',
    async ({ disk, directory, open, put, textOf }) => {
      await put('new', 'new');
      await put('old', 'old');
      const replaced = await open('old', 'read');
      await disk.rename(`${directory}/new`, `${directory}/old`);
      requireEqual(await textOf('old'), 'new');
      requireEqual(await disk.stat(`${directory}/new`), undefined);
      const content = new Uint8Array(3);
      await replaced.read(content, 0);
      requireEqual(Buffer.from(content).toString(), 'old');
    },
  ),

  diskCase('Rename: moves a folder with all in it', async ({ disk, directory, put, textOf }) => {
    await disk.makeDirectory(`${directory}/from`);
    await disk.makeDirectory(`${directory}/to`);
    await put('from/a', 'inside');
    await disk.rename(`${directory}/from`, `${directory}/to/moved`);
    requireEqual(await textOf('to/moved/a'), 'inside');
    requireEqual(await disk.list(directory), [{ name: 'to', kind: 'directory' }]);
  }),

  diskCase(
    'Rename: a missing source is DISK_NOT_FOUND; a full folder is not replaced',
    async ({ disk, directory, refusalOf }) => {
      requireEqual(await refusalOf(disk.rename(`${directory}/absent`, `${directory}/b`)), 'DISK_NOT_FOUND');
      await disk.makeDirectory(`${directory}/empty`);
      await disk.makeDirectory(`${directory}/full/inside`);
      requireEqual(await refusalOf(disk.rename(`${directory}/empty`, `${directory}/full`)), 'DISK_IO');
    },
  ),

  diskCase('Rename: onto itself changes nothing', async ({ disk, directory, put, textOf }) => {
    await put('a', 'same');
    await disk.rename(`${directory}/a`, `${directory}/a`);
    requireEqual(await textOf('a'), 'same');
  }),

  diskCase('RenameNew: moves a file, and never replaces one', async ({ disk, directory, put, refusalOf, textOf }) => {
    if (disk.renameNew === undefined) return;
    await put('a', 'first');
    await put('b', 'second');
    await disk.renameNew(`${directory}/a`, `${directory}/new`);
    requireEqual(await refusalOf(disk.renameNew(`${directory}/b`, `${directory}/new`)), 'DISK_EXISTS');
    requireEqual(await textOf('new'), 'first');
    requireEqual(await disk.list(directory), [
      { name: 'b', kind: 'file' },
      { name: 'new', kind: 'file' },
    ]);
    requireEqual(await refusalOf(disk.renameNew(`${directory}/a`, `${directory}/c`)), 'DISK_NOT_FOUND');
  }),

  diskCase('Remove: a file, a folder with all in it, and nothing', async ({ disk, directory, put }) => {
    await put('a', '');
    await disk.makeDirectory(`${directory}/x/y`);
    await put('x/y/b', '');
    await disk.remove(`${directory}/a`);
    await disk.remove(`${directory}/x`);
    await disk.remove(`${directory}/absent`);
    requireEqual(await disk.list(directory), []);
  }),

  diskCase('RemoveEmptyDirectory: never removes an entry', async ({ disk, directory, put, refusalOf }) => {
    if (disk.removeEmptyDirectory === undefined) return;
    await disk.makeDirectory(`${directory}/x/y`);
    await put('x/a', '');
    await refusalOf(disk.removeEmptyDirectory(`${directory}/x`));
    await disk.removeEmptyDirectory(`${directory}/x/y`);
    requireEqual(await disk.list(`${directory}/x`), [{ name: 'a', kind: 'file' }]);
  }),

  diskCase('Remove: an open file can be read to its close', async ({ disk, directory, open, put, refusalOf }) => {
    await put('a', 'still here');
    const file = await open('a', 'read');
    await disk.remove(`${directory}/a`);
    requireEqual(await file.size(), 10);
    requireEqual(await refusalOf(open('a', 'read')), 'DISK_NOT_FOUND');
  }),

  diskCase(
    'ReplaceFile: old or new content, never a mixture; leftovers of a crash do not disturb',
    async ({ disk, directory, put, textOf }) => {
      await put('state.tmp', 'left by a crash, and longer than the new content');
      await replaceFile(disk, `${directory}/state`, bytesOf('one'));
      await replaceFile(disk, `${directory}/state`, bytesOf('two'));
      requireEqual(await textOf('state'), 'two');
      requireEqual(await disk.list(directory), [{ name: 'state', kind: 'file' }]);
    },
  ),

  diskCase(
    'Lock: one holder at a time; release lets the next one in and is harmless twice',
    async ({ disk, directory, refusalOf }) => {
      const first = await disk.lock(`${directory}/lock`);
      requireEqual(await refusalOf(disk.lock(`${directory}/lock`)), 'DISK_LOCKED');
      await first.release();
      const second = await disk.lock(`${directory}/lock`);
      await first.release();
      requireEqual(await refusalOf(disk.lock(`${directory}/lock`)), 'DISK_LOCKED');
      await second.release();
    },
  ),

  diskCase('Lock: a lock file that a dead process left is taken over', async ({ disk, directory, put }) => {
    await put('lock', '');
    const lock = await disk.lock(`${directory}/lock`);
    await lock.release();
  }),

  diskCase('Lock: of many at once exactly one gets it', async ({ disk, directory }) => {
    const tries = await Promise.allSettled(Array.from({ length: 8 }, () => disk.lock(`${directory}/lock`)));
    const locks = tries.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
    requireEqual(locks.length, 1);
    await locks[0]?.release();
  }),

  diskCase('Lock: in a missing folder is DISK_NOT_FOUND', async ({ disk, directory, refusalOf }) => {
    requireEqual(await refusalOf(disk.lock(`${directory}/absent/lock`)), 'DISK_NOT_FOUND');
  }),

  diskCase('freeBytes: a whole number; a missing path is DISK_NOT_FOUND', async ({ disk, directory, refusalOf }) => {
    const free = await disk.freeBytes(directory);
    requireEqual(Number.isSafeInteger(free) && free > 0, true);
    requireEqual(await refusalOf(disk.freeBytes(`${directory}/absent`)), 'DISK_NOT_FOUND');
  }),

  diskCase('blockBytes: a power of two, or none; it never rejects', async ({ disk, directory }) => {
    for (const path of [directory, `${directory}/absent`]) {
      const blockBytes = (await disk.blockBytes?.(path)) ?? 1;
      requireEqual(Number.isInteger(Math.log2(blockBytes)), true);
    }
  }),

  diskCase('bootId: a name that stays, or none', async ({ disk }) => {
    const first = await disk.bootId();
    if (first !== undefined) requireThat(/\S/.test(first), 'the id of the boot has a character');
    requireEqual(await disk.bootId(), first);
  }),

  diskCase('Errors: name the operation and the path', async ({ disk, directory }) => {
    await requireError(() => disk.open(`${directory}/absent`, 'read'), /open.*\/absent/);
    await requireError(() => disk.rename(`${directory}/absent`, `${directory}/b`), /rename.*\/absent|\/absent.*rename/);
  }),
];
