import { type Cluster, connect, ShareConsumer, text, topic } from '@streambus/client';
import { type Api, apis, errorCodes } from '@streambus/kafka';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { nodePorts } from '../src/connection/node-ports.ts';
import { createCluster } from '../src/index.ts';
import { Interceptor } from './support/intercept.ts';

let broker: RunningBroker;
let cluster: Cluster;

beforeAll(async () => {
  broker = await startBroker({ config: { offsetsTopicNumPartitions: 1, superUsers: 'User:ANONYMOUS' } });
  cluster = connect(broker.bootstrap);
});
afterAll(async () => {
  await cluster.close();
  await broker.close();
});

/** Creates a topic with ten records in partition 0, one for each second from 1000 ms, and an empty partition 1. */
async function filled(name: string) {
  const created = topic(name, { value: text });
  await cluster.admin.createTopic(created, { partitions: 2, config: { 'retention.ms': -1 } });
  const records = Array.from({ length: 10 }, (_, at) => ({ value: `${at}`, partition: 0, timestamp: 1000 * (at + 1) }));
  await cluster.sendAll(created, records);
  return created;
}

it('takes topic objects', async () => {
  const { admin } = cluster;
  const orders = await filled('orders');
  await admin.growTopic(orders, 3);
  await admin.configure({ topic: orders }, { 'retention.bytes': 1_000_000 });
  expect((await admin.config({ topic: orders })).get('retention.bytes')).toMatchObject({
    value: '1000000',
    isSet: true,
  });
  await admin.deleteRecords([{ topic: orders, partition: 0, offset: 4 }]);
  expect((await admin.offsets(orders, 'earliest')).map(({ offset }) => offset)).toEqual([4, 0, 0]);
  await admin.deleteTopic(orders);
  expect((await admin.topics()).map(({ name }) => name)).not.toContain('orders');
});

it('reports the lag of a group, and resets it', async () => {
  const { admin } = cluster;
  const payments = await filled('payments');
  await expect(admin.lag('billing')).rejects.toMatchObject({ kafkaError: 'GROUP_ID_NOT_FOUND' });
  await expect(admin.resetGroupOffsets('billing', 'latest')).rejects.toThrow('no topics are specified');
  await admin.setGroupOffsets('billing', [{ topic: payments, partition: 0, offset: 6 }]);
  expect(await admin.lag('billing')).toEqual({
    total: 4,
    partitions: [{ topic: 'payments', partition: 0, committedOffset: 6, endOffset: 10, lag: 4, members: [] }],
  });
  const positions = [
    ['earliest', 0],
    ['latest', 10],
    [new Date(2500), 2],
    [{ last: 3 }, 7],
    [{ by: -2 }, 4],
    [{ by: 99 }, 10],
    [{ byMs: -3000 }, 3],
  ] as const;
  for (const [position, to] of positions) {
    const [planned] = await admin.resetGroupOffsets('billing', position, { dryRun: true });
    expect(planned).toEqual({ topic: 'payments', partition: 0, from: 6, to });
  }
  await expect(admin.resetGroupOffsets('billing', { offset: 11 })).rejects.toThrow('beyond the end of payments-0');
  await expect(admin.resetGroupOffsets('billing', { by: 0.5 })).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  expect((await admin.lag('billing')).total).toBe(4);
  await admin.resetGroupOffsets('billing', { by: -5 });
  expect(await admin.groupOffsets('billing')).toEqual([{ topic: 'payments', partition: 0, offset: 1 }]);
  await admin.resetGroupOffsets('audit', 'earliest', { topics: [payments] });
  expect((await admin.lag('audit')).total).toBe(10);
});

it('overrides the offset of an open transaction, also where the group is already at the target', async () => {
  const { admin } = cluster;
  const { name: topic } = await filled('replayed');
  await admin.resetGroupOffsets('replay', 'earliest', { topics: [topic] });
  await cluster.transaction('replay', async (transaction) => {
    await transaction.commitOffsets('replay', [{ topic, partition: 0, offset: 8 }]);
    expect(await admin.resetGroupOffsets('replay', 'earliest')).toEqual([
      { topic, partition: 0, from: 0, to: 0, isPending: true },
      { topic, partition: 1, from: 0, to: 0 },
    ]);
  });
  await expect
    .poll(() => admin.resetGroupOffsets('replay', 'earliest', { dryRun: true }))
    .toEqual([0, 1].map((partition) => ({ topic, partition, from: 0, to: 0 })));
});

it('describes and resets a share group', async () => {
  const { admin } = cluster;
  const jobs = await filled('jobs');
  const consumer = new ShareConsumer({
    brokers: [broker.bootstrap],
    groupId: 'workers',
    topics: ['jobs'],
    fromBeginning: true,
  });
  const done = new Set<number>();
  const running = consumer.run(({ offset }) => void done.add(offset));
  await expect.poll(() => done.size).toBe(10);
  expect((await admin.group('workers')).members).toMatchObject([{ host: '/127.0.0.1' }]);
  await consumer.stop();
  await running;
  await expect.poll(async () => (await admin.lag('workers')).total).toBe(0);
  await admin.resetGroupOffsets('workers', { last: 3 }, { topics: [jobs] });
  expect(await admin.groupOffsets('workers')).toContainEqual({ topic: 'jobs', partition: 0, offset: 7 });
});

it('finds the first record for a date before 1970', async () => {
  const history = await filled('history');
  // The protocol reads the timestamp -1 as the end of the log.
  for (const ms of [-1, -3, -86_400_000])
    expect(await cluster.admin.offsets(history, new Date(ms))).toMatchObject([{ offset: 0 }, { offset: 0 }]);
});

/** The admin of a client that does not share the metadata cache of `cluster`. */
function otherAdmin(): Cluster['admin'] {
  const other = connect(broker.bootstrap);
  onTestFinished(() => other.close());
  return other.admin;
}

it('finds the offsets of partitions that another client has added', async () => {
  const grown = await filled('grown');
  await otherAdmin().growTopic(grown, 3);
  expect((await cluster.admin.offsets(grown, 'latest')).map(({ offset }) => offset)).toEqual([10, 0, 0]);
});

it('does not wait for the leader of a partition that a recreated topic lacks', async () => {
  const other = otherAdmin();
  const shrunk = await filled('shrunk');
  await other.deleteTopic(shrunk);
  await other.createTopic(shrunk, { partitions: 1 });
  expect(await cluster.admin.offsets(shrunk, 'latest')).toEqual([{ topic: 'shrunk', partition: 0, offset: 0 }]);
});

it('partitions by the new count after creating a topic that another client has deleted', async () => {
  const keyed = topic('keyed', { key: text, value: text });
  await cluster.admin.createTopic(keyed, { partitions: 1 });
  await otherAdmin().deleteTopic(keyed);
  await cluster.admin.createTopic(keyed, { partitions: 2 });
  await cluster.sendAll(
    keyed,
    Array.from('abcdefgh', (key) => ({ key, value: '' })),
  );
  expect((await cluster.admin.offsets(keyed, 'latest')).map(({ offset }) => offset > 0)).toEqual([true, true]);
});

/** Creates a topic and a share group of the same name, which has finished all records but one. */
async function finishAllBut(name: string, unfinished: number): Promise<void> {
  const { admin } = cluster;
  await filled(name);
  const options = { brokers: [broker.bootstrap], groupId: name, topics: [name], fromBeginning: true };
  const errors: string[] = [];
  const consumer = new ShareConsumer({ ...options, onError: ({ code }) => void errors.push(code) });
  const others = Promise.withResolvers<void>();
  const running = consumer.run(
    async ({ offset }) => {
      if (offset !== unfinished) return;
      await others.promise;
      throw new Error('not now');
    },
    { concurrency: 10 },
  );
  await expect.poll(() => admin.lag(name).then(({ total }) => total, String)).toBe(1);
  const stopping = consumer.stop();
  others.resolve();
  await Promise.allSettled([stopping, running]);
  expect(errors).toContain('SHARE_HANDLER_FAILED');
  expect((await admin.lag(name)).total).toBe(1);
}

it('keeps an unfinished record when a share group moves back', async () => {
  await finishAllBut('tasks', 3);
  const [planned] = await cluster.admin.resetGroupOffsets('tasks', { by: -1 });
  expect(planned?.to).toBeLessThan(3);
});

it('delivers finished records again when a share group is reset to its start offset', async () => {
  await finishAllBut('chores', 0);
  await cluster.admin.resetGroupOffsets('chores', 'earliest');
  expect((await cluster.admin.lag('chores')).total).toBe(10);
});

it('refuses to reset a group with members to the offsets that it has committed', async () => {
  const { admin } = cluster;
  const parcels = await filled('parcels');
  await admin.resetGroupOffsets('shipping', 'earliest', { topics: [parcels] });
  for await (const _ of cluster.read(parcels, { group: 'shipping' })) {
    await expect(admin.resetGroupOffsets('shipping', 'earliest')).rejects.toMatchObject({
      kafkaError: 'NON_EMPTY_GROUP',
    });
    expect(await admin.resetGroupOffsets('shipping', 'earliest', { dryRun: true })).toHaveLength(2);
    break;
  }
  expect(await admin.resetGroupOffsets('shipping', { by: 0 })).toHaveLength(2);
});

/** An object without own fields, like an instance of a class with getters. */
const inheriting = <Fields extends object>(fields: Fields): Fields => Object.create(fields);

it('reads the inherited fields of partitions', async () => {
  const { admin } = cluster;
  const { name } = await filled('inherited');
  const at = { topic: name, partition: 0, offset: 4 };
  await admin.setGroupOffsets('inheriting', [inheriting(at)]);
  expect(await admin.groupOffsets('inheriting')).toEqual([at]);
  await admin.deleteRecords([inheriting(at)]);
  expect(await admin.offsets(name, 'earliest')).toContainEqual(at);
  await admin.electLeaders([inheriting(at)]);
  await admin.reassign([inheriting({ topic: name, partition: 0, replicas: null })]);
});

it('reads the inherited fields of ACLs and their filters', async () => {
  const authorizerClassName = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
  await using secured = await startBroker({ config: { authorizerClassName, superUsers: 'User:ANONYMOUS' } });
  await using client = connect(secured.bootstrap);
  const { admin } = client;
  const deny = { permission: 'deny', operation: 'read', resource: 'topic', name: 'payroll' } as const;
  const ann = { ...deny, principal: 'User:ann' };
  const bob = { ...deny, principal: 'User:bob' };
  await admin.addAccessRules([ann, bob]);
  expect(await admin.deleteAccessRules(inheriting({ principal: ann.principal }))).toMatchObject([ann]);
  await admin.addAccessRules([inheriting(ann)]);
  expect(await admin.accessRules(inheriting({ principal: bob.principal }))).toMatchObject([bob]);
});

it('manages users', async () => {
  const { admin } = cluster;
  await admin.setPassword('alice', 'secret', { iterations: 4096 });
  const credentials = ['SCRAM-SHA-256', 'SCRAM-SHA-512'].map((mechanism) => ({ mechanism, iterations: 4096 }));
  expect(await admin.users()).toEqual([{ user: 'alice', credentials }]);
  await expect(admin.setPassword('bob', 'secret', { iterations: 1 })).rejects.toThrow('from 4096 to 16384');
  await expect(admin.setPassword('bob', '')).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  await admin.deleteUser('alice');
  expect(await admin.users()).toEqual([]);
  await expect(admin.deleteUser('alice')).rejects.toMatchObject({ kafkaError: 'RESOURCE_NOT_FOUND' });
});

it('manages quotas, and settings of all brokers', async () => {
  const { admin } = cluster;
  await admin.setQuotas({ user: 'etl' }, { producer_byte_rate: 1000, consumer_byte_rate: 2000 });
  await admin.setQuotas({ user: 'etl' }, { consumer_byte_rate: undefined });
  expect(await admin.quotas({ user: 'etl' })).toEqual([{ user: 'etl', values: { producer_byte_rate: 1000 } }]);
  await expect(admin.setQuotas({ user: 'etl' }, { speed: 1 })).rejects.toMatchObject({ kafkaError: 'INVALID_REQUEST' });
  await expect(admin.setQuotas({ user: 'etl' }, { producerByteRate: undefined })).rejects.toThrow(
    'there is no quota producerByteRate',
  );
  await admin.setQuotas({ user: 'etl' }, { request_percentage: undefined });
  await admin.configure({ broker: 'all' }, { 'log.cleaner.backoff.ms': 20_000 });
  expect((await admin.config({ broker: 'all' })).get('log.cleaner.backoff.ms')).toMatchObject({
    value: '20000',
    isSet: true,
  });
});

it('reports a refused reassignment or election', async () => {
  const { admin } = cluster;
  await admin.createTopic('moved');
  const ids = (await admin.brokers()).map(({ id }) => id);
  const partition = { topic: 'moved', partition: 0 };
  await admin.reassign([{ ...partition, replicas: ids }]);
  await admin.reassign([{ ...partition, replicas: null }]);
  expect(await admin.reassignments()).toEqual([]);
  await expect(admin.reassign([{ ...partition, replicas: [99] }])).rejects.toMatchObject({
    kafkaError: 'INVALID_REPLICA_ASSIGNMENT',
  });
  await admin.electLeaders([partition]);
});

function connectThrough({ dial }: Interceptor) {
  const intercepted = createCluster(broker.bootstrap, {}, { ...nodePorts(undefined), dial });
  onTestFinished(() => intercepted.close());
  return intercepted;
}

/** Connects a client for which a record arrives right after a lookup by time has found none. */
function connectWithLateRecord(name: string) {
  const interceptor: Interceptor = new Interceptor().on(apis.listOffsets, async (response) => {
    if (response.topics[0]?.partitions[0]?.offset !== -1) return response;
    interceptor.off(apis.listOffsets);
    await cluster.send(name, { value: 'late' });
    return response;
  });
  return connectThrough(interceptor);
}

it('finds no offset after a record that arrives during a lookup by time', async () => {
  await cluster.admin.createTopic('looked-up', { partitions: 1 });
  const offsets = await connectWithLateRecord('looked-up').admin.offsets('looked-up', new Date(1000));
  expect(offsets).toMatchObject([{ offset: 0 }]);
  expect(await cluster.admin.offsets('looked-up', 'latest')).toMatchObject([{ offset: 1 }]);
});

it('reads a record that arrives while the start is looked up by time', async () => {
  await cluster.admin.createTopic('read-late', { partitions: 1 });
  const records = connectWithLateRecord('read-late').read('read-late', { from: new Date(1000) });
  const first = records[Symbol.asyncIterator]().next();
  await expect.poll(() => cluster.admin.offsets('read-late', 'latest')).toMatchObject([{ offset: 1 }]);
  await cluster.send('read-late', { value: 'later' });
  expect((await first).value).toMatchObject({ offset: 0 });
});

it('deletes a group although the response is lost', async () => {
  await cluster.admin.setGroupOffsets('retired', [{ topic: await filled('retired'), partition: 0, offset: 1 }]);
  const interceptor: Interceptor = new Interceptor().on(apis.deleteGroups, () => {
    interceptor.off(apis.deleteGroups);
    return 'drop';
  });
  const { admin } = connectThrough(interceptor);
  await admin.deleteGroup('retired');
  await expect(admin.deleteGroup('retired')).rejects.toMatchObject({ kafkaError: 'GROUP_ID_NOT_FOUND' });
});

it('deletes a group whose coordinator moves after its write, and still refuses an unknown one', async () => {
  await cluster.admin.setGroupOffsets('moved', [{ topic: await filled('moved-group'), partition: 0, offset: 1 }]);
  let attempts = 0;
  const results = [{ groupId: 'moved', errorCode: errorCodes.NOT_COORDINATOR, errorMessage: null }];
  const { admin } = connectThrough(
    new Interceptor().on(apis.deleteGroups, (response) => (attempts++ % 2 === 0 ? { ...response, results } : response)),
  );
  await admin.deleteGroup('moved');
  await expect(admin.deleteGroup('moved')).rejects.toMatchObject({ kafkaError: 'GROUP_ID_NOT_FOUND' });
});

it('reads and sets the offsets of the group with the empty id', async () => {
  const { admin } = cluster;
  const offsets = [{ topic: (await filled('unnamed')).name, partition: 0, offset: 3 }];
  await admin.setGroupOffsets('', offsets);
  expect(await admin.groupOffsets('')).toEqual(offsets);
  expect(await admin.group('')).toEqual({ id: '', state: 'Empty', members: [] });
});

it('sets the offsets of a group that may not be described', async () => {
  const offsets = [{ topic: (await filled('undescribed')).name, partition: 0, offset: 3 }];
  const interceptor = new Interceptor().on(apis.shareGroupDescribe, (response) => ({
    ...response,
    groups: response.groups.map((group) => ({ ...group, errorCode: errorCodes.GROUP_AUTHORIZATION_FAILED })),
  }));
  await connectThrough(interceptor).admin.setGroupOffsets('undescribed', offsets);
  expect(await cluster.admin.groupOffsets('undescribed')).toEqual(offsets);
});

it('uses the default pattern and host of an ACL for null', async () => {
  const authorizerClassName = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
  await using secured = await startBroker({ config: { authorizerClassName, superUsers: 'User:ANONYMOUS' } });
  await using client = connect(secured.bootstrap);
  const acl = { principal: 'User:eve', permission: 'allow', operation: 'read', resource: 'topic', name: 'a' } as const;
  await client.admin.addAccessRules([{ ...acl, pattern: null as never, host: null as never }]);
  expect(await client.admin.deleteAccessRules(acl)).toEqual([{ ...acl, pattern: 'literal', host: '*' }]);
});

it('deletes a user although the controller changes after its last credential is gone', async () => {
  await cluster.admin.setPassword('leaver', 'secret', { mechanisms: ['SCRAM-SHA-256'], iterations: 4096 });
  const interceptor: Interceptor = new Interceptor().on(apis.alterUserScramCredentials, (response) => {
    if (response.results[0]?.errorCode === 0) return response;
    interceptor.off(apis.alterUserScramCredentials);
    return { ...response, results: response.results.map((one) => ({ ...one, errorCode: errorCodes.NOT_CONTROLLER })) };
  });
  await connectThrough(interceptor).admin.deleteUser('leaver');
  expect((await cluster.admin.users()).map(({ user }) => user)).not.toContain('leaver');
});

it('reports no election for a partition that the response omits', async () => {
  await cluster.admin.createTopic('omitted');
  const interceptor = new Interceptor().on(apis.electLeaders, (response) => ({
    ...response,
    replicaElectionResults: [],
  }));
  const elected = connectThrough(interceptor).admin.electLeaders([{ topic: 'omitted', partition: 0 }]);
  await expect(elected).rejects.toThrow('the response omits it');
});

/** The admin of a client that loses the first response of an API, after `meanwhile` has run. */
function losingAdmin(api: Api, meanwhile?: () => Promise<unknown>) {
  const interceptor = new Interceptor();
  interceptor.on(api, async () => {
    interceptor.off(api);
    await meanwhile?.();
    return 'drop' as const;
  });
  const losing = createCluster(broker.bootstrap, {}, { ...nodePorts(undefined), dial: interceptor.dial });
  onTestFinished(() => losing.close());
  return losing.admin;
}

it('creates a topic despite a lost response, but does not take an existing one for its own', async () => {
  await losingAdmin(apis.createTopics).createTopic('once');
  await expect(losingAdmin(apis.createTopics).createTopic('once', { partitions: 9 })).rejects.toMatchObject({
    kafkaError: 'TOPIC_ALREADY_EXISTS',
  });
});

it('deletes a topic despite a lost response, but not its successor', async () => {
  await filled('reborn');
  await losingAdmin(apis.deleteTopics, () => filled('reborn')).deleteTopic('reborn');
  expect(await cluster.admin.offsets('reborn', 'latest')).toMatchObject([{ offset: 10 }, { offset: 0 }]);
  await losingAdmin(apis.deleteTopics).deleteTopic('reborn');
  expect((await cluster.admin.topics()).map(({ name }) => name)).not.toContain('reborn');
});

it('does not take a topic that another client has created differently for its own', async () => {
  const replace = async (options: object): Promise<void> => {
    await cluster.admin.deleteTopic('raced');
    await cluster.admin.createTopic('raced', options);
  };
  const wanted = { partitions: 3, config: { 'retention.ms': -1, 'min.cleanable.dirty.ratio': '0.50' } };
  for (const other of [{ ...wanted, partitions: 1 }, { partitions: 3 }]) {
    const created = losingAdmin(apis.createTopics, () => replace(other)).createTopic('raced', wanted);
    await expect(created).rejects.toMatchObject({ kafkaError: 'TOPIC_ALREADY_EXISTS' });
    await cluster.admin.deleteTopic('raced');
  }
  await losingAdmin(apis.createTopics).createTopic('raced', wanted);
});

it.each([
  ['deleteTopic', 'metadata'],
  ['deleteTopic', 'deleteTopics'],
  ['deleteGroup', 'findCoordinator'],
  ['deleteGroup', 'deleteGroups'],
  ['deleteUser', 'describeUserScramCredentials'],
  ['deleteUser', 'alterUserScramCredentials'],
] as const)('%s rejects a misspelled name although the response to %s is lost', async (method, api) => {
  await expect(losingAdmin(apis[api])[method]('misspelled')).rejects.toThrow('misspelled');
});

it('deletes no records that arrived after a lost response', async () => {
  const growing = await filled('growing');
  const admin = losingAdmin(apis.deleteRecords, () => cluster.send(growing, { value: 'later', partition: 0 }));
  await admin.deleteRecords([{ topic: growing, partition: 0, offset: -1 }]);
  expect(await cluster.admin.offsets(growing, 'earliest')).toMatchObject([{ offset: 10 }, { offset: 0 }]);
});

it('deletes no records of a topic that was recreated after a lost response', async () => {
  await filled('replaced');
  const admin = losingAdmin(apis.deleteRecords, () =>
    cluster.admin.deleteTopic('replaced').then(() => filled('replaced')),
  );
  await expect(admin.deleteRecords([{ topic: 'replaced', partition: 0, offset: 5 }])).rejects.toThrow(
    'recreated meanwhile',
  );
  expect(await cluster.admin.offsets('replaced', 'earliest')).toMatchObject([{ offset: 0 }, { offset: 0 }]);
});

it('refuses to reset a misspelled setting', async () => {
  const resource = { topic: await filled('kept') };
  await expect(cluster.admin.configure(resource, { 'retention.sm': undefined })).rejects.toThrow(
    'there is no setting retention.sm',
  );
  await cluster.admin.configure(resource, { 'retention.ms': undefined });
  expect((await cluster.admin.config(resource)).get('retention.ms')?.isSet).toBe(false);
});

it('counts the records of a partition without a committed offset as lag', async () => {
  const { admin } = cluster;
  const { name: topic } = await filled('uncommitted');
  await admin.setGroupOffsets('partial', [{ topic, partition: 1, offset: 0 }]);
  await admin.deleteRecords([{ topic, partition: 0, offset: 3 }]);
  expect(await admin.lag('partial')).toMatchObject({
    total: 7,
    partitions: [
      { partition: 0, committedOffset: null, endOffset: 10, lag: 7 },
      { partition: 1, committedOffset: 0, lag: 0 },
    ],
  });
  expect(await admin.resetGroupOffsets('partial', { by: 1 }, { dryRun: true })).toMatchObject([{ partition: 1 }]);
  await admin.deleteRecords([{ topic, partition: 0, offset: 10 }]);
  expect(await admin.lag('partial')).toMatchObject({ total: 0, partitions: [{ partition: 1 }] });
});

it('reports an unknown lag for a consumer that has stopped', async () => {
  const consumer = cluster.run(await filled('stopped'), { group: 'stopped' }, () => {});
  await expect.poll(() => consumer.status().lag).toBe(0);
  await consumer.close();
  expect(consumer.status()).toMatchObject({ state: 'closed', lag: undefined });
});
