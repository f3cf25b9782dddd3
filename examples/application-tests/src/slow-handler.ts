import assert from 'node:assert/strict';
import type { TestBroker } from 'streambus/testing';
import { createKafka, until } from './clients.ts';
import { example } from './example.ts';

/** The orders that were paid, and the sum that the customer has paid. */
interface Till {
  readonly paid: Set<string>;
  sum: number;
}

export const slowHandler = example<(till: Till, order: string) => void, TestBroker>({
  title: 'an order is charged once when its handler was slower than the session (expireSession)',

  right(till, order) {
    // The record is delivered again, so the handler has to recognize the order.
    if (till.paid.has(order)) return;
    till.paid.add(order);
    till.sum += 10;
  },

  wrong(till, order) {
    till.paid.add(order);
    till.sum += 10;
  },

  async check(broker, charge) {
    await using orders = await broker.topic();
    await orders.send('order 1');
    const till: Till = { paid: new Set(), sum: 0 };
    const consumer = createKafka(broker.bootstrap).consumer({ groupId: orders.name, maxWaitTimeInMs: 100 });
    await consumer.connect();
    await consumer.subscribe({ topic: orders.name, fromBeginning: true });
    let isFirst = true;
    await consumer.run({
      async eachMessage({ message }) {
        charge(till, String(message.value));
        // Slow work, during which the group evicts the consumer.
        if (isFirst) await broker.expireSession(orders.name);
        isFirst = false;
      },
    });
    try {
      await orders.send('order 2');
      await until(async () => (await orders.lag(orders.name)) === 0);
      assert.deepEqual([...till.paid], ['order 1', 'order 2']);
      assert.equal(till.sum, 20);
    } finally {
      await consumer.disconnect();
    }
  },
});
