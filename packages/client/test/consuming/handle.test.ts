import { apis, errorCodes } from '@streambus/kafka';
import { createRecordingLogger, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type Attempt, type Cluster, json, topic, type WorkHandle } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import {
  collectWarnings,
  createSkippingClock,
  forever,
  isExternal,
  numbered,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();
const ignore = (): void => {};

/** Skipped time must not make a fetch that waits for records time out. */
const noRequestTimeout = { requestTimeoutMs: 1_000_000_000 };

type Handler = (attempt: Attempt) => unknown;

/** Each starts a consumer that gets one record or job. */
const ways: Record<string, (cluster: Cluster, options: object, handler: Handler) => Promise<[WorkHandle]>> = {
  run: async (cluster, options, handler) => [
    cluster.run(await filled(cluster), { group: unique('g'), ...options }, (_, attempt) => handler(attempt)),
  ],
  runBatches: async (cluster, options, handler) => [
    cluster.runBatches(await filled(cluster), { group: unique('g'), ...options }, (_, attempt) => handler(attempt)),
  ],
  runInTransactions: async (cluster, options, handler) => [
    cluster.runInTransactions(
      unique('t'),
      await filled(cluster),
      { group: unique('g'), ...options },
      (_, __, attempt) => handler(attempt),
    ),
  ],
  work: async (cluster, options, handler) => [
    cluster.work(await filled(cluster), { group: unique('g'), ...options }, (_, attempt) => handler(attempt)),
  ],
  async 'queue.work'(cluster, options, handler) {
    const queue = cluster.queue(unique('mails'));
    await queue.add({}, { id: 'welcome' });
    return [queue.work(options, (_, attempt) => handler(attempt))];
  },
};

async function filled(cluster: Cluster): Promise<string> {
  const name = await real.topic();
  await cluster.send(name, { value: 'coffee' });
  return name;
}

/** Only StreamBus has queues, and older versions of Apache Kafka have no share groups. */
const eachWay = it.each(Object.entries(ways).filter(([name]) => !isExternal || name.startsWith('run')));
const [record, job] = [
  'the record at offset 0 of partition 0 of orders-\\w+',
  'the job welcome of mails-\\w+ \\(attempt 1 of 5\\)',
];
const subject = `(${record}|${job})`;

eachWay('%s times out a handler, names its record in the warning, and tries again', async (_, start) => {
  const [clock, warnings] = [createSkippingClock(), collectWarnings()];
  const attempts: Attempt[] = [];
  await start(
    real.connect(noRequestTimeout, { clock }),
    { handlerTimeoutMs: 50 },
    (attempt) => attempts.push(attempt) === 1 && forever(),
  );
  await expect.poll(() => attempts[0]?.signal.reason).toMatchObject({ code: 'CLIENT_TIMEOUT' });
  await expect.poll(clock.skipping(200, () => attempts[1]?.attempt)).toBe(2);
  expect(attempts.map(({ isLost }) => isLost)).toEqual([false, false]);
  expect(warnings).toEqual([
    expect.stringMatching(`(of the group .+ failed on ${record}|${job} failed): .+ within 50 ms`),
  ]);
});

eachWay('%s is not healthy while a handler without a timeout does not finish', async (_, start) => {
  const [clock, started, finished] = [
    createSkippingClock(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  const [handle] = await start(real.connect(noRequestTimeout, { clock }), { onError: ignore }, () => {
    started.resolve();
    return finished.promise;
  });
  // An async function can return it.
  const consumer = await (async () => await handle.ready)();
  await started.promise;
  expect(consumer.status()).toMatchObject({ isHealthy: true, problem: undefined });
  clock.skip(300_000);
  expect(consumer.status()).toMatchObject({
    isHealthy: false,
    problem: { type: 'handler', message: expect.stringMatching(`${subject} has not finished`) },
  });
  finished.resolve();
  await expect.poll(clock.skipping(1000, () => consumer.status().isHealthy)).toBe(true);
  await consumer.close().catch(ignore);
  expect(consumer.done).toBe(handle);
});

it.each(['run', 'runBatches', 'runInTransactions'])('%s reports a record for as long as it fails', async (way) => {
  const clock = createSkippingClock();
  let isBroken = true;
  const [consumer] = await (ways[way] as (typeof ways)[string])(
    real.connect(noRequestTimeout, { clock }),
    { onError: ignore },
    () => {
      if (isBroken) throw new Error('503');
    },
  );
  const problem = { type: 'handler', message: expect.stringContaining('keeps failing at offset 0: 503') };
  await expect.poll(() => consumer.status()).toMatchObject({ isHealthy: true, problem });
  await expect.poll(clock.skipping(8000, () => consumer.status())).toMatchObject({ isHealthy: false, problem });
  isBroken = false;
  await expect
    .poll(clock.skipping(8000, () => consumer.status()))
    .toMatchObject({ isHealthy: true, problem: undefined });
});

it.each(isExternal ? ['run'] : ['run', 'work'])(
  '%s shows and logs that its fetches fail, and that they work again',
  async (way) => {
    const [clock, logger, broker] = [createSkippingClock(), createRecordingLogger(), new Interceptor()];
    collectWarnings();
    const [consumer] = await (ways[way] as (typeof ways)[string])(
      real.connect(noRequestTimeout, { clock, logger, dial: broker.dial }),
      {},
      ignore,
    );
    await consumer.ready;
    for (const api of [apis.fetch, apis.shareFetch]) broker.on(api, () => 'drop');
    await expect.poll(() => consumer.status().problem).toBeDefined();
    await expect
      .poll(clock.skipping(3000, () => consumer.status()))
      .toMatchObject({ state: 'running', isHealthy: false, lag: undefined, problem: { type: 'cluster' } });
    const levels = () => logger.lines.map(({ level }) => level).filter((level) => level !== 'debug');
    // The warning comes with the next failure, which a skipped clock can outrun.
    await expect.poll(clock.skipping(3000, levels)).toEqual(['warn']);
    for (const api of [apis.fetch, apis.shareFetch]) broker.off(api);
    await expect.poll(clock.skipping(3000, () => consumer.status().problem)).toBeUndefined();
    expect(levels()).toEqual(['warn', 'info']);
  },
);

it.each([
  ['run', 'offsetCommit'],
  ['run', 'offsetFetch'],
  ['runInTransactions', 'txnOffsetCommit'],
  ['runInTransactions', 'initProducerId'],
] as const)('%s shows and logs that %s keeps failing, until it works again', async (way, api) => {
  const [clock, logger, broker] = [createSkippingClock(), createRecordingLogger(), new Interceptor()];
  const refuse = (key: string, value: unknown) =>
    key === 'errorCode' ? errorCodes.COORDINATOR_LOAD_IN_PROGRESS : value;
  const cluster = real.connect({ ...noRequestTimeout, timeoutMs: Infinity }, { clock, logger, dial: broker.dial });
  const name = await filled(real.connect());
  broker.on(apis[api], (response) => JSON.parse(JSON.stringify(response, refuse)));
  const options = { group: unique('g') };
  const consumer =
    way === 'run' ? cluster.run(name, options, ignore) : cluster.runInTransactions(unique('t'), name, options, ignore);
  const problem = { type: 'cluster', error: { kafkaError: 'COORDINATOR_LOAD_IN_PROGRESS' } };
  await expect.poll(() => consumer.status().problem).toMatchObject(problem);
  await expect.poll(clock.skipping(3000, () => consumer.status().problem?.durationMs)).toBeGreaterThan(30_000);
  expect(consumer.status()).toMatchObject({ isHealthy: false, problem });
  await expect.poll(clock.skipping(1000, () => logger.lines.map(({ level }) => level))).toContain('warn');
  broker.off(apis[api]);
  await expect
    .poll(clock.skipping(500, () => consumer.status()))
    .toMatchObject({ isHealthy: true, problem: undefined });
});

it.each([
  { handlerMs: 2000, type: 'handler', attempts: [1, 2] },
  { handlerMs: 0, type: 'cluster', attempts: [1, 1] },
])('takes an expired transaction for a $type problem if its handler took $handlerMs ms', async (expected) => {
  const clock = createSkippingClock();
  const expire = (key: string, value: unknown) => (key === 'errorCode' ? errorCodes.INVALID_PRODUCER_EPOCH : value);
  const broker = new Interceptor().on(apis.txnOffsetCommit, (response) => JSON.parse(JSON.stringify(response, expire)));
  const cluster = real.connect(noRequestTimeout, { clock, dial: broker.dial });
  const attempts: number[] = [];
  const options = { group: unique('g'), timeoutMs: 2000, retryDelayMs: 10, onError: ignore };
  const consumer = cluster.runInTransactions(unique('t'), await filled(cluster), options, (_, __, { attempt }) => {
    clock.skip(expected.handlerMs);
    attempts.push(attempt);
  });
  await expect.poll(() => attempts.slice(0, 2)).toEqual(expected.attempts);
  expect(consumer.status().problem?.type).toBe(expected.type);
  broker.off(apis.txnOffsetCommit);
  await expect.poll(() => consumer.status()).toMatchObject({ lag: 0, problem: undefined });
});

it('keeps aborted transactions as its problem while a busy reader keeps yielding', async () => {
  const base = createSkippingClock();
  const random = createSeededRandom(1);
  let busyMs = 0;
  // Four of five steps use up the reader's turn.
  const monotonicMs = (): number => {
    if (random.below(5) > 0) busyMs += 6;
    return base.monotonicMs() + busyMs;
  };
  const clock = { ...base, monotonicMs };
  const expire = (key: string, value: unknown) => (key === 'errorCode' ? errorCodes.INVALID_PRODUCER_EPOCH : value);
  const broker = new Interceptor().on(apis.txnOffsetCommit, (response) => JSON.parse(JSON.stringify(response, expire)));
  const cluster = real.connect(noRequestTimeout, { clock, dial: broker.dial });
  const problems: unknown[] = [];
  const options = { group: unique('g'), retryDelayMs: 1, onError: ignore };
  const consumer = cluster.runInTransactions(unique('t'), await filled(cluster), options, () => {
    problems.push(consumer.status().problem?.type);
  });
  await expect.poll(() => problems.length).toBeGreaterThan(3);
  expect(problems.slice(1, 4)).toEqual(['cluster', 'cluster', 'cluster']);
});

it('dead-letters a record that outlasts its transactions, and ignores the late ends of its handlers', async () => {
  const [name, results, dead] = [await real.topic(), await real.topic(), await real.topic()];
  const [clock, released] = [createSkippingClock(), Promise.withResolvers<void>()];
  const cluster = real.connect({ ...noRequestTimeout, timeoutMs: Infinity }, { clock });
  await cluster.sendAll(name, [{ value: 'slow' }, { value: 'quick' }]);
  const slow: Attempt[] = [];
  const options = {
    group: unique('g'),
    timeoutMs: 20_000,
    maxAttempts: 2,
    retryDelayMs: 1,
    deadLetterTopic: dead,
    onError: ignore,
  };
  cluster.runInTransactions(unique('t'), name, options, async ({ value }, transaction, attempt) => {
    await transaction.send(results, { value });
    if (String(value) === 'quick') return released.resolve();
    slow.push(attempt);
    clock.skip(20_000);
    await released.promise;
  });
  await expect.poll(() => real.values(results)).toEqual(['quick']);
  expect(await real.values(dead)).toEqual(['slow']);
  expect(slow.map(({ attempt, signal }) => [attempt, signal.aborted])).toEqual([
    [1, true],
    [2, true],
  ]);
});

it('names a dead letter that cannot be written as the problem', async () => {
  collectWarnings();
  // A compacted topic refuses records without a key.
  const [cluster, deadLetterTopic] = [real.connect(), await real.topic(1, { 'cleanup.policy': 'compact' })];
  const options = { group: unique('g'), maxAttempts: 1, deadLetterTopic, onError: ignore };
  const consumer = cluster.run(await filled(cluster), options, () => Promise.reject(new Error('503')));
  await expect.poll(() => consumer.status().problem?.message).toContain('its dead letter cannot be written');
});

it('warns if its patterns match no topic', async () => {
  const logger = createRecordingLogger();
  real.connect({}, { logger }).run(/^no-such-topic$/, { group: unique('g') }, ignore);
  await expect.poll(() => logger.lines.map(({ message }) => message).join()).toContain('match no topic');
});

it('needs no Create permission for ifNotExists if the topic exists', async () => {
  const deny = (key: string, value: unknown) => (key === 'errorCode' ? errorCodes.TOPIC_AUTHORIZATION_FAILED : value);
  const { dial } = new Interceptor().on(apis.createTopics, (response) => JSON.parse(JSON.stringify(response, deny)));
  const { admin } = real.connect({}, { dial });
  await admin.createTopic(await real.topic(), { ifNotExists: true });
  // The broker refuses so many replicas, so the topic stays missing.
  await expect(admin.createTopic(unique('t'), { ifNotExists: true, replicationFactor: 99 })).rejects.toMatchObject({
    code: 'CLIENT_DENIED',
  });
});

it('gives a partition to a free slot of runBatches while a batch of another one runs', async () => {
  const [name, cluster, finished] = [await real.topic(4), real.connect(), Promise.withResolvers<void>()];
  const seen = new Set<number>();
  await cluster.send(name, { value: 'slow', partition: 0 });
  cluster.runBatches(name, { group: unique('g'), concurrency: 2 }, (records) => {
    for (const { partition } of records) seen.add(partition);
    return records[0]?.partition === 0 && finished.promise;
  });
  await expect.poll(() => seen.size).toBe(1);
  for (const partition of [1, 2, 3]) await cluster.send(name, { value: 'quick', partition });
  await expect.poll(() => seen.size).toBe(4);
  finished.resolve();
});

it('sends the results of a transaction together if its handlers return their send', async () => {
  let requests = 0;
  const { dial } = new Interceptor().on(apis.produce, (response) => {
    requests++;
    return response;
  });
  const [input, output] = [await real.topic(), await real.topic()];
  await real.connect().sendAll(input, numbered(100));
  real
    .connect({}, { dial })
    .runInTransactions(unique('t'), input, { group: unique('g') }, ({ value }, { send }) => send(output, { value }));
  await expect.poll(async () => (await real.values(output)).length).toBe(100);
  expect(requests).toBeLessThan(50);
});

it('with strict, fails at its start if the dead-letter topic does not exist', async () => {
  const clock = createSkippingClock();
  const options = { group: unique('g'), deadLetterTopic: unique('missing') };
  const cluster = real.connect({ autoCreateTopics: false, strict: true }, { clock });
  const consumer = cluster.run(await real.topic(), options, ignore);
  const failed = consumer.ready.catch((thrown) => thrown);
  await expect.poll(clock.skipping(1000, () => consumer.status().state)).toBe('failed');
  expect(await failed).toMatchObject({
    code: 'CLIENT_TOPIC_MISSING',
    message: expect.stringContaining('deadLetterTopic'),
  });
});

it('fails without calling the handler if onAssigned throws', async () => {
  const cluster = real.connect();
  const onAssigned = () => Promise.reject(new Error('no database'));
  let calls = 0;
  const consumer = cluster.run(await filled(cluster), { group: unique('g'), onAssigned }, () => calls++);
  await expect(consumer).rejects.toThrow('onAssigned failed: no database');
  expect(calls).toBe(0);
});

it('narrows a record by its topic, and takes the positions of readers in admin calls', async () => {
  const cluster = real.connect();
  const orders = topic(`${unique('t')}.orders` as 'orders', { value: json<{ item: string }>() });
  const payments = topic(`${unique('t')}.payments` as 'payments', { value: json<number>() });
  await Promise.all([cluster.send(orders, { value: { item: 'tea' } }), cluster.send(payments, { value: 3 })]);
  const seen: string[] = [];
  cluster.run([orders, payments], { group: unique('g') }, (record) => {
    seen.push(record.topic === orders.name ? record.value.item : record.value.toFixed(2));
  });
  await expect.poll(() => seen.toSorted()).toEqual(['3.00', 'tea']);
  const total = async (position: 'beginning' | 'end') =>
    (await cluster.admin.offsets(orders, position)).reduce((sum, { offset }) => sum + offset, 0);
  expect([await total('beginning'), await total('end')]).toEqual([0, 1]);
});

it('asks the coordinator for its sessionTimeoutMs', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.run(name, { group, sessionTimeoutMs: 30_000 }, ignore).ready;
  expect(await cluster.admin.groups()).toContainEqual({ id: group, type: 'classic', state: 'Stable' });
  await expect(cluster.run(name, { group: unique('g'), sessionTimeoutMs: 2 ** 31 - 1 }, ignore)).rejects.toMatchObject({
    kafkaError: 'INVALID_SESSION_TIMEOUT',
  });
});

it('commits a seek to the end, past a failing record', async () => {
  const [cluster, group, failed] = [real.connect(), unique('g'), Promise.withResolvers<void>()];
  const name = await filled(cluster);
  const consumer = cluster.run(name, { group, onError: () => failed.resolve() }, () =>
    Promise.reject(new Error('503')),
  );
  await failed.promise;
  consumer.seek({ topic: name, partition: 0 }, 'end');
  await consumer.close();
  expect(await real.committed(group, name)).toEqual({ 0: 1 });
});

it('checks the arguments of its methods, and pauses a topic()', async () => {
  const [name, warnings] = [await real.topic(), collectWarnings()];
  const consumer = await real.connect().run(name, { group: unique('g') }, ignore).ready;
  for (const wrong of ['wrong', null, -1, [null], [{ topic: name, partition: -1 }], [{ topic: null }]] as never[]) {
    expect(() => consumer.pause(wrong)).toThrow('the argument of pause');
    expect(() => consumer.resume(wrong)).toThrow('the argument of resume');
    expect(() => consumer.seek(wrong, 0)).toThrow('the partition of seek');
    expect(() => consumer.seek({ topic: name, partition: 0 }, wrong)).toThrow('the target of seek');
    await expect(consumer.close(wrong)).rejects.toThrow('the options of close');
  }
  consumer.pause([{ topic: topic(name) }, { topic: 'odrers' }]);
  expect(consumer.status().partitions).toMatchObject([{ isPaused: true }]);
  expect(warnings).toEqual(['pause names the topic odrers, which its consumer does not read']);
});

it.skipIf(isExternal)("starts at the end with from: 'end' after its share group was deleted", async () => {
  const [cluster, group] = [real.connect(), unique('g')];
  const name = await filled(cluster);
  const seen: string[] = [];
  const first = cluster.work(name, { group }, ({ value }) => seen.push(`${value}`));
  await expect.poll(() => seen).toEqual(['coffee']);
  await first.close();
  await cluster.admin.deleteGroup(group);
  await cluster.work(name, { group, from: 'end' }, ({ value }) => seen.push(`${value}`)).ready;
  await cluster.send(name, { value: 'tea' });
  await expect.poll(() => seen).toEqual(['coffee', 'tea']);
});

it('creates a topic unless it exists, and takes replicationFactor', async () => {
  const [{ admin }, name] = [real.connect(), unique('orders')];
  await Promise.all([1, 2].map(() => admin.createTopic(name, { ifNotExists: true })));
  await expect(admin.createTopic(name)).rejects.toMatchObject({ kafkaError: 'TOPIC_ALREADY_EXISTS' });
  await expect(admin.createTopic(unique('orders'), { replicationFactor: 99, ifNotExists: true })).rejects.toMatchObject(
    {
      kafkaError: 'INVALID_REPLICATION_FACTOR',
    },
  );
});
