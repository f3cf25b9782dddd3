import { join } from 'node:path';
import { hasProgram, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { buildUnderTest, runCommand, runUntilDone, watchAlerts } from '../src/index.ts';
import { faults } from '../src/troubleshooting-faults.ts';

const polling = { timeout: 90_000, interval: 1000 };

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  it.for(Object.entries(faults))('an operator learns that %s', { timeout: 600_000 }, async ([, fault]) => {
    await using directory = await makeTemporaryDirectory();
    const settings: string[] = [];
    await using brokers = await startBrokerProcesses({
      dataDir: directory.path,
      settings: ['offsets.topic.num.partitions=1', 'transaction.state.log.num.partitions=1', ...(fault.settings ?? [])],
      // A broker with `kafka.listen` serves the clients of any listener, so it never lacks one.
      ownSettings: (id, port) => [`listeners=PLAINTEXT://127.0.0.1:${port}`, ...(id === 3 ? settings : [])],
      keepsAdminPorts: true,
      ...buildUnderTest,
    });
    const { bootstrap } = brokers.of(1);
    const run = (line: string, input?: string) => runUntilDone(bootstrap, line, input);
    await using prometheus = await watchAlerts(brokers.ids.map(brokers.of));
    await run('topics create orders --if-not-exists --replication-factor 3 --config min.insync.replicas=3');
    await run('produce orders', 'one\n');
    await run('cluster status --check');
    if (fault.hasSingleReplicas === true) {
      await run('topics create single --if-not-exists --partitions 3 --replication-factor 1');
      for (const partition of [0, 1, 2]) await run(`produce single --partition ${partition}`, 'one\n');
    }
    for (const alert of fault.alerts) await prometheus.resolved(alert);

    await fault.inject({ brokers, settings, dataDir: join(directory.path, 'broker-3'), run });
    for (const alert of fault.alerts) await prometheus.fired(alert);
    if (typeof fault.status !== 'string') return;
    await expect
      .poll(() => runCommand(bootstrap, 'cluster status --check'), polling)
      .toEqual({ code: 1, output: expect.stringContaining(fault.status) });
  });
});
