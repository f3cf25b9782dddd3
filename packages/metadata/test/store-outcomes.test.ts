import { getEventListeners } from 'node:events';
import {
  type CommandKind,
  createMetadataStateMachine,
  createMetadataStore,
  type MetadataStore,
} from '@streambus/metadata';
import { InvariantError } from '@streambus/runtime';
import { describe, expect, it, vi } from 'vitest';
import { atLevel, configure, raiseTo } from './cluster.ts';
import { type Behaviour, bench, errorOf, NodeFailure, registration } from './store-bench.ts';

describe('the outcome of a command', () => {
  const failures: Behaviour[] = ['notLeader', 'applyThenLose', 'hang', 'hangApplied'];
  const scripts = [[], ...failures.flatMap((first) => [[first], ...failures.map((second) => [first, second])])];

  it.each(['apply', 'tooLarge', 'deadline', 'close'] as const)(
    'is true after any failed attempts and then %s',
    async (end) => {
      for (const script of scripts) {
        const { store, clock, proposer } = bench({ attemptTimeoutMs: 10, timeoutMs: 300 });
        const { signal } = new AbortController();
        proposer.script.push(...script);
        proposer.fallback = end === 'apply' || end === 'tooLarge' ? end : 'notLeader';
        if (end === 'close') clock.setTimer(299, () => store.close());
        const result = await clock.until(store.registerBroker(registration, { signal }).catch((error) => error));
        const outcome = script.every((each) => each === 'notLeader') ? 'rejected' : 'unknown';
        const expected = {
          apply: { epoch: 1 },
          tooLarge: {
            code: outcome === 'unknown' ? 'METADATA_OUTCOME_UNKNOWN' : 'METADATA_REJECTED',
            outcome,
            retriable: false,
          },
          deadline: { code: 'METADATA_TIMEOUT', outcome, retriable: true },
          close: { code: 'METADATA_CLOSED', outcome, retriable: false },
        };
        expect(result, `${script}`).toMatchObject(expected[end]);
        expect(store.state.version).toBeLessThanOrEqual(1);
        expect(proposer.abandoned).toBe(end === 'apply' ? 0 : 1);
        const left = [
          store.inflightCount,
          clock.pendingTimers,
          proposer.concurrent.now,
          getEventListeners(signal, 'abort').length,
        ];
        expect(left, `${script}`).toEqual([0, 0, 0, 0]);
      }
    },
  );

  it('is rejected if it ends during its preparation, and it is not submitted afterwards', async () => {
    const { store, clock, proposer } = bench();
    proposer.prepareDelaysMs.push(200);
    const error = errorOf(store.registerBroker(registration, { timeoutMs: 100 }));
    await clock.advance(300);
    expect(await error).toMatchObject({
      outcome: 'rejected',
      message: 'command registerBroker got no response within 100 ms (attempts: 1)',
    });
    expect([proposer.submittedAtMs, proposer.abandoned]).toEqual([[], 1]);
  });

  it('is unknown after an error that does not state one, while a broken invariant is passed on', async () => {
    const { store, proposer } = bench();
    const failWith = (error: Error) => {
      proposer.prepare = async () => ({ submit: () => Promise.reject(error), abandon() {} });
      return store.registerBroker(registration);
    };
    await expect(failWith(new Error('disk'))).rejects.toMatchObject({ code: 'METADATA_OUTCOME_UNKNOWN' });
    await expect(failWith(new InvariantError('broken'))).rejects.toBeInstanceOf(InvariantError);
  });

  it('is decided without a proposal if its settings are invalid or its signal is aborted', async () => {
    const { store, proposer, machine } = bench();
    machine.restore(atLevel(16));
    const prepare = vi.spyOn(proposer, 'prepare');
    const command = configure('t', 'retention.ms', 'x');
    expect(await store.submit(command)).toMatchObject({
      status: 'refused',
      version: 1,
      refusal: { code: 'INVALID_CONFIG' },
    });
    await expect(store.configureTopic(command)).rejects.toThrow(/^setting retention.ms/);
    const signal = AbortSignal.abort('enough');
    await expect(store.submit(raiseTo(16), { signal })).rejects.toBe('enough');
    await expect(store.waitForStableLeader({ forMs: 1, signal })).rejects.toBe('enough');
    expect(prepare).not.toHaveBeenCalled();
  });

  it('is the first reason for which it ends', async () => {
    const { store, proposer } = bench();
    const controller = new AbortController();
    proposer.prepareDelaysMs.push(1);
    const result = store.registerBroker(registration, { signal: controller.signal });
    controller.abort('enough');
    store.close();
    await expect(result).rejects.toBe('enough');
  });
});

it('each method proposes the command of its name', async () => {
  const { store, proposer, machine } = bench();
  machine.restore(atLevel(16));
  const prepare = vi.spyOn(proposer, 'prepare').mockRejectedValue(new NodeFailure('TOO_LARGE', {}));
  const kinds = Object.keys(store) as CommandKind[];
  const fields = { kind: 'other', name: 't', changes: [], add: [], remove: [], commands: [] };
  for (const kind of kinds) await errorOf(store[kind](fields as never));
  expect(kinds).toHaveLength(29);
  expect(prepare.mock.calls.map(([{ kind }]) => kind)).toEqual(kinds);
});

describe('a barrier read', () => {
  it('returns the state after a barrier of its own', async () => {
    const { store, clock, proposer, machine } = bench();
    const barriers = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const versions: number[] = [];
    for (const { promise } of barriers) {
      proposer.readBarrier = () => promise;
      void store.read({ barrier: true }).then(({ version }) => versions.push(version));
      await clock.settle();
    }
    for (const barrier of barriers) {
      machine.apply(raiseTo(1));
      barrier.resolve();
      await clock.settle();
    }
    expect(versions).toEqual([1, 2]);
  });

  it('aborts each attempt that it gives up, and keeps its deadline when one of them returns late', async () => {
    const { store, clock, proposer } = bench({ attemptTimeoutMs: 100, timeoutMs: 200 });
    const late = Promise.withResolvers<void>();
    const readBarrier = vi
      .spyOn(proposer, 'readBarrier')
      .mockReturnValue(new Promise(() => {}))
      .mockReturnValueOnce(late.promise);
    clock.setTimer(170, () => late.resolve());
    expect((await clock.until(errorOf(store.read({ barrier: true })))).code).toBe('METADATA_TIMEOUT');
    expect(clock.monotonicMs()).toBe(200);
    expect(readBarrier.mock.calls.map(([{ signal }]) => signal.aborted)).toEqual([true, true]);
  });
});

it('a call that ends in the queue takes no slot, and the time there counts towards the deadline', async () => {
  const { store, clock, proposer } = bench({ maxInflightCommands: 1, maxQueuedCommands: 2 });
  proposer.fallback = 'hang';
  const ends = [100, 50, 150].map((timeoutMs) =>
    errorOf(store.registerBroker(registration, { timeoutMs })).then(() => clock.monotonicMs()),
  );
  await expect(store.registerBroker(registration, { signal: AbortSignal.abort('enough') })).rejects.toBe('enough');
  expect((await errorOf(store.read({ barrier: true }))).code).toBe('METADATA_OVERLOADED');
  await clock.advance(60);
  expect(store.inflightCount).toBe(2);
  expect(await clock.until(Promise.all(ends))).toEqual([100, 50, 150]);
  expect([proposer.submittedAtMs, store.inflightCount]).toEqual([[0, 100], 0]);
});

it('only a new leader cuts the backoff short, for all calls', async () => {
  const { store, clock, proposer } = bench();
  proposer.script.push('notLeader', 'notLeader');
  const calls = [1, 2].map(() => store.registerBroker(registration));
  await clock.settle();
  for (const [leaderId, version] of [
    [undefined, 0],
    [0, 2],
  ]) {
    proposer.setLeader({ leaderId, term: 2 });
    await clock.settle();
    expect(store.state.version).toBe(version);
  }
  await Promise.all(calls);
  expect(clock.pendingTimers).toBe(0);
});

describe('the circuit breaker', () => {
  it('opens and probes at exactly its intervals, and starts afresh after a success', async () => {
    const { store, clock, proposer, logs } = bench({ breakerOpenAfterMs: 10, breakerProbeIntervalMs: 100 });
    const fail = async (timeoutMs: number) =>
      (await clock.until(errorOf(store.read({ barrier: true, timeoutMs })))).code;
    for (let round = 0; round < 2; round += 1) {
      proposer.fallback = 'hang';
      for (const timeoutMs of [5, 9, 1]) {
        expect(store.isBreakerOpen).toBe(false);
        await fail(timeoutMs);
      }
      expect(store.isBreakerOpen).toBe(true);
      expect([await fail(99), await fail(1)]).toEqual(['METADATA_TIMEOUT', 'METADATA_UNAVAILABLE']);
      await clock.advance(1);
      proposer.fallback = 'apply';
      await store.read({ barrier: true });
    }
    expect(logs.lines).toHaveLength(4);
  });

  it('ignores aborted calls and permanent refusals', async () => {
    const { store, clock, proposer } = bench({ breakerOpenAfterMs: 10 });
    for (let round = 0; round < 2; round += 1) {
      proposer.script.push('tooLarge', 'hang');
      await errorOf(store.registerBroker(registration));
      const controller = new AbortController();
      clock.setTimer(20, () => controller.abort('enough'));
      await expect(clock.until(store.registerBroker(registration, { signal: controller.signal }))).rejects.toBe(
        'enough',
      );
    }
    expect(store.isBreakerOpen).toBe(false);
  });
});

it.each([
  [{ leaderId: 1, term: 1 }, 100],
  [{ leaderId: 1, term: 2 }, 160],
  [{ leaderId: 2, term: 1 }, 160],
])('after %o the leader is stable at %i, and no listener is left', async (status, atMs) => {
  const { store, clock, proposer } = bench();
  const { signal } = new AbortController();
  clock.setTimer(60, () => proposer.setLeader(status));
  expect(await clock.until(store.waitForStableLeader({ forMs: 100, signal }))).toEqual(status);
  expect(clock.monotonicMs()).toBe(atMs);
  store.close();
  expect([proposer.listeners.size, getEventListeners(signal, 'abort').length]).toEqual([0, 0]);
});

it('each subscription begins with the state of its own moment, unless it is from now', async () => {
  const { store } = bench();
  const seen: number[][] = [];
  for (const brokerId of [1, 2]) {
    await store.registerBroker({ ...registration, brokerId });
    for (const isFromNow of [false, true, false])
      store.subscribe(({ brokersChanged }) => seen.push([...brokersChanged]), { isFromNow })();
  }
  expect(seen).toEqual([[1], [1], [1, 2], [1, 2]]);
});

it.each<[string, (store: MetadataStore, wrong: never) => unknown]>([
  ['barrier', (store, barrier) => store.read({ barrier })],
  ['timeoutMs', (store, timeoutMs) => store.registerBroker(registration, { timeoutMs })],
  ['forMs', (store, forMs) => store.waitForStableLeader({ forMs })],
  ['isFromNow', (store, isFromNow) => store.subscribe(() => {}, { isFromNow })],
  ['listener', (store, listener) => store.registerBroker(registration).then(() => store.subscribe(listener))],
  ['listener', (_, listener) => createMetadataStateMachine().onDelta(listener)],
  ['logger', (_, logger) => createMetadataStateMachine({ logger })],
  ['proposer', (_, proposer) => createMetadataStore({}, { proposer } as never)],
])('a wrong %s is refused by name', async (name, call) => {
  await expect(async () => call(bench().store, 'yes' as never)).rejects.toThrow(new RegExp(`${name}.* must be`));
});

it('a store needs no logger, queue or growing backoff', async () => {
  const { clock, proposer, machine: stateMachine, random } = bench();
  const store = createMetadataStore(
    { maxQueuedCommands: 0, minBackoffMs: 2000 },
    { clock, proposer, stateMachine, random },
  );
  proposer.fallback = 'notLeader';
  expect((await clock.until(errorOf(store.registerBroker(registration)))).message).toContain('within 30000 ms (');
});
