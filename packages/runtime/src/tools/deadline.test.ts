import { getEventListeners } from 'node:events';
import { expect, it, vi } from 'vitest';
import { createManualClock } from '../testing/index.ts';
import { onAbort, withDeadline } from './deadline.ts';
import { delay, untilAborted } from './waiting.ts';

const reasonOf = (signal: AbortSignal) => new Promise((resolve) => onAbort(signal, () => resolve(signal.reason)));
const error = new Error('late');

it('ends a wait or aborts the work at the timeout, and ignores a later rejection', async () => {
  const deadline = { clock: createManualClock(), timeoutMs: 50 };
  const work = Promise.withResolvers<void>();
  const finished = await withDeadline(async (signal) => signal, deadline);
  const results = Promise.allSettled([
    withDeadline(work.promise, deadline),
    withDeadline(work.promise, { ...deadline, timeoutError: () => error }),
    withDeadline(reasonOf, deadline),
    withDeadline(reasonOf, { ...deadline, timeoutError: () => error }),
  ]);
  await deadline.clock.advance(50);
  work.reject(new Error('ignored'));
  const value = new Error('no response within 50 ms');
  expect(await results).toMatchObject([{ value: undefined }, { reason: error }, { value }, { value: error }]);
  expect(finished.aborted).toBe(false);
});

it('shares one listener on a signal, passes its reason on, and leaves no timer or listener', async () => {
  const stop = new AbortController();
  const deadline = { clock: createManualClock(), timeoutMs: 50, signal: stop.signal };
  const counts = () => [deadline.clock.pendingTimers, getEventListeners(stop.signal, 'abort').length];
  const wait = () =>
    Promise.allSettled([withDeadline(new Promise(() => {}), deadline), withDeadline(reasonOf, deadline)]);
  await Promise.all([withDeadline(Promise.resolve(), deadline), withDeadline(async () => {}, deadline)]);
  expect(counts()).toEqual([0, 0]);
  const waiting = wait();
  await withDeadline(Promise.resolve(), deadline);
  void Promise.allSettled([delay(deadline.clock, 50, stop.signal), untilAborted(waiting, stop.signal)]);
  const shared = vi.fn();
  onAbort(stop.signal, shared);
  onAbort(stop.signal, shared)();
  expect(counts()).toEqual([3, 1]);
  stop.abort(error);
  expect(shared).toHaveBeenCalledOnce();
  for (const results of [waiting, wait()]) expect(await results).toMatchObject([{ reason: error }, { value: error }]);
  expect(counts()).toEqual([0, 0]);
});
