import type { SentRecord } from '../records/outgoing-record.ts';
import type { ClientError } from '../support/errors/client-error.ts';
import type { SequencePlace } from './sequence.ts';

/** Receives the result of a record. The records of one `sendAll` share a receipt. */
export interface Receipt {
  /** The producer sets it to the timestamp of the record. */
  timestamp: number;
  /** For a job, the producer sets it to the number of partitions among which the key has chosen. */
  partitionCount?: number | undefined;
  readonly place?: SequencePlace;
  /** @param batch - the result of the record's batch; its timestamp is -1 unless the broker has set one */
  written(batch: SentRecord, offset: number): void;
  failed(error: ClientError): void;
}

/**
 * Settles the promise of one `send`. It is a class because, under load, V8 would allocate an object literal in its old
 * generation.
 */
export class PromiseReceipt implements Receipt {
  timestamp = -1;
  readonly #resolve: (record: SentRecord) => void;
  readonly failed: (error: ClientError) => void;

  constructor(resolve: (record: SentRecord) => void, reject: (error: ClientError) => void) {
    this.#resolve = resolve;
    this.failed = reject;
  }

  written(batch: SentRecord, offset: number): void {
    // Copies of an object stay in V8's young generation, unlike object literals.
    const sent = { ...batch };
    sent.offset = offset;
    if (batch.timestamp < 0) sent.timestamp = this.timestamp;
    this.#resolve(sent);
  }
}

export class SequenceReceipt extends PromiseReceipt {
  readonly place: SequencePlace;

  constructor(place: SequencePlace, resolve: (record: SentRecord) => void, reject: (error: ClientError) => void) {
    super(resolve, (error) => {
      place.fail();
      reject(error);
    });
    this.place = place;
  }
}
