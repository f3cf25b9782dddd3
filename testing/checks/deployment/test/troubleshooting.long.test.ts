import { join } from 'node:path';
import { hasProgram, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { buildUnderTest, runCommand, watchAlerts } from '../src/index.ts';
import { faults } from '../src/troubleshooting-faults.ts';

const polling = { timeout: 90_000, interval: 1000 };

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  it.for(Object.entries(faults))('an operator learns that %s', { timeout: 600_000 }, async ([, fault]) => {
    await using directory = await makeTemporaryDirectory();
    const settings: string[] = [];
    await using brokers = await startBrokerProcesses({
      dataDir: directory.path,
      settings: ['offsets.topic.num.partitions=1', 'transaction.state.log.num.partitions=1', ...(fault.settings ?? [])],
      ownSettings: (id) => (id === 3 ? settings : []),
      keepsAdminPorts: true,
      ...buildUnderTest,
    });
    const { bootstrap } = brokers.of(1);
    const run = async (line: string, input = ''): Promise<string> => {
      const { code, output } = await runCommand(bootstrap, line, { input });
      if (code !== 0) throw new Error(`streambus ${line} exited with ${code}: ${output}`);
      return output;
    };
    const status = async (): Promise<number | null> => (await runCommand(bootstrap, 'cluster status --check')).code;
    await using prometheus = await watchAlerts(brokers.ids.map(brokers.of));
    await run('topics create orders --replication-factor 3 --config min.insync.replicas=3');
    await run('produce orders', 'one\n');
    await expect.poll(status, polling).toBe(0);
    if (fault.hasSingleReplicas === true) {
      await run('topics create single --partitions 3 --replication-factor 1');
      for (const partition of [0, 1, 2]) await run(`produce single --partition ${partition}`, 'one\n');
    }
    for (const alert of fault.alerts) await prometheus.resolved(alert);

    await fault.inject({ brokers, settings, dataDir: join(directory.path, 'broker-3'), run });
    for (const alert of fault.alerts) await prometheus.fired(alert);
    if (fault.withoutStatus === undefined) await expect.poll(status, polling).toBe(1);
  });
});
