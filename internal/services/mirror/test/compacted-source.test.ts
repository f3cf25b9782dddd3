import { connect } from '@streambus/client';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { createTopic, useBroker, valuesFrom } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const [source, target] = [useBroker({ config: { logCleanerBackoffMs: 50 } }), useBroker()];

async function setPolicy(resourceName: string, value: string): Promise<void> {
  const resources = [
    { resourceType: 2, resourceName, configs: [{ name: 'cleanup.policy', configOperation: 0, value }] },
  ];
  await source.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
}

it('stops a copy without compaction whose last batch the source has compacted since', async () => {
  const name = 'prices';
  await createTopic(source.client, name, 1, { 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' });
  const records = encodeRecordBatch(
    ['replaced', 'kept'].map((value) => ({ key: 'tea', value })),
    { timestamp: Date.now() },
  );
  const topicData = [{ name, partitionData: [{ index: 0, records }] }];
  await source.client.call(apis.produce, 9, { transactionalId: null, acks: -1, timeoutMs: 10_000, topicData });
  const mirror = mirrorCalls(target.client, name);
  await mirror.create(source.broker.bootstrap, name);
  await mirror.whenMissing();
  await mirror.succeed('pause');

  await setPolicy(name, 'compact');
  await using producer = connect(source.broker.bootstrap);
  let count = 0;
  const values = async () => {
    await producer.send(name, { key: `milk-${count++}`, value: 'later' });
    return valuesFrom(source.client, name);
  };
  await expect.poll(values).not.toContain('replaced');
  await setPolicy(name, 'delete');

  await mirror.succeed('resume');
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
});
