import { nodeClock } from '@streambus/runtime/node';
import { expect, it, vi } from 'vitest';
import type { OutgoingRecord } from '../client/record-sender.ts';
import { FileOrder, type PipeOrderOptions, type ReadInput, sendPipeInOrder } from './produce-order.ts';

/** Reads `0:5 1:2` as offset 5 of partition 0, and offset 2 of partition 1. */
function recordsOf(text: string): readonly OutgoingRecord[] {
  return text.split(' ').map((place, index) => {
    const [partition, offset] = place.split(':').map(Number);
    return { key: null, value: null, headers: [], line: index + 1, origin: { topic: 't', partition, offset } };
  });
}

function readerOf(records: readonly OutgoingRecord[], end?: () => Promise<void>): ReadInput {
  return async (onRecord) => {
    for (const record of records) await onRecord(record);
    await end?.();
  };
}

function pipe(read: ReadInput, options: Partial<PipeOrderOptions> = {}) {
  const events: (number | string)[] = [];
  const ended = sendPipeInOrder(read, ({ line }) => void events.push(line), {
    clock: nodeClock,
    isLive: false,
    onReversed: () => events.push('reversed'),
    onDisorder: () => events.push('disorder'),
    ...options,
  });
  return { events, ended };
}

it.each([1, 1500, 2000, 1e9])('reverses a file in parts of %i bytes', async (maxBytes) => {
  const records = recordsOf('0:9 1:4 0:8 0:2 1:3 1:0 0:1');
  const order = new FileOrder(maxBytes);
  for (const record of records) order.add(record);
  expect(order.direction).toBe('newestFirst');
  const sent: OutgoingRecord[] = [];
  await order.sendReversed(readerOf(records), (record) => void sent.push(record), new AbortController().signal);
  expect(sent).toEqual(records.toReversed());
});

it.each([
  ['0:1 1:0 0:2', [1, 2, 3]],
  ['0:5 1:3', [1, 2]],
  ['0:5 1:3 0:4', ['reversed', 3, 2, 1]],
  ['0:5 0:4 0:6', ['disorder', 1, 2, 3]],
  ['0:1 0:2 0:0 0:1 0:0', [1, 2, 'disorder', 3, 4, 5]],
])('sends the pipe %s as %j', async (text, expected) => {
  const { events, ended } = pipe(readerOf(recordsOf(text)));
  await ended;
  expect(events).toEqual(expected);
});

it('sends the only record of a pipe that stays open', async () => {
  const open = Promise.withResolvers<void>();
  const { events, ended } = pipe(
    readerOf(recordsOf('0:5'), () => open.promise),
    { isLive: true },
  );
  await vi.waitFor(() => expect(events).toEqual([1]), { timeout: 20_000 });
  open.resolve();
  await ended;
  expect(events).toEqual([1]);
});

it.each([
  ['0:5', [1]],
  ['0:5 0:4', []],
])('sends of %s before a wrong line: %j', async (text, expected) => {
  const { events, ended } = pipe(readerOf(recordsOf(text), () => Promise.reject(new Error('wrong line'))));
  await expect(ended).rejects.toThrow('wrong line');
  expect(events).toEqual(expected);
});

it('sends nothing of a pipe that is too large to reverse', async () => {
  const { events, ended } = pipe(readerOf(recordsOf('0:5 0:4 0:3 0:2')), { maxBytes: 1500 });
  await expect(ended).rejects.toThrow('pass it as a file');
  expect(events).toEqual([]);
});
