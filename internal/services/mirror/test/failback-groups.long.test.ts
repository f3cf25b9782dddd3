import { connect } from '@streambus/client';
import { apis, consumerProtocolAssignment, encodeMessage } from '@streambus/kafka';
import { createTopic, produceValues, useBroker, valuesFrom } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { endOffsetOf, initProducer, mirrorCalls } from './mirror-calls.ts';

const config = { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1, groupInitialRebalanceDelayMs: 0 };
const first = useBroker({ config });
const second = useBroker({ config });

it('rewinds a group whose offset a transaction commits after the truncation', async () => {
  await createTopic(first.client, 'orders');
  await produceValues(first.client, 'orders', ['copied']);
  const standby = mirrorCalls(second.client, 'standby');
  await standby.create(first.broker.bootstrap, 'orders');
  expect(await standby.stop()).toMatchObject({ isStopped: true });
  await produceValues(first.client, 'orders', ['a', 'b', 'c']);
  await produceValues(second.client, 'orders', ['new 1', 'new 2', 'new 3']);
  await using client = connect(first.broker.bootstrap);
  const groupId = 'billing';
  await client.admin.setGroupOffsets(groupId, [{ topic: 'orders', partition: 0, offset: 0 }]);
  const producer = await initProducer(first.client);
  await first.client.call(apis.addOffsetsToTxn, 3, { ...producer, groupId });
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 4, committedMetadata: '' }] }];
  await first.client.call(apis.txnOffsetCommit, 2, { ...producer, groupId, topics });

  const back = mirrorCalls(first.client, 'back');
  await back.create(second.broker.bootstrap, 'orders', { truncate: 'true' });
  await expect.poll(() => endOffsetOf(first.client, 'orders')).toBeOneOf([1, 5]);
  expect(await back.stop()).toMatchObject({ isStopped: false });
  await expect
    .poll(async () => (await back.succeed('list')).problem)
    .toBe('groups cannot be rewound: an open transaction may still commit offsets of billing');
  await first.client.call(apis.endTxn, 3, { ...producer, committed: true });
  await back.whenMissing();
  expect(await client.admin.groupOffsets(groupId)).toMatchObject([{ offset: 1 }]);
});

async function failOver(topic: string): Promise<void> {
  await createTopic(first.client, topic);
  await produceValues(first.client, topic, ['copied']);
  const standby = mirrorCalls(second.client, topic);
  await standby.create(first.broker.bootstrap, topic);
  expect(await standby.stop()).toMatchObject({ isStopped: true });
  await first.client.call(apis.findCoordinator, 3, { key: topic, keyType: 0 });
}

/** Joins a group that has the name of the topic. @returns what leaves it */
async function joinConsumerGroup(topic: string): Promise<() => Promise<unknown>> {
  const member = { groupId: topic, memberId: 'one', rebalanceTimeoutMs: 60_000, subscribedTopicNames: [topic] };
  const heartbeat = (memberEpoch: number) =>
    first.client.call(apis.consumerGroupHeartbeat, 1, { ...member, memberEpoch, topicPartitions: [] });
  await expect.poll(async () => (await heartbeat(0)).assignment?.topicPartitions).toHaveLength(1);
  return () => heartbeat(-1);
}

async function joinClassicGroup(topic: string): Promise<() => Promise<unknown>> {
  const groupId = topic;
  const protocols = [{ name: 'range', metadata: new Uint8Array(0) }];
  const request = { groupId, memberId: '', sessionTimeoutMs: 600_000, protocolType: 'consumer', protocols };
  const { memberId, generationId } = await first.client.call(apis.joinGroup, 0, request);
  const assignedPartitions = [{ topic, partitions: [0] }];
  const assignment = encodeMessage(consumerProtocolAssignment, 0, { assignedPartitions }, true);
  const assignments = [{ memberId, assignment }];
  expect(await first.client.call(apis.syncGroup, 0, { groupId, memberId, generationId, assignments })).toMatchObject({
    errorCode: 0,
  });
  return () => first.client.call(apis.leaveGroup, 0, { groupId, memberId });
}

it('truncates nothing while consumers may have read the records, and ignores those of other topics', async () => {
  for (const topic of ['shop-new', 'shop-classic', 'shop-whole']) await failOver(topic);
  for (const topic of ['shop-new', 'shop-classic']) await produceValues(first.client, topic, ['a', 'b', 'c']);
  await joinConsumerGroup('shop-whole');
  const leaveNew = await joinConsumerGroup('shop-new');
  const leaveClassic = await joinClassicGroup('shop-classic');

  const back = mirrorCalls(first.client, 'shop');
  await back.create(second.broker.bootstrap, 'shop-*', { truncate: 'true' });
  await expect
    .poll(async () => (await back.succeed('list')).problem)
    .toContain('stop the consumers of shop-classic, shop-new in this cluster');
  expect(await endOffsetOf(first.client, 'shop-new')).toBe(4);
  await using client = connect(first.broker.bootstrap);
  await leaveNew();
  await client.admin.setGroupOffsets('shop-new', [{ topic: 'shop-new', partition: 0, offset: 4 }]);
  await leaveClassic();
  await expect.poll(() => back.stop()).toMatchObject({ isStopped: true });
  expect(await client.admin.groupOffsets('shop-new')).toMatchObject([{ offset: 1 }]);
});

it('says that a stop before the truncation has copied nothing', async () => {
  await failOver('carts');
  await produceValues(first.client, 'carts', ['a', 'b']);
  await produceValues(second.client, 'carts', ['new']);
  await joinConsumerGroup('carts');
  const back = mirrorCalls(first.client, 'carts');
  await back.create(second.broker.bootstrap, 'carts', { truncate: 'true' });
  await back.succeed('pause');
  const { missing } = await back.stop({ acceptLoss: true });
  expect(missing?.at(-1)?.message).toContain('carts: its failback has not begun');
  expect((await valuesFrom(first.client, 'carts')).filter(Boolean)).toEqual(['copied', 'a', 'b']);
});

it("moves no group past the topic's own records when a stop cancels the failback", async () => {
  await failOver('offers');
  await produceValues(first.client, 'offers', ['a', 'b', 'c']);
  await produceValues(second.client, 'offers', ['new 1', 'new 2']);
  await using here = connect(first.broker.bootstrap);
  await using there = connect(second.broker.bootstrap);
  await here.admin.setGroupOffsets('pricing', [{ topic: 'offers', partition: 0, offset: 1 }]);
  await there.admin.setGroupOffsets('pricing', [{ topic: 'offers', partition: 0, offset: 4 }]);
  await joinConsumerGroup('offers');
  const back = mirrorCalls(first.client, 'offers');
  await back.create(second.broker.bootstrap, 'offers', { truncate: 'true', groups: 'pricing' });
  const { missing } = await back.stop({ acceptLoss: true });
  expect(missing?.at(-1)?.message).toContain('offers: its failback has not begun');
  expect(await here.admin.groupOffsets('pricing')).toMatchObject([{ offset: 1 }]);
});

it('moves no group in a stop during the truncation, and says so again when the stop is repeated', async () => {
  await failOver('bids');
  await produceValues(first.client, 'bids', ['a', 'b', 'c']);
  await using here = connect(first.broker.bootstrap);
  await using there = connect(second.broker.bootstrap);
  await there.admin.setGroupOffsets('auction', [{ topic: 'bids', partition: 0, offset: 1 }]);
  // This open transaction keeps the failback from finishing.
  const [groupId, producer] = ['audit', await initProducer(first.client)];
  await here.admin.setGroupOffsets(groupId, [{ topic: 'bids', partition: 0, offset: 0 }]);
  await first.client.call(apis.addOffsetsToTxn, 3, { ...producer, groupId });
  const topics = [{ name: 'bids', partitions: [{ partitionIndex: 0, committedOffset: 4, committedMetadata: '' }] }];
  await first.client.call(apis.txnOffsetCommit, 2, { ...producer, groupId, topics });
  const back = mirrorCalls(first.client, 'bids');
  await back.create(second.broker.bootstrap, 'bids', { truncate: 'true', groups: 'auction' });
  await expect.poll(() => endOffsetOf(first.client, 'bids')).toBe(1);
  await back.interruptStop({ acceptLoss: true });
  const { missing } = await back.stop({ acceptLoss: true });
  expect.soft(await here.admin.groupOffsets('auction')).toEqual([]);
  expect(missing?.at(-1)?.message).toContain('a partition that was offline may keep its own records');
});
