import assert from 'node:assert/strict';
import type { Kafka, Producer } from 'kafkajs';
import type { TestBroker } from 'streambus/testing';
import { createKafka } from './clients.ts';
import { example } from './example.ts';

export const repeatedSend = example<(kafka: Kafka) => Producer, TestBroker>({
  title: 'a payment is stored once when the response is lost (loseResponses)',

  right: (kafka) => kafka.producer({ idempotent: true, maxInFlightRequests: 1 }),

  // The client sends again, and the broker cannot know that it has the payment already.
  wrong: (kafka) => kafka.producer(),

  async check(broker, createProducer) {
    await using payments = await broker.topic();
    const producer = createProducer(createKafka(broker.bootstrap));
    await producer.connect();
    try {
      const lost = await broker.loseResponses('Produce', { topic: payments.name });
      await producer.send({ topic: payments.name, messages: [{ value: '9.50' }] });
      assert.equal(lost.count, 1);
      assert.equal((await payments.records()).length, 1);
    } finally {
      await producer.disconnect();
    }
  },
});
