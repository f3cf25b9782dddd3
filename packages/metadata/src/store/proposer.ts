import type { MetadataCommand } from '../commands/commands.ts';
import type { CommandAnswer } from '../commands/results.ts';

/** How a call of a {@link Proposer} is aborted. */
export interface ProposerCallOptions {
  /** Aborted when the result is no longer needed, or when the attempt takes too long. */
  readonly signal: AbortSignal;
}

/** A proposed command. It is applied at most once, however often it is submitted. */
export interface PreparedCommand {
  /**
   * Submits the command, or submits it again with the same identity.
   *
   * @returns the state machine's result when the command was applied here, in this attempt or an earlier one
   * @throws StreamBusError: `outcome` says whether this attempt can still be applied, `retriable` whether another
   * attempt can get a result. Submitting again is always safe
   */
  submit(options: ProposerCallOptions): Promise<CommandAnswer>;
  /**
   * Discards the result, so that nothing is stored for it. The command can still be applied, at most once. This is
   * not called after a result has arrived.
   */
  abandon(): void;
}

/** @deprecated the name is {@link PreparedCommand} */
export type Proposal = PreparedCommand;

/** The leader that this node knows. */
export interface LeaderStatus {
  readonly leaderId: number | undefined;
  /** It differs between two leaderships of the same node. */
  readonly term: number;
}

/**
 * The interface between the store and the replicated log. `createMetadataProposer` of `@streambus/codec` makes one from
 * a session of `@streambus/raft-node`.
 */
export interface Proposer {
  /**
   * Assigns an identity to a command (a session and a sequence number) without sending it. Errors as in
   * {@link PreparedCommand.submit}.
   */
  prepare(command: MetadataCommand, options: ProposerCallOptions): Promise<PreparedCommand>;
  /**
   * Resolves when the local state includes everything that was committed before the call. Errors as in
   * {@link PreparedCommand.submit}.
   */
  readBarrier(options: ProposerCallOptions): Promise<void>;
  leaderStatus(): LeaderStatus;
  /** Calls back after every change of {@link leaderStatus}; returns a function that ends it. */
  onLeaderChange(listener: (status: LeaderStatus) => void): () => void;
}
