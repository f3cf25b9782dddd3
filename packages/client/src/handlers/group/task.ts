import type { GroupWork } from '../../consumer/group/group-work.ts';
import type { DecodedRecord } from '../../consumer/read/received-record.ts';
import { Retries } from '../retry-policy.ts';

/** Records of one partition that are retried and committed together: one for `run`, and several for `runBatches`. */
export class Task extends Retries {
  readonly work: GroupWork;
  /** The records that are not processed yet. */
  records: DecodedRecord[];
  /** Tasks with the same key run in order. */
  key: string | undefined;
  /** What it adds to the backlog of its partition. */
  bytes = 0;
  isRetrying = false;
  #isUsed = false;
  /** While the records are bisected: the lengths of the pieces, from the last to the next one. */
  #pieces: number[] | undefined;

  constructor(work: GroupWork, records: DecodedRecord[]) {
    super();
    this.work = work;
    this.records = records;
  }

  get first(): DecodedRecord {
    return this.records[0] as DecodedRecord;
  }

  get mayStart(): boolean {
    return !this.work.isObsolete && !this.work.held.isPaused;
  }

  /** The records for the next attempt. An earlier handler may have changed those that it got. */
  next(): DecodedRecord[] {
    if (this.#isUsed) return this.records.slice(0, this.#pieces?.at(-1)).map((record) => record.copy());
    this.#isUsed = true;
    return this.records;
  }

  /** Halves the records of the last attempt. @returns false if it had only one */
  bisect(): boolean {
    this.#pieces ??= [this.records.length];
    const length = this.#pieces.at(-1) ?? 0;
    if (length > 1) this.#pieces.splice(-1, 1, Math.floor(length / 2), Math.ceil(length / 2));
    return length > 1;
  }

  /** Drops the records of the last attempt. @returns whether others are left */
  advance(): boolean {
    if (this.#pieces === undefined) return false;
    this.records = this.records.slice(this.#pieces.pop());
    this.final = undefined;
    return this.records.length > 0;
  }
}
