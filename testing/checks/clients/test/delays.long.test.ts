import { apis, createCompression, encodeRecordBatch, errorCode, type RecordInput } from '@streambus/kafka';
import { ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import kafkajs, { CompressionTypes, type Message, type Producer } from 'kafkajs';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasKcat, kafkajsClient, kcatClient, platformaticClient } from '../src/index.ts';
import { kcat } from '../src/kcat-client.ts';
import { createTopic } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

beforeAll(ignoreKafkajsTimerWarning);

const readers = [kafkajsClient, platformaticClient, ...(hasKcat ? [kcatClient] : [])];
/** Records have the time at which they reach their topic, also those that a busy machine sends too late. */
const delaying = { configs: { 'streambus.delay.enable': 'true', 'message.timestamp.type': 'LogAppendTime' } };

function job(value: string, headers: Record<string, string> = {}): Message {
  return { partition: 0, key: value, value, headers };
}

describe('records that are due later', () => {
  let broker: TestBroker;
  let producer: Producer;

  beforeAll(async () => {
    broker = await startBroker({ storage: 'temp' });
    const client = new kafkajs.Kafka({ brokers: [broker.bootstrap], logLevel: kafkajs.logLevel.NOTHING });
    producer = client.producer({ idempotent: true, maxInFlightRequests: 1, retry: { retries: 2 } });
    await producer.connect();
  });

  afterAll(async () => {
    await producer?.disconnect();
    await broker?.close();
  });

  it.each([
    ['uncompressed', CompressionTypes.None],
    ['compressed', CompressionTypes.GZIP],
  ])('reach their topic when they are due, and others of the same batch at once: %s', async (name, compression) => {
    const topic = `jobs-${name}`;
    await createTopic(broker.kafkaAddress.port, topic, 1, delaying);
    const startedMs = Date.now();
    const later = String(startedMs + 1500);
    await producer.send({
      topic,
      compression,
      messages: [
        job('second', { 'streambus.delay-ms': '1800', kind: 'mail' }),
        job('now'),
        job('past', { 'streambus.deliver-at': '1000' }),
        job('first', { 'streambus.deliver-at': later }),
      ],
    });
    await producer.send({ topic, compression, messages: [job('third', { 'streambus.delay-ms': '2500' })] });
    await producer.send({ topic, compression, messages: [job('also now')] });
    for (const reader of readers) {
      const found = await expect
        .poll(() => reader.read(broker.bootstrap, topic, 6), { timeout: 60_000 })
        .toHaveLength(6)
        .then(() => reader.read(broker.bootstrap, topic, 6));
      // On a busy machine, the first delayed ones may be due when the last batch is sent.
      const values = found.map(({ value }) => value);
      expect(values.slice(0, 2)).toEqual(['now', 'past']);
      expect(values.toSorted()).toEqual(['also now', 'first', 'now', 'past', 'second', 'third']);
      const delayed = found.filter(({ value }) => ['first', 'second', 'third'].includes(value ?? ''));
      expect(delayed.map(({ value }) => value)).toEqual(['first', 'second', 'third']);
      expect(delayed[0]?.headers).toEqual([['streambus.deliver-at', later]]);
      expect(delayed[1]?.headers[0]).toEqual(['kind', 'mail']);
      // It ignores the time of the broker, and a busy machine may send the first one too late to be delayed.
      if (reader === platformaticClient) continue;
      for (const { timestamp, headers } of delayed)
        expect(timestamp).toBeGreaterThanOrEqual(Number(Object.fromEntries(headers)['streambus.deliver-at']));
    }
  });

  it('are refused with the reason if their time is not a number, or too far away', async () => {
    const topic = 'strict';
    const limited = { 'streambus.delay.enable': 'true', 'streambus.delay.max.ms': '60000' };
    await createTopic(broker.kafkaAddress.port, topic, 1, { configs: limited });
    const produce = (headers: Record<string, string>) => {
      const list = Object.entries(headers).map(([key, value]) => ({ key, value }));
      const records = [
        encodeRecordBatch([{ value: 'fine' }, { value: 'bad', headers: list }], { timestamp: Date.now() }),
      ];
      const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
      return withWireConnection(broker.kafkaAddress.port, async (connection) => {
        const response = await connection.call(apis.produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
        return response.responses[0]?.partitionResponses[0];
      });
    };
    const refused = (message: string) => ({
      errorCode: errorCode('INVALID_RECORD'),
      errorMessage: expect.stringContaining(message),
      recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: expect.stringContaining(message) }],
    });
    expect(await produce({ 'streambus.delay-ms': 'soon' })).toMatchObject(
      refused('header streambus.delay-ms is "soon"; it must be a decimal number of milliseconds'),
    );
    expect(await produce({ 'streambus.delay-ms': '60001' })).toMatchObject(
      refused('header streambus.delay-ms is 60001; streambus.delay.max.ms of the topic allows at most 60000'),
    );
    expect(await produce({ 'streambus.deliver-at': '99999999999999' })).toMatchObject(
      refused('header streambus.deliver-at is 99999999999999'),
    );
    // Nothing of a refused batch is left.
    expect(await produce({ 'streambus.delay-ms': '-5' })).toMatchObject({ errorCode: 0, baseOffset: 0 });
  });

  it('fill batches of any size, and are refused if they only fit when they are compressed', async () => {
    const topic = 'full';
    await createTopic(broker.kafkaAddress.port, topic, 1, delaying);
    const produce = (records: readonly RecordInput[]) =>
      withWireConnection(broker.kafkaAddress.port, async (connection) => {
        const codec = await createCompression().load('gzip');
        const batch = encodeRecordBatch(records, { timestamp: Date.now(), codec });
        const topicData = [{ name: topic, partitionData: [{ index: 0, records: [batch] }] }];
        const response = await connection.call(apis.produce, 9, { acks: -1, timeoutMs: 120_000, topicData });
        return response.responses[0]?.partitionResponses[0];
      });
    const headers = [{ key: 'streambus.delay-ms', value: '10' }];
    const small = Array.from({ length: 40_000 }, (_, index) => ({ value: String(index), headers }));
    expect(await produce(small)).toMatchObject({ errorCode: 0, baseOffset: 0 });
    expect(await produce([{ value: 'x'.repeat(2_000_000), headers }])).toMatchObject({
      errorCode: errorCode('MESSAGE_TOO_LARGE'),
      errorMessage: expect.stringContaining('bytes without compression; max.message.bytes allows 1048588'),
    });
    const found = await kafkajsClient.read(broker.bootstrap, topic, small.length);
    expect(found.map(({ value }) => value)).toEqual(small.map(({ value }) => value));
  });

  it('may have several MiB if their topic allows that', async () => {
    const topic = 'large';
    const configs = { ...delaying.configs, 'max.message.bytes': '6000000' };
    await createTopic(broker.kafkaAddress.port, topic, 1, { configs });
    const soon = { 'streambus.delay-ms': '100' };
    await producer.send({ topic, messages: [{ ...job('large', soon), value: 'a'.repeat(5_000_000) }] });
    await producer.send({ topic, messages: [job('small', soon)] });
    const found = await kafkajsClient.read(broker.bootstrap, topic, 2);
    expect(found.map(({ value }) => value?.length)).toEqual([5_000_000, 5]);
  });

  it('are dropped if an earlier one has the same id, whose offset their producer learns', async () => {
    const topic = 'unique';
    await createTopic(broker.kafkaAddress.port, topic, 2, delaying);
    const send = async (value: string, headers: Record<string, string>) => {
      const [sent] = await producer.send({ topic, messages: [{ partition: 0, key: 'ann', value, headers }] });
      return sent?.baseOffset;
    };
    const welcome = { 'streambus.deduplicate': 'welcome ann' };
    const first = await send('first', welcome);
    expect(await send('second', welcome)).toBe(first);
    expect(await send('third', { ...welcome, 'streambus.delay-ms': '100' })).toBe(first);
    expect(await send('other', { 'streambus.deduplicate': 'bill ann', 'streambus.deduplicate-ms': '1' })).not.toBe(
      first,
    );
    await send('after its time', { 'streambus.deduplicate': 'bill ann' });
    const found = await kafkajsClient.read(broker.bootstrap, topic, 3);
    expect(found.map(({ value }) => value)).toEqual(['first', 'other', 'after its time']);
    const keyless = producer.send({ topic, messages: [{ value: 'x', headers: welcome }] });
    await expect(keyless).rejects.toThrow();
  });

  it('belong to their transaction', async () => {
    const topic = 'transfers';
    await createTopic(broker.kafkaAddress.port, topic, 1, delaying);
    const client = new kafkajs.Kafka({ brokers: [broker.bootstrap], logLevel: kafkajs.logLevel.NOTHING });
    const transactional = client.producer({ transactionalId: 'transfers', maxInFlightRequests: 1, idempotent: true });
    await transactional.connect();
    for (const outcome of ['aborted', 'committed']) {
      const transaction = await transactional.transaction();
      const messages = [job(`${outcome} later`, { 'streambus.delay-ms': '300' }), job(`${outcome} now`)];
      await transaction.send({ topic, messages });
      await transaction.send({ topic, messages: [job(`${outcome} alone`, { 'streambus.delay-ms': '600' })] });
      await (outcome === 'aborted' ? transaction.abort() : transaction.commit());
    }
    await transactional.disconnect();
    const found = await kafkajsClient.read(broker.bootstrap, topic, 3);
    expect(found.map(({ value }) => value)).toEqual(['committed now', 'committed later', 'committed alone']);
  });

  it.skipIf(!hasKcat)('can be sent by kcat (needs kcat)', async () => {
    const topic = 'shell';
    await createTopic(broker.kafkaAddress.port, topic, 1, delaying);
    await kcat(['-b', broker.bootstrap, '-P', '-t', topic, '-H', 'streambus.delay-ms=1500'], 'later');
    await kcat(['-b', broker.bootstrap, '-P', '-t', topic], 'now');
    const found = await kafkajsClient.read(broker.bootstrap, topic, 2);
    expect(found.map(({ value }) => value)).toEqual(['now', 'later']);
  });
});
