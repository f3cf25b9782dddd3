import { ShareConsumer } from '@streambus/client';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { connectClient, fresh } from '@streambus-testing/broker';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';

let broker: TestBroker;
beforeAll(async () => {
  broker = await startBroker();
});
afterAll(() => broker?.close());

it('gives each test a topic of its own', async () => {
  const [one, other] = await Promise.all([broker.topic({ prefix: 'orders' }), broker.topic({ prefix: 'orders' })]);
  expect([one.name, other.name]).toEqual([expect.stringMatching(/^orders-/), expect.stringMatching(/^orders-/)]);
  expect(one.name).not.toBe(other.name);
  await one.send('a');
  expect([(await one.records()).length, (await other.records()).length]).toEqual([1, 0]);
  await one.remove();
  await expect(one.records()).rejects.toThrow(`there is no topic ${one.name}`);
});

it('writes and reads records as text and as bytes', async () => {
  await using topic = await broker.topic({ partitions: 3, settings: { 'compression.type': 'gzip' } });
  await topic.send(
    'plain',
    { key: 'k', value: 'größer', headers: { trace: 'x' }, timestamp: 1000, partition: 2 },
    { value: new Uint8Array([0, 255]), partition: 1 },
    { key: 'k', partition: 2 },
    { value: '\uFEFF{}', partition: 2 },
  );
  expect(await topic.records()).toMatchObject([
    { partition: 0, offset: 0, key: null, value: 'plain', headers: {} },
    { partition: 1, offset: 0, valueBytes: Buffer.from([0, 255]) },
    { partition: 2, offset: 0, key: 'k', value: 'größer', headers: { trace: 'x' }, timestamp: 1000 },
    { partition: 2, offset: 1, key: 'k', value: null },
    { partition: 2, offset: 2, value: '\uFEFF{}' },
  ]);
  await expect(topic.send({ value: 'a', partition: 3 })).rejects.toThrow(`${topic.name} has no partition 3`);
});

it('waits for records, and says what there is instead', async () => {
  await using topic = await broker.topic();
  const waiting = topic.records({ atLeast: 2 });
  await topic.send('a');
  await topic.send('b');
  expect((await waiting).map(({ value }) => value)).toEqual(['a', 'b']);
  await expect(topic.records({ atLeast: 3, timeoutMs: 1 })).rejects.toThrow(
    `${topic.name} has 2 records ("a", "b") instead of at least 3 after 1 ms`,
  );
});

it.each<[label: string, record: unknown, message: string]>([
  ['a mistyped field', { vaule: 'a' }, 'send has no option vaule; did you mean value?'],
  [
    'an object as value',
    { value: { id: 1 } },
    'value of send is an object; it must be a string, bytes or null; use JSON.stringify',
  ],
  ['a number in a header', { headers: { trace: 7 } }, 'headers.trace of send is 7; it must be a string'],
  ['a list', ['a', 'b'], 'a record of send is an array; it must be a string, or { key, value, headers }'],
  ['a number', 7, 'a record of send is 7; it must be a string, or { key, value, headers }'],
])('writes nothing for %s, and says what is allowed', async (_, record, message) => {
  await using topic = await broker.topic();
  await expect(topic.send('good', record as string)).rejects.toThrow(message);
  expect(await topic.records()).toEqual([]);
});

it('counts the records that a share group has not finished', async () => {
  await using topic = await broker.topic();
  await topic.send('later', 'a', 'b');
  const groupId = fresh('workers');
  const worker = new ShareConsumer({ brokers: [broker.bootstrap], groupId, topics: [topic.name], fromBeginning: true });
  await worker.run(async (record) => {
    if (record.text() === 'later') await record.retryLater({ delayMs: 3_600_000 });
    if (record.text() === 'b') void worker.stop();
  });
  expect(await topic.lag(groupId)).toBe(1);
});

it('says where the name of a group is missing', async () => {
  await using topic = await broker.topic();
  const options = { groupId: 'billing' } as unknown as string;
  await expect(topic.lag(options)).rejects.toThrow('groupId of lag is an object; it must be a non-empty string');
  await expect(broker.expireSession('')).rejects.toThrow(
    'groupId of expireSession is ""; it must be a non-empty string',
  );
});

it('refuses options of a read that it would ignore', async () => {
  await using topic = await broker.topic();
  const refused = (options: object) => expect(topic.records(options)).rejects;
  await refused({ atleast: 2 }).toThrow('records has no option atleast; did you mean atLeast?');
  await refused({ atLeast: '2' }).toThrow('atLeast of records is "2"; it must be an integer of at least 0');
});

it('reads committed records alone, and counts those that a group has not processed', async () => {
  await using topic = await broker.topic();
  await using client = await connectClient(broker.bootstrap);
  const write = async (value: string, committed?: boolean): Promise<void> => {
    const transactionalId = fresh('payments');
    await client.call(apis.findCoordinator, 4, { keyType: 1, coordinatorKeys: [transactionalId] });
    const { producerId, producerEpoch } = await vi.waitFor(
      async () => {
        const begun = await client.call(apis.initProducerId, 4, { transactionalId, transactionTimeoutMs: 60_000 });
        expect(begun.errorCode).toBe(0);
        return begun;
      },
      { timeout: 20_000, interval: 20 },
    );
    const options = { producerId, producerEpoch, baseSequence: 0, isTransactional: true };
    const records = encodeRecordBatch([{ value }], options);
    const topicData = [{ name: topic.name, partitionData: [{ index: 0, records }] }];
    const request = { transactionalId, acks: -1, timeoutMs: 5000, topicData };
    const { responses } = await client.call(apis.produce, 12, request);
    expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
    if (committed === undefined) return;
    await client.call(apis.endTxn, 3, { transactionalId, producerId, producerEpoch, committed });
  };
  await write('aborted', false);
  await write('committed', true);
  await write('open');
  expect(await topic.records()).toMatchObject([{ value: 'committed' }]);
  const groupId = fresh('billing');
  expect(await topic.lag(groupId)).toBe(1);
  const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: null }];
  await client.call(apis.offsetCommit, 8, { groupId, memberId: '', topics: [{ name: topic.name, partitions }] });
  expect(await topic.lag(groupId)).toBe(0);
});

it('has the permissions of a super user', async () => {
  await using secured = await startBroker({
    config: { authorizerClassName: 'StandardAuthorizer', superUsers: 'User:test' },
  });
  await using topic = await secured.topic();
  await topic.send('a');
  expect(await topic.records()).toHaveLength(1);
});

it('says that its broker is closed', async () => {
  const closed = await startBroker();
  const topic = await closed.topic();
  await closed.close();
  await expect(topic.records()).rejects.toThrow('the brokers of this test are closed');
  await expect(closed.topic()).rejects.toThrow('the brokers of this test are closed');
  // At the end of a test whose broker is closed first.
  await topic[Symbol.asyncDispose]();
});

it('creates a topic with a fixed name, but does not pass off an existing one as new', async () => {
  const orders = await broker.topic({ name: 'fixed-orders', partitions: 2 });
  await orders.send({ value: 'coffee', partition: 1 });
  expect([orders.name, await orders.records()]).toMatchObject(['fixed-orders', [{ value: 'coffee' }]]);
  await expect(broker.topic({ name: 'fixed-orders' })).rejects.toThrow('cannot create fixed-orders');
  await expect(broker.topic({ name: 'a', prefix: 'b' })).rejects.toThrow('both name (a) and prefix (b)');
  await orders.remove();
  await using again = await broker.topic({ name: 'fixed-orders' });
  expect(await again.records()).toEqual([]);
});
