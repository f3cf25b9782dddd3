import { delayedRecordActions, manageDelayedRecords } from '@streambus/broker-api';
import { connect } from '@streambus/client';
import { apis, errorCodes } from '@streambus/kafka';
import { connectClient, createTopic, given, produceValues, useBroker, valuesFrom } from '@streambus-testing/broker';
import { ShareConsumer, startBroker } from 'streambus';
import { describe, expect, it } from 'vitest';
import { beginTransaction, endOffsetOf, initProducer, mirrorCalls } from './mirror-calls.ts';

const config = { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1, logCleanerBackoffMs: 50 };
const first = useBroker({ config });
const second = useBroker({ config });

async function failOver(topic: string, from = first.broker.bootstrap): Promise<void> {
  const mirror = mirrorCalls(second.client, topic);
  await mirror.create(from, topic);
  expect(await mirror.stop()).toMatchObject({ isStopped: true });
}

async function failBack(topic: string): Promise<void> {
  const mirror = mirrorCalls(first.client, topic);
  await mirror.create(second.broker.bootstrap, topic, { truncate: 'true' });
  await mirror.whenMissing();
  expect(await mirror.stop()).toMatchObject({ isStopped: true });
}

/** Accepts `count` records in one acknowledgement, except that the one with the value `postponed` is retried much later. */
async function work(topic: string, count: number): Promise<void> {
  const worker = new ShareConsumer({
    brokers: [first.broker.bootstrap],
    groupId: topic,
    topics: [topic],
    fromBeginning: true,
  });
  const all = Promise.withResolvers<void>();
  let taken = 0;
  await worker.run(
    async (record) => {
      if (++taken === count) all.resolve();
      await all.promise;
      if (String(record.value) === 'postponed') record.retryLater({ delayMs: 3_600_000 });
      void worker.stop();
    },
    { concurrency: count },
  );
}

async function progressOf(groupId: string, { client } = first) {
  const { groups } = await client.call(apis.describeShareGroupOffsets, 1, {
    groups: [{ groupId, topics: null }],
  });
  return groups[0]?.topics[0]?.partitions[0];
}

it.each([
  { topic: 'finished', copied: 'done', firstIncomplete: 1 },
  { topic: 'unfinished', copied: 'postponed', firstIncomplete: 0 },
])('rewinds a share group that has accepted truncated records: $topic', async ({ topic, copied, firstIncomplete }) => {
  await createTopic(first.client, topic);
  await produceValues(first.client, topic, [copied]);
  await failOver(topic);
  await produceValues(first.client, topic, ['lost', 'lost too']);
  await work(topic, 3);
  await produceValues(second.client, topic, ['new', 'newer']);
  await failBack(topic);
  const { startOffset = Number.NaN, lag } = (await progressOf(topic)) ?? {};
  // As in Apache Kafka, the stored start offset may be one write behind.
  expect(startOffset).toBeLessThanOrEqual(firstIncomplete);
  // No record counts as finished. The end is 5: three records, and the control batches of both mirrors.
  expect(lag).toBe(5 - startOffset);
});

it('lets only the cluster that handed a topic over last follow the other one', async () => {
  const topic = 'alternating';
  await createTopic(first.client, topic);
  await produceValues(first.client, topic, ['before']);
  await failOver(topic);
  const written = ['before'];
  let [active, standby] = [second, first];
  for (const value of ['failed over', 'failed back', 'failed over again']) {
    await produceValues(active.client, topic, [value]);
    written.push(value);
    const settings = { 'bootstrap.servers': standby.broker.bootstrap, topics: topic, truncate: 'true' };
    const { errorMessage } = await mirrorCalls(active.client, topic).call('create', settings);
    expect(errorMessage ?? '').toContain('was taken over from the source cluster');
    const mirror = mirrorCalls(standby.client, topic);
    await mirror.create(active.broker.bootstrap, topic, { truncate: 'true' });
    await mirror.whenMissing();
    expect(await mirror.stop()).toMatchObject({ isStopped: true });
    [active, standby] = [standby, active];
  }
  expect((await valuesFrom(active.client, topic)).filter((value) => written.includes(value ?? ''))).toEqual(written);
});

it('forgets the deduplication ids of truncated records, and keeps the others', async () => {
  await createTopic(first.client, 'mails', 1, { 'streambus.delay.enable': 'true' });
  await using client = connect(first.broker.bootstrap);
  const send = (value: string) => client.send('mails', { value, headers: { 'streambus.deduplicate': value } });
  const delivered = async () => (await valuesFrom(first.client, 'mails')).filter((value) => value?.startsWith('to '));
  await send('to ann');
  await expect.poll(delivered).toEqual(['to ann']);
  await failOver('mails');
  await send('to bob');
  await expect.poll(delivered).toEqual(['to ann', 'to bob']);
  await failBack('mails');
  await expect.poll(delivered).toEqual(['to ann', 'to bob']);
  await send('to ann');
  await send('to bob');
  await expect.poll(delivered).toEqual(['to ann', 'to bob', 'to bob']);
});

it('does not truncate a topic that is compacted by the default of its cluster', async () => {
  await using broker = await startBroker({ config: { ...config, logCleanupPolicy: ['compact'] } });
  await using client = connect(broker.bootstrap);
  await client.admin.createTopic('prices', { partitions: 1 });
  await client.send('prices', { key: 'tea', value: 'copied' });
  await failOver('prices', broker.bootstrap);
  await client.send('prices', { key: 'tea', value: 'never copied' });
  await using protocol = await connectClient(broker.bootstrap);
  const settings = { 'bootstrap.servers': second.broker.bootstrap, topics: 'prices', truncate: 'true' };
  expect((await mirrorCalls(protocol, 'back').call('create', settings)).errorMessage).toContain('has compaction');
});

describe('a compacted topic', () => {
  const compacted = { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' };

  /** Replaces the key's value until compaction has removed the first one. */
  async function replaceValue({ broker, client }: typeof first, topic: string): Promise<void> {
    await using producer = connect(broker.bootstrap);
    const values = async () => {
      await producer.send(topic, { key: 'tea', value: 'later' });
      return valuesFrom(client, topic);
    };
    await producer.send(topic, { key: 'tea', value: 'replaced' });
    await expect.poll(values).not.toContain('replaced');
  }

  async function failOverWithKey(topic: string, settings = {}): Promise<void> {
    await createTopic(first.client, topic, 1, { ...compacted, ...settings });
    await using client = connect(first.broker.bootstrap);
    await client.send(topic, { key: 'tea', value: 'copied' });
    await failOver(topic);
  }

  it('fails back within the retention of its tombstones', async () => {
    await failOverWithKey('early');
    await replaceValue(second, 'early');
    await failBack('early');
  });

  it('is not called complete after a later failback', async () => {
    await failOverWithKey('late', { 'delete.retention.ms': '1' });
    await replaceValue(second, 'late');
    const mirror = mirrorCalls(first.client, 'late');
    await mirror.create(second.broker.bootstrap, 'late', { truncate: 'true' });
    await mirror.whenMissing(expect.stringContaining('may have missed tombstones'));
  });

  it('is still copied if the tombstone of one of its keys has expired', async () => {
    await failOverWithKey('expired', { 'delete.retention.ms': '1' });
    await using producer = connect(second.broker.bootstrap);
    const { offset } = await producer.send('expired', { key: 'tea', value: null });
    const values = async () => {
      await producer.send('expired', { key: 'milk', value: 'later' });
      return valuesFrom(second.client, 'expired', offset);
    };
    await expect.poll(values).not.toContain(null);
    const mirror = mirrorCalls(first.client, 'expired');
    await mirror.create(second.broker.bootstrap, 'expired', { truncate: 'true' });
    await mirror.whenMissing(expect.stringContaining('may have missed tombstones'));
  });

  it('is not truncated after its cleanup policy was changed', async () => {
    await failOverWithKey('changed');
    await replaceValue(first, 'changed');
    const configs = [{ name: 'cleanup.policy', configOperation: 0, value: 'delete' }];
    const resources = [{ resourceType: 2, resourceName: 'changed', configs }];
    await first.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    const mirror = mirrorCalls(first.client, 'changed');
    await mirror.create(second.broker.bootstrap, 'changed', { truncate: 'true' });
    await expect.poll(async () => (await mirror.succeed('list')).problem).toContain('changed was compacted');
    expect(await valuesFrom(first.client, 'changed')).toContain('later');
  });
});

it('names a failback that a stop interrupts, and leaves no group beyond the end', async () => {
  await createTopic(first.client, 'visits');
  await produceValues(first.client, 'visits', ['copied']);
  await failOver('visits');
  await produceValues(first.client, 'visits', ['a', 'b', 'c', 'd']);
  await using client = connect(first.broker.bootstrap);
  await client.admin.setGroupOffsets('counter', [{ topic: 'visits', partition: 0, offset: 5 }]);
  const member = { groupId: 'counter', memberId: 'one', rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['other'] };
  const heartbeat = (memberEpoch: number) =>
    first.client.call(apis.consumerGroupHeartbeat, 1, { ...member, memberEpoch, topicPartitions: [] });
  await heartbeat(0);
  const mirror = mirrorCalls(first.client, 'visits');
  await mirror.create(second.broker.bootstrap, 'visits', { truncate: 'true' });
  await expect.poll(async () => (await mirror.succeed('list')).problem).toContain('stop the consumers of counter');
  await mirror.succeed('pause');
  await heartbeat(-1);
  const { missing } = await mirror.stop({ acceptLoss: true });
  expect(missing?.at(-1)?.message).toContain('visits: its failback is not finished');
  expect(await client.admin.groupOffsets('counter')).toMatchObject([{ offset: 2 }]);
});

it('ends a transaction in a topic that is read-only and not truncated yet', async () => {
  await createTopic(first.client, 'invoices');
  await failOver('invoices');
  const end = await beginTransaction(first.client, 'invoices', 'never copied');
  // A paused mirror takes no further step of the failback.
  const mirror = mirrorCalls(first.client, 'invoices');
  await mirror.create(second.broker.bootstrap, 'invoices', { truncate: 'true', state: 'paused' });
  await end(true);
});

it('aborts a transaction whose records are truncated, and no other', async () => {
  for (const topic of ['payments', 'audit']) await createTopic(first.client, topic);
  await produceValues(first.client, 'payments', ['copied']);
  await failOver('payments');
  const endTruncated = await beginTransaction(first.client, 'payments', 'never copied');
  const endOther = await beginTransaction(first.client, 'audit', 'unrelated');
  await failBack('payments');
  await endTruncated(true, errorCodes.PRODUCER_FENCED);
  await endOther(true);
});

it('delivers a delayed record again that was accepted before the truncation point and delivered after it', async () => {
  await createTopic(first.client, 'reminders', 1, { 'streambus.delay.enable': 'true' });
  await using client = connect(first.broker.bootstrap);
  const delivered = async () => (await valuesFrom(first.client, 'reminders')).filter((value) => value === 'call ann');
  await client.send('reminders', { value: 'call ann', headers: { 'streambus.delay-ms': '3600000' } });
  const mirror = mirrorCalls(second.client, 'reminders');
  await mirror.create(first.broker.bootstrap, 'reminders');
  await mirror.whenMissing(expect.stringContaining('delayed records are waiting'));
  expect(await mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });
  const request = { action: delayedRecordActions.indexOf('list'), topic: 'reminders', limit: 1 };
  const { queue, offset } = given((await first.client.call(manageDelayedRecords, 0, request)).records[0]);
  const action = delayedRecordActions.indexOf('deliver');
  await first.client.call(manageDelayedRecords, 0, { ...request, action, queue, offset });
  await expect.poll(delivered).toHaveLength(1);
  await failBack('reminders');
  await expect.poll(delivered).toHaveLength(1);
});

it('gives a mirrored share group its start offset, even if the source reports no lag', async () => {
  await createTopic(first.client, 'chores');
  await produceValues(first.client, 'chores', ['a', 'b', 'c']);
  await work('chores', 3);
  await expect.poll(() => progressOf('chores')).toMatchObject({ startOffset: 0, lag: 0 });
  const mirror = mirrorCalls(second.client, 'chores');
  await mirror.create(first.broker.bootstrap, 'chores', { groups: 'chores' });
  expect(await mirror.stop()).toMatchObject({ isStopped: true });
  expect(await progressOf('chores', second)).toMatchObject({ startOffset: 0 });
});

it('assigns no schema id again after a failover that has lost schemas, and names them in any failback', async () => {
  // The diverged registries would be part of the failbacks of later tests.
  await using source = await startBroker({ config });
  await using target = await startBroker({ config });
  await using there = await connectClient(source.bootstrap);
  await using here = await connectClient(target.bootstrap);
  const register = async ({ registryUrl }: typeof source, type: string): Promise<number> => {
    const response = await fetch(`${registryUrl}/subjects/${type}/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schema: JSON.stringify(type) }),
    });
    return ((await response.json()) as { id: number }).id;
  };
  const copiedId = await register(source, 'int');
  await createTopic(there, 'typed');
  const mirror = mirrorCalls(here, 'schemas');
  await mirror.create(source.bootstrap, 'typed,_schemas');
  await mirror.whenMissing();
  await mirror.succeed('pause');
  expect(await register(source, 'long')).toBe(copiedId + 1);
  expect(await mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });
  expect(await register(target, 'int')).toBe(copiedId);
  expect(await register(target, 'string')).toBeGreaterThan(copiedId + 10_000);

  const back = mirrorCalls(there, 'back');
  const settings = { 'bootstrap.servers': target.bootstrap, topics: 'typed', truncate: 'true' };
  expect((await back.call('create', settings)).errorMessage).toContain('never copied: _schemas-0');
  await back.succeed('create', { ...settings, 'copy.schemas': 'false' });
});

it('fails back a compacted topic that has only got the marker of a transaction without records', async () => {
  const topic = 'marked';
  await createTopic(first.client, topic, 1, { 'cleanup.policy': 'compact' });
  await failOver(topic);
  const { transactionalId, producerId, producerEpoch } = await initProducer(first.client);
  await first.client.call(apis.addPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: [{ name: topic, partitions: [0] }],
  });
  await failBack(topic);
  expect(await endOffsetOf(first.client, topic)).toBe(0);
});

it('counts the records of a failback as shared for the mirror that has stopped their topic', async () => {
  await createTopic(first.client, 'returned');
  await produceValues(first.client, 'returned', ['copied']);
  const standby = mirrorCalls(second.client, 'standby');
  await standby.create(first.broker.bootstrap, 'returned');
  expect(await standby.stop({ topics: ['returned'] })).toMatchObject({ isStopped: true });
  await produceValues(second.client, 'returned', ['copied back']);
  await failBack('returned');
  expect(await standby.missing()).toEqual([]);
  await produceValues(first.client, 'returned', ['not copied']);
  expect(await standby.missing()).toEqual(['returned-0: offsets 4 to 4 are not copied']);
});

it('refuses a stop that also names a topic which the mirror does not copy', async () => {
  for (const topic of ['named-1', 'named-2', 'omitted']) await createTopic(first.client, topic);
  const mirror = mirrorCalls(second.client, 'named');
  await mirror.create(first.broker.bootstrap, 'named-*');
  const { errorMessage } = await mirror.call('stop', {}, { topics: ['named-1', 'omitted'] });
  expect(errorMessage).toBe('named has no topic omitted');
  expect(await mirror.stop({ topics: ['named-1'] })).toMatchObject({ isStopped: true });
  expect(await mirror.stop({ topics: ['named-1', 'named-2'] })).toMatchObject({ isStopped: true });
});
