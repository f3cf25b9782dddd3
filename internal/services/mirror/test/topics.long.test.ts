import { connect } from '@streambus/client';
import { apis, delaysTopicName } from '@streambus/kafka';
import {
  connectClient,
  createTopic,
  makeDirectory,
  produce,
  produceValues,
  useBroker,
  valuesFrom,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it, onTestFinished } from 'vitest';
import { endOffsetOf, mirrorCalls } from './mirror-calls.ts';

const authorization = {
  authorizerClassName: 'StandardAuthorizer',
  allowEveryoneIfNoAclFound: true,
} as const;
const source = useBroker({ config: authorization });
const target = useBroker({ config: { ...authorization, logRetentionMs: 3_600_000 } });

async function deny(resource: 'topic' | 'group', name: string, operation: 'describeConfigs' | 'all'): Promise<void> {
  await using client = connect(source.broker.bootstrap);
  await client.admin.addAccessRules([
    { resource, name, principal: 'User:*', operation: 'all', permission: 'allow' },
    { resource, name, principal: 'User:*', operation, permission: 'deny' },
  ]);
}

describe('settings', () => {
  it('keeps the default retention of the source, and names a shorter one', async () => {
    await createTopic(source.client, 'orders');
    const mirror = mirrorCalls(target.client, 'orders');
    await mirror.create(source.broker.bootstrap, 'orders');
    await mirror.whenMissing();
    await using here = connect(target.broker.bootstrap);
    expect((await here.admin.config({ topic: 'orders' })).get('retention.ms')).toMatchObject({ value: '604800000' });
    await here.admin.configure({ topic: 'orders' }, { 'retention.ms': '1000' });
    expect(await mirror.missing()).toEqual([
      'orders: retention.ms is 1000 here and 604800000 in the source cluster, so the copy keeps fewer records',
    ]);
  });

  it('refuses to pause the copy of a queue while it follows the settings, and pauses it after the stop', async () => {
    await using there = connect(source.broker.bootstrap);
    await there.queue('paused').add({});
    const mirror = mirrorCalls(target.client, 'paused');
    await mirror.create(source.broker.bootstrap, 'paused', { also: 'settings' });
    await mirror.whenMissing();
    await using here = connect(target.broker.bootstrap);
    await expect(here.queue('paused').pause()).rejects.toThrow('read-only while the mirror paused copies it');
    expect((await mirror.stop()).isStopped).toBe(true);
    await here.queue('paused').pause();
  });

  it('creates no topic whose settings it may not read, and names the permission', async () => {
    const mirror = mirrorCalls(target.client, 'tables');
    await mirror.create(source.broker.bootstrap, 'table*');
    await deny('topic', 'table-denied', 'describeConfigs');
    await createTopic(source.client, 'table-denied');
    await createTopic(source.client, 'table-open');
    const { isStopped, missing, partitions } = await mirror.stop();
    const reason = "the mirror's user has no DescribeConfigs permission on it in the source cluster";
    expect([isStopped, missing]).toMatchObject([false, [{ message: `table-denied: not copied: ${reason}` }]]);
    expect(partitions).toMatchObject([{ topic: 'table-open' }]);
    const settings = { 'bootstrap.servers': source.broker.bootstrap, topics: 'table-denied' };
    const { errorMessage } = await mirrorCalls(target.client, 'another').call('create', settings);
    expect(errorMessage).toContain(`table-denied (${reason})`);
  });
});

describe('permissions', () => {
  it('names a topic and a group that the source hides', async () => {
    await createTopic(source.client, 'hidden');
    await deny('topic', 'hidden', 'all');
    await deny('group', 'secret', 'all');
    const mirror = mirrorCalls(target.client, 'hidden');
    await mirror.create(source.broker.bootstrap, 'hidden,absent', { groups: 'secret,absent' });
    await mirror.whenMissing(
      "hidden: the mirror's user has no Describe permission on it",
      "groups are not copied: secret (the mirror's user has no Describe permission on it)",
    );
  });

  it('finds waiting delayed records although the source hides their internal topic', async () => {
    await createTopic(source.client, 'mails', 1, { 'streambus.delay.enable': 'true' });
    await createTopic(source.client, 'mails-at-once');
    await deny('topic', delaysTopicName, 'all');
    const mirror = mirrorCalls(target.client, 'mails');
    await mirror.create(source.broker.bootstrap, 'mails*');
    await mirror.whenMissing();
    const headers = [{ key: 'streambus.delay-ms', value: '600000' }];
    await produce(source.client, { topic: 'mails' }, [{ value: 'later', headers }]);
    await using there = connect(source.broker.bootstrap);
    await there.admin.configure({ topic: 'mails' }, { 'streambus.delay.enable': undefined });
    await mirror.whenMissing('mails: delayed records are waiting in the source cluster');
  });

  it('copies the last changes of ACLs before it stops', async () => {
    const mirror = mirrorCalls(target.client, 'acls');
    await using there = connect(source.broker.bootstrap);
    await using here = connect(target.broker.bootstrap);
    const rule = { resource: 'topic', name: 'menu', operation: 'read', permission: 'allow' } as const;
    await there.admin.addAccessRules([{ ...rule, principal: 'User:before' }]);
    await here.admin.addAccessRules([{ ...rule, principal: 'User:own' }]);
    await mirror.create(source.broker.bootstrap, 'none', { also: 'acls' });
    await mirror.whenMissing();
    await there.admin.deleteAccessRules({ principal: 'User:before' });
    await there.admin.addAccessRules([{ ...rule, principal: 'User:after' }]);
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
    const rules = await here.admin.accessRules({ resource: 'topic', name: 'menu' });
    expect(rules.map(({ principal }) => principal).sort()).toEqual(['User:after', 'User:own']);
  });
});

describe('the way back', () => {
  it('lets a topic with remote storage follow unless records would have to be removed', async () => {
    const bucket = makeDirectory();
    onTestFinished(() => bucket[Symbol.dispose]());
    const config = { backupLocation: `file:${bucket.path}`, remoteLogStorageSystemEnable: true };
    await using first = await startBroker({ storage: 'temp', config });
    await using client = await connectClient(first.bootstrap);
    for (const topic of ['clicks', 'views']) {
      await createTopic(client, topic, 1, { 'remote.storage.enable': 'true' });
      await produceValues(client, topic, ['copied']);
    }
    const spare = mirrorCalls(target.client, 'spare');
    await spare.create(first.bootstrap, 'clicks,views');
    expect(await spare.stop()).toMatchObject({ isStopped: true, missing: [] });
    await produceValues(client, 'views', ['never copied']);
    await produceValues(target.client, 'clicks', ['new']);
    const back = mirrorCalls(client, 'back');
    const settings = { 'bootstrap.servers': target.broker.bootstrap, topics: 'clicks,views', truncate: 'true' };
    expect((await back.call('create', settings)).errorMessage).toContain(
      'views-0 from offset 1; views has remote storage, so it cannot be truncated',
    );
    await back.succeed('create', { ...settings, topics: 'clicks' });
    await back.whenMissing();
    expect((await valuesFrom(client, 'clicks')).filter((value) => value !== null)).toEqual(['copied', 'new']);
  });

  it('is refused for a compacted topic with records that were never copied, which may have replaced copied ones', async () => {
    await using here = connect(source.broker.bootstrap);
    await here.admin.createTopic('prices', { partitions: 1, config: { 'cleanup.policy': 'compact' } });
    await here.send('prices', { key: 'tea', value: 'copied' });
    const spare = mirrorCalls(target.client, 'prices');
    await spare.create(source.broker.bootstrap, 'prices');
    expect(await spare.stop()).toMatchObject({ isStopped: true });
    await here.send('prices', { key: 'tea', value: 'never copied' });
    const settings = { 'bootstrap.servers': target.broker.bootstrap, topics: 'prices', truncate: 'true' };
    expect((await mirrorCalls(source.client, 'prices-back').call('create', settings)).errorMessage).toContain(
      'prices-0 from offset 1; prices has compaction, so it cannot be truncated',
    );
  });

  it('sets back a share group that has finished removed records, also if the topic has grown', async () => {
    await createTopic(source.client, 'jobs');
    await produceValues(source.client, 'jobs', ['copied']);
    const spare = mirrorCalls(target.client, 'jobs');
    await spare.create(source.broker.bootstrap, 'jobs');
    expect(await spare.stop()).toMatchObject({ isStopped: true });
    await produceValues(source.client, 'jobs', ['lost', 'lost too', 'lost as well']);
    await source.client.call(apis.findCoordinator, 3, { key: 'workers', keyType: 0 });
    const topics = [{ topicName: 'jobs', partitions: [{ partitionIndex: 0, startOffset: 4 }] }];
    const alter = () => source.client.call(apis.alterShareGroupOffsets, 0, { groupId: 'workers', topics });
    await expect.poll(alter).toMatchObject({ errorCode: 0 });
    await using there = connect(target.broker.bootstrap);
    await there.admin.growTopic('jobs', 2);
    await mirrorCalls(source.client, 'back').create(target.broker.bootstrap, 'jobs', { truncate: 'true' });
    await expect.poll(() => endOffsetOf(source.client, 'jobs')).toBe(2);
    const request = { groups: [{ groupId: 'workers', topics: null }] };
    const { groups } = await source.client.call(apis.describeShareGroupOffsets, 1, request);
    expect(groups[0]?.topics[0]?.partitions).toContainEqual(
      expect.objectContaining({ partitionIndex: 0, startOffset: 1 }),
    );
  });
});
