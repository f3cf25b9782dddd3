import type { CommandAnswer } from '../commands/results.ts';
import type { MetadataStateMachine } from '../state-machine/state-machine.ts';
import type { LeaderStatus, PreparedCommand, Proposer } from '../store/proposer.ts';

/** A proposer without a network, which applies each command to a single state machine at once. */
export function createLocalProposer(stateMachine: MetadataStateMachine): Proposer {
  const leader: LeaderStatus = { leaderId: 0, term: 1 };
  return {
    async prepare(command): Promise<PreparedCommand> {
      let result: CommandAnswer | undefined;
      return {
        async submit() {
          result ??= stateMachine.apply(command);
          return result;
        },
        abandon() {},
      };
    },
    async readBarrier() {},
    leaderStatus: () => leader,
    onLeaderChange: () => () => {},
  };
}
