import { expect, it, vi } from 'vitest';
import { ClientError } from '../support/errors/client-error.ts';
import { CallOrder } from './call-order.ts';

it('runs calls of one kind together, and holds an add until they have ended', async () => {
  const order = new CallOrder();
  const response = Promise.withResolvers<void>();
  const [get, add] = [vi.fn(() => response.promise), vi.fn(async () => {})];
  const calls = [order.run('a', 'get', get), order.run('a', 'get', get), order.run('a', 'add', add)];
  await order.run('b', 'add', async () => {});
  expect([get.mock.calls.length, add.mock.calls.length, order.heldAdds.length]).toEqual([2, 0, 1]);
  response.resolve();
  await Promise.all(order.heldAdds);
  expect([add.mock.calls.length, order.heldAdds.length]).toEqual([1, 0]);
  await Promise.all(calls);
});

it('fails the calls behind one that timed out, without sending them', async () => {
  const order = new CallOrder();
  const timeout = new ClientError('CLIENT_TIMEOUT', 'no response', { outcome: 'unknown' });
  const later = vi.fn(async () => {});
  const results = await Promise.allSettled([
    order.run('a', 'add', () => Promise.reject(timeout)),
    order.run('a', 'cancel', later),
    order.run('a', 'add', later),
  ]);
  expect(results).toMatchObject(['unknown', 'rejected', 'rejected'].map((outcome) => ({ reason: { outcome } })));
  expect(later).not.toHaveBeenCalled();
});

it('sends a retry that follows a timeout at once', async () => {
  const order = new CallOrder();
  const timeout = new ClientError('CLIENT_TIMEOUT', 'no response');
  const retried = order
    .run('a', 'add', () => Promise.reject(timeout))
    .catch(() => order.run('a', 'cancel', async () => 'cancelled'));
  expect(await retried).toBe('cancelled');
});

it('lets no add overtake a held add of its key, even past an aborted one', async () => {
  const order = new CallOrder();
  const [response, stop] = [Promise.withResolvers<void>(), new AbortController()];
  const started: string[] = [];
  const add = (id: string, key: string, signal?: AbortSignal) =>
    order.run(id, 'add', async () => started.push(id), signal, key);
  const calls = [order.run('a', 'get', () => response.promise), add('a', 'acme')];
  const aborted = add('b', 'acme', stop.signal);
  calls.push(add('c', 'acme'), add('z', 'globex'));
  stop.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'CLIENT_ABORTED' });
  expect(started).toEqual(['z']);
  response.resolve();
  await Promise.all(calls);
  expect([started, order.holds('acme')]).toEqual([['z', 'a', 'c'], false]);
});
