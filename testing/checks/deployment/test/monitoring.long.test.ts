import {
  hasProgram,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { dashboardQueries, watchAlerts } from '../src/index.ts';

/** Panels that are empty as long as nothing goes wrong. */
const emptyWhenWell = ['Errors, by API'];

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  it('the dashboard has data, and alerts fire when brokers are lost', async () => {
    await using temporary = await makeTemporaryDirectory();
    const directory = temporary.path;
    await using brokers = await startBrokerProcesses({
      dataDir: directory,
      settings: ['default.replication.factor=3', 'group.initial.rebalance.delay.ms=0'],
    });
    const streambus = async (line: string, input = ''): Promise<void> => {
      const [, ...words] = `streambus ${line} --bootstrap ${brokers.bootstrap}`.split(' ');
      const parameters = [ownBinary, ...words];
      const { code, stderr } = await runProgram(process.execPath, parameters, { input });
      expect([code, stderr], line).toEqual([0, '']);
    };
    await streambus('topics create orders --partitions 3 --config min.insync.replicas=3');
    await streambus('topics create alone --partitions 3 --replication-factor 1');
    await using prometheus = await watchAlerts(brokers.ids.map(brokers.of));

    const fill = async (): Promise<readonly string[]> => {
      await streambus('produce orders', 'one\ntwo\nthree\n');
      await streambus('consume orders --group kitchen --from-beginning --exit-on-end');
      const empty: string[] = [];
      for (const [title, query] of dashboardQueries()) {
        if ((await prometheus.query(query)).length === 0) empty.push(title);
      }
      return empty.filter((title) => !emptyWhenWell.includes(title));
    };
    await expect.poll(fill, { timeout: 60_000 }).toEqual([]);
    await expect.poll(() => prometheus.alerts(), { timeout: 30_000 }).toEqual([]);

    await brokers.of(3).kill();
    await expect
      .poll(() => prometheus.alerts(), { timeout: 30_000 })
      .toEqual([
        'StreamBusBrokerDown',
        'StreamBusOfflinePartitions',
        'StreamBusReplicaLag',
        'StreamBusUnderMinIsrPartitions',
        'StreamBusUnderReplicatedPartitions',
      ]);
    await brokers.of(2).kill();
    await expect.poll(() => prometheus.alerts(), { timeout: 30_000 }).toContain('StreamBusNoController');
    await Promise.all([brokers.start(2), brokers.start(3)]);
    // They come back with metrics on other ports.
    await expect.poll(() => prometheus.alerts(), { timeout: 30_000 }).toEqual(['StreamBusBrokerDown']);
  });
});
