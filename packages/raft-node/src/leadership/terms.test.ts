import { getEventListeners } from 'node:events';
import type { Deferred } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { showError, watch } from '../../test/fixtures/values.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { type Leadership, type LeadershipSource, type WhileLeaderOptions, whileLeader } from './while-leader.ts';

/** A leader of term 2, whose barriers and tasks the test ends. */
async function rig(options: WhileLeaderOptions = {}) {
  const clock = createManualClock();
  const status = { phase: 'running', role: 'leader', term: 2, waitingReads: 0 };
  const listeners = new Set<(event: object) => void>();
  const barriers: (Deferred<void> & { signal: AbortSignal })[] = [];
  const runs: (Deferred<void> & Leadership)[] = [];
  const node = {
    status: () => status,
    subscribe: (listener: () => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    readBarrier: ({ signal }: Leadership) => {
      barriers.unshift({ ...Promise.withResolvers<void>(), signal });
      return barriers[0]?.promise;
    },
    waitFor: () => Promise.withResolvers().promise,
  };
  const task = (leadership: Leadership) => {
    runs.unshift({ ...Promise.withResolvers<void>(), ...leadership });
    return runs[0]?.promise;
  };
  const call = watch(whileLeader(node as unknown as LeadershipSource, task, options, { clock }));
  const end = ([latest]: Deferred<void>[], error?: unknown) => {
    if (error === undefined) latest?.resolve();
    else latest?.reject(error as Error);
    return clock.settle();
  };
  const emit = (type: string, change: object) => {
    Object.assign(status, change);
    for (const listener of listeners) listener({ type });
    return clock.settle();
  };
  await clock.settle();
  return { clock, call, barriers, runs, listeners, end, emit };
}

const full = new RaftNodeError('RAFT_NODE_QUEUE_FULL', 'full');
const broken = new RaftNodeError('RAFT_NODE_BROKEN', 'broken');

it.each([
  ['role', { role: 'follower' }, 'NOT_LEADER rejected'],
  ['role', { term: 3 }, 'NOT_LEADER rejected'],
  ['leader', { phase: 'stopped' }, 'STOPPED rejected'],
  ['failed', { failure: broken }, 'BROKEN rejected'],
])('a leadership ends at the event %s with %j', async (type, change, reason) => {
  const { barriers, runs, end, emit } = await rig();
  await end(barriers);
  await emit(type, {});
  expect(runs[0]?.signal.aborted).toBe(false);
  await emit(type, change);
  expect(showError(runs[0]?.signal.reason)).toBe(reason);
});

it('a task runs only after a barrier of its own term', async () => {
  const { barriers, runs, end, emit } = await rig();
  await emit('role', { term: 3 });
  await end(barriers);
  expect([runs, barriers.map(({ signal }) => signal.aborted)]).toEqual([[], [false, true]]);
  await end(barriers);
  expect(runs).toMatchObject([{ term: 3 }]);
});

it.each([
  [full, 'pending'],
  [broken, 'BROKEN rejected'],
])('no task runs after a barrier that fails with %s', async (error, state) => {
  const { call, barriers, runs, end } = await rig();
  await end(barriers, error);
  expect([call.state, barriers.length, runs]).toEqual([state, 1, []]);
});

it.each([
  [new DOMException('aborted', 'AbortError'), 0],
  [new Error('wrapped', { cause: 'why' }), 0],
  [broken, 0],
  [new Error('own'), 1],
])('after an abort, %s is reported %i times', async (error, count) => {
  const abort = new AbortController();
  const reported: unknown[] = [];
  const { call, barriers, runs, listeners, end } = await rig({
    signal: abort.signal,
    onError: (each) => reported.push(each),
  });
  await end(barriers);
  abort.abort('why');
  await end(runs, error);
  expect([call.state, reported.length, listeners.size, getEventListeners(abort.signal, 'abort')]).toEqual([
    'resolved',
    count,
    0,
    [],
  ]);
});

it('a task does not run again before onError has ended, whose error ends the leadership', async () => {
  const handling = Promise.withResolvers<void>();
  const { clock, call, barriers, runs, end } = await rig({ onError: () => handling.promise });
  await end(barriers);
  await end(runs, full);
  await clock.advance(2000);
  await end([handling], broken);
  expect([call.error, runs.map(({ signal }) => signal.aborted)]).toEqual([broken, [true]]);
});
