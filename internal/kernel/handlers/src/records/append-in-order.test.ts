import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { appendInOrder } from './append-in-order.ts';

it('appends thousands of batches in several turns, in their order', async () => {
  const items = Array.from({ length: 1000 }, (_, index) => index);
  const appended: number[] = [];
  const appendedInTurns = [0];
  // Each batch takes a millisecond.
  const clock = Object.assign(createManualClock(), {
    monotonicMs: () => appended.length,
    nextTurn(callback: () => void) {
      setImmediate(() => {
        appendedInTurns.push(appended.length);
        callback();
      });
    },
  });
  const append = (item: number) => {
    appended.push(item);
    return { whenRoom: undefined };
  };
  const results = await appendInOrder(items, append, { clock, connection: new AbortController().signal });
  expect(results).toHaveLength(1000);
  expect(appended).toEqual(items);
  const steps = [...appendedInTurns, appended.length].map((total, index, all) => total - (all[index - 1] ?? 0));
  expect(Math.max(...steps)).toBeLessThanOrEqual(16);
});

it('leaves it to the caller when a batch is not acknowledged while others wait for room', async () => {
  const clock = createManualClock();
  const unhandled: unknown[] = [];
  const listener = (thrown: unknown): void => void unhandled.push(thrown);
  process.on('unhandledRejection', listener);
  const room = Promise.withResolvers<void>();
  let isFull = true;
  const append = (item: string) =>
    item === 'waits' && isFull
      ? { whenRoom: () => room.promise }
      : { whenSafe: Promise.reject(new Error(`${item} is not acknowledged`)) };
  const options = { clock, connection: new AbortController().signal };
  const appending = appendInOrder(['first', 'waits', 'last'], append, options);
  await clock.settle();
  isFull = false;
  room.resolve();
  const results = await clock.until(Promise.resolve(appending));
  await clock.settle();
  process.off('unhandledRejection', listener);
  expect(unhandled).toEqual([]);
  const outcomes = await Promise.allSettled(results.map(({ whenSafe }) => whenSafe));
  expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
});
