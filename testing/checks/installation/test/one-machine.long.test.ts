/** Follows docs/guides/one-machine.md from one broker to three. Processes in network namespaces stand in for the services. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryDirectory, ownBinary } from '@streambus-testing/harness';
import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { expect, it, onTestFailed } from 'vitest';
import { root, runIn } from '../src/index.ts';

const page = readFileSync(join(root, 'docs/guides/one-machine.md'), 'utf8');
const [, ...blocks] = Array.from(page.matchAll(/^ *```sh\n([^`]*)\n *```/gm), ([, block = '']) =>
  block.split('\n').map((line) => line.trim()),
);

interface DescribedTopic {
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: readonly { readonly replicas: readonly number[] }[];
}

const polling = { timeout: 120_000, interval: 1000 };

it.skipIf(noNamespaces !== undefined)(
  'one machine grows to three, and then survives the loss of the first, and of all (needs root and ip)',
  { timeout: 900_000 },
  async () => {
    await using stack = new AsyncDisposableStack();
    const { path: directory } = stack.use(await makeTemporaryDirectory());
    const network = stack.use(new Namespaces(3));
    const addressOf = (id: number): string => network.peers[id - 1]?.address.host ?? '';
    for (const name of ['bin', 'backup']) mkdirSync(join(directory, name));
    symlinkSync(ownBinary, join(directory, 'bin/streambus'));
    const connection = blocks.flat().find((line) => line.startsWith('export '));
    const run = (script: string): Promise<string> =>
      runIn({ directory }, 'ip', 'netns', 'exec', network.nameOf(1), 'sh', '-ec', `PATH=$PWD/bin:$PATH; ${script}`);
    const admin = (script: string): Promise<string> => run(`${connection}; ${script}`);

    const brokers = new Map<number, ChildProcess>();
    let log = '';
    onTestFailed(() => console.error(log.slice(-6000)));
    const start = (id: number, ...options: readonly string[]): void => {
      const files = `streambus-certs/broker-${id}`;
      const paths = ['--data-dir', `data-${id}`, '--set', `admin.password.file=${directory}/${files}/admin.password`];
      const command = [process.execPath, ownBinary, 'start', '--config', files, ...paths, ...options];
      const child = spawn('ip', ['netns', 'exec', network.nameOf(id), ...command], { cwd: directory });
      child.stderr.on('data', (text) => {
        log += `${id}: ${text}`;
      });
      brokers.set(id, child);
    };
    const stop = async (id: number, signal: NodeJS.Signals): Promise<void> => {
      const child = brokers.get(id);
      if (child?.kill(signal)) await once(child, 'exit');
    };
    stack.defer(async () => {
      for (const id of brokers.keys()) await stop(id, 'SIGKILL');
    });
    const follow = async (lines: readonly string[] = []): Promise<void> => {
      for (const line of lines) {
        const [command = '', restart] = line.split(' && sudo ');
        if (!command.startsWith('sudo ')) {
          await admin(command.replaceAll(/10\.0\.0\.(\d)/g, (_, id) => addressOf(Number(id))));
          // The command refuses a directory below /tmp, which a service could not see.
          if (line.includes('cluster init'))
            await run(`sed -i "s|/mnt/backup|$PWD/backup|" streambus-certs/*/broker.json`);
        } else if (!command.includes('--replace')) {
          for (const id of command.endsWith('broker-1') ? [1] : [2, 3]) start(id);
        }
        if (restart === undefined) continue;
        await stop(1, 'SIGTERM');
        start(1);
      }
    };
    const [init, wait, use, grow, install, copy, restart, copyAgain, ...others] = blocks;
    expect(others).toEqual([]);

    for (const block of [init, wait, use]) await follow(block);
    await admin(`seq 100 | streambus produce orders
      streambus consume orders --group kitchen --from-beginning --exit-on-end
      echo '"string"' > note.avsc; streambus schemas register notes-value note.avsc`);

    // The running broker keeps more than its directory says. Neither the command nor a new broker may ignore that.
    await stop(1, 'SIGTERM');
    start(1, '--set', 'log.retention.ms=-1');
    await follow(wait);
    await expect(follow(grow)).rejects.toThrow(/theirs:\n.* log\.retention\.ms is -1 on the broker.*\n.* write the/);
    await follow(grow?.map((line) => `${line} --no-check`));
    start(2);
    await expect.poll(() => brokers.get(2)?.exitCode, polling).toBe(1);
    await expect.poll(() => log, polling).toContain('log.retention.ms=604800000 instead of -1');
    await run(`sed -i '2i "log.retention.ms": -1,' streambus-certs/broker-1/broker.json`);

    for (const block of [grow, install, copy]) await follow(block);
    await admin('seq 101 200 | streambus produce orders');
    await follow(restart);
    await follow(copyAgain?.slice(0, 1));
    await admin('streambus topics create later');
    await follow(copyAgain?.slice(1));

    const json = async (command: string) => JSON.parse(await admin(`streambus ${command} --json`));
    const topics: readonly DescribedTopic[] = await json('topics describe orders later __consumer_offsets _schemas');
    expect(topics.map(({ partitions }) => [...new Set(partitions.map((each) => each.replicas.length))])).toEqual(
      Array(4).fill([3]),
    );
    for (const { configs } of topics.slice(2)) expect(configs['min.insync.replicas']).toBe('2');
    const status: { readonly brokers: readonly { readonly metadata: string }[] } = await json('cluster status');
    expect(status.brokers.map(({ metadata }) => metadata).sort()).toEqual(['leader', 'voter', 'voter']);
    for (const id of [1, 2, 3]) {
      const settings = `--config streambus-certs/broker-${id}/broker.json --bootstrap ${addressOf(id)}:9092`;
      expect(await admin(`streambus config ${settings}`)).toMatch(/^min\.insync\.replicas\W+2\b/m);
    }
    for (const id of [1, 2, 3]) await admin(`streambus cluster can-stop ${id}`);

    await stop(1, 'SIGKILL');
    rmSync(join(directory, 'data-1'), { recursive: true });
    await admin('seq 201 300 | streambus produce orders');
    const consume = (flags: string) => admin(`streambus consume orders ${flags} --exit-on-end 2>/dev/null | sort -n`);
    expect(await consume('--from-beginning')).toBe(await run('echo hello; seq 300'));
    expect(await consume('--group kitchen')).toBe(await run('seq 101 300'));

    await expect.poll(() => admin('streambus cluster replace 1').catch(() => undefined), polling).toBeDefined();
    start(1);
    expect(await admin('streambus cluster wait --require-backup')).toContain('ready, with brokers 1, 2, 3; its backup');

    // All disks are lost. The restored broker starts although the one that it would join is gone.
    const writtenMs = Date.now();
    const savedUntil = async () =>
      Date.parse(/complete until (\S+)/.exec(await admin('streambus backup status'))?.[1] ?? '');
    await expect.poll(savedUntil, polling).toBeGreaterThan(writtenMs);
    for (const id of [1, 2, 3]) await stop(id, 'SIGKILL');
    await run('rm -r data-?; streambus restore --from "file:$PWD/backup" --data-dir data-1 --node-id 1');
    for (const id of [1, 2, 3]) start(id);
    await admin('streambus cluster wait --timeout 2m');
    expect(await consume('--from-beginning')).toBe(await run('echo hello; seq 300'));
  },
);
