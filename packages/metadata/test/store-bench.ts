import {
  type CommandAnswer,
  createMetadataStateMachine,
  createMetadataStore,
  type LeaderStatus,
  MetadataError,
  type MetadataStateMachine,
  type MetadataStore,
  type MetadataStoreOptions,
  type Proposer,
} from '@streambus/metadata';
import { delay, type Random, StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';
import {
  createManualClock,
  createRecordingLogger,
  createSeededRandom,
  type ManualClock,
} from '@streambus/runtime/testing';
import { expect } from 'vitest';

type NodeFailureCode = 'LOST' | 'NOT_LEADER' | 'SESSION_EXPIRED' | 'TOO_LARGE';

export class NodeFailure extends StreamBusError<NodeFailureCode> {
  constructor(code: NodeFailureCode, options: StreamBusErrorOptions) {
    super(code, `scripted ${code}`, options);
  }
}

/**
 * What one submission does: `apply` resolves; `notLeader` and `tooLarge` reject; `applyThenLose` applies and loses the response; `forgotten`
 * cannot tell what became of earlier ones;
 * `hang` does nothing until it is aborted; `hangApplied` applies and then does so.
 */
export type Behaviour = 'apply' | 'notLeader' | 'tooLarge' | 'applyThenLose' | 'forgotten' | 'hang' | 'hangApplied';

interface ScriptedProposer extends Proposer {
  /** Taken from the front; when empty, {@link fallback}. */
  readonly script: Behaviour[];
  fallback: Behaviour;
  readonly submittedAtMs: number[];
  readonly concurrent: { now: number; most: number };
  readonly listeners: ReadonlySet<unknown>;
  abandoned: number;
  barriers: number;
  /** How long each preparation takes, in order; then none takes any time. */
  readonly prepareDelaysMs: number[];
  setLeader(status: LeaderStatus): void;
}

/** Sessions as raft-node keeps them: an identity is applied once, and its response is remembered. */
function createScriptedProposer(machine: MetadataStateMachine, clock: ManualClock): ScriptedProposer {
  const listeners = new Set<(status: LeaderStatus) => void>();
  let status: LeaderStatus = { leaderId: 1, term: 1 };
  const proposer: ScriptedProposer = {
    script: [],
    fallback: 'apply',
    submittedAtMs: [],
    concurrent: { now: 0, most: 0 },
    listeners,
    abandoned: 0,
    barriers: 0,
    prepareDelaysMs: [],
    async prepare(command) {
      const delayMs = proposer.prepareDelaysMs.shift();
      if (delayMs !== undefined) await delay(clock, delayMs);
      let remembered: CommandAnswer | undefined;
      const apply = (): CommandAnswer => {
        remembered ??= machine.apply(command);
        return remembered;
      };
      return {
        async submit({ signal }) {
          proposer.submittedAtMs.push(clock.monotonicMs());
          proposer.concurrent.now += 1;
          proposer.concurrent.most = Math.max(proposer.concurrent.most, proposer.concurrent.now);
          try {
            await Promise.resolve();
            return await behave(proposer.script.shift() ?? proposer.fallback, apply, signal);
          } finally {
            proposer.concurrent.now -= 1;
          }
        },
        abandon() {
          proposer.abandoned += 1;
        },
      };
    },
    async readBarrier({ signal }) {
      proposer.barriers += 1;
      await behave(proposer.script.shift() ?? proposer.fallback, () => undefined, signal);
    },
    leaderStatus: () => status,
    onLeaderChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    setLeader(next) {
      status = next;
      for (const listener of listeners) listener(next);
    },
  };
  return proposer;
}

async function behave<T>(behaviour: Behaviour, apply: () => T, signal: AbortSignal): Promise<T> {
  switch (behaviour) {
    case 'apply':
      return apply();
    case 'notLeader':
      throw new NodeFailure('NOT_LEADER', { outcome: 'rejected', retriable: true });
    case 'tooLarge':
      throw new NodeFailure('TOO_LARGE', { outcome: 'rejected' });
    case 'applyThenLose':
      apply();
      throw new NodeFailure('LOST', { outcome: 'unknown', retriable: true });
    case 'forgotten':
      throw new NodeFailure('SESSION_EXPIRED', { outcome: 'unknown' });
    case 'hangApplied':
      apply();
      return await untilAborted(signal);
    case 'hang':
      return await untilAborted(signal);
  }
}

function untilAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason), { once: true }));
}

interface Bench {
  readonly clock: ManualClock;
  readonly random: Random;
  readonly machine: MetadataStateMachine;
  readonly proposer: ScriptedProposer;
  readonly store: MetadataStore;
  readonly logs: ReturnType<typeof createRecordingLogger>;
}

export function bench(options: MetadataStoreOptions = {}, explainWait = () => ''): Bench {
  const clock = createManualClock();
  const random = createSeededRandom(1);
  const logs = createRecordingLogger();
  const machine = createMetadataStateMachine();
  const proposer = createScriptedProposer(machine, clock);
  const dependencies = {
    proposer,
    stateMachine: machine,
    clock,
    random,
    logger: logs,
    explainWait,
  };
  return { clock, random, machine, proposer, logs, store: createMetadataStore(options, dependencies) };
}

export const registration = {
  brokerId: 1,
  incarnation: 'first',
  endpoints: [{ listener: 'PLAINTEXT', host: '127.0.0.1', port: 9092 }],
};

export async function errorOf(promise: Promise<unknown>): Promise<MetadataError> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(MetadataError);
  return error as MetadataError;
}
