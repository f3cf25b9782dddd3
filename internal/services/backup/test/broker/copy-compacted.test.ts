import { describeBackup } from '@streambus/broker-api';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { connectClient, createTopic, makeDirectory, runCommand } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

it('copies a compacted topic as it was saved, whatever the dynamic settings of the cleaner', async () => {
  using directory = makeDirectory();
  const backupLocation = `file:${directory.path}`;
  {
    // Its cleaner is already waiting when the setting changes.
    await using saved = await startBroker({ config: { backupLocation, logCleanerBackoffMs: 3_600_000 } });
    await using client = await connectClient(saved.bootstrap);
    await createTopic(client, 'prices', 1, { 'cleanup.policy': 'compact', 'segment.bytes': '2000' });
    for (let count = 0; count < 6; count++) {
      const records = encodeRecordBatch([{ key: 'k', value: 'x'.repeat(1500) }]);
      const topicData = [{ name: 'prices', partitionData: [{ index: 0, records }] }];
      await client.call(apis.produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    }
    const configs = [{ name: 'log.cleaner.backoff.ms', configOperation: 0, value: '1' }];
    const resources = ['', '1'].map((resourceName) => ({ resourceType: 4, resourceName, configs }));
    const { responses } = await client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    expect(responses.map(({ errorCode }) => errorCode)).toEqual([0, 0]);
    await expect.poll(() => client.call(describeBackup, 0, {})).toMatchObject({ problem: null });
  }
  await using target = await startBroker();
  const { stdout } = await runCommand(['restore', '--from', backupLocation, '--bootstrap', target.bootstrap, '--json']);
  expect(stdout).toMatch(/"records": ?6\b/);
});
