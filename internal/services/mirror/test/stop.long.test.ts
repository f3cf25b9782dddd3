import { manageSchedules, scheduleActions } from '@streambus/broker-api';
import { connect } from '@streambus/client';
import { apis, errorCodes } from '@streambus/kafka';
import {
  connectClient,
  createTopic,
  fresh,
  makeDirectory,
  produce,
  produceValues,
  useBroker,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it, onTestFinished } from 'vitest';
import { beforeAction, beginTransaction, endOffsetOf, initProducer, mirrorCalls } from './mirror-calls.ts';

const config = { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1 };
const source = useBroker({ config });
const target = useBroker({ config: { ...config, nodeId: 0 } });

/** Mirrors a new topic with two records, and all later topics that begin with its name. */
async function mirrored(topicSettings = {}, mirrorSettings = {}) {
  const topic = `${fresh('orders')}.`;
  await createTopic(source.client, topic, 1, topicSettings);
  await produceValues(source.client, topic, ['a', 'b']);
  const mirror = mirrorCalls(target.client, topic);
  await mirror.create(source.broker.bootstrap, `${topic}*`, mirrorSettings);
  await mirror.whenMissing();
  return { topic, mirror };
}

async function committedValues(bootstrap: string, topic: string): Promise<readonly string[]> {
  await using client = connect(bootstrap);
  return await Array.fromAsync(client.read(topic, { until: 'end' }), ({ value }) => String(value));
}

async function deleteRecords(name: string, offset: number): Promise<void> {
  await using client = connect(source.broker.bootstrap);
  await client.admin.deleteRecords([{ topic: name, partition: 0, offset }]);
}

describe('transactions', () => {
  it('refuses to stop while an open transaction holds records back, and continues to copy', async () => {
    const { topic, mirror } = await mirrored();
    const end = await beginTransaction(source.client, topic, 'open');
    await produceValues(source.client, topic, ['behind']);
    const message = `${topic}-0: offsets 2 to 3 are not copied; a transaction is open in the source cluster at offset 2`;
    expect(await mirror.stop()).toMatchObject({
      state: 'active',
      isStopped: false,
      partitions: [{ state: 'copying', endOffset: 2, sourceEndOffset: 4 }],
      missing: [{ kind: 'records', topic, partition: 0, offsets: 2, message }],
    });
    await end(false);
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
    expect(await committedValues(target.broker.bootstrap, topic)).toEqual(['a', 'b', 'behind']);
  });

  it('ends transactions as the lost source did, also after a restart of the target', async () => {
    const directory = makeDirectory();
    onTestFinished(() => directory[Symbol.dispose]());
    const options = { storage: { dir: directory.path }, config };
    await using lost = await startBroker({ config });
    await using there = await connectClient(lost.bootstrap);
    await createTopic(there, 'payments');
    const first = await beginTransaction(there, 'payments', 'committed');
    const second = await beginTransaction(there, 'payments', 'aborted');
    await beginTransaction(there, 'payments', 'open');
    await first(true);
    await second(false);
    {
      await using before = await startBroker(options);
      await using here = await connectClient(before.bootstrap);
      await mirrorCalls(here, 'spare').create(lost.bootstrap, 'payments');
      await expect.poll(() => endOffsetOf(here, 'payments')).toBe(2);
    }
    await lost.close();
    await using restarted = await startBroker(options);
    await using here = await connectClient(restarted.bootstrap);
    const mirror = mirrorCalls(here, 'spare');
    expect(await mirror.stop()).toMatchObject({ isStopped: false, missing: [{ kind: 'source' }] });
    expect(await mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true, missing: [{ kind: 'source' }] });
    await produceValues(here, 'payments', ['new']);
    expect(await committedValues(restarted.bootstrap, 'payments')).toEqual(['committed', 'new']);
  });

  it('refuses to delete the first record of a transaction whose marker is not copied', async () => {
    const { topic } = await mirrored();
    const first = await beginTransaction(source.client, topic, 'aborted');
    const second = await beginTransaction(source.client, topic, 'open');
    await first(false);
    await expect.poll(() => endOffsetOf(target.client, topic)).toBe(3);
    const deleteHere = async (offset: number) => {
      const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset }] }];
      const response = await target.client.call(apis.deleteRecords, 2, { topics, timeoutMs: 10_000 });
      return response.topics[0]?.partitions[0]?.errorCode;
    };
    expect(await deleteHere(3)).toBe(errorCodes.POLICY_VIOLATION);
    expect(await deleteHere(-1)).toBe(errorCodes.POLICY_VIOLATION);
    expect(await deleteHere(4)).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
    expect(await deleteHere(2)).toBe(0);
    await second(true);
    await expect.poll(() => deleteHere(6)).toBe(0);
  });

  it('ends a transaction whose marker the source has deleted', async () => {
    const { topic, mirror } = await mirrored();
    const first = await beginTransaction(source.client, topic, 'committed');
    const second = await beginTransaction(source.client, topic, 'deleted');
    await first(true);
    await expect.poll(() => endOffsetOf(target.client, topic)).toBe(3);
    await mirror.succeed('pause');
    await second(true);
    await deleteRecords(topic, await produceValues(source.client, topic, ['later']));
    await mirror.succeed('resume');
    await expect.poll(() => committedValues(target.broker.bootstrap, topic)).toEqual(['a', 'b', 'committed', 'later']);
  });
});

describe('records and topics', () => {
  it('names records that the source deleted before they were copied, and keeps those that were', async () => {
    const { topic, mirror } = await mirrored();
    await mirror.succeed('pause');
    await produceValues(source.client, topic, ['c', 'd']);
    await deleteRecords(topic, await produceValues(source.client, topic, ['e']));
    await mirror.succeed('resume');
    const gap = `${topic}-0: the source cluster deleted records between offsets 2 and 3 before they were copied`;
    await mirror.whenMissing(gap);
    await mirror.succeed('pause');
    expect(await mirror.stop({ acceptLoss: true })).toMatchObject({
      isStopped: true,
      missing: [{ kind: 'paused' }, { message: gap }],
    });
    expect(await committedValues(target.broker.bootstrap, topic)).toEqual(['a', 'b', 'e']);
  });

  it('names deleted records of a partition that was empty, but none from before the mirror', async () => {
    const topic = fresh('empty');
    const trimmed = `${topic}.trimmed`;
    for (const name of [topic, trimmed]) await createTopic(source.client, name, 1);
    await produceValues(source.client, trimmed, ['a', 'b']);
    await deleteRecords(trimmed, 1);
    const mirror = mirrorCalls(target.client, topic);
    await mirror.create(source.broker.bootstrap, `${topic},${trimmed}`);
    await mirror.whenMissing();
    await mirror.succeed('pause');
    await produceValues(source.client, topic, ['c', 'd']);
    await deleteRecords(topic, await produceValues(source.client, topic, ['e']));
    await mirror.succeed('resume');
    await expect.poll(() => endOffsetOf(target.client, topic)).toBe(3);
    expect(await mirror.missing()).toEqual([
      `${topic}-0: the source cluster deleted records between offsets 0 and 1 before they were copied`,
    ]);
  });

  it('names the topics and partitions that a paused mirror lacks, and copies them after a resume', async () => {
    const { topic, mirror } = await mirrored();
    await mirror.succeed('pause');
    await using client = connect(source.broker.bootstrap);
    await client.admin.growTopic(topic, 2);
    await createTopic(source.client, `${topic}new`);
    expect(await mirror.stop()).toMatchObject({
      state: 'paused',
      isStopped: false,
      missing: [{ kind: 'paused' }, { kind: 'topic', topic: `${topic}new` }, { kind: 'topic', topic }],
    });
    const ofOlderCommand = await mirror.call('stop', {}, {}, 0);
    expect(ofOlderCommand).toMatchObject({ errorCode: errorCodes.POLICY_VIOLATION });
    await mirror.succeed('resume');
    const { isStopped, missing, partitions } = await mirror.stop();
    expect([isStopped, missing, partitions.length]).toEqual([true, [], 3]);
  });

  it('names a pause that begins while the status is compared', async () => {
    const { mirror } = await mirrored();
    await using other = await connectClient(target.broker.bootstrap);
    const { name } = await mirror.succeed('list');
    using _ = beforeAction('report', () => mirrorCalls(other, name).succeed('pause'));
    expect(await mirror.succeed('list')).toMatchObject({ missing: [{ kind: 'paused' }] });
  });

  it('is not prevented by an attempt to add partitions in the target', async () => {
    const { topic, mirror } = await mirrored();
    await using client = connect(target.broker.bootstrap);
    await expect(client.admin.growTopic(topic, 2)).rejects.toThrow('add them in the source cluster');
    expect(await mirror.stop()).toMatchObject({ isStopped: true });
    await client.admin.growTopic(topic, 2);
  });

  it('refuses to stop a topic that was created again in the source', async () => {
    const { topic, mirror } = await mirrored();
    await using client = connect(source.broker.bootstrap);
    await client.admin.deleteTopic(topic);
    await createTopic(source.client, topic);
    await produceValues(source.client, topic, ['c', 'd']);
    const message = expect.stringContaining('was deleted and created again');
    expect(await mirror.stop()).toMatchObject({ isStopped: false, missing: [{ topic, message }] });
  });

  it('names records that the source got after their topic was stopped', async () => {
    const { topic, mirror } = await mirrored();
    expect(await mirror.stop({ topics: [topic] })).toMatchObject({ isStopped: true, missing: [] });
    expect(await mirror.missing()).toEqual([]);
    await produceValues(source.client, topic, ['late']);
    expect(await mirror.stop()).toMatchObject({ isStopped: false, missing: [{ kind: 'records', topic, offsets: 1 }] });
  });

  it('waits for a mirror that is catching up', async () => {
    await using slow = await startBroker({ config: { ...config, mirrorThrottledRate: 100_000 } });
    await using here = await connectClient(slow.bootstrap);
    await createTopic(source.client, 'backlog');
    for (let index = 0; index < 45; index++) await produceValues(source.client, 'backlog', ['a'.repeat(10_000)]);
    const mirror = mirrorCalls(here, 'slow');
    await mirror.create(source.broker.bootstrap, 'backlog');
    let result = await mirror.stop();
    while (result.isCatchingUp) result = await mirror.stop();
    expect(result).toMatchObject({ isStopped: true, missing: [], partitions: [{ endOffset: 45 }] });
  });

  it('names waiting delayed records and schedules', async () => {
    const { topic, mirror } = await mirrored({ 'streambus.delay.enable': 'true' });
    const headers = [{ key: 'streambus.delay-ms', value: '600000' }];
    expect(await produce(source.client, { topic }, [{ value: 'later', headers }])).toMatchObject({ errorCode: 0 });
    const schedule = { action: scheduleActions.indexOf('replace'), name: 'yearly', topic, cron: '@yearly' };
    await expect.poll(() => source.client.call(manageSchedules, 0, schedule)).toMatchObject({ errorCode: 0 });
    await mirror.whenMissing(
      `${topic}: delayed records are waiting in the source cluster`,
      `${topic}: schedule yearly is not copied`,
    );
    expect(await mirror.stop()).toMatchObject({ isStopped: false });
  });
});

describe('groups', () => {
  const startOffsetHere = async (groupId: string) => {
    const { groups } = await target.client.call(apis.describeShareGroupOffsets, 1, {
      groups: [{ groupId, topics: null }],
    });
    return groups[0]?.topics[0]?.partitions[0];
  };

  it('copies consumer groups and share groups, and leaves no lag to those that have read everything', async () => {
    const { topic, mirror } = await mirrored({}, { groups: 'kitchen*,workers*' });
    await using there = connect(source.broker.bootstrap);
    await using here = connect(target.broker.bootstrap);
    for (const offset of [1, 2]) {
      await there.admin.setGroupOffsets(`kitchen-${offset}`, [{ topic, partition: 0, offset }]);
      const topics = [{ topicName: topic, partitions: [{ partitionIndex: 0, startOffset: offset }] }];
      const alter = () => source.client.call(apis.alterShareGroupOffsets, 0, { groupId: `workers-${offset}`, topics });
      await expect.poll(alter).toMatchObject({ errorCode: 0 });
    }
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
    expect(await endOffsetOf(target.client, topic)).toBe(3);
    expect(await here.admin.groupOffsets('kitchen-1')).toMatchObject([{ offset: 1 }]);
    expect(await here.admin.groupOffsets('kitchen-2')).toMatchObject([{ offset: 3 }]);
    expect(await startOffsetHere('workers-1')).toMatchObject({ startOffset: 1 });
    expect(await startOffsetHere('workers-2')).toMatchObject({ startOffset: 3, lag: 0 });
  });

  it.each([
    { groupId: 'ledger', what: 'a later offset', committed: ['own', 'unrelated'] },
    { groupId: 'journal', what: 'the first offset of a partition', committed: ['unrelated'] },
    { groupId: 'daybook', what: 'the first offset of a group', committed: [] },
  ])('refuses to stop while a transaction may still commit $what', async ({ groupId, committed }) => {
    const { topic, mirror } = await mirrored({}, { groups: groupId });
    const unrelated = await mirrored({}, { groups: groupId });
    await using there = connect(source.broker.bootstrap);
    await using here = connect(target.broker.bootstrap);
    for (const name of committed.map((which) => (which === 'own' ? topic : unrelated.topic)))
      await there.admin.setGroupOffsets(groupId, [{ topic: name, partition: 0, offset: 0 }]);
    const producer = await initProducer(source.client);
    await source.client.call(apis.addOffsetsToTxn, 3, { ...producer, groupId });
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
    await source.client.call(apis.txnOffsetCommit, 2, { ...producer, groupId, topics });
    const message = `groups are not copied: ${groupId} (a transaction in the source cluster may still commit its offset of ${topic}-0)`;
    expect(await mirror.stop()).toMatchObject({ state: 'active', isStopped: false, missing: [{ message }] });
    expect(await unrelated.mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
    await source.client.call(apis.endTxn, 3, { ...producer, committed: true });
    await expect.poll(() => mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
    expect(await here.admin.groupOffsets(groupId)).toContainEqual(expect.objectContaining({ topic, offset: 1 }));
  });

  it('does not apply the offsets of a recreated topic to the copy of its predecessor', async () => {
    const { topic, mirror } = await mirrored({}, { groups: 'successor' });
    await using there = connect(source.broker.bootstrap);
    await using here = connect(target.broker.bootstrap);
    await there.admin.deleteTopic(topic);
    await createTopic(source.client, topic);
    await produceValues(source.client, topic, ['c', 'd']);
    await there.admin.setGroupOffsets('successor', [{ topic, partition: 0, offset: 1 }]);
    expect(await mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });
    expect(await here.admin.groupOffsets('successor')).toEqual([]);
  });

  it('names a group whose members here keep it from getting its offsets', async () => {
    const { topic, mirror } = await mirrored({}, { groups: 'busy' });
    const member = { groupId: 'busy', memberId: 'one', memberEpoch: 0, rebalanceTimeoutMs: 60_000 };
    const join = { ...member, subscribedTopicNames: [topic], topicPartitions: [] };
    expect(await target.client.call(apis.consumerGroupHeartbeat, 1, join)).toMatchObject({ errorCode: 0 });
    await using there = connect(source.broker.bootstrap);
    await there.admin.setGroupOffsets('busy', [{ topic, partition: 0, offset: 2 }]);
    await mirror.whenMissing('groups are not copied: busy (it has members here)');
  });
});
