import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hasProgram } from '@streambus-testing/harness';
import { mayMount, takeAllSpace } from '@streambus-testing/harness/small-disk';
import { describe, expect, it, vi } from 'vitest';
import { runUntilDone } from '../src/index.ts';
import { replicated, type SmallDiskCluster, startOnSmallDisks } from '../src/small-disk-cluster.ts';

const mebibyte = 1024 * 1024;
const equalDisks = [32, 32, 32].map((size) => size * mebibyte);
const waiting = { timeout: 60_000, interval: 1000 };

async function untilHealthy({ run, prometheus }: SmallDiskCluster): Promise<void> {
  await vi.waitFor(async () => {
    const { code, output } = await run('cluster status');
    expect([code, output]).toEqual([0, expect.stringContaining('0 under-replicated, 0 offline')]);
  }, waiting);
  await prometheus.resolved('StreamBusDiskFull');
}

/** Requires the alert and the failing status, each with the disk and its largest topic. */
async function expectReportedFull(cluster: SmallDiskCluster, id: number): Promise<void> {
  const path = cluster.pathOf(id);
  // The status lacks the disk of a broker that responds too late.
  await vi.waitFor(async () => {
    const { code, output } = await cluster.run('cluster status');
    expect(output).toMatch(new RegExp(`disk of broker ${id} \\(${path}\\) is full: .* topics are big \\(`));
    expect(code).toBe(1);
  }, waiting);
  const { annotations } = await cluster.prometheus.fired('StreamBusDiskFull', cluster.instanceOf(id));
  expect(annotations.summary).toContain(`The largest topics in ${path}: big (`);
}

/** Begins a transaction, a job and a group. @returns a function that completes them, which writes to the disks */
async function beginWork({ client }: SmallDiskCluster): Promise<() => Promise<void>> {
  await client.admin.createTopic('payments', { ...replicated, partitions: 1 });
  await client.admin.setGroupOffsets('readers', [{ topic: 'small', partition: 0, offset: 0 }]);
  const queue = client.queue<string>('mails', { keepMs: 3_600_000 });
  await queue.add('welcome', { id: 'first' });
  const [started, sent, mayEnd] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  queue.work({}, async () => {
    started.resolve();
    await mayEnd.promise;
  });
  const committed = client.transaction('checkout', async (transaction) => {
    await transaction.send('payments', { value: 'paid' });
    sent.resolve();
    await mayEnd.promise;
  });
  await Promise.all([started.promise, sent.promise]);
  const complete = async (): Promise<void> => {
    mayEnd.resolve();
    await committed;
    // More than the last block of a file holds.
    for (let count = 0; count < 50; count++)
      await client.admin.setGroupOffsets('readers', [{ topic: 'small', partition: 0, offset: count % 2 }]);
    await vi.waitFor(async () => {
      const values: string[] = [];
      for await (const { value } of client.read('payments', { until: 'end' })) values.push(String(value));
      expect(values).toEqual(['paid']);
      expect(await queue.get('first')).toMatchObject({ state: 'completed' });
    }, waiting);
  };
  // The client has no timeout of its own.
  return () => {
    const completing = complete();
    return vi.waitFor(() => completing, waiting);
  };
}

describe.skipIf(!hasProgram('prometheus') || !mayMount)('with Prometheus, and the right to mount', () => {
  it('producers fill three disks: an alert fires first, and a shorter retention heals the cluster', async () => {
    await using cluster = await startOnSmallDisks(equalDisks);
    const { brokers, prometheus } = cluster;
    while (cluster.freeShare(1) > 0.095) await cluster.write();
    const warning = async (): Promise<string> =>
      (await prometheus.fired('StreamBusDiskNearlyFull', cluster.instanceOf(1))).annotations.summary;
    await warning();
    // The forecast needs several measurements. Soft assertions report all that another build lacks in one run.
    const forecast = /Records are refused in .* The largest topics in .*: big \(/;
    const hasForecast = async (): Promise<boolean> => forecast.test(await warning());
    await expect.soft(vi.waitUntil(hasForecast, waiting), 'the alert has a forecast').resolves.toBe(true);
    expect(await prometheus.alerts()).not.toContain('StreamBusDiskFull');
    const begun = beginWork(cluster);
    await expect.soft(begun, 'work begins').resolves.toBeDefined();
    const completeWork = async (): Promise<void> => (await begun)();

    // More than fits: the producers wait at the floor.
    const producing = (async () => {
      for (let round = 0; round < 20; round++) await cluster.write();
    })();
    // If the test fails before it waits for them, the client is closed under them.
    producing.catch(() => {});
    const findFull = () => brokers.ids.find((id) => /disk.* is full|ENOSPC/.test(brokers.of(id).stderr()));
    const full = await vi.waitUntil(findFull, waiting);
    await Promise.all([
      expect.soft(expectReportedFull(cluster, full), 'the full disk is reported').resolves.toBeUndefined(),
      expect.soft(completeWork(), 'work that has begun is completed').resolves.toBeUndefined(),
    ]);

    // All records are in active segments.
    await runUntilDone(cluster.brokers.bootstrap, 'topics alter big --config retention.bytes=200000');
    await producing;
    await untilHealthy(cluster);
    await cluster.expectNoLoss();
    expect(brokers.ids.filter((id) => !brokers.of(id).isRunning)).toEqual([]);
  });

  it('another program takes all space: offsets, jobs, a restart and a shorter retention still work', async () => {
    await using cluster = await startOnSmallDisks(equalDisks);
    const { brokers } = cluster;
    while (cluster.freeShare(1) > 0.5) await cluster.write();
    const completeWork = await beginWork(cluster);
    const takeAll = (name: string) =>
      Promise.all(brokers.ids.map((id) => takeAllSpace(join(cluster.pathOf(id), name))));
    await takeAll('foreign');
    for (const id of brokers.ids) await expectReportedFull(cluster, id);
    await completeWork();

    await brokers.of(3).kill();
    await takeAll('more');
    await brokers.start(3);
    const refused = cluster.write();
    await takeAll('even-more');
    await runUntilDone(cluster.brokers.bootstrap, 'topics alter big --config retention.ms=1000');
    await refused;
    await untilHealthy(cluster);
    await cluster.expectNoLoss();
  });

  it('one disk of three is full: the others take over, also new topics, and deleted records free it', async () => {
    await using cluster = await startOnSmallDisks([16 * mebibyte, 64 * mebibyte, 64 * mebibyte]);
    const { client } = cluster;
    for (let round = 0; round < 65; round++) await cluster.write();
    await expectReportedFull(cluster, 1);
    await client.admin.createTopic('new', replicated);
    for (const partition of [0, 1, 2]) await client.send('new', { partition, value: 'served' });
    await runUntilDone(cluster.brokers.bootstrap, 'records delete big --all --yes');
    await untilHealthy(cluster);
    await cluster.write();
    await cluster.expectNoLoss();
  });

  it('a broker whose reserve is gone too is fenced, gets no partitions, and returns with space', async () => {
    await using cluster = await startOnSmallDisks(equalDisks);
    const { client, run } = cluster;
    await cluster.write();
    const foreign = join(cluster.pathOf(1), 'foreign');
    await takeAllSpace(foreign);
    // The broker would restore a reserve that is removed while there is space above the floor.
    await rm(join(cluster.pathOf(1), 'reserve'), { force: true });
    // If the broker has the reserve open, its space returns only later, so the disk is filled again and again.
    let files = 0;
    const takeTheRest = (): Promise<void> => takeAllSpace(join(cluster.pathOf(1), `more-${files++}`));
    await takeTheRest();
    // More than the last block of the metadata's log holds.
    for (let count = 0; count < 10; count++)
      await client.admin.createTopic(`${count}`.padEnd(249, 'x'), { ...replicated, partitions: 1 });
    await vi.waitFor(async () => {
      await takeTheRest();
      for (let count = 0; count < 10; count++)
        await client.admin.configure({ topic: 'small' }, { 'retention.ms': 86_400_000 + Date.now() });
      expect((await run('cluster status')).output).toMatch(/^1 +fenced/m);
    }, waiting);
    await expectReportedFull(cluster, 1);
    await client.admin.createTopic('new', { ...replicated, replicationFactor: 2 });
    for (const partition of [0, 1, 2]) await client.send('new', { partition, value: 'served' });
    await cluster.write();
    await rm(foreign);
    await untilHealthy(cluster);
    await expect.poll(async () => (await run('cluster status')).output, waiting).toMatch(/^1 +active/m);
    await cluster.expectNoLoss();
  });
});
