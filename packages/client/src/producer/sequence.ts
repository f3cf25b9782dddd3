import { ClientError } from '../support/errors/client-error.ts';

/** The place of a record in a {@link RecordSequence}. */
export interface SequencePlace {
  /** Call it as soon as the record has failed, before the producer sends anything else. */
  fail(): void;
  /** Whether an earlier record has failed, or the sequence may no longer be sent. */
  isBroken(): boolean;
}

/**
 * Records of one partition, of which none is sent after an earlier one has failed. They share batches like any others,
 * and their caller can repeat them from the first failure without changing their order.
 */
export class RecordSequence {
  readonly #maySend: () => boolean;
  #length = 0;
  #firstFailure = Number.POSITIVE_INFINITY;

  /** @param maySend - asked right before each request, so that a process that was frozen can check its lease */
  constructor(maySend: () => boolean) {
    this.#maySend = maySend;
  }

  nextPlace(): SequencePlace {
    const index = this.#length++;
    return {
      fail: () => {
        this.#firstFailure = Math.min(this.#firstFailure, index);
      },
      isBroken: () => index > this.#firstFailure || !this.#maySend(),
    };
  }
}

export function brokenSequence(retriable: boolean): ClientError {
  const message = 'the record was not sent, because an earlier record has failed, or its relay has lost the lock';
  return new ClientError('CLIENT_ABORTED', message, { retriable });
}
