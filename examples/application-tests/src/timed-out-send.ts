import assert from 'node:assert/strict';
import { Producer, stringSerializers } from '@platformatic/kafka';
import type { TestBroker } from 'streambus/testing';
import { example } from './example.ts';

type Send = () => Promise<unknown>;

export const timedOutSend = example<(send: Send) => Promise<unknown>, TestBroker>({
  title: 'a payment is stored once when the broker is slow (delayResponses)',

  right: (send) => send(),

  async wrong(send) {
    // biome-ignore lint/style/noRestrictedGlobals: an application has no Clock port.
    const late = new Promise((resolve) => setTimeout(resolve, 50, 'late'));
    const first = send();
    // The first attempt is not over: its record is already written.
    if ((await Promise.race([first, late])) === 'late') await send();
    await first;
  },

  async check(broker, pay) {
    await using payments = await broker.topic();
    const producer = new Producer({
      clientId: 'shop',
      bootstrapBrokers: [broker.bootstrap],
      serializers: stringSerializers,
    });
    try {
      await broker.delayResponses('Produce', 500, { topic: payments.name });
      await pay(() => producer.send({ messages: [{ topic: payments.name, value: '9.50' }] }));
      assert.equal((await payments.records()).length, 1);
    } finally {
      await producer.close();
    }
  },
});
