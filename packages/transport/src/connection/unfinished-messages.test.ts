import { expect, it } from 'vitest';
import { bytesCodec, defineChannel } from '../api/channel.ts';
import { UnfinishedMessages } from './unfinished-messages.ts';

const channel = defineChannel({ name: 'c', codec: bytesCodec, backpressure: true });

it.each([{ maxQueuedMessages: 2, maxQueuedBytes: 100 }, { maxQueuedBytes: 20 }])(
  'a handler is full exactly while its pending promises reach %j',
  async (limits) => {
    const changes: unknown[] = [];
    const unfinished = new UnfinishedMessages({ ...channel, ...limits }, () => {
      changes.push([unfinished.isFull, unfinished.excessBytes + limits.maxQueuedBytes]);
    });
    for (const result of [undefined, null, 1, {}]) unfinished.track(result, 1000);
    for (const _ of [1, 2, 3]) unfinished.track(Promise.resolve(), 10);
    await Promise.resolve();
    // Each message has a header of five bytes.
    expect(changes).toEqual([
      [true, 30],
      [false, 15],
    ]);
  },
);
