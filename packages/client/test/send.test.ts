import { apis, batchCompression, createCompression, decodeRecords, errorCodes } from '@streambus/kafka';
import { formatAddress } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { connect } from '../src/index.ts';
import { FakeCluster } from './support/fake-cluster.ts';
import { collectWarnings } from './support/real-cluster.ts';
import { startFake } from './support/start-fake.ts';

it('writes each record once and in order when responses are lost', async () => {
  const { clock, broker, send, values } = await startFake();
  let left = 5;
  broker.override(apis.produce, () => (left-- > 0 && left % 2 === 0 ? 'drop' : undefined));
  const sent = await clock.until(Promise.all([send(0, 10), send(10, 20)]));
  await clock.until(send(20, 30));
  expect(broker.partitions[0]).toEqual(values(0, 30));
  expect(sent.flat().map(({ partition }) => partition)).toEqual(values(0, 20).map(() => 0));
});

it('names a topic that does not exist, within seconds', async () => {
  const { clock, cluster } = await startFake();
  const before = clock.monotonicMs();
  await expect(clock.until(cluster.send('order', { value: '1' }))).rejects.toMatchObject({
    code: 'CLIENT_TOPIC_MISSING',
    message: 'the topic order does not exist',
    outcome: 'rejected',
  });
  expect(clock.monotonicMs() - before).toBeLessThan(10_000);
});

it('divides a batch that is too large for the broker, and fails only the record that is', async () => {
  const { clock, broker, cluster } = await startFake();
  broker.override(apis.produce, ({ topicData }) => {
    const [data] = topicData[0]?.partitionData ?? [];
    if ((data?.records?.length ?? 0) < 400) return undefined;
    const partitionResponses = [{ index: 0, errorCode: errorCodes.MESSAGE_TOO_LARGE, baseOffset: -1 }];
    return { responses: [{ name: 'orders', topicId: topicData[0]?.topicId ?? '', partitionResponses }] };
  });
  const texts = ['a'.repeat(150), 'b'.repeat(150), 'c'.repeat(500), 'd'.repeat(150)];
  const results = await clock.until(Promise.allSettled(texts.map((value) => cluster.send('orders', { value }))));
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled']);
  expect(results[2]).toMatchObject({ reason: { code: 'CLIENT_TOO_LARGE', outcome: 'rejected' } });
  expect(broker.partitions[0]?.map((value) => value[0])).toEqual(['a', 'b', 'd']);
});

it('says of a record without a response that it may be written, and continues afterwards', async () => {
  const { clock, broker, send } = await startFake({ timeoutMs: 2000 });
  await clock.until(send(0, 1));
  let isAway = true;
  broker.override(apis.produce, () => (isAway ? 'drop' : undefined));
  const results = await clock.until(Promise.allSettled([send(1, 2)]));
  expect(results).toMatchObject([{ reason: { code: 'CLIENT_TIMEOUT', outcome: 'unknown' } }]);
  isAway = false;
  await clock.until(send(2, 4));
  expect(broker.partitions[0]).toEqual(['0', '2', '3']);
});

it.each([
  { options: { timeoutMs: 2000 }, expectedMs: 2000 },
  { options: { patienceMs: 3000 }, expectedMs: 3000 },
  { options: { timeoutMs: 2000, patienceMs: 3000 }, expectedMs: 2000 },
])('fails a record after $expectedMs ms with $options', async ({ options, expectedMs }) => {
  const { clock, broker, send } = await startFake(options);
  await clock.until(send(0, 1));
  broker.override(apis.produce, () => 'drop');
  const results = await clock.until(Promise.allSettled([send(1, 2)]));
  const message = expect.stringContaining(`after ${expectedMs} ms`);
  expect(results).toMatchObject([{ reason: { code: 'CLIENT_TIMEOUT', message } }]);
});

it.each(['timeoutMs', 'patienceMs'])('refuses an invalid %s under that name', (option) => {
  expect(() => connect('localhost:9092', { [option]: 0 })).toThrow(`${option} of connect is 0; it must be a number`);
});

it('keeps the memory of waiting records within its limit', async () => {
  const { clock, broker, cluster, send } = await startFake({
    maxBufferedBytes: 10_000,
    timeoutMs: Number.POSITIVE_INFINITY,
  });
  await clock.until(send(0, 1));
  let isAway = true;
  broker.override(apis.produce, () => (isAway ? 'drop' : undefined));
  const all = Array.from({ length: 100 }, (_, at) => cluster.send('orders', { value: `${at}` }));
  const first = Promise.allSettled(all);
  await clock.advance(300_000);
  isAway = false;
  const results = await clock.until(first);
  const refused = results.filter(({ status }) => status === 'rejected');
  expect(refused.length).toBeGreaterThan(50);
  expect(refused[0]).toMatchObject({ reason: { code: 'CLIENT_BUFFER_FULL', outcome: 'rejected' } });
  expect(broker.partitions[0]).toHaveLength(1 + 100 - refused.length);
});

it('compresses also the first records of a topic that is known already', async () => {
  const { clock, broker, cluster } = await startFake({ compression: 'gzip' });
  const types: (string | undefined)[] = [];
  broker.override(apis.produce, ({ topicData }) => {
    types.push(batchCompression(topicData[0]?.partitionData[0]?.records ?? new Uint8Array()));
    const partitionResponses = [{ index: 0, errorCode: 0, baseOffset: 0 }];
    return { responses: [{ name: 'orders', topicId: topicData[0]?.topicId ?? '', partitionResponses }] };
  });
  await clock.until(cluster.admin.offsets('orders', 'latest').catch(() => {}));
  await clock.until(cluster.send('orders', { value: 'a'.repeat(100) }));
  expect(types).toEqual(['gzip']);
});

it('gives up the records of a topic that was deleted', async () => {
  const { clock, broker, cluster, send } = await startFake({ timeoutMs: Number.POSITIVE_INFINITY });
  await clock.until(send(0, 1));
  const missing = { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, name: 'orders', partitions: [] };
  broker.override(apis.metadata, () => ({
    throttleTimeMs: 0,
    errorCode: 0,
    controllerId: 1,
    brokers: [{ nodeId: 1, ...broker.address }],
    topics: [{ ...missing, topicId: '00000000-0000-0000-0000-000000000000' }],
  }));
  broker.override(apis.produce, ({ topicData }) => {
    const partitionResponses = [{ index: 0, errorCode: missing.errorCode, baseOffset: -1 }];
    return { responses: [{ name: 'orders', topicId: topicData[0]?.topicId ?? '', partitionResponses }] };
  });
  await expect(clock.until(cluster.send('orders', { value: '1' }))).rejects.toMatchObject({
    code: 'CLIENT_TOPIC_MISSING',
    message: expect.stringContaining('the topic orders was deleted'),
  });
});

it.each(['timeoutMs', 'patienceMs'])('closes after %s although the cluster is unreachable', async (option) => {
  const { clock, broker, cluster, send } = await startFake({ timeoutMs: Number.POSITIVE_INFINITY });
  await clock.until(send(0, 1));
  broker.override(apis.produce, () => 'drop');
  const late = cluster.send('orders', { value: '1' });
  late.catch(() => {});
  await expect(clock.until(cluster.close({ [option]: 1000 }))).rejects.toThrow('close abandoned 1 unsent record');
  await expect(late).rejects.toMatchObject({ code: 'CLIENT_CLOSED', outcome: 'unknown' });
  await expect(cluster.send('orders', { value: '2' })).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
});

it('leaves no timer behind when close abandons a record', async () => {
  const { clock, broker, cluster } = await startFake();
  await clock.until(cluster.ping());
  broker.override(apis.initProducerId, () => 'drop');
  cluster.send('orders', { value: '1' }).catch(() => {});
  await expect(clock.until(cluster.close({ timeoutMs: 1000 }))).rejects.toThrow('close abandoned 1 unsent record');
  await clock.advance(5000);
  expect(clock.pendingTimers).toBe(0);
});

it('does not take a record without a value for one that deletes', async () => {
  const { cluster } = await startFake();
  const warnings = collectWarnings();
  const record = { vlaue: 'typo' } as unknown as { value: string };
  await expect(cluster.send('orders', record)).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  expect(warnings).toEqual([expect.stringContaining('a record has no field vlaue')]);
});

it('compresses large batches in a thread, and readers get all records', async () => {
  const network = createNodeNetwork();
  const broker = new FakeCluster('orders', 1);
  await broker.listen(network);
  const codec = await createCompression().load('zstd');
  const values: string[] = [];
  broker.override(apis.produce, ({ topicData }) => {
    for (const { records } of topicData[0]?.partitionData ?? []) {
      for (const { value } of decodeRecords(records ?? new Uint8Array(), 0, { codec })) values.push(`${value}`);
    }
    const partitionResponses = [{ index: 0, errorCode: 0, baseOffset: 0 }];
    return { responses: [{ name: 'orders', topicId: topicData[0]?.topicId ?? '', partitionResponses }] };
  });
  const cluster = connect(formatAddress(broker.address), { compression: 'zstd' });
  const sent = Array.from({ length: 1000 }, (_, at) => `${at}`.padEnd(100, 'x'));
  await Promise.all(sent.map((value) => cluster.send('orders', { value })));
  expect(values.map((value) => Number.parseInt(value, 10))).toEqual(sent.map((_, at) => at));
  await cluster.close();
  await broker.close();
});
