import { spawnSync } from 'node:child_process';
import { closeSync, constants, mkdirSync, openSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { connectClient, createTopic, fetchFrom, makeDirectory } from '@streambus-testing/broker';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';

it.skipIf(process.platform === 'win32')(
  'a backup directory that hangs does not count as a hung disk (needs mkfifo)',
  async () => {
    using directory = makeDirectory();
    const share = join(directory.path, 'share');
    mkdirSync(share);
    const lines: string[] = [];
    const config = { backupLocation: `file:${share}`, backupMaxDelayMs: 1000, diskTimeoutMs: 500 };
    // Only a broker with peer connections watches its disk.
    await using cluster = await startCluster({ brokers: 1, config, onLine: (_, line) => lines.push(line) });
    await using client = await connectClient(cluster.bootstrap);
    await createTopic(client, 'orders', 1);
    await expect.poll(() => readdirSync(share, { recursive: true }).join()).toContain('recent');

    // Opening a FIFO blocks until it has a writer, like a call to a hard NFS mount whose server is gone.
    const identity = join(share, readdirSync(share)[0] ?? '', 'identity');
    const fifo = join(directory.path, 'fifo');
    expect(spawnSync('mkfifo', [fifo]).status).toBe(0);
    renameSync(fifo, identity);
    try {
      // An idle consumer's long poll spans the next upload and several disk timeouts.
      await fetchFrom(client, { topic: 'orders', offset: 0, maxWaitMs: 2500 });
      expect(lines.filter((line) => line.includes('the disk hangs') && line.includes(share))).toEqual([]);
    } finally {
      const writer = openSync(identity, constants.O_RDWR);
      rmSync(identity);
      closeSync(writer);
    }
  },
);
