import { connect } from '@streambus/client';
import { ClusterLink } from '@streambus/client/parts';
import { apis, decodeRecords, offsetsTopicName, readBatches } from '@streambus/kafka';
import { connectClient, createTopic, type ProtocolClient, produceValues, useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it, onTestFinished, vi } from 'vitest';
import { endOffsetOf, mirrorCalls } from './mirror-calls.ts';

const dayMs = 86_400_000;
const config = { offsetsTopicNumPartitions: 1 };
const source = useBroker({ config });

/** Copies the offset of a group that has read one of two records. `wait` moves the clock six days ahead. */
async function standby(name: string) {
  const target = await startBroker({ config });
  onTestFinished(() => target.close());
  const client = await connectClient(target.bootstrap);
  onTestFinished(() => client[Symbol.asyncDispose]());
  await createTopic(source.client, name);
  await produceValues(source.client, name, ['done', 'waiting']);
  await using there = connect(source.broker.bootstrap);
  await using here = connect(target.bootstrap);
  await there.admin.setGroupOffsets(name, [{ topic: name, partition: 0, offset: 1 }]);
  const mirror = mirrorCalls(client, name);
  await mirror.create(source.broker.bootstrap, name, { groups: name });
  await mirror.whenMissing();
  expect(await here.admin.groupOffsets(name)).toMatchObject([{ offset: 1 }]);
  const wait = (): void => {
    const { now } = Date;
    const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + 6 * dayMs);
    onTestFinished(() => spy.mockRestore());
  };
  return { target, client, mirror, wait };
}

it('commits an unchanged offset again before it expires, but not in every pass', async () => {
  const { target, client, mirror, wait } = await standby('quiet');
  const startedMs = Date.now();
  wait();
  await mirror.whenMissing();
  await using here = connect(target.bootstrap);
  const lastCommitMs = async (): Promise<number> => {
    let lastMs = 0;
    for await (const { timestamp } of here.read(offsetsTopicName, { until: 'end' })) lastMs = Number(timestamp);
    return lastMs;
  };
  await expect.poll(lastCommitMs).toBeGreaterThanOrEqual(startedMs + 6 * dayMs);
  expect(await here.admin.groupOffsets('quiet')).toMatchObject([{ offset: 1 }]);
  const endOffset = await endOffsetOf(client, offsetsTopicName);
  await mirror.whenMissing();
  expect(await endOffsetOf(client, offsetsTopicName)).toBe(endOffset);
});

it('does not name a group with members here whose offset is equal', async () => {
  const { client, mirror, wait } = await standby('joined');
  const member = { groupId: 'joined', memberId: 'one', memberEpoch: 0, rebalanceTimeoutMs: 60_000 };
  const join = { ...member, subscribedTopicNames: ['joined'], topicPartitions: [] };
  expect(await client.call(apis.consumerGroupHeartbeat, 1, join)).toMatchObject({ errorCode: 0 });
  wait();
  expect(await mirror.missing()).toEqual([]);
});

/** Commits in the source, for the group that has the name of the topic. */
async function commit(name: string, committedOffset: number, committedMetadata: string) {
  const topics = [{ name, partitions: [{ partitionIndex: 0, committedOffset, committedMetadata }] }];
  const request = { groupId: name, generationIdOrMemberEpoch: -1, memberId: '', topics };
  const response = await source.client.call(apis.offsetCommit, 8, request);
  expect(response.topics[0]?.partitions[0]?.errorCode).toBe(0);
}

async function committed(client: ProtocolClient, name: string) {
  const { topics } = await client.call(apis.offsetFetch, 7, {
    groupId: name,
    topics: [{ name, partitionIndexes: [0] }],
  });
  return topics[0]?.partitions[0];
}

it('copies new metadata of an unchanged offset', async () => {
  const { client, mirror } = await standby('stateful');
  for (const metadata of ['first', 'second', '']) {
    await commit('stateful', 1, metadata);
    expect(await mirror.missing()).toEqual([]);
    expect(await committed(client, 'stateful')).toMatchObject({ committedOffset: 1, metadata });
  }
});

it('copies metadata only with the offset that it belongs to', async () => {
  const { client, mirror } = await standby('ahead');
  await commit('ahead', 3, 'state of 3');
  await mirror.whenMissing();
  expect(await committed(client, 'ahead')).toMatchObject({ committedOffset: 2, metadata: '' });
  await produceValues(source.client, 'ahead', ['third']);
  await mirror.whenMissing();
  await expect.poll(() => committed(client, 'ahead')).toMatchObject({ committedOffset: 3, metadata: 'state of 3' });
});

it('renews unchanged offsets in the commit of the changed ones', async () => {
  const { client, mirror, wait } = await standby('mixed');
  await using there = connect(source.broker.bootstrap);
  await createTopic(source.client, 'mixed-too');
  await mirror.succeed('alter', { topics: 'mixed*' });
  await there.admin.setGroupOffsets('mixed', [{ topic: 'mixed-too', partition: 0, offset: 0 }]);
  await mirror.whenMissing();
  const fetchOffset = await endOffsetOf(client, offsetsTopicName);
  await commit('mixed', 2, '');
  wait();
  await mirror.whenMissing();
  const topics = [{ topic: offsetsTopicName, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 2 ** 20 }] }];
  const { responses } = await client.call(apis.fetch, 12, { maxWaitMs: 0, minBytes: 0, topics });
  const counts: number[] = [];
  for await (const { bytes } of readBatches(responses[0]?.partitions[0]?.records ?? new Uint8Array()))
    counts.push([...decodeRecords(bytes, 0)].length);
  expect(counts[0]).toBe(2);
});

it('keeps newer metadata when the response for an earlier pass arrives late', async () => {
  const { target, client, mirror } = await standby('overtaken');
  await commit('overtaken', 1, 'old');
  const [held, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const { call } = ClusterLink.prototype;
  using spy = vi.spyOn(ClusterLink.prototype, 'call').mockImplementation(async function (this: ClusterLink, ...args) {
    const response = await call.apply(this, args);
    if (args[1] === apis.offsetFetch) {
      spy.mockRestore();
      held.resolve();
      await released.promise;
    }
    return response;
  });
  const earlier = mirror.missing();
  await held.promise;
  await commit('overtaken', 1, 'new');
  await using other = await connectClient(target.bootstrap);
  expect(await mirrorCalls(other, 'overtaken').missing()).toEqual([]);
  released.resolve();
  expect(await earlier).toEqual([]);
  expect(await committed(client, 'overtaken')).toMatchObject({ committedOffset: 1, metadata: 'new' });
});
