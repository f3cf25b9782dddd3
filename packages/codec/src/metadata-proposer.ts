import {
  type CommandAnswer,
  type LeaderStatus,
  latestMetadataLevel,
  type MetadataCommand,
  metadataFeature,
  type Proposer,
  type ProposerCallOptions,
} from '@streambus/metadata';
import { assert, checkArgument, is, toError } from '@streambus/runtime';
import { CodecError } from './errors.ts';
import { decodeMetadataAnswer } from './metadata-answers.ts';
import { decodeMetadataCommand, encodeMetadataCommand } from './metadata-commands.ts';

/** A prepared command. It is applied at most once, however often it is proposed. */
export interface LogProposal {
  /**
   * Proposes the command, and resolves with its result. After an error it may be called again; `outcome` covers all
   * attempts so far.
   */
  submit(options: ProposerCallOptions): Promise<Uint8Array>;
  /** Tells the log that the result is no longer needed. */
  abandon(): void;
}

/** A session of a log without {@link ReplicatedLog.prepare}. @deprecated */
export interface LogSession {
  /** Prepares a proposal without sending it. May throw a retriable error while too many proposals are pending. */
  prepare(data: Uint8Array): LogProposal;
}

/** The subset of the replicated log that metadata needs. A node of `@streambus/raft-node` implements it. */
export interface ReplicatedLog {
  /**
   * Prepares a proposal that is applied at most once, however often it is submitted. It is not sent yet. The log
   * manages sessions and their expiry.
   */
  prepare?(data: Uint8Array, options: ProposerCallOptions): Promise<LogProposal>;
  /** Used if {@link prepare} is missing. @deprecated implement `prepare` */
  openSession?(options: ProposerCallOptions & { readonly maxOutstanding: number }): Promise<LogSession>;
  /** Resolves when the local state machine has applied everything that was committed before the call. */
  readBarrier(options: ProposerCallOptions): Promise<unknown>;
  /** The known leader (0 = none) and the term. */
  status(): { readonly leader: number; readonly term: number };
  /** Calls back after every change of leader or term, and possibly more often. Returns a function that ends this. */
  subscribe(listener: () => void): () => void;
}

/**
 * Proposes metadata commands to a replicated log, each applied at most once. Use it with
 * {@link createMetadataLogStateMachine}.
 */
export function createMetadataProposer(log: ReplicatedLog): Proposer {
  checkArgument('log', log, is.withMethods('a Raft node', 'status'));
  const prepare = log.prepare?.bind(log) ?? prepareInSession(log);
  const leaderStatus = (): LeaderStatus => {
    const { leader, term } = log.status();
    return { leaderId: leader === 0 ? undefined : leader, term };
  };
  return {
    async prepare(command, options) {
      requireKnownLevel(command);
      const data = encodeMetadataCommand(command);
      requireDecodable(data);
      const proposal = await prepare(data, options);
      return {
        submit: async (attempt) => decodeResult(await proposal.submit(attempt)),
        abandon: () => proposal.abandon(),
      };
    },
    async readBarrier({ signal }) {
      await log.readBarrier({ signal });
    },
    leaderStatus,
    onLeaderChange(listener) {
      let last = leaderStatus();
      return log.subscribe(() => {
        const now = leaderStatus();
        if (now.leaderId === last.leaderId && now.term === last.term) return;
        last = now;
        listener(now);
      });
    },
  };
}

/**
 * For logs without `prepare`: one session for all proposals, and a new one after an error, because the session may have
 * expired.
 */
function prepareInSession(log: ReplicatedLog): NonNullable<ReplicatedLog['prepare']> {
  let opening: Promise<LogSession> | undefined;
  return async (data, { signal }) => {
    assert(log.openSession !== undefined, 'a replicated log needs prepare');
    opening ??= log.openSession({ maxOutstanding: 1024, signal });
    const current = opening;
    const forget = (error: unknown): never => {
      if (opening === current) opening = undefined;
      throw error;
    };
    const proposal = (await current.catch(forget)).prepare(data);
    return { submit: (options) => proposal.submit(options).catch(forget), abandon: () => proposal.abandon() };
  };
}

/** A replica stops at an entry with a level that it does not know, before its state machine can refuse the command. */
function requireKnownLevel(command: MetadataCommand): void {
  for (const each of command.kind === 'batch' ? command.commands : [command]) {
    if (each.kind !== 'setFeatureLevel' || each.name !== metadataFeature || each.level <= latestMetadataLevel) continue;
    throw new CodecError(
      'CODEC_NOT_ENCODABLE',
      `metadata level is ${each.level}; it must be at most ${latestMetadataLevel} in this version`,
    );
  }
}

/**
 * A committed entry that cannot be decoded stops every replica permanently. The encoder does not rule that out: for
 * example, it writes a lone surrogate as invalid UTF-8.
 */
function requireDecodable(data: Uint8Array): void {
  try {
    decodeMetadataCommand(data);
  } catch (error) {
    const cause = toError(error);
    throw new CodecError('CODEC_NOT_ENCODABLE', `no replica could decode the command: ${cause.message}`, { cause });
  }
}

function decodeResult(bytes: Uint8Array): CommandAnswer {
  try {
    return decodeMetadataAnswer(bytes);
  } catch (error) {
    // The command was applied, so its outcome cannot be `rejected`.
    if (error instanceof CodecError)
      throw new CodecError(error.code, error.message, { outcome: 'unknown', cause: error });
    throw error;
  }
}
