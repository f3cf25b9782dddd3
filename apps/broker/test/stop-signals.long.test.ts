import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Cli, makeDirectory, runCli, startCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

/** A loopback address that no other process's test has, so that a row of ports is free. */
const host = `127.${4 + ((process.pid >>> 8) % 250)}.${process.pid & 0xff}.7`;
const bootstrap = `${host}:9092`;

async function start(directory: string, ...args: readonly string[]): Promise<Cli> {
  const addresses = ['--kafka-listen', bootstrap, '--admin-listen', 'none'];
  const cli = startCli([...args, '--data-dir', join(directory, 'data'), ...addresses, '--log-level', 'info']);
  await cli.line(/^streambus ready/m);
  return cli;
}

function descendantsOf(pid: number): readonly number[] {
  const { stdout } = spawnSync('ps', ['-o', 'pid=', '--ppid', String(pid)], { encoding: 'utf8' });
  const children = stdout.split(/\s+/).filter(Boolean).map(Number);
  return children.flatMap((child) => [child, ...descendantsOf(child)]);
}

const count = (text: string, part: string): number => text.split(part).length - 1;

describe.skipIf(process.platform !== 'linux')('signals (needs Linux and ps)', () => {
  const machine = ['start', '--processes', '2', '--peer-listen', `${host}:9093`];

  it.each([
    ['SIGTERM', machine],
    ['SIGINT', machine],
    ['SIGHUP', machine],
    ['SIGTERM', ['dev', '--brokers', '2']],
  ] as const)('%s to every process of %j stops the brokers cleanly', async (signal, args) => {
    using directory = makeDirectory();
    await using cli = await start(directory.path, ...args);
    const { pid = Number.NaN } = cli.process;
    for (const each of [pid, ...descendantsOf(pid)]) process.kill(each, signal);
    const { code, stderr } = await cli.ended;
    expect([code, count(stderr, 'shutdown complete')]).toEqual([0, 2]);
  });

  it('a broker starts, serves and stops while its backup hangs; only a later signal ends it at once', async () => {
    using directory = makeDirectory();
    const share = join(directory.path, 'share');
    mkdirSync(share);
    const backup = ['--backup-location', `file:${share}`, '--set', 'remote.log.storage.system.enable=true'];
    const serve = async (): Promise<Cli> => {
      const cli = await start(directory.path, 'start', ...backup);
      expect(await runCli(['produce', 'orders', '--bootstrap', bootstrap], { input: 'a\n' })).toMatchObject({
        code: 0,
      });
      return cli;
    };
    {
      await using cli = await start(directory.path, 'start', ...backup);
      await runCli(['topics', 'create', 'orders', '--bootstrap', bootstrap]);
      await expect.poll(() => readdirSync(share, { recursive: true }).join(), waitOptions).toContain('identity');
      cli.process.kill('SIGTERM');
      await cli.ended;
    }
    // Opening a FIFO blocks until it has a writer, like a call to a hard NFS mount whose server is gone.
    execFileSync('mkfifo', [join(directory.path, 'fifo')]);
    renameSync(join(directory.path, 'fifo'), join(share, readdirSync(share)[0] ?? '', 'identity'));
    {
      await using cli = await serve();
      cli.process.kill('SIGTERM');
      const { code, stderr } = await cli.ended;
      expect(stderr).toMatch(/stopping before the backup has confirmed.*shutdown complete/s);
      expect(code).toBe(0);
    }
    await using cli = await serve();
    const isEndedBySignal = (): boolean => !cli.process.kill('SIGTERM');
    await expect.poll(isEndedBySignal, { ...waitOptions, interval: 500 }).toBe(true);
    expect((await cli.ended).code).toBe(130);
  });
});
