import {
  type AnswerToOne,
  answersToEach,
  leaderEpoch,
  partitionEpoch,
  type SingleCommand,
  type SubmitEachDependencies,
} from '@streambus/metadata';
import type { IsrAnswer, IsrProposal, Partition } from '@streambus/replication';
import { type Logger, reportIfProgrammingError, StreamBusError, toError } from '@streambus/runtime';

export interface IsrChangesDependencies extends SubmitEachDependencies {
  readonly logger: Logger;
}

/** A change that a partition waits for. */
interface Waiting {
  readonly partition: Pick<Partition, 'isrAnswered'>;
  readonly proposal: IsrProposal;
}

/**
 * Proposes changes of in-sync replicas for the leaders on this broker, and passes them the results. Changes that arrive while a proposal is running
 * share the next one, because a broker that rejoins enters the ISR of thousands of partitions.
 */
export class IsrChanges {
  readonly #dependencies: IsrChangesDependencies;
  #waiting: Waiting[] = [];
  #isProposing = false;

  constructor(dependencies: IsrChangesDependencies) {
    this.#dependencies = dependencies;
  }

  /** Returns at once. The partition gets the result through `isrAnswered`. */
  propose(partition: Pick<Partition, 'isrAnswered'>, proposal: IsrProposal): void {
    this.#waiting.push({ partition, proposal });
    if (this.#isProposing) return;
    this.#isProposing = true;
    this.#dependencies.clock.nextTurn(() => void this.#proposeAll());
  }

  async #proposeAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const requested = this.#waiting;
      this.#waiting = [];
      const responses = await this.#propose(requested.map(({ proposal }) => proposal));
      for (const [index, { partition, proposal }] of requested.entries()) {
        partition.isrAnswered(proposal, responses[index] ?? { kind: 'unknown' });
      }
    }
    this.#isProposing = false;
  }

  async #propose(proposals: readonly IsrProposal[]): Promise<readonly IsrAnswer[]> {
    const { logger } = this.#dependencies;
    try {
      const responses = await answersToEach(this.#dependencies, proposals.map(commandOf));
      return responses.map((response, index) => this.#toIsrResponse(response, proposals[index]));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      const error = toError(thrown);
      logger.warn({ err: error, partitions: proposals.length }, 'cannot change the in-sync replicas');
      const kind = error instanceof StreamBusError && error.outcome === 'rejected' ? 'rejected' : 'unknown';
      return proposals.map(() => ({ kind }));
    }
  }

  #toIsrResponse(response: AnswerToOne, proposal: IsrProposal | undefined): IsrAnswer {
    if (response.status === 'applied' && response.result.kind === 'changePartition') {
      const { partitionEpoch: epoch, isr } = response.result;
      return { kind: 'accepted', partitionEpoch: epoch, isr };
    }
    const refusal = response.status === 'refused' ? response.refusal.code : undefined;
    const { topic, partition, entering, leaving } = proposal ?? {};
    const fields = { topic, partition, entering, leaving, refusal };
    this.#dependencies.logger.debug(fields, 'the controller rejected a change of the in-sync replicas');
    return { kind: 'rejected' };
  }
}

function commandOf({ topic, partition, isr, ...epochs }: IsrProposal): SingleCommand {
  return {
    kind: 'changePartition',
    name: topic,
    partition,
    partitionEpoch: partitionEpoch(epochs.partitionEpoch),
    leaderEpoch: leaderEpoch(epochs.leaderEpoch),
    isr,
  };
}
