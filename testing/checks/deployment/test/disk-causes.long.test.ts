import { mkdir, rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hasProgram, runProgram } from '@streambus-testing/harness';
import { mayMount } from '@streambus-testing/harness/small-disk';
import { describe, expect, it, vi } from 'vitest';
import { type SmallDiskCluster, startOnSmallDisks } from '../src/small-disk-cluster.ts';

const mebibyte = 1024 * 1024;
const disks = [32, 32, 32].map((size) => size * mebibyte);

function untilStatus({ run }: SmallDiskCluster, line: string, code: number, text: RegExp): Promise<void> {
  const check = async () => expect(await run(line)).toMatchObject({ code, output: expect.stringMatching(text) });
  return vi.waitFor(check, { timeout: 60_000, interval: 1000 });
}

describe.skipIf(!hasProgram('prometheus') || !mayMount)('with Prometheus, and the right to mount', () => {
  it('inodes are announced before they run out, and files that no retention frees are named', async () => {
    await using cluster = await startOnSmallDisks(disks);
    const { prometheus } = cluster;
    const [path, instance] = [cluster.pathOf(3), cluster.instanceOf(3)];
    await cluster.write();
    expect(await runProgram('mount', ['-o', 'remount,nr_inodes=1000', path])).toMatchObject({ code: 0 });
    const other = join(path, 'other');
    await mkdir(other);
    let files = 0;
    const leaveInodes = async (free: number): Promise<void> => {
      while ((await statfs(path)).ffree > free) await writeFile(join(other, `${files++}`), '');
    };
    await leaveInodes(50);
    await prometheus.fired('StreamBusDiskFewInodes', instance);
    await untilStatus(cluster, 'cluster status --check', 1, /warning: the disk of broker 3 .* of 1000 inodes are free/);
    expect(await prometheus.alerts()).not.toContain('StreamBusDiskFull');
    await leaveInodes(0);
    await prometheus.fired('StreamBusDiskFull', instance);
    await untilStatus(cluster, 'cluster status', 1, /disk of broker 3 .* is full: .* 0 of 1000 inodes are free/);
    await rm(other, { recursive: true });
    await untilStatus(cluster, 'cluster status --check', 0, /0 under-replicated/);

    // This is where a start moves the files of a topic that was deleted while the broker was down.
    const orphan = join(path, 'orphans/deleted');
    await mkdir(orphan, { recursive: true });
    const { bavail, bsize } = await statfs(path);
    await writeFile(join(orphan, 'segment'), Buffer.alloc(bavail * bsize - mebibyte / 2));
    await untilStatus(cluster, 'cluster status', 1, /no retention frees [\d.]+ MB of .* in \S+\/orphans/);
    await vi.waitFor(async () => {
      expect((await prometheus.fired('StreamBusDiskFull', instance)).annotations.summary).toContain('in orphans/');
    }, 60_000);
    await rm(orphan, { recursive: true });
    await untilStatus(cluster, 'cluster status --check', 0, /0 under-replicated/);
    await cluster.write();
    await cluster.expectNoLoss();
  });
});
