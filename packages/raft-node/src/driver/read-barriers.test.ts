import { getEventListeners } from 'node:events';
import { type LogIndex, logIndex } from '@streambus/raft';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { watch } from '../../test/fixtures/values.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { ReadBarriers } from './read-barriers.ts';

function rig(maxWaitingReads = 100) {
  const asked: Uint8Array[] = [];
  const reads = new ReadBarriers({
    maxWaitingReads,
    retryTicks: 3,
    incarnation: Uint8Array.of(1, 2),
    ask: (context) => asked.push(context),
  });
  const answer = (round: number, index: number): void =>
    reads.onReadStates([{ context: asked[round] as Uint8Array, index: logIndex(index) }]);
  return { reads, asked, answer };
}

async function isPending(promise: Promise<LogIndex>): Promise<boolean> {
  const pending = Symbol();
  return (await Promise.race([promise, Promise.resolve(pending)])) === pending;
}

describe('read barriers', () => {
  it('share one round among all reads of a turn', async () => {
    const { reads, asked, answer } = rig();
    const readers = [reads.wait(undefined), reads.wait(undefined)];
    reads.ask();
    expect(asked.length).toBe(1);
    answer(0, 7);
    reads.release(logIndex(7));
    expect(await Promise.all(readers)).toEqual([7, 7]);
    expect(reads.count).toBe(0);
  });

  it('wait until the state machine is there', async () => {
    const { reads, answer } = rig();
    const reader = reads.wait(undefined);
    reads.ask();
    answer(0, 7);
    reads.release(logIndex(6));
    expect(await isPending(reader)).toBe(true);
    reads.release(logIndex(9));
    expect(await reader).toBe(9);
  });

  it('are retried with a new context, and a late response serves only the readers of its request', async () => {
    const { reads, asked, answer } = rig();
    const early = reads.wait(undefined);
    reads.ask();
    const late = reads.wait(undefined);
    for (let tick = 0; tick < 3; tick++) reads.onTick();
    expect(new Set(asked.map(String)).size).toBe(3);
    answer(0, 3);
    reads.release(logIndex(10));
    expect([await early, await isPending(late)]).toEqual([10, true]);
    answer(1, 50);
    reads.release(logIndex(100));
    expect(await late).toBe(100);
    for (let tick = 0; tick < 30; tick++) reads.onTick();
    expect(asked.length).toBe(3);
  });

  it('are retried at each interval until there is a response', async () => {
    const { reads, asked, answer } = rig();
    const reader = reads.wait(undefined);
    reads.ask();
    for (let tick = 0; tick < 300; tick++) reads.onTick();
    expect(asked.length).toBe(101);
    answer(98, 7);
    reads.release(logIndex(7));
    expect(await reader).toBe(7);
  });

  it('are asked again at once when the leader changes', () => {
    const { reads, asked } = rig();
    reads.wait(undefined).catch(() => {});
    reads.ask();
    reads.repeat();
    reads.ask();
    expect(asked.length).toBe(2);
  });

  it('end with their signal, wherever they are', async () => {
    const { reads, answer } = rig();
    for (const state of ['arrived', 'asked', 'confirmed']) {
      const controller = new AbortController();
      const reader = reads.wait(controller.signal);
      if (state !== 'arrived') reads.ask();
      if (state === 'confirmed') answer(1, 9);
      controller.abort(new Error('enough'));
      await expect(reader).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED', cause: { message: 'enough' } });
    }
    expect(reads.count).toBe(0);
  });

  it('are refused beyond their bound', async () => {
    const { reads } = rig(1);
    reads.wait(undefined).catch(() => {});
    await expect(reads.wait(undefined)).rejects.toMatchObject({ code: 'RAFT_NODE_QUEUE_FULL', retriable: true });
  });
});

describe('a retried read', () => {
  function retried(ticks: number) {
    const contexts: Uint8Array[] = [];
    const barriers = new ReadBarriers({
      maxWaitingReads: 9,
      retryTicks: 2,
      incarnation: Uint8Array.of(1),
      ask: (context) => contexts.push(context),
    });
    const abort = new AbortController();
    const read = watch(barriers.wait(abort.signal));
    const tick = (count: number) => {
      for (let left = count; left > 0; left--) barriers.onTick();
      barriers.release(logIndex(5));
      return createManualClock().settle();
    };
    const respond = (round: number, index = 5) =>
      barriers.onReadStates([{ context: contexts[round] as Uint8Array, index: logIndex(index) }]);
    barriers.ask();
    void tick(ticks);
    return { barriers, contexts, abort, read, tick, respond };
  }

  it.each([0, 1, 'abort', 'end'] as const)('is not requested again after %s', async (end) => {
    const { barriers, contexts, abort, read, tick, respond } = retried(2);
    if (end === 'abort') abort.abort();
    else if (end === 'end') barriers.endAll(new RaftNodeError('RAFT_NODE_STOPPED', 'stopped'));
    else respond(end);
    barriers.repeat();
    await tick(4);
    expect([contexts.length, barriers.count, getEventListeners(abort.signal, 'abort')]).toEqual([2, 0, []]);
    expect(read.value).toBe(typeof end === 'number' ? 5 : undefined);
  });

  it.each([
    [19, 'resolved'],
    [20, 'pending'],
  ])('whose first request gets a response after %i ticks is %s', async (ticks, state) => {
    const { read, tick, respond } = retried(ticks);
    respond(0);
    await tick(0);
    expect(read.state).toBe(state);
  });

  it('ends with the node while it waits for its index, as does one that was not requested yet', async () => {
    const { barriers, contexts, read, tick, respond } = retried(2);
    respond(1, 6);
    const later = watch(barriers.wait(undefined));
    barriers.endAll(new RaftNodeError('RAFT_NODE_STOPPED', 'stopped'));
    await tick(1);
    expect([read.state, later.state, contexts.length]).toEqual(['STOPPED rejected', 'STOPPED rejected', 2]);
  });
});

it('keeps a confirmed round for its other readers when one aborts', async () => {
  const { reads, answer } = rig();
  const abort = new AbortController();
  const [aborted, kept] = [reads.wait(abort.signal), reads.wait(undefined)];
  reads.ask();
  answer(0, 7);
  abort.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED' });
  reads.release(logIndex(7));
  expect(await kept).toBe(7);
});
