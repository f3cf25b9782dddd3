import { setTimeout } from 'node:timers/promises';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectKafka } from '@streambus-testing/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type MirroredClusters, startMirroredClusters, waitOptions } from './support/mirrored-clusters.ts';

const limit = 500_000;
const recordBytes = 50_000;
let clusters: MirroredClusters;

beforeAll(async () => {
  clusters = await startMirroredClusters();
});

afterAll(() => clusters?.[Symbol.asyncDispose]());

/** Sends a backlog, and then three times the limit until it is disposed. */
async function keepSending(bootstrap: string, topic: string) {
  const client = connect(bootstrap);
  let sentBytes = 0;
  const send = async (): Promise<void> => {
    await client.send(topic, { value: new Uint8Array(recordBytes) });
    sentBytes += recordBytes;
  };
  while (sentBytes < 4 * limit) await send();
  let isSending = true;
  const sending = (async () => {
    while (isSending) await Promise.all([send(), setTimeout((1000 * recordBytes) / (3 * limit))]);
  })();
  return {
    sentBytes: () => sentBytes,
    async [Symbol.asyncDispose]() {
      isSending = false;
      await sending.finally(() => client.close());
    },
  };
}

it('a mirror catches up with a cluster that gets three times its limit', async () => {
  const { there, here, source, target } = clusters;
  await there('topics', 'create', 'busy', '--partitions', '1');
  await here('cluster', 'settings', '--set', `mirror.throttled.rate=${limit}`);
  await using producer = await keepSending(source.bootstrap, 'busy');
  const lagBytes = async (): Promise<number> => {
    const sentBytes = producer.sentBytes();
    const pages = target.ids.map(async (id) => (await fetch(`${target.of(id).adminUrl}/metrics`)).text());
    const found = (await Promise.all(pages)).join('\n').matchAll(/^streambus_mirror_copied_bytes_total\{.*\} (.*)$/gm);
    return [...found].reduce((lag, [, bytes]) => lag - Number(bytes), sentBytes);
  };
  expect(await here('mirror', 'create', 'old', '--from', source.bootstrap, '--topics', 'busy')).toContain('created');
  await expect.poll(lagBytes, waitOptions).toBeLessThan(4 * recordBytes);
});

it('a partition arrives that gets three times the limit of moves', async () => {
  const { here, target } = clusters;
  await here('cluster', 'settings', '--set', `balance.max.bytes.per.second=${limit}`);
  await here('cluster', 'balance', '--on');
  using admin = await connectKafka(target.of(1).port);
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }];
  const topics = [{ name: 'moved', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  await admin.call(apis.createTopics, 5, { topics, timeoutMs: 60_000 });
  await using _ = await keepSending(target.bootstrap, 'moved');
  const { errorCode } = await admin.call(apis.alterPartitionReassignments, 0, {
    topics: [{ name: 'moved', partitions: [{ partitionIndex: 0, replicas: [1, 2] }] }],
  });
  expect(errorCode).toBe(0);
  const inSync = async () =>
    (await admin.call(apis.metadata, 9, { topics: [{ name: 'moved' }] })).topics[0]?.partitions[0]?.isrNodes;
  await expect.poll(inSync, waitOptions).toContain(2);
});
