import { exportUsers } from '@streambus/broker-api';
import { type AccessRule, connect } from '@streambus/client';
import { apis, errorCodes } from '@streambus/kafka';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { connectClient, given } from '@streambus-testing/broker';
import { type StartBrokerOptions, startBroker } from 'streambus';
import { expect, it, onTestFinished } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const open = { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } as const;
const trusting = { ...open, superUsers: 'User:ANONYMOUS;User:root' } as const;
const all = { 'copy.all': 'true' };
const fast = { iterations: 4096 };

async function start(config: NonNullable<StartBrokerOptions['config']>) {
  const broker = await startBroker({ storage: 'temp', config });
  const cluster = connect(broker.bootstrap);
  const client = await connectClient(broker.bootstrap);
  onTestFinished(async () => {
    await client[Symbol.asyncDispose]();
    await cluster.close();
    await broker[Symbol.asyncDispose]();
  });
  const mirror = mirrorCalls(client, 'spare');
  /** A stop of no topic makes the mirror copy at once. */
  const differences = async () => {
    await mirror.call('stop', {}, { topics: ['absent'] });
    return given((await mirror.succeed('list', {}, {}, 3)).missing).map(({ kind, item }) => `${kind} ${item}`);
  };
  const credentials = async () => (await client.call(exportUsers, 0, { after: '' })).credentials;
  return { admin: cluster.admin, cluster, client, bootstrap: broker.bootstrap, mirror, differences, credentials };
}

const onCluster = (principal: string, operation: AccessRule['operation']): AccessRule => ({
  resource: 'cluster',
  name: 'kafka-cluster',
  principal,
  operation,
  permission: 'allow',
});

it('copies every kind, follows its changes, and takes it back in a failback', async () => {
  const [first, second] = await Promise.all([start(trusting), start(trusting)]);
  const contentOf = async ({ admin, credentials }: typeof first) => ({
    users: (await credentials()).filter(({ user }) => user !== 'root'),
    quotas: await admin.quotas(),
    acls: await admin.accessRules(),
    group: (await admin.config({ group: 'shop' })).get('consumer.session.timeout.ms')?.value,
    topic: (await admin.config({ topic: '_orders' })).get('max.message.bytes')?.value,
    offsets: await admin.groupOffsets('shop'),
  });
  const change = async ({ admin }: typeof first, step: number): Promise<void> => {
    await admin.setPassword('ann', `secret-${step}`, fast);
    await admin.setQuotas({ user: 'ann' }, { producer_byte_rate: step * 1000 });
    await admin.addAccessRules([onCluster(`User:operator-${step}`, 'alter')]);
    await admin.configure({ group: 'shop' }, { 'consumer.session.timeout.ms': String(50_000 + step) });
    await admin.configure({ topic: '_orders' }, { 'max.message.bytes': String(100_000 + step) });
    await admin.setGroupOffsets('shop', [{ topic: '_orders', partition: 0, offset: 4 - step }]);
  };
  await first.admin.createTopic('_orders', { partitions: 1 });
  for (const value of 'abcde') await first.cluster.send('_orders', { value });
  for (const { admin } of [first, second]) await admin.setPassword('root', 'secret', fast);
  const root = (await second.credentials()).filter(({ user }) => user === 'root');
  await first.admin.setPassword('bob', 'secret', fast);
  await change(first, 1);
  await second.mirror.succeed('create', { 'bootstrap.servers': first.bootstrap, ...all });
  await expect.poll(second.differences).toEqual([]);
  expect(await contentOf(second)).toEqual(await contentOf(first));

  await change(first, 2);
  await first.admin.deleteUser('bob');
  expect(await second.mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  expect(await contentOf(second)).toEqual(await contentOf(first));
  expect(await second.credentials()).toEqual(expect.arrayContaining(root));

  await change(second, 3);
  await first.mirror.create(second.bootstrap, '*,_orders', { truncate: 'true' });
  await expect.poll(() => first.mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  expect(await contentOf(first)).toEqual(await contentOf(second));
});

it('names what it may not read or write, and deletes nothing for it', async () => {
  const [source, target] = await Promise.all([start(open), start(open)]);
  expect(await source.client.call(exportUsers, 0, { after: '' })).toEqual({
    errorCode: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
    credentials: [],
  });
  for (const user of ['ann', 'bob']) await source.admin.setPassword(user, 'secret', fast);
  for (const user of ['ann', 'bob']) await source.admin.setQuotas({ user }, { producer_byte_rate: 1000 });
  await source.admin.createTopic('orders', { partitions: 1 });
  await target.admin.setQuotas({ user: 'bob' }, { producer_byte_rate: 2000 });
  await target.mirror.succeed('create', { 'bootstrap.servers': source.bootstrap, ...all });
  await expect.poll(target.differences).toEqual(['users ann', 'users bob', 'quotas user=bob']);
  const quotas = await target.admin.quotas();
  expect(quotas.map(({ values }) => values['producer_byte_rate'])).toEqual([1000, 2000]);

  // The first ACL on the cluster closes it: here for the listing of quotas, and in the target for its operator.
  await source.admin.addAccessRules([
    onCluster('User:ANONYMOUS', 'alter'),
    onCluster('User:ANONYMOUS', 'clusterAction'),
  ]);
  expect(await target.differences()).toEqual([
    'acls allow User:ANONYMOUS alter on cluster kafka-cluster',
    'acls allow User:ANONYMOUS clusterAction on cluster kafka-cluster',
    ...['group-settings ', 'quotas ', 'client-metrics '],
  ]);
  expect((await target.admin.users()).map(({ user }) => user)).toEqual(['ann', 'bob']);
  expect(await target.admin.quotas()).toEqual(quotas);
  expect(await target.admin.accessRules()).toEqual([]);
});

it.each([
  ['ClusterAction alone', undefined, ['clusterAction'], false],
  ['a listing alone', 'User:ANONYMOUS', ['describe'], false],
  ['ClusterAction and the listing of another user', 'User:ann', ['clusterAction'], false],
  ['ClusterAction and a listing', 'User:ann; User:ANONYMOUS', ['clusterAction'], true],
  ['ClusterAction and Alter', undefined, ['clusterAction', 'alter'], true],
] as const)('exports credentials only after an explicit grant: %s', async (_title, listed, operations, isGranted) => {
  const source = await start({ ...open, ...(listed && { scramExportUsers: listed }) });
  await source.admin.setPassword('ann', 'secret', fast);
  await source.admin.addAccessRules(operations.map((operation) => onCluster('User:ANONYMOUS', operation)));
  const { errorCode, credentials } = await source.client.call(exportUsers, 0, { after: '' });
  expect(errorCode).toBe(isGranted ? 0 : errorCodes.CLUSTER_AUTHORIZATION_FAILED);
  expect(credentials.length > 0).toBe(isGranted);
});

it('audits the export of password hashes, but not each repetition', async () => {
  const logger = createRecordingLogger();
  await using broker = await startBroker({ storage: 'temp', config: trusting, logger });
  await using cluster = connect(broker.bootstrap);
  await using client = await connectClient(broker.bootstrap);
  for (const user of ['ann', 'bob']) await cluster.admin.setPassword(user, 'secret', fast);
  for (const after of ['', 'bob', '']) await client.call(exportUsers, 0, { after });
  expect(logger.lines.filter(({ message }) => message === 'export users').map(({ fields }) => fields)).toEqual([
    expect.objectContaining({ log: 'audit', user: 'User:ANONYMOUS', users: 2, first: 'ann', last: 'bob' }),
  ]);
});

it('says what a narrower mirror leaves out, and lets its failback copy the schemas', async () => {
  const [first, second] = await Promise.all([start(open), start(open)]);
  await first.admin.createTopic('orders', { partitions: 1 });
  await first.admin.createTopic('_schemas', { partitions: 1, config: { 'cleanup.policy': 'compact' } });
  await first.admin.setGroupOffsets('shop', [{ topic: 'orders', partition: 0, offset: 0 }]);
  const notes = [expect.stringMatching(/group offsets.*shop/), expect.stringMatching(/schemas.*--schemas/)];
  const settings = { 'bootstrap.servers': first.bootstrap, topics: '*' };
  expect(await second.mirror.call('create', settings, {}, 3)).toMatchObject({ advice: notes });
  await expect.poll(second.differences).toEqual([]);

  await first.admin.configure({ topic: 'orders' }, { 'streambus.delay.enable': 'true' });
  expect(await second.differences()).toEqual(['settings orders:streambus.delay.enable']);
  await second.mirror.succeed('alter', { 'copy.settings': 'true' });
  expect(await second.mirror.succeed('alter', { 'copy.schemas': 'true' })).toMatchObject({ topics: '*,_schemas' });
  await expect.poll(second.differences).toEqual([]);
  expect(await second.mirror.call('stop', {}, {}, 3)).toMatchObject({ advice: notes.slice(0, 1) });

  const back = await first.mirror.create(second.bootstrap, '*', { truncate: 'true' });
  expect(back).toMatchObject({ topics: '*,_schemas' });
});

it('follows a rewound group, but names one that has moved on here', async () => {
  const [source, target] = await Promise.all([start(open), start(open)]);
  const at = (offset: number) => [{ topic: 'orders', partition: 0, offset }];
  await source.admin.createTopic('orders', { partitions: 1 });
  for (const value of 'abcde') await source.cluster.send('orders', { value });
  await source.admin.setGroupOffsets('shop', at(4));
  await target.mirror.create(source.bootstrap, 'orders', { groups: '*' });
  await target.mirror.whenMissing();
  await source.admin.setGroupOffsets('shop', at(1));
  await target.mirror.whenMissing();
  expect(await target.admin.groupOffsets('shop')).toMatchObject(at(1));
  await target.admin.setGroupOffsets('shop', at(3));
  await target.mirror.whenMissing(expect.stringContaining('at offset 3 of orders-0 here, and at 1 in the source'));
  expect(await target.admin.groupOffsets('shop')).toMatchObject(at(3));
});

it('hands a stopped topic over with its ACLs and their users', async () => {
  const [source, target] = await Promise.all([start(trusting), start(trusting)]);
  const read = { resource: 'topic', operation: 'read', permission: 'allow' } as const;
  const grant = (user: string, name: string) => ({ ...read, principal: `User:${user}`, name });
  for (const name of ['orders', 'next']) await source.admin.createTopic(name, { partitions: 1 });
  for (const user of ['ann', 'bob']) await source.admin.setPassword(user, 'secret', fast);
  const ofGroup = { ...grant('ann', 'shop'), resource: 'group' } as const;
  await source.admin.addAccessRules([grant('ann', 'orders'), grant('carol', 'orders'), grant('bob', 'other'), ofGroup]);
  const settings = { 'bootstrap.servers': source.bootstrap, topics: 'orders,next', ...all };
  expect(await target.mirror.call('create', settings, {}, 3)).toMatchObject({ advice: [] });
  await expect.poll(target.differences).toEqual([]);
  expect(await target.mirror.call('stop', {}, { topics: ['orders'] }, 3)).toMatchObject({
    mirrors: [{ isStopped: true }],
    advice: [
      expect.stringMatching(/ACLs.*: allow User:ann read on group shop$/),
      expect.stringMatching(/users.*: bob$/),
    ],
  });

  await target.admin.deleteAccessRules({ principal: 'User:carol' });
  await source.admin.deleteAccessRules({ principal: 'User:ann', name: 'orders' });
  for (const user of ['ann', 'bob']) await source.admin.deleteUser(user);
  expect(await target.differences()).toEqual([]);
  expect(await target.admin.accessRules({ name: 'orders' })).toMatchObject([{ principal: 'User:ann' }]);
  expect(await target.admin.users()).toMatchObject([{ user: 'ann' }]);
  await target.admin.deleteAccessRules({ name: 'other' });
  expect(await target.mirror.stop({ topics: ['next'] })).toMatchObject({ isStopped: true, missing: [] });
});

it.each([
  { item: 'authorizer.class.name', config: {} },
  { item: 'allow.everyone.if.no.acl.found', config: trusting },
])('names a target that enforces less than its source: $item', async ({ item, config }) => {
  const [source, target] = await Promise.all([start({ ...trusting, allowEveryoneIfNoAclFound: false }), start(config)]);
  const created = await target.mirror.succeed('create', { 'bootstrap.servers': source.bootstrap, ...all }, {}, 3);
  expect(created.missing).toMatchObject([{ kind: 'acls', item }]);
  expect(await target.mirror.stop()).toMatchObject({ isStopped: false });
});

it('deletes copied offsets with their originals, and names others that the source lacks', async () => {
  const [source, target] = await Promise.all([start(open), start(open)]);
  const offsets = [{ topic: 'orders', partition: 0, offset: 1 }];
  await source.admin.createTopic('orders', { partitions: 1 });
  await source.cluster.send('orders', { value: 'a' });
  await source.admin.setGroupOffsets('shop', offsets);
  const share = {
    groupId: 'workers',
    topics: [{ topicName: 'orders', partitions: [{ partitionIndex: 0, startOffset: 1 }] }],
  };
  expect(await source.client.call(apis.alterShareGroupOffsets, 0, share)).toMatchObject({ errorCode: 0 });
  const shareOffsets = async () =>
    (await target.client.call(apis.describeShareGroupOffsets, 0, { groups: [{ groupId: 'workers', topics: null }] }))
      .groups[0]?.topics;
  await target.mirror.create(source.bootstrap, 'orders', { groups: '*' });
  await target.mirror.whenMissing();
  expect(await target.admin.groupOffsets('shop')).toMatchObject(offsets);
  expect(await shareOffsets()).toHaveLength(1);
  await source.client.call(apis.deleteGroups, 2, { groupsNames: ['shop', 'workers'] });
  expect(await target.mirror.missing()).toEqual([]);
  expect(await target.admin.groupOffsets('shop')).toEqual([]);
  expect(await shareOffsets()).toEqual([]);

  await target.admin.setGroupOffsets('own', offsets);
  await target.mirror.whenMissing(expect.stringContaining('own (it is at offset 1 of orders-0 here, and has none'));
  expect(await target.admin.groupOffsets('own')).toMatchObject(offsets);
});

it('knows the direction of a failback for a topic that was empty in a drill', async () => {
  const [first, second] = await Promise.all([start(open), start(open)]);
  const follow = (target: typeof first, { bootstrap }: typeof first) =>
    target.mirror.call('create', { 'bootstrap.servers': bootstrap, topics: '*', truncate: 'true' }, {}, 3);
  await first.admin.createTopic('empty', { partitions: 1 });
  await follow(second, first);
  await expect.poll(() => second.mirror.stop()).toMatchObject({ isStopped: true });
  expect(await follow(first, second)).toMatchObject({ errorMessage: null });
  await expect.poll(() => first.mirror.stop()).toMatchObject({ isStopped: true });
  expect((await follow(first, second)).advice).toEqual([expect.stringContaining('empty was taken over')]);
  await second.cluster.send('empty', { value: 'stray' });
  expect(await follow(second, first)).toMatchObject({ errorMessage: null, uncopied: [{ topic: 'empty' }] });
});
