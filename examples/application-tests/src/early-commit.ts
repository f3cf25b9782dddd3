import assert from 'node:assert/strict';
import { Consumer, type Message, stringDeserializers } from '@platformatic/kafka';
import type { TestBroker } from 'streambus/testing';
import { until } from './clients.ts';
import { example } from './example.ts';

type Order = Message<string, string, string, string>;
type Handle = (order: Order, cook: (order: string) => Promise<void>) => Promise<void>;

export const earlyCommit = example<Handle, TestBroker>({
  title: 'an order is cooked although the kitchen crashes (lag)',

  async right(order, cook) {
    await cook(order.value);
    await order.commit();
  },

  async wrong(order, cook) {
    // After a crash the group continues after this order.
    await order.commit();
    await cook(order.value);
  },

  async check(broker, handle) {
    await using orders = await broker.topic();
    const cooked: string[] = [];
    let isOvenBroken = true;
    const cook = async (order: string): Promise<void> => {
      if (isOvenBroken) throw new Error('the oven is broken');
      cooked.push(order);
    };
    await orders.send('pizza');
    await assert.rejects(
      runKitchen(broker, orders.name, (order) => handle(order, cook)),
      /the oven is broken/,
    );
    isOvenBroken = false;
    const stop = new AbortController();
    const kitchen = runKitchen(broker, orders.name, (order) => handle(order, cook), stop.signal);
    await orders.send('pasta');
    await until(async () => (await orders.lag('kitchen')) === 0 && cooked.includes('pasta'));
    stop.abort();
    await kitchen;
    assert.deepEqual(cooked, ['pizza', 'pasta']);
  },
});

/** The application's loop, which ends when an order cannot be handled. */
async function runKitchen(
  broker: TestBroker,
  topic: string,
  handle: (order: Order) => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  const consumer = new Consumer({
    clientId: 'kitchen',
    groupId: 'kitchen',
    bootstrapBrokers: [broker.bootstrap],
    deserializers: stringDeserializers,
  });
  try {
    const orders = await consumer.consume({
      topics: [topic],
      mode: 'committed',
      fallbackMode: 'earliest',
      autocommit: false,
    });
    signal?.addEventListener('abort', () => void orders.close());
    for await (const order of orders) await handle(order);
  } finally {
    await consumer.close(true);
  }
}
