import { getEventListeners } from 'node:events';
import { logIndex } from '@streambus/raft';
import type { Deferred } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { entry, showError, watch } from '../../test/fixtures/values.ts';
import { createJournal, decode, encode } from '../../test/journal.ts';
import type { SessionId, SessionStamp } from '../api/session.ts';
import { Slab } from '../bytes/slab.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { startTestNode } from '../testing/test-node.ts';
import { ClientSession } from './client-session.ts';
import { encodeOpen, encodeStamped } from './envelope.ts';
import { OnceProposer } from './propose-once.ts';
import { SessionedStateMachine } from './sessioned-state-machine.ts';
import { SharedSession } from './shared-session.ts';

const lost = new RaftNodeError('RAFT_NODE_LOST', 'lost', { outcome: 'unknown', retriable: true });
const refused = new RaftNodeError('RAFT_NODE_NOT_LEADER', 'refused', { retriable: true });
const expired = new RaftNodeError('RAFT_NODE_SESSION_EXPIRED', 'expired');
const tooLarge = new RaftNodeError('RAFT_NODE_TOO_LARGE', 'too large');
const stopped = new RaftNodeError('RAFT_NODE_STOPPED', 'stopped', { outcome: 'unknown' });

/** Sessions whose attempts the test ends. An attempt is shown as `data session.sequence.firstOutstanding`. */
function rig() {
  const clock = createManualClock();
  const attempts: { text: string; stamp: SessionStamp; ended: Deferred<void> }[] = [];
  const openings: (Error | Promise<void>)[] = [];
  const withdrawn: string[] = [];
  let lastId = 0;
  const shared = new SharedSession(async ({ maxOutstanding = 0 }) => {
    const error = await openings.shift();
    if (error !== undefined) throw error;
    return new ClientSession({
      id: ++lastId as SessionId,
      maxOutstanding,
      close: async () => {},
      async propose(stamp, data) {
        const ended = Promise.withResolvers<void>();
        attempts.push({ text: decode(data), stamp, ended });
        await ended.promise;
        return { data, index: logIndex(1) };
      },
    });
  });
  const once = new OnceProposer({
    session: shared,
    clock,
    withdraw: (isChosen) => withdrawn.push(...attempts.filter(({ stamp }) => isChosen(stamp)).map(({ text }) => text)),
  });
  const inFlight = async (afterMs = 0) => {
    await clock.advance(afterMs);
    return attempts.map(({ text, stamp }) => `${text} ${stamp.id}.${stamp.sequence}.${stamp.firstOutstanding}`);
  };
  const end = async (text: string, error?: Error) => {
    await clock.settle();
    const at = attempts.findIndex((attempt) => attempt.text === text);
    expect(at).not.toBe(-1);
    const ended = attempts.splice(at, 1)[0]?.ended;
    if (error === undefined) ended?.resolve();
    else ended?.reject(error);
    await clock.settle();
  };
  const propose = (text: string, signal?: AbortSignal) => watch(once.propose(encode(text), signal));
  return { clock, shared, once, openings, withdrawn, inFlight, end, propose };
}

describe('proposeOnce', () => {
  it('retries with the same numbers, in call order, when all attempts have ended', async () => {
    const { propose, end, inFlight, withdrawn } = rig();
    const { signal } = new AbortController();
    const calls = [...'abc'].map((text) => propose(text, signal));
    await end('b', lost);
    calls.push(propose('d', signal));
    await end('a', refused);
    expect([withdrawn, await inFlight(100)]).toEqual([['c'], ['c 1.3.1']]);
    await end('c', refused);
    expect(await inFlight(10)).toEqual(['a 1.1.1', 'b 1.2.1', 'c 1.3.1', 'd 1.4.1']);
    for (const text of 'bd') await end(text);
    propose('e');
    await end('a');
    propose('f');
    await end('c');
    propose('g');
    expect(await inFlight()).toEqual(['e 1.5.1', 'f 1.6.3', 'g 1.7.5']);
    expect(calls.map(({ value }) => value && decode(value))).toEqual([...'abcd']);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('doubles its backoff up to a second, and resets it with a success or a new leader', async () => {
    const { once, clock, propose, end, inFlight } = rig();
    const requireBackoffs = async (...backoffs: number[]) => {
      for (const backoffMs of backoffs) {
        await end('a', refused);
        expect([(await inFlight(backoffMs - 1)).length, (await inFlight(1)).length]).toEqual([0, 1]);
      }
    };
    propose('a');
    await requireBackoffs(10, 20, 40, 80, 160, 320, 640, 1000);
    await end('a', refused);
    once.onLeader();
    expect(clock.pendingTimers).toBe(0);
    await requireBackoffs(10, 20);
    await end('a');
    propose('a');
    await requireBackoffs(10);
  });

  it('sends nothing to a new leader before the attempts at the former one have ended', async () => {
    const { once, propose, end, inFlight, withdrawn } = rig();
    propose('a');
    await inFlight();
    once.onLeader();
    propose('b');
    expect([withdrawn, await inFlight()]).toEqual([['a'], ['a 1.1.1']]);
    await end('a', lost);
    expect(await inFlight()).toEqual(['a 1.1.1', 'b 1.2.1']);
  });

  it.each([
    ['pending', [refused, expired], ['a 2.1.1', 'b 2.2.1']],
    ['SESSION_EXPIRED rejected', [expired, expired], ['b 3.1.1']],
    ['SESSION_EXPIRED unknown', [lost, refused, expired], ['b 2.1.1']],
    ['TOO_LARGE rejected', [tooLarge], ['b 1.2.2']],
    ['STOPPED unknown', [stopped], ['b 1.2.2']],
    ['Error: other', [new Error('other')], ['b 1.2.2']],
  ])('moves to another session once, and only if it was certainly not applied: %s', async (state, errors, next) => {
    const { propose, end, inFlight } = rig();
    const call = propose('a');
    for (const error of errors) {
      await end('a', error);
      await inFlight(100);
    }
    propose('b');
    expect([call.state, await inFlight()]).toEqual([state, next]);
  });

  it('retries in its own session, even if another call has found that expired', async () => {
    const { propose, end, inFlight } = rig();
    for (const text of 'ab') propose(text);
    await end('b', lost);
    await end('a', expired);
    expect(await inFlight(10)).toEqual(['a 2.1.1', 'b 1.2.2']);
    await end('b', expired);
    propose('c');
    expect(await inFlight()).toEqual(['a 2.1.1', 'c 2.2.1']);
  });

  it.each([
    ['unknown', lost],
    ['rejected', refused],
  ])('that is aborted in a backoff has the outcome of all attempts: %s', async (outcome, first) => {
    const { clock, propose, end, inFlight } = rig();
    const abort = new AbortController();
    const call = propose('a', abort.signal);
    await end('a', first);
    await inFlight(10);
    await end('a', refused);
    abort.abort('why');
    expect(clock.pendingTimers).toBe(0);
    propose('b');
    expect([await inFlight(), call.state, call.error?.cause]).toEqual([['b 1.2.2'], `ABORTED ${outcome}`, 'why']);
  });

  it('is not rejected with an earlier call that gets no new session, if it may be applied', async () => {
    const { openings, propose, end, inFlight } = rig();
    const calls = [propose('a'), propose('b')];
    await end('b', lost);
    await end('a', expired);
    openings.push(stopped);
    expect([await inFlight(10), ...calls.map(({ state }) => state)]).toEqual([
      ['b 1.2.2'],
      'STOPPED rejected',
      'pending',
    ]);
  });

  it('is rejected, not unknown, while its session cannot be opened', async () => {
    const { openings, propose, inFlight } = rig();
    const abort = new AbortController();
    openings.push(lost, stopped);
    const calls = [propose('a', abort.signal), propose('b'), propose('c', AbortSignal.abort())];
    await inFlight(9);
    abort.abort();
    await inFlight(1);
    expect(calls.map(({ state }) => state)).toEqual(['ABORTED rejected', 'STOPPED rejected', 'ABORTED rejected']);
    expect(calls[0]?.error?.message).toContain('the last attempt: lost');
    propose('d');
    expect(await inFlight()).toEqual(['d 1.1.1']);
  });
});

describe('a prepared proposal', () => {
  it('returns its result again, and is not applied again, if it is submitted after its success', async () => {
    const journal = createJournal();
    await using test = await startTestNode(journal);
    const proposal = await test.clock.until(test.node.prepare(encode('a')));
    for (const _ of [1, 2]) expect(decode(await test.clock.until(proposal.submit()))).toBe('1');
    expect([journal.entries, test.node.status().sessions]).toEqual([['a'], 1]);
  });

  it.each([
    [expired, ['a 2.1.1', 'a 2.1.1']],
    [undefined, []],
    [lost, []],
  ])(
    'gets at most one new number if its session expires during two attempts, and the first ends with %s',
    async (first, next) => {
      const { shared, end, inFlight } = rig();
      const proposal = await shared.prepare(encode('a'), {});
      for (const _ of [1, 2]) watch(proposal.submit());
      await end('a', first);
      await end('a', expired);
      expect(await inFlight()).toEqual(next);
    },
  );

  it.each([
    [true, 'SESSION_EXPIRED unknown', 'a 1.1.1'],
    [false, 'pending', 'a 2.1.1'],
  ])('that was abandoned gets no new number while an attempt is in flight (%s)', async (isInFlight, state, attempt) => {
    const { shared, end, inFlight } = rig();
    const proposal = await shared.prepare(encode('a'), {});
    watch(proposal.submit());
    if (!isInFlight) await end('a', refused);
    proposal.abandon();
    const again = watch(proposal.submit());
    expect([await inFlight(), again.state]).toEqual([[attempt], state]);
  });

  it('stops waiting for the session of another caller when its signal aborts', async () => {
    const { shared, openings, clock } = rig();
    const abort = new AbortController();
    openings.push(Promise.withResolvers<void>().promise);
    const calls = [{}, { signal: abort.signal }].map((options) => watch(shared.prepare(encode('a'), options)));
    abort.abort();
    await clock.settle();
    expect(calls.map(({ state }) => state)).toEqual(['pending', 'ABORTED rejected']);
  });

  it.each([
    [lost, 3, 'unknown'],
    [refused, 3, 'rejected'],
    [tooLarge, 2, 'rejected'],
    [expired, 2, 'rejected'],
  ])('after %s leaves %i outstanding, and is %s once abandoned', async (error, outstanding, outcome) => {
    const { shared, end } = rig();
    const session = await shared.get({});
    const [first, proposal] = [session.prepare(encode('first')), session.prepare(encode('a'))];
    session.prepare(encode('last'));
    expect(() => session.prepare('text' as never)).toThrow('the data of the proposal');
    const call = watch(proposal.submit());
    await end('a', error);
    expect(call.error).toBe(error);
    expect(session.outstanding).toBe(outstanding);
    for (const each of [proposal, first, proposal]) each.abandon();
    expect([session.outstanding, await proposal.submit().catch(showError)]).toEqual([1, `SESSION_EXPIRED ${outcome}`]);
  });
});

it('a restored machine has only the sessions of its snapshot, with their results, windows and order of use', () => {
  const slab = new Slab();
  const open = encodeOpen(slab, 2);
  const stamped = (id: number, sequence: number, firstOutstanding: number) =>
    encodeStamped(slab, { id: id as SessionId, sequence, firstOutstanding }, encode('a'));
  const run = (machine: SessionedStateMachine, firstIndex: number, ...proposals: Uint8Array[]) =>
    proposals.map((data, at) => {
      const result = machine.apply({ ...entry(firstIndex + at, 1), data });
      return typeof result === 'string' ? result : decode(result);
    });
  const [original, restored] = [new SessionedStateMachine(createJournal()), new SessionedStateMachine(createJournal())];
  run(
    original,
    1,
    open,
    open,
    stamped(1, 4, 1),
    stamped(1, 1, 1),
    stamped(1, 3, 3),
    stamped(2, 1, 1),
    stamped(1, 3, 1),
  );
  run(restored, 5, open);
  const { sessions, state } = original.snapshot();
  const restore = restored.beginRestore(sessions);
  restore.add(state as Uint8Array);
  restore.finish();
  sessions.fill(0);
  for (const machine of [original, restored]) {
    const results = run(
      machine,
      8,
      stamped(5, 1, 1),
      open,
      stamped(2, 1, 1),
      ...[1, 2, 3, 4, 5].map((sequence) => stamped(1, sequence, 1)),
    );
    expect(results).toEqual(['expired', '', 'expired', 'forgotten', 'forgotten', '3', '1', '5']);
  }
  expect(restored.snapshot()).toEqual(original.snapshot());
});
