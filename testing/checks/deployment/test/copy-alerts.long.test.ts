import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import {
  freePort,
  hasProgram,
  makeTemporaryDirectory,
  startBrokerProcess,
  startBrokerProcesses,
  startTcpProxy,
} from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { buildUnderTest, runCommand, watchAlerts } from '../src/index.ts';

const polling = { timeout: 60_000, interval: 500 };
const settings = ['offsets.topic.num.partitions=1'];

async function succeed(bootstrap: string, line: string, input = ''): Promise<void> {
  expect(await runCommand(bootstrap, line, { input }), line).toMatchObject({ code: 0 });
}

/** Puts a file in the place of a directory. @returns what undoes that */
async function breakDirectory(path: string): Promise<() => Promise<void>> {
  await rename(path, `${path}.away`);
  await writeFile(path, '');
  return async () => {
    await rm(path);
    await rename(`${path}.away`, path);
  };
}

describe.skipIf(!hasProgram('prometheus'))(
  'with Prometheus, which is not on every machine',
  { timeout: 300_000 },
  () => {
    it('alerts fire when a standby loses its link to one source broker, and when its mirror is paused', async () => {
      await using directory = await makeTemporaryDirectory();
      const [firstPort, secondPort] = [await freePort(), await freePort()];
      using first = await startTcpProxy(firstPort);
      using second = await startTcpProxy(secondPort);
      await using source = await startBrokerProcesses({
        ...buildUnderTest,
        dataDir: directory.path,
        count: 2,
        settings,
        ownSettings(id, port) {
          const [proxy, targetPort] = id === 1 ? [first, firstPort] : [second, secondPort];
          return [
            `listeners=IN://127.0.0.1:${port},OUT://127.0.0.1:${targetPort}`,
            `advertised.listeners=OUT://127.0.0.1:${proxy.port}`,
            'listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT',
          ];
        },
      });
      const dataDir = `${directory.path}/standby`;
      await using standby = await startBrokerProcess({ ...buildUnderTest, dataDir, settings });
      await succeed(source.bootstrap, 'topics create orders --partitions 2 --replication-factor 2');
      await succeed(
        standby.bootstrap,
        `mirror create spare --from 127.0.0.1:${first.port},127.0.0.1:${second.port} --all`,
      );
      await expect.poll(() => runCommand(standby.bootstrap, 'mirror status'), polling).toMatchObject({ code: 0 });
      await using prometheus = await watchAlerts([standby]);
      const alerts = ['StreamBusMirrorBehind', 'StreamBusMirrorFailedPartitions'];
      expect((await prometheus.alerts()).filter((name) => alerts.includes(name))).toEqual([]);

      second.moveTo(undefined);
      for (const name of alerts) await prometheus.fired(name, { mirror: 'spare' });
      expect(await prometheus.query('streambus_mirror_lag_records')).toEqual([]);
      expect(await runCommand(standby.bootstrap, 'mirror status')).toMatchObject({ code: 1 });
      second.moveTo(secondPort);
      for (const name of alerts) await prometheus.resolved(name);

      await succeed(standby.bootstrap, 'mirror pause spare');
      await prometheus.fired('StreamBusMirrorBehind');
      await succeed(standby.bootstrap, 'mirror resume spare');
      await prometheus.resolved('StreamBusMirrorBehind');
    });

    it('an alert names a broker that lacks the backup of the others', async () => {
      await using directory = await makeTemporaryDirectory();
      await mkdir(`${directory.path}/backup`);
      await using brokers = await startBrokerProcesses({
        ...buildUnderTest,
        dataDir: directory.path,
        count: 2,
        ownSettings: (id) => (id === 1 ? [`backup.location=file:${directory.path}/backup`] : []),
      });
      await succeed(brokers.bootstrap, 'topics create orders --partitions 2');
      await using prometheus = await watchAlerts(brokers.ids.map(brokers.of));
      const { labels } = await prometheus.fired('StreamBusBrokerWithoutBackup');
      expect(labels).toMatchObject({ instance: new URL(brokers.of(2).adminUrl).host });
      expect(await runCommand(brokers.bootstrap, 'backup status')).toMatchObject({ code: 1 });
    });

    it('alerts fire when the store of the backup and the remote storage is gone', async () => {
      await using directory = await makeTemporaryDirectory();
      const bucket = `${directory.path}/bucket`;
      await mkdir(bucket);
      await using broker = await startBrokerProcess({
        ...buildUnderTest,
        dataDir: `${directory.path}/data`,
        settings: [
          `backup.location=file:${bucket}`,
          'backup.max.delay.ms=1000',
          'remote.log.storage.system.enable=true',
          'log.retention.check.interval.ms=100',
        ],
      });
      const { bootstrap } = broker;
      const configs = ['remote.storage.enable=true', 'segment.bytes=2000', 'local.retention.bytes=4000'];
      await succeed(bootstrap, `topics create old --partitions 1 --config ${configs.join(' --config ')}`);
      const fill = async (): Promise<void> => {
        for (let batch = 0; batch < 4; batch++)
          await succeed(bootstrap, 'produce old --compression none', `${'x'.repeat(5000)}\n`);
      };
      await fill();
      await using prometheus = await watchAlerts([broker], 180);
      await expect
        .poll(() => prometheus.query('streambus_partition_size_bytes{topic="old"} < 15000'), polling)
        .toHaveLength(1);
      const alerts = ['StreamBusBackupFailing', 'StreamBusRemoteCopyBehind', 'StreamBusRemoteReadsFail'];
      expect((await prometheus.alerts()).filter((name) => alerts.includes(name))).toEqual([]);

      const repair = await breakDirectory(bucket);
      await fill();
      const read = () => runCommand(bootstrap, 'consume old --from-beginning --exit-on-end --timeout-ms 5000');
      const fired = new AbortController();
      const keepReading = async (): Promise<void> => {
        while (!fired.signal.aborted) await read();
      };
      const firing = Promise.all(alerts.map((name) => prometheus.fired(name))).finally(() => fired.abort());
      await Promise.all([keepReading(), firing]);
      expect(await runCommand(bootstrap, 'backup status')).toMatchObject({ code: 1 });
      await repair();
      for (const name of alerts) await prometheus.resolved(name);
      expect(await read()).toMatchObject({ code: 0 });
    });
  },
);
