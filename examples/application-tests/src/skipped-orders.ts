import assert from 'node:assert/strict';
import type { Kafka } from 'kafkajs';
import type { TestBroker, TestTopic } from 'streambus/testing';
import { createKafka, until } from './clients.ts';
import { example } from './example.ts';

export const skippedOrders = example<{ readonly fromBeginning: boolean }, TestBroker>({
  title: 'a consumer that was away for long skips nothing that is left (applyRetention)',

  right: { fromBeginning: true },

  // If its committed offset has been deleted, the consumer continues with the newest record.
  wrong: { fromBeginning: false },

  async check(broker, options) {
    await using orders = await broker.topic();
    const kafka = createKafka(broker.bootstrap);
    await orders.send('old');
    await read(kafka, orders, { fromBeginning: true }, 'old');
    await orders.send('missed');
    await broker.applyRetention(8 * 24 * 3_600_000);
    await orders.send('new');
    const seen = await read(kafka, orders, options, 'last');
    assert.deepEqual(seen.slice(0, 2), ['new', 'last']);
  },
});

/** Runs the application until it has seen a record. */
async function read(
  kafka: Kafka,
  topic: TestTopic,
  options: { readonly fromBeginning: boolean },
  last: string,
): Promise<readonly string[]> {
  const consumer = kafka.consumer({ groupId: topic.name, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic: topic.name, ...options });
  const seen: string[] = [];
  await consumer.run({ eachMessage: async ({ message }) => void seen.push(String(message.value)) });
  await until(async () => {
    if (seen.includes(last)) return true;
    if (last === 'last') await topic.send('last');
    return false;
  });
  await until(async () => (await topic.lag(topic.name)) === 0);
  await consumer.disconnect();
  return seen;
}
