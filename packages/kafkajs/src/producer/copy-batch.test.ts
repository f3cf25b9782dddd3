import { expect, it } from 'vitest';
import { detachMessages } from './copy-batch.ts';

it('keeps the getters and methods of a message working, which a partitioner may use', () => {
  class Order {
    readonly #region = 3;
    value = 'a';
    get region() {
      return this.#region;
    }
    shard() {
      return this.#region % 2;
    }
  }
  const order = new Order();
  const copy = detachMessages([{ topic: 'orders', messages: [order] }])[0]?.messages[0] as Order;
  order.value = 'b';
  expect([copy instanceof Order, copy.value, copy.region, copy.shard()]).toEqual([true, 'a', 3, 1]);
});
