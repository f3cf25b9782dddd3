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
  /** Its place among the waiting tasks of its worker. */
  waitingSlot: number | undefined;
  /** The work that its unprocessed records belong to, in their order, each with the number of those records. */
  #parts: { readonly work: GroupWork; count: number }[] | undefined;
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

  /** Appends the records of a later task of its partition. */
  append({ work, records }: Task): void {
    this.#parts ??= [{ work: this.work, count: this.records.length }];
    this.#parts.push({ work, count: records.length });
    for (const record of records) this.records.push(record);
  }

  /** Marks its remaining records as processed. */
  finish(): void {
    this.work.finish();
    if (this.#parts !== undefined) for (const { work } of this.#parts) work.finish();
  }

  /** Leaves its remaining records for the next owner of the partition. */
  abandon(): void {
    this.work.abandon();
    if (this.#parts !== undefined) for (const { work } of this.#parts) work.abandon();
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

  /** Marks the records of the last attempt as processed, if others are left. @returns whether others are left */
  advance(): boolean {
    return this.#pieces !== undefined && this.#finishFirst(this.#pieces.pop() ?? 0);
  }

  /** Like {@link advance}, for the records before an offset. */
  skipTo(offset: number): boolean {
    const count = this.records.findLastIndex((record) => record.offset < offset) + 1;
    if (count === 0) return true;
    this.#pieces = undefined;
    return this.#finishFirst(count);
  }

  #finishFirst(count: number): boolean {
    this.#parts ??= [{ work: this.work, count: this.records.length }];
    this.records = this.records.slice(count);
    this.final = undefined;
    if (this.records.length === 0) return false;
    let left = count;
    for (let part = this.#parts[0]; part !== undefined && left > 0; part = this.#parts[0]) {
      const done = Math.min(left, part.count);
      left -= done;
      part.count -= done;
      if (part.count > 0) part.work.finishBefore(this.first.offset);
      else this.#parts.shift()?.work.finish();
    }
    return true;
  }
}
