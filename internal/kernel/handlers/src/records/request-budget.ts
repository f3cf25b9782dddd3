import type { InspectedBatch, RefusedBatch } from '@streambus/replication';
import type { Replacement } from './produce-hooks.ts';

/** The refused records that one response names. */
export const maxRecordErrors = 10_000;

/** The records of one request that the response may have to name as duplicates, at four bytes each. */
const maxPossibleDuplicates = 1_000_000;

/** A service holds the decompressed records of each batch that it works on. */
const maxConcurrentBatches = 4;

/**
 * Bounds the memory of one Produce request and the per-record lists of its response. The size of the request does not:
 * a compressed batch of 1 MB can hold a million records.
 */
export class RequestBudget {
  #recordErrors = maxRecordErrors;
  #possibleDuplicates = maxPossibleDuplicates;
  readonly #tasks: Promise<unknown>[] = [];

  /** Runs the work of services on a batch, a few batches at a time. */
  schedule<Result>(work: () => Promise<Result>): Promise<Result> {
    const task = this.#tasks.at(-maxConcurrentBatches)?.then(work) ?? work();
    this.#tasks.push(task);
    return task;
  }

  /**
   * Shortens the list of a refused batch. Nothing of that batch is stored, and a producer that sends the unnamed
   * records again learns of the next ones. One always stays, because an empty list blames every record.
   */
  limitErrors(batch: InspectedBatch): InspectedBatch {
    if (batch.kind !== 'refused' || batch.recordErrors === undefined) return batch;
    const recordErrors = batch.recordErrors.slice(0, Math.max(1, this.#recordErrors));
    this.#recordErrors -= recordErrors.length;
    return { ...batch, recordErrors };
  }

  /** A shortened list of duplicates would report dropped jobs as added, so a batch without room for its list is refused. */
  reserveDuplicates({ batch: { recordCount }, duplicatesAt }: Replacement): RefusedBatch | undefined {
    if (duplicatesAt === undefined) return undefined;
    if (recordCount <= this.#possibleDuplicates) {
      this.#possibleDuplicates -= recordCount;
      return undefined;
    }
    // Producers split a batch after the first error, and retry it after the second.
    const code = recordCount > maxPossibleDuplicates ? 'MESSAGE_TOO_LARGE' : 'NOT_ENOUGH_REPLICAS';
    const message = `the batches with job ids in one request may have ${maxPossibleDuplicates} jobs in total`;
    return { kind: 'refused', code, message };
  }
}
