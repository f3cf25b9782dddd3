import { apis } from '@streambus/kafka';
import { freePort } from '@streambus/runtime/node';
import { connectKafka, ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import { Kafka, type Producer } from 'kafkajs';
import { type RunningBroker, ShareConsumer, type ShareConsumerOptions, type ShareError, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';

beforeAll(ignoreKafkajsTimerWarning);

/** Another cluster to run the same tests against, such as one of Apache Kafka. */
const otherBootstrap = process.env['TEST_BOOTSTRAP'];
let broker: RunningBroker | undefined;
let address = '';
let producer: Producer;
let topics = 0;

beforeAll(async () => {
  broker = otherBootstrap === undefined ? await startBroker() : undefined;
  address = otherBootstrap ?? broker?.bootstrap ?? '';
  producer = new Kafka({ brokers: [address], logLevel: 0 }).producer();
  await producer.connect();
});

afterAll(async () => {
  await producer?.disconnect();
  await broker?.close();
});

/** Creates a topic of its own for a test, with these records. */
async function makeTopic(values: readonly string[], numPartitions = 1): Promise<string> {
  const topic = `jobs-${process.pid}-${++topics}`;
  const admin = new Kafka({ brokers: [address], logLevel: 0 }).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions }], waitForLeaders: true });
  await admin.disconnect();
  if (values.length > 0) await producer.send({ topic, messages: values.map((value) => ({ value })) });
  return topic;
}

/** A worker of the group that has the name of its topic. Errors are kept in `errors`. */
function makeWorker(
  topic: string,
  options: Partial<ShareConsumerOptions> = {},
): { readonly worker: ShareConsumer; readonly errors: ShareError[] } {
  const errors: ShareError[] = [];
  const worker = new ShareConsumer({
    brokers: [address],
    groupId: topic,
    topics: [topic],
    fromBeginning: true,
    retryDelayMs: 10,
    onError: (error) => errors.push(error),
    ...options,
  });
  return { worker, errors };
}

/** Sets a setting of a group, such as how long records are locked. */
async function configure(groupId: string, name: string, value: string): Promise<void> {
  using client = await connectKafka(address);
  const configs = [{ name, configOperation: 0, value }];
  const resources = [{ resourceType: 32, resourceName: groupId, configs }];
  const { responses } = await client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  expect(responses[0]).toMatchObject({ errorCode: 0 });
}

const numbers = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => String(index));

it('shares the records of a topic between workers, each of which is processed once', async () => {
  const values = numbers(500);
  const topic = await makeTopic(values, 3);
  const done: string[] = [];
  const workers = [makeWorker(topic), makeWorker(topic), makeWorker(topic)];
  const all = Promise.withResolvers<void>();
  const running = workers.map(({ worker }) =>
    worker.run(
      async (record) => {
        expect(record.deliveryCount).toBe(1);
        done.push(record.text());
        if (done.length >= values.length) all.resolve();
      },
      { concurrency: 5 },
    ),
  );
  await all.promise;
  await Promise.all(workers.map(({ worker }) => worker.stop()));
  await Promise.all(running);
  expect(done.toSorted((one, other) => Number(one) - Number(other))).toEqual(values);
  expect(workers.flatMap(({ errors }) => errors)).toEqual([]);
});

it('delivers a record again when its handler throws, and not when it was rejected', async () => {
  const topic = await makeTopic(['bad', 'good', 'flaky', 'last']);
  const { worker, errors } = makeWorker(topic);
  const calls: string[] = [];
  await worker.run(async (record) => {
    calls.push(`${record.text()} ${record.deliveryCount}`);
    if (record.text() === 'bad') await record.reject();
    if (record.text() === 'flaky' && record.deliveryCount < 3) throw new Error('not now');
    if (record.text() === 'flaky') void worker.stop();
  });
  expect(calls).toEqual(['bad 1', 'good 1', 'flaky 1', 'last 1', 'flaky 2', 'flaky 3']);
  expect(errors.map(({ code, records: [record] }) => `${code} ${record?.offset}`)).toEqual([
    'SHARE_HANDLER_FAILED 2',
    'SHARE_HANDLER_FAILED 2',
  ]);
  expect(errors[0]?.message).toBe(`the handler failed for ${topic}[0]@2 in delivery 1: not now`);
});

it('tells the last failure of a record from those before', async () => {
  const topic = await makeTopic(['hopeless', 'last']);
  const { worker, errors } = makeWorker(topic);
  await worker.run(
    async (record) => {
      if (record.text() === 'hopeless') throw new Error('never');
      await vi.waitFor(() => expect(errors).toHaveLength(5), { timeout: 20_000 });
      void worker.stop();
    },
    { concurrency: 2 },
  );
  expect(errors.map(({ code }) => code)).toEqual([...Array(4).fill('SHARE_HANDLER_FAILED'), 'SHARE_GIVEN_UP']);
});

it('reports that a record is archived after it was released too often, or rejected with an error', async () => {
  const topic = await makeTopic(['busy', 'bad', 'done', 'last']);
  const { worker, errors } = makeWorker(topic);
  await worker.run(
    async (record) => {
      if (record.text() === 'busy') return void record.release();
      if (record.text() === 'bad') void record.reject();
      if (record.text() === 'done') void record.accept();
      if (record.text() !== 'last') throw new Error('reason');
      await vi.waitFor(() => expect(errors).toHaveLength(3), { timeout: 20_000 });
      void worker.stop();
    },
    { concurrency: 2 },
  );
  expect(errors.map(({ message }) => message).toSorted()).toEqual([
    `${topic}[0]@0 was released in delivery 5, the last one`,
    `the handler failed for ${topic}[0]@1 in delivery 1, after rejecting it: reason`,
    `the handler failed for ${topic}[0]@2 in delivery 1, after accepting it: reason`,
  ]);
  const codes = errors.map(({ code, records: [record] }) => `${record?.text()} ${code}`);
  expect(codes.toSorted()).toEqual(['bad SHARE_GIVEN_UP', 'busy SHARE_GIVEN_UP', 'done SHARE_HANDLER_FAILED']);
});

it('accepts a record when the loop asks for the next one, and releases it when the loop is left', async () => {
  const topic = await makeTopic(['one', 'two', 'three']);
  const seen: string[] = [];
  for await (const record of makeWorker(topic).worker) {
    seen.push(record.text());
    if (seen.length === 2) break;
  }
  for await (const record of makeWorker(topic).worker) {
    seen.push(`${record.text()} ${record.deliveryCount}`);
    if (record.text() === 'three') break;
  }
  expect(seen).toEqual(['one', 'two', 'two 2', expect.stringMatching(/^three/)]);
});

it('has the key, the headers and the time of a record', async () => {
  const topic = await makeTopic([]);
  const headers = { trace: 'abc', empty: '' };
  await producer.send({ topic, messages: [{ key: 'k', value: '{"to":"ann"}', headers, timestamp: '1700000000000' }] });
  await producer.send({ topic, messages: [{ value: null }] });
  const records: unknown[] = [];
  for await (const record of makeWorker(topic).worker) {
    const { key, value, timestamp } = record;
    records.push({ key: key?.toString(), value: value && record.json(), trace: record.header('trace'), timestamp });
    if (value === null) break;
  }
  expect(records).toEqual([
    { key: 'k', value: { to: 'ann' }, trace: 'abc', timestamp: 1_700_000_000_000 },
    { key: undefined, value: null, trace: undefined, timestamp: expect.any(Number) },
  ]);
});

it('reads on behind the markers of transactions', async () => {
  const topic = await makeTopic([]);
  const writer = new Kafka({ brokers: [address], logLevel: 0 }).producer({
    transactionalId: topic,
    idempotent: true,
    maxInFlightRequests: 1,
  });
  await writer.connect();
  for (const value of ['one', 'two', 'three']) {
    const transaction = await writer.transaction();
    await transaction.send({ topic, messages: [{ value }] });
    await transaction.commit();
  }
  await writer.disconnect();
  const seen: string[] = [];
  for await (const record of makeWorker(topic).worker) {
    seen.push(`${record.offset} ${record.text()}`);
    if (seen.length === 3) break;
  }
  expect(seen).toEqual(['0 one', '2 two', '4 three']);
});

it('finishes the records in work when it is stopped, and leaves the others to the next worker', async () => {
  const topic = await makeTopic(numbers(20));
  const { worker, errors } = makeWorker(topic);
  const done: string[] = [];
  const stop = new AbortController();
  await worker.run(
    async (record) => {
      stop.abort();
      // Work that takes several round trips.
      await makeTopic(['result']);
      done.push(record.text());
    },
    { concurrency: 2, signal: stop.signal },
  );
  expect(done.length).toBeLessThanOrEqual(2);
  const next = makeWorker(topic);
  await next.worker.run(async (record) => {
    done.push(record.text());
    if (done.length === 20) void next.worker.stop();
  });
  expect(done.toSorted((one, other) => Number(one) - Number(other))).toEqual(numbers(20));
  expect([...errors, ...next.errors]).toEqual([]);
});

it('aborts the signal of a record that is still in work when the time to stop is over', async () => {
  const topic = await makeTopic(['endless']);
  const { worker } = makeWorker(topic);
  const reasons: unknown[] = [];
  await worker.run(async ({ signal }) => {
    void worker.stop({ timeoutMs: 20 });
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    reasons.push(signal.reason);
  });
  expect(reasons).toEqual([expect.objectContaining({ code: 'SHARE_STOPPED' })]);
  for await (const record of makeWorker(topic).worker) {
    expect(record.deliveryCount).toBe(2);
    break;
  }
});

it('refuses a second use, and the id of a group of another type', async () => {
  const topic = await makeTopic([]);
  const { worker } = makeWorker(topic);
  const running = worker.run(() => {});
  await expect(worker.run(() => {})).rejects.toMatchObject({ code: 'SHARE_STOPPED' });
  await worker.stop();
  await running;

  const consumer = new Kafka({ brokers: [address], logLevel: 0 }).consumer({
    groupId: `${topic}-classic`,
    maxWaitTimeInMs: 50,
  });
  await consumer.connect();
  await consumer.subscribe({ topic });
  const joined = new Promise((resolve) => consumer.on('consumer.group_join', resolve));
  await consumer.run({ eachMessage: async () => {} });
  await joined;
  const other = makeWorker(topic, { groupId: `${topic}-classic`, fromBeginning: false });
  await expect(other.worker.run(() => {})).rejects.toMatchObject({
    code: 'SHARE_GROUP_REFUSED',
    message: `${topic}-classic is a group of another type; choose another group id`,
  });
  await consumer.disconnect();
});

it('names all topics that do not exist, and reads the others', async () => {
  await using strict = await startBroker({ config: { autoCreateTopicsEnable: false } });
  const admin = new Kafka({ brokers: [strict.bootstrap], logLevel: 0 }).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'present' }], waitForLeaders: true });
  await admin.disconnect();
  const sender = new Kafka({ brokers: [strict.bootstrap], logLevel: 0 }).producer();
  await sender.connect();
  await sender.send({ topic: 'present', messages: [{ value: 'job' }] });
  await sender.disconnect();
  const topics = ['absent-1', 'present', 'absent-2'];
  const { worker, errors } = makeWorker('typos', { brokers: [strict.bootstrap], topics });
  const done: string[] = [];
  await worker.run(async (record) => {
    done.push(record.text());
    await vi.waitFor(() => expect(errors).not.toEqual([]), { timeout: 20_000 });
    void worker.stop();
  });
  expect(done).toEqual(['job']);
  expect(errors).toMatchObject([{ code: 'SHARE_TOPIC_MISSING', message: 'there is no topic absent-1, absent-2' }]);
});

it('reports an address where no broker is, and continues to try', async () => {
  const reported = Promise.withResolvers<ShareError>();
  const { worker } = makeWorker('any', { brokers: [`127.0.0.1:${await freePort()}`], onError: reported.resolve });
  const running = worker.run(() => {});
  expect(await reported.promise).toMatchObject({ code: 'SHARE_UNREACHABLE', retriable: true });
  await worker.stop();
  await running;
});

it.skipIf(otherBootstrap !== undefined)(
  'keeps a record back that is to be retried later, also when its worker has left (needs StreamBus: not with TEST_BOOTSTRAP)',
  async () => {
    const topic = await makeTopic(['later']);
    const first = makeWorker(topic);
    await first.worker.run(async (record) => {
      await expect(record.retryLater({ delayMs: -1 })).rejects.toThrow('delayMs is -1');
      await record.retryLater({ delayMs: 3_600_000 });
      void first.worker.stop();
    });
    await producer.send({ topic, messages: [{ value: 'now' }] });
    const second = makeWorker(topic);
    for await (const record of second.worker) {
      // Without the delay, the earlier record would come first.
      expect(record.text()).toBe('now');
      break;
    }
    expect([...first.errors, ...second.errors]).toEqual([]);
  },
);

it('processes all records after more of them have failed than a worker holds', async () => {
  const values = numbers(5000);
  const topic = await makeTopic(values);
  const { worker, errors } = makeWorker(topic, { retryDelayMs: 500 });
  const done = new Set<string>();
  await worker.run((record) => {
    if (record.deliveryCount === 1) throw new Error('not now');
    done.add(record.text());
    if (done.size === values.length) void worker.stop();
  });
  expect(done.size).toBe(values.length);
  expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(['SHARE_HANDLER_FAILED']));
});

it.skipIf(otherBootstrap !== undefined)(
  'gives up a record that is retried later too often, and has it in the dead-letter queue once (needs StreamBus: not with TEST_BOOTSTRAP)',
  async () => {
    const topic = await makeTopic(['hopeless', 'fine']);
    const queue = `dlq.${topic}`;
    const admin = new Kafka({ brokers: [address], logLevel: 0 }).admin();
    await admin.connect();
    const configEntries = [{ name: 'errors.deadletterqueue.group.enable', value: 'true' }];
    await admin.createTopics({ topics: [{ topic: queue, numPartitions: 1, configEntries }], waitForLeaders: true });
    await configure(topic, 'errors.deadletterqueue.topic.name', queue);
    await configure(topic, 'errors.deadletterqueue.copy.record.enable', 'true');
    const { worker, errors } = makeWorker(topic);
    const deliveries: number[] = [];
    const running = worker.run(async (record) => {
      if (record.text() !== 'hopeless') return;
      deliveries.push(record.deliveryCount);
      await record.retryLater({ delayMs: 50 });
    });
    const letters = makeWorker(queue);
    for await (const letter of letters.worker) {
      expect(letter.text()).toBe('hopeless');
      expect(letter.header('__dlq.errors.delivery.count')).toBe('5');
      break;
    }
    await worker.stop();
    await running;
    expect(deliveries).toEqual([1, 2, 3, 4, 5]);
    expect(errors.map(({ code }) => code)).toEqual(['SHARE_GIVEN_UP']);
    const [end] = await admin.fetchTopicOffsets(queue);
    expect(end).toMatchObject({ high: '1' });
    await admin.disconnect();
  },
);
