import { expect, it } from 'vitest';
import { Semaphore } from './semaphore.ts';

it.each([0, 1, 2])('grants permits in order of arrival when waiter %i cancels', (cancelled) => {
  const semaphore = new Semaphore(1);
  const order: number[] = [];
  expect(semaphore.acquire()).toBeUndefined();
  const cancel = [0, 1, 2].map((id) => semaphore.enqueue(() => order.push(id)))[cancelled];
  expect([cancel?.(), cancel?.()]).toEqual([true, false]);
  semaphore.enqueue(() => order.push(3));
  while (!semaphore.tryAcquire()) semaphore.release();
  expect(order).toEqual([0, 1, 2, 3].toSpliced(cancelled, 1));
});

it.each([false, true])('loses no permit to an abort (just granted: %s)', async (isGranted) => {
  const semaphore = new Semaphore(1);
  const stop = new AbortController();
  semaphore.tryAcquire();
  const waiting = semaphore.acquire(stop.signal);
  if (isGranted) semaphore.release();
  stop.abort(new Error('stopped'));
  await expect(waiting).rejects.toThrow('stopped');
  expect([semaphore.held, semaphore.waiting]).toEqual([isGranted ? 0 : 1, 0]);
});
