import {
  hasProgram,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { describe, expect, it, vi } from 'vitest';
import { buildUnderTest, dashboardQueries, watchAlerts } from '../src/index.ts';

const polling = { timeout: 120_000, interval: 500 };

/** Panels that are empty as long as nothing goes wrong. */
const emptyWhenWell = ['Errors, by API', 'Demoted, slow and isolated brokers'];

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  it('the dashboard has data, and alerts fire when brokers are lost', async () => {
    await using temporary = await makeTemporaryDirectory();
    const directory = temporary.path;
    await using brokers = await startBrokerProcesses({
      dataDir: directory,
      settings: ['default.replication.factor=3', 'group.initial.rebalance.delay.ms=0'],
      ...buildUnderTest,
    });
    const streambus = (line: string, input = ''): Promise<void> =>
      vi.waitFor(async () => {
        const parameters = [buildUnderTest.binary ?? ownBinary, ...line.split(' '), '--bootstrap', brokers.bootstrap];
        const { code, stderr } = await runProgram(process.execPath, parameters, { input });
        expect([code, stderr], line).toEqual([0, '']);
      }, polling);
    await streambus('topics create orders --if-not-exists --partitions 3 --config min.insync.replicas=3');
    await streambus('topics create alone --if-not-exists --partitions 3 --replication-factor 1');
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
    await expect.poll(fill, polling).toEqual([]);
    await expect.poll(() => prometheus.alerts(), polling).toEqual(['StreamBusSingleReplica']);

    await brokers.of(3).kill();
    await expect
      .poll(() => prometheus.alerts(), polling)
      .toEqual([
        'StreamBusBrokerDown',
        'StreamBusOfflinePartitions',
        'StreamBusReplicaLag',
        'StreamBusSingleReplica',
        'StreamBusUnderMinIsrPartitions',
        'StreamBusUnderReplicatedPartitions',
      ]);
    await brokers.of(2).kill();
    await expect.poll(() => prometheus.alerts(), polling).toContain('StreamBusNoController');
    await Promise.all([brokers.start(2), brokers.start(3)]);
    // They come back with metrics on other ports.
    await expect.poll(() => prometheus.alerts(), polling).toEqual(['StreamBusBrokerDown', 'StreamBusSingleReplica']);
  });
});
