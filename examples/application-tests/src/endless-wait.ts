import assert from 'node:assert/strict';
import type { KafkaConfig } from 'kafkajs';
import type { TestBroker } from 'streambus/testing';
import { createKafka } from './clients.ts';
import { example } from './example.ts';

export const endlessWait = example<Partial<KafkaConfig>, TestBroker>({
  title: 'a customer gets a response while the broker hangs (pause)',

  right: { requestTimeout: 200, retry: { retries: 1 } },

  // By default the client waits for 30 seconds, several times.
  wrong: {},

  async check(broker, config) {
    await using orders = await broker.topic();
    const producer = createKafka(broker.bootstrap, config).producer();
    await producer.connect();
    await producer.send({ topic: orders.name, messages: [{ value: 'a tea' }] });
    await broker.pause();
    const response = producer.send({ topic: orders.name, messages: [{ value: 'two coffees' }] }).then(
      () => 'stored',
      () => 'please try again',
    );
    try {
      // biome-ignore lint/style/noRestrictedGlobals: an application has no Clock port.
      const timeout = new Promise((resolve) => setTimeout(resolve, 5_000, 'none'));
      assert.equal(await Promise.race([response, timeout]), 'please try again');
    } finally {
      await broker.resume();
      await response;
      await producer.disconnect();
    }
  },
});
