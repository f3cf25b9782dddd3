import { expect, it } from 'vitest';
import { AppendOrder } from './append-order.ts';

const connection = new AbortController().signal;

it('appends a request after an earlier one that is still inspected, without waiting for its response', async () => {
  const order = new AppendOrder();
  const appended: string[] = [];
  const append = (name: string): number => appended.push(name);
  const inspection = Promise.withResolvers<string>();
  const sync = Promise.withResolvers<string>();
  const first = order.run(connection, inspection.promise, append, () => sync.promise);
  const second = order.run(connection, 'B', append, () => 'response to B');
  expect(appended).toEqual([]);
  inspection.resolve('A');
  expect(await second).toBe('response to B');
  expect(appended).toEqual(['A', 'B']);
  sync.resolve('response to A');
  expect(await first).toBe('response to A');
});

it('runs all stages within the call if none has to wait', () => {
  const append = (name: string): string => `${name} appended`;
  expect(new AppendOrder().run(connection, 'A', append, (text) => `${text}, responded`)).toBe('A appended, responded');
});
