/** The position at which a group resumes in a partition. */
export interface ProgressPosition {
  readonly offset: number;
  /** The leader epoch of the record before `offset`; -1 if unknown. */
  readonly leaderEpoch: number;
  /** Undefined if the cluster does not report topic ids. */
  readonly topicId?: string | undefined;
}

/** A record in progress, represented by the position to commit once it and all earlier records are finished. */
export class WorkStep implements ProgressPosition {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly topicId: string | undefined;
  isDone = false;
  /** The record that was started after this one. */
  next: WorkStep | undefined = undefined;

  constructor(offset: number, leaderEpoch: number, topicId: string | undefined) {
    this.offset = offset;
    this.leaderEpoch = leaderEpoch;
    this.topicId = topicId;
  }
}

/**
 * Tracks the progress of a partition. Records may finish in any order; the position stays before the first unfinished
 * one.
 */
export class PartitionProgress {
  /** The first unfinished record. */
  #first: WorkStep | undefined;
  #last: WorkStep | undefined;
  #size = 0;
  #position: ProgressPosition | undefined;

  /** The offset to commit; undefined before the first record is finished. */
  get position(): ProgressPosition | undefined {
    return this.#position;
  }

  /** The position once everything that was started is finished. */
  get last(): ProgressPosition | undefined {
    return this.#last;
  }

  /** The number of records that are in progress or wait for an earlier one. */
  get size(): number {
    return this.#size;
  }

  begin(offset: number, leaderEpoch: number, topicId?: string): WorkStep {
    const step = new WorkStep(offset, leaderEpoch, topicId);
    if (this.#first === undefined) this.#first = step;
    else if (this.#last !== undefined) this.#last.next = step;
    this.#last = step;
    this.#size++;
    return step;
  }

  finish(step: WorkStep): void {
    step.isDone = true;
    for (let first = this.#first; first?.isDone; first = this.#first) {
      this.#position = first;
      this.#first = first.next;
      this.#size--;
    }
  }

  /** Advances to a position before which there are no more records. */
  pass({ offset, leaderEpoch, topicId }: ProgressPosition): void {
    this.finish(this.begin(offset, leaderEpoch, topicId));
  }
}
