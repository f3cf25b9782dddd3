import { startBroker, type TestTopic } from 'streambus/testing';
import { describe, expect, it } from 'vitest';
import type { KafkaJSError, Message } from '../src/index.ts';
import { collectWarnings, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

describe('partialSends', () => {
  async function send(partialSends: boolean | undefined, fields: object, given?: TestTopic) {
    const testTopic = given ?? (await clients.broker.topic());
    const producer = await clients.producer(partialSends === undefined ? {} : { partialSends });
    const messages: Message[] = [{ value: 'a' }, { value: 'b', ...fields }, { value: 'c' }];
    const error: KafkaJSError = await producer.send({ topic: testTopic.name, messages }).catch((thrown) => thrown);
    const failed = error.failedMessages?.map(({ message }) => messages.indexOf(message as Message));
    return { failed, written: (await testTopic.records()).map(({ value }) => value) };
  }

  const tooLarge = { value: 'x'.repeat(3_000_000) };

  it.for([
    ['is too large', tooLarge],
    ['has a number as a header', { headers: { attempt: 1 } }],
    ['has a fraction as its timestamp', { timestamp: '1.5' }],
    ['has a negative partition', { partition: -1 }],
  ] as const)('decides about the other messages if one %s', async ([, fields]) => {
    const warnings = collectWarnings();
    expect(await send(true, fields)).toEqual({ failed: [1], written: ['a', 'c'] });
    expect(await send(false, fields)).toEqual({ failed: [0, 1, 2], written: [] });
    expect(warnings).toEqual([]);
  });

  it('is not named without upgrade notices, and neither is minBytes', async () => {
    const warnings = collectWarnings({ notices: false });
    await send(undefined, { partition: -1 });
    clients.kafka().consumer({ groupId: 'quiet', minBytes: 1000 });
    expect(warnings).toEqual([]);
  });

  it('is named once if it is not set', async () => {
    const [warnings, testTopic] = [collectWarnings(), await clients.broker.topic()];
    for (const fields of [tooLarge, { partition: -1 }])
      expect(await send(undefined, fields, testTopic)).toEqual({ failed: [0, 1, 2], written: [] });
    expect(warnings).toEqual([expect.stringContaining('partialSends')]);
  });
});

describe('waitOutOutages', () => {
  const retry = { retries: 1, initialRetryTime: 1, restartOnFailure: async () => false };

  it('keeps a consumer running through an outage that crashes another one', async () => {
    const [warnings, testTopic] = [collectWarnings(), await clients.broker.topic()];
    const start = async (groupId: string, config: object) => {
      const kafka = clients.kafka({ ...config, clientId: groupId, retry });
      const consumer = await clients.consumer(testTopic.name, { groupId, heartbeatInterval: 10, retry }, kafka);
      const [crashes, seen] = [payloadsOf(consumer, 'CRASH'), [] as string[]];
      await consumer.run({ eachMessage: async ({ message }) => void seen.push(String(message.value)) });
      const times = Number.POSITIVE_INFINITY;
      return {
        crashes,
        seen,
        fault: await clients.broker.failRequests('Heartbeat', 'NOT_COORDINATOR', { groupId, times }),
      };
    };
    const waiting = await start('waiting', { waitOutOutages: true });
    const crashing = await start('crashing', {});
    await expect.poll(() => crashing.crashes).toHaveLength(1);
    await expect.poll(() => waiting.fault.count).toBeGreaterThan(crashing.fault.count + 1);
    await clients.broker.clearFaults();
    await testTopic.send('a');
    await expect.poll(() => waiting.seen).toEqual(['a']);
    expect(waiting.crashes).toEqual([]);
    expect(warnings).toEqual([expect.stringContaining('waitOutOutages')]);
  });

  it('lets a producer that has connected before connect during an outage', async () => {
    await using broker = await startBroker();
    const connected = (waitOutOutages: boolean) =>
      clients.producer({}, clients.kafka({ brokers: [broker.bootstrap], retry, waitOutOutages }));
    const [waiting, failing] = [await connected(true), await connected(false)];
    await broker.close();
    await expect.poll(() => failing.connect().catch(({ name }) => name)).toBe('KafkaJSNumberOfRetriesExceeded');
    await expect(waiting.connect()).resolves.toBeUndefined();
  });
});

it('warns of the delay of minBytes, unless the application has chosen it', () => {
  const warnings = collectWarnings();
  clients.kafka().consumer({ groupId: 'g', minBytes: 1 });
  clients.kafka().consumer({ groupId: 'g', minBytes: 1000, maxWaitTimeInMs: 100 });
  expect(warnings).toEqual([]);
  clients.kafka().consumer({ groupId: 'lingering', minBytes: 1000 });
  expect(warnings).toEqual([expect.stringContaining('up to 5000 ms')]);
});
