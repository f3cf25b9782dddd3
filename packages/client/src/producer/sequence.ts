import { ClientError } from '../support/errors/client-error.ts';

/** The place of a record in a {@link RecordSequence}. */
export interface SequencePlace {
  /** Call it as soon as the record has failed, before the producer sends anything else. */
  fail(): void;
  followsFailure(): boolean;
}

/**
 * Records of one partition, of which none is sent after an earlier one has failed. They share batches like any others,
 * and their caller can repeat them from the first failure without changing their order.
 */
export class RecordSequence {
  #length = 0;
  #firstFailure = Number.POSITIVE_INFINITY;

  nextPlace(): SequencePlace {
    const index = this.#length++;
    return {
      fail: () => {
        this.#firstFailure = Math.min(this.#firstFailure, index);
      },
      followsFailure: () => index > this.#firstFailure,
    };
  }
}

export function brokenSequence(retriable: boolean): ClientError {
  const message = 'the record was not sent, because an earlier record has failed';
  return new ClientError('CLIENT_ABORTED', message, { retriable });
}
