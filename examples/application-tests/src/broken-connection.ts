import assert from 'node:assert/strict';
import type { ProducerConfig } from 'kafkajs';
import type { TestBroker } from 'streambus/testing';
import { createKafka } from './clients.ts';
import { example } from './example.ts';

export const brokenConnection = example<ProducerConfig, TestBroker>({
  title: 'an order is taken although the connection breaks (disconnectClients)',

  right: { idempotent: true, maxInFlightRequests: 1 },

  // The customer is told that the order has failed, and it is stored nevertheless.
  wrong: { retry: { retries: 0 } },

  async check(broker, config) {
    await using orders = await broker.topic();
    const producer = createKafka(broker.bootstrap).producer(config);
    await producer.connect();
    try {
      const slow = await broker.delayResponses('Produce', 60_000, { topic: orders.name });
      const taken = producer.send({ topic: orders.name, messages: [{ value: 'two coffees' }] });
      taken.catch(() => {});
      await slow.done;
      await broker.disconnectClients();
      await assert.doesNotReject(taken);
      assert.equal((await orders.records()).length, 1);
    } finally {
      await producer.disconnect();
    }
  },
});
