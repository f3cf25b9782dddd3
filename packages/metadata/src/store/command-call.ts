import type { MetadataCommand } from '../commands/commands.ts';
import type { CommandAnswer } from '../commands/results.ts';
import type { PreparedCommand, Proposer } from './proposer.ts';
import type { Attempt, Work } from './retrying-call.ts';

/** A command across all its attempts. The first identity that an attempt obtains is reused by later attempts. */
export class CommandCall implements Work<CommandAnswer> {
  readonly #command: MetadataCommand;
  readonly #proposer: Proposer;
  #proposal: PreparedCommand | undefined;

  constructor(proposer: Proposer, command: MetadataCommand) {
    this.#proposer = proposer;
    this.#command = command;
  }

  async attempt(attempt: Attempt): Promise<CommandAnswer> {
    let proposal = this.#proposal;
    if (proposal === undefined) {
      proposal = await this.#proposer.prepare(this.#command, attempt);
      // An aborted attempt must not replace the identity that a later attempt has obtained.
      if (attempt.signal.aborted) proposal.abandon();
      attempt.signal.throwIfAborted();
      this.#proposal = proposal;
    }
    attempt.onSubmit();
    return await proposal.submit(attempt);
  }

  abandon(): void {
    this.#proposal?.abandon();
  }
}
