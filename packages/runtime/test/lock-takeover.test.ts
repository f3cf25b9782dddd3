import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { link, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createNodeDisk } from '@streambus/runtime/node';
import { beforeEach, describe, expect, it } from 'vitest';
import { makeTestDirectory } from './temporary-directory.ts';

const newPidNamespace = ['unshare', '--pid', '--fork', '--mount-proc', '--kill-child'];
const hasNamespaces = spawnSync('unshare', [...newPidNamespace.slice(1), 'true']).status === 0;

/** What a file system without hard links returns, such as exFAT. */
const withoutLinks = `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  fs.promises.link = async () => { throw Object.assign(new Error('EPERM: no links'), { code: 'EPERM' }); };
  syncBuiltinESMExports();`;

describe('the lock of createNodeDisk between processes', () => {
  let directory: string;
  let path: string;

  beforeEach(() => {
    directory = makeTestDirectory();
    path = join(directory, 'lock');
  });

  /** Tries to take the lock in another process; its output begins with `locked`, or is the refusal. */
  function lockElsewhere({ prefix = [] as readonly string[], prelude = '' } = {}): ChildProcess {
    const adapter = fileURLToPath(new URL('../src/node/index.ts', import.meta.url));
    const script = `
      ${prelude}
      const { createNodeDisk } = await import(${JSON.stringify(adapter)});
      try {
        await createNodeDisk().lock(process.argv[1]);
        console.log('locked');
        setInterval(() => {}, 1000);
      } catch (error) {
        console.log(error.message);
      }`;
    const command = [...prefix, process.execPath, '--input-type=module-typescript', '-e', script, path];
    return spawn(command[0] as string, command.slice(1), { stdio: ['ignore', 'pipe', 'pipe'] });
  }

  async function outputOf({ stdout }: ChildProcess): Promise<string> {
    const [data] = (await once(stdout as NonNullable<typeof stdout>, 'data')) as [Buffer];
    return data.toString().trim();
  }

  async function kill(child: ChildProcess): Promise<void> {
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }

  it('a living holder keeps it, and is named; after kill -9 it is taken over', async () => {
    const disk = createNodeDisk();
    const child = lockElsewhere();
    let warnings = '';
    child.stderr?.on('data', (data: Buffer) => {
      warnings += data.toString();
    });
    expect(await outputOf(child)).toBe('locked');
    await expect(disk.lock(path)).rejects.toMatchObject({
      code: 'DISK_LOCKED',
      message: expect.stringMatching(new RegExp(`${directory} .* process ${child.pid} on host`)),
    });
    await kill(child);
    expect(warnings).toBe('');
    const lock = await disk.lock(path);
    expect(await readFile(path, 'utf8')).toContain(String(process.pid));
    await lock.release();
  });

  it.skipIf(!hasNamespaces)('holds between containers on one volume (needs unshare and PID namespaces)', async () => {
    const first = lockElsewhere({ prefix: newPidNamespace });
    expect(await outputOf(first)).toBe('locked');
    const second = lockElsewhere({ prefix: newPidNamespace });
    expect(await outputOf(second)).toContain(`the directory ${directory} is in use by process 1 on host`);
    await expect(createNodeDisk().lock(path)).rejects.toMatchObject({ code: 'DISK_LOCKED' });
    await kill(first);
    // The process in the namespace is killed with the one that made it, a moment later.
    const disk = createNodeDisk();
    await expect.poll(() => disk.lock(path).then((lock) => lock.release(), String)).toBeUndefined();
  });

  it('holds where there are no hard links', async () => {
    const first = lockElsewhere({ prelude: withoutLinks });
    expect(await outputOf(first)).toBe('locked');
    const second = lockElsewhere({ prelude: withoutLinks });
    expect(await outputOf(second)).toContain(`process ${first.pid} on host`);
    await kill(first);
    const third = lockElsewhere({ prelude: withoutLinks });
    expect(await outputOf(third)).toBe('locked');
    await kill(third);
  });

  it('notices a process of an earlier version, which has only written its id and start time', async () => {
    const child = spawn('sleep', ['100']);
    const stat = await readFile(`/proc/${child.pid}/stat`, 'utf8').catch(() => undefined);
    const started = stat?.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? 'unknown';
    await writeFile(path, `${child.pid} ${started}\n`);
    await expect(createNodeDisk().lock(path)).rejects.toMatchObject({
      code: 'DISK_LOCKED',
      message: expect.stringContaining(`process ${child.pid};`),
    });
    await kill(child);
    await (await createNodeDisk().lock(path)).release();
  });

  it('is noticed by an earlier version: the lock file is there, and begins with the id and start time', async () => {
    const lock = await createNodeDisk().lock(path);
    await expect(link(path, path)).rejects.toMatchObject({ code: 'EEXIST' });
    expect(await readFile(path, 'utf8')).toMatch(new RegExp(`^${process.pid} (\\d+|unknown) `));
    await lock.release();
    expect(await readdir(directory)).toEqual(['lock.db']);
  });

  it('a process id that is in use again does not count as the holder', async () => {
    const child = spawn('sleep', ['100']);
    await writeFile(path, `${child.pid} unknown some-host\n`);
    await (await createNodeDisk().lock(path)).release();
    await kill(child);
  });
});
