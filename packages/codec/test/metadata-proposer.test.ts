import assert from 'node:assert';
import {
  createMetadataLogStateMachine,
  createMetadataProposer,
  type LogSession,
  type ReplicatedLog,
} from '@streambus/codec';
import {
  createMetadataStateMachine,
  createMetadataStore,
  type LeaderStatus,
  latestMetadataLevel,
  type MetadataCommand,
  type MetadataStateMachine,
  metadataFeature,
} from '@streambus/metadata';
import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';

type NodeFailureCode = 'LOST' | 'NODE_SESSION_EXPIRED' | 'NOT_LEADER';

class NodeFailure extends StreamBusError<NodeFailureCode> {
  constructor(code: NodeFailureCode, options: StreamBusErrorOptions = {}) {
    super(code, code, options);
  }
}

/** A log of one node: applies at once, keeps sessions as a replicated table does, and fails when told to. */
interface TestLog extends ReplicatedLog {
  readonly machine: MetadataStateMachine;
  readonly opened: { count: number };
  barriers: number;
  abandoned: number;
  /** What the next preparations do, from the front. Then they succeed. */
  readonly preparations: 'fail'[];
  /** What the next submissions do. `lose`: apply, and lose the response. */
  readonly submissions: ('notLeader' | 'lose' | 'garbage')[];
  expireSessions(): void;
  setLeader(leader: number, term: number): void;
  announce(): void;
}

function createTestLog(): TestLog {
  const machine = createMetadataStateMachine();
  const bytes = createMetadataLogStateMachine(machine);
  const listeners = new Set<() => void>();
  let status = { leader: 1, term: 1 };
  let live = new Set<LogSession>();
  const opened = { count: 0 };
  const log: TestLog = {
    machine,
    opened,
    barriers: 0,
    abandoned: 0,
    preparations: [],
    submissions: [],
    async prepare(data) {
      if (log.preparations.shift() === 'fail') throw new NodeFailure('NOT_LEADER', { retriable: true });
      const session = { prepare: () => assert.fail('not used') };
      live.add(session);
      return proposalOf(session, data);
    },
    async openSession({ maxOutstanding }) {
      expect(maxOutstanding).toBe(1024);
      opened.count += 1;
      const session: LogSession = { prepare: (data) => proposalOf(session, data) };
      live.add(session);
      return session;
    },
    async readBarrier() {
      log.barriers += 1;
      return 7;
    },
    status: () => status,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    expireSessions() {
      live = new Set();
    },
    setLeader(leader, term) {
      status = { leader, term };
      log.announce();
    },
    announce() {
      for (const listener of listeners) listener();
    },
  };
  const proposalOf = (session: LogSession, data: Uint8Array): ReturnType<LogSession['prepare']> => {
    let result: Uint8Array | undefined;
    let mayBeApplied = false;
    return {
      async submit() {
        if (!live.has(session)) {
          const outcome = mayBeApplied ? 'unknown' : 'rejected';
          // It says so once, as a session's proposal does that is ended then.
          mayBeApplied = false;
          throw new NodeFailure('NODE_SESSION_EXPIRED', { outcome });
        }
        const behaviour = log.submissions.shift();
        if (behaviour === 'notLeader') throw new NodeFailure('NOT_LEADER', { retriable: true });
        if (behaviour === 'garbage') return Uint8Array.of(0xff);
        result ??= bytes.apply({ data });
        mayBeApplied = true;
        if (behaviour === 'lose') throw new NodeFailure('LOST', { outcome: 'unknown', retriable: true });
        return result;
      },
      abandon() {
        log.abandoned += 1;
      },
    };
  };
  return log;
}

const command: MetadataCommand = {
  kind: 'registerBroker',
  brokerId: 1,
  incarnation: 'first',
  endpoints: [{ listener: 'PLAINTEXT', host: 'localhost', port: 9092 }],
};
const { signal } = new AbortController();

describe('proposing metadata to a replicated log', () => {
  it('gives the response of the state machine', async () => {
    const proposer = createMetadataProposer(createTestLog());
    const proposals = await Promise.all([1, 2, 3].map(() => proposer.prepare(command, { signal })));
    const results = await Promise.all(proposals.map((proposal) => proposal.submit({ signal })));
    expect(results.map((result) => result.version)).toEqual([1, 2, 3]);
  });

  it('proposes no command that replicas cannot decode', async () => {
    const log = createTestLog();
    const prepare = vi.spyOn(log, 'prepare');
    const proposer = createMetadataProposer(log);
    const cut = { kind: 'deleteTopic', name: 'team \ud83d' } as const;
    for (const each of [cut, { kind: 'batch', commands: [cut] }] as const) {
      await expect(proposer.prepare(each, { signal })).rejects.toMatchObject({
        code: 'CODEC_NOT_ENCODABLE',
        outcome: 'rejected',
      });
    }
    expect(prepare).not.toHaveBeenCalled();
    const whole = await proposer.prepare({ ...command, rack: 'team \u{1f600} \ufffd' }, { signal });
    expect(await whole.submit({ signal })).toMatchObject({ status: 'applied' });
  });

  it('opens sessions itself where the log has no prepare, and another when one has expired', async () => {
    const { prepare: _, ...log } = createTestLog();
    const proposer = createMetadataProposer(log);
    const submit = async () => (await proposer.prepare(command, { signal })).submit({ signal });
    expect(await submit()).toMatchObject({ version: 1 });
    expect(await submit()).toMatchObject({ version: 2 });
    expect(log.opened.count).toBe(1);
    log.expireSessions();
    await expect(submit()).rejects.toMatchObject({ code: 'NODE_SESSION_EXPIRED' });
    expect(await submit()).toMatchObject({ version: 3 });
    expect(log.opened.count).toBe(2);
  });

  it('applies once what is submitted again after its response was lost', async () => {
    const log = createTestLog();
    log.submissions.push('lose');
    const proposal = await createMetadataProposer(log).prepare(command, { signal });
    await expect(proposal.submit({ signal })).rejects.toMatchObject({ outcome: 'unknown' });
    expect(await proposal.submit({ signal })).toMatchObject({ status: 'applied', version: 1 });
    expect(log.machine.state.version).toBe(1);
  });

  it('counts a response that cannot be read as one', async () => {
    const log = createTestLog();
    log.submissions.push('garbage');
    const proposal = await createMetadataProposer(log).prepare(command, { signal });
    await expect(proposal.submit({ signal })).rejects.toMatchObject({ code: 'CODEC_MALFORMED', outcome: 'unknown' });
  });

  it('refuses at once what cannot be written, and abandons what is aborted', async () => {
    const log = createTestLog();
    const proposer = createMetadataProposer(log);
    const half: MetadataCommand = { kind: 'unregisterBroker', brokerId: 0.5 };
    await expect(proposer.prepare(half, { signal })).rejects.toMatchObject({ code: 'CODEC_NOT_ENCODABLE' });
    (await proposer.prepare(command, { signal })).abandon();
    expect(log.abandoned).toBe(1);
  });

  it('tells who leads, once per change, and hands barriers down', async () => {
    const log = createTestLog();
    const proposer = createMetadataProposer(log);
    const heard: LeaderStatus[] = [];
    const stop = proposer.onLeaderChange((status) => heard.push(status));
    log.announce();
    log.setLeader(0, 2);
    log.announce();
    log.setLeader(3, 2);
    stop();
    log.setLeader(1, 4);
    expect(heard).toEqual([
      { leaderId: undefined, term: 2 },
      { leaderId: 3, term: 2 },
    ]);
    expect(proposer.leaderStatus()).toEqual({ leaderId: 1, term: 4 });
    await proposer.readBarrier({ signal });
    expect(log.barriers).toBe(1);
  });

  it('is what a store needs, through failures', async () => {
    const log = createTestLog();
    log.preparations.push('fail', 'fail');
    log.submissions.push('notLeader', 'lose', 'notLeader');
    const clock = createManualClock();
    const proposer = createMetadataProposer(log);
    const dependencies = { proposer, stateMachine: log.machine, clock, random: createSeededRandom(1) };
    const store = createMetadataStore({}, dependencies);
    const { kind: _, ...fields } = command;
    expect(await clock.until(store.registerBroker(fields))).toMatchObject({ epoch: 1 });
    await clock.until(store.unfenceBroker({ brokerId: 1, incarnation: 'first' }));
    expect(store.state.version).toBe(2);
    store.close();
  });
});

it('passes a read barrier only when the log has, and fails with it', async () => {
  const [clock, barrier] = [createManualClock(), Promise.withResolvers<void>()];
  const proposer = createMetadataProposer({ ...createTestLog(), readBarrier: () => barrier.promise });
  const passed = proposer.readBarrier({ signal: new AbortController().signal });
  await clock.settle();
  expect(await Promise.race([passed, 'waiting'])).toBe('waiting');
  barrier.reject(new NodeFailure('NOT_LEADER'));
  await expect(passed).rejects.toMatchObject({ code: 'NOT_LEADER' });
});

it('asks the log for a new barrier for every read, even while an earlier one is pending', () => {
  const readBarrier = vi.fn<ReplicatedLog['readBarrier']>(() => new Promise(() => {}));
  const proposer = createMetadataProposer({ ...createTestLog(), readBarrier });
  for (const _ of [1, 2]) void proposer.readBarrier({ signal });
  expect(readBarrier.mock.calls.map(([options]) => options.signal === signal)).toEqual([true, true]);
});

it.each(['prepare', 'openSession'])(
  'with %s, each attempt has its own signal and the same proposal',
  async (method) => {
    const { prepare: _, ...rest } = createTestLog();
    const calls: unknown[] = [];
    const proposal: ReturnType<LogSession['prepare']> = {
      submit: (options) => Promise.reject(options.signal.reason),
      abandon: () => calls.push('abandoned'),
    };
    const log: ReplicatedLog = {
      ...rest,
      async [method](...parameters: { signal: AbortSignal }[]) {
        calls.push(this === log && parameters.at(-1)?.signal === signal);
        return { ...proposal, prepare: () => calls.push('in session') && proposal };
      },
    };
    const prepared = await createMetadataProposer(log).prepare(command, { signal });
    for (const reason of [1, 2])
      await expect(prepared.submit({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    prepared.abandon();
    expect(calls).toEqual(method === 'prepare' ? [true, 'abandoned'] : [true, 'in session', 'abandoned']);
  },
);

it('opens a session again after that failed, and keeps it when a proposal of an older session fails', async () => {
  const { prepare: _, ...log } = createTestLog();
  vi.spyOn(log, 'openSession').mockRejectedValueOnce(new NodeFailure('NOT_LEADER'));
  const proposer = createMetadataProposer(log);
  const prepare = () => proposer.prepare(command, { signal });
  await expect(prepare()).rejects.toMatchObject({ code: 'NOT_LEADER' });
  const older = await Promise.all([prepare(), prepare()]);
  log.expireSessions();
  for (const proposal of older) {
    await expect(proposal.submit({ signal })).rejects.toMatchObject({ code: 'NODE_SESSION_EXPIRED' });
    await prepare();
  }
  expect(log.opened.count).toBe(2);
});

it('reports a new term of the same leader to every listener', () => {
  const log = createTestLog();
  const proposer = createMetadataProposer(log);
  const terms: number[] = [];
  for (const _ of [1, 2]) proposer.onLeaderChange(({ term }) => terms.push(term));
  log.setLeader(1, 2);
  expect(terms).toEqual([2, 2]);
});

it('does not propose a metadata level that would stop every replica of this version', async () => {
  const proposer = createMetadataProposer(createTestLog());
  const raise = { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel + 1 } as const;
  for (const each of [raise, { kind: 'batch', commands: [command, raise] } as const])
    await expect(proposer.prepare(each, { signal })).rejects.toMatchObject({
      code: 'CODEC_NOT_ENCODABLE',
      outcome: 'rejected',
    });
  for (const each of [
    { ...raise, level: latestMetadataLevel },
    { ...raise, name: 'other' },
  ])
    expect(await (await proposer.prepare(each, { signal })).submit({ signal })).toMatchObject({ status: 'applied' });
});

it('refuses a log that is not a Raft node', () => {
  expect(() => createMetadataProposer({} as never)).toThrow('a Raft node');
});
