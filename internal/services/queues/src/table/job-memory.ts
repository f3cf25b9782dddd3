import type { JobTable } from './job-table.ts';

/** A job's entries in a heap and in the index of ids. */
const entryBytes = 16;
/** Bytes reserved for a new job, without and with the longest id. Once measured, it takes about 75, plus its id. */
const newJobBytes = { plain: 80, withId: 80 + 255 } as const;

/**
 * Limits the memory of the job tables of a broker. They are measured once a second. Jobs that were admitted since the
 * measurement before that count too, because they may not have reached their table yet.
 */
export class JobMemory {
  readonly maxBytes: number;
  #measuredBytes = 0;
  #admittedBytes = 0;
  #earlierAdmittedBytes = 0;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  measure(tables: Iterable<JobTable>): void {
    this.#measuredBytes = 0;
    for (const { rows, size } of tables) this.#measuredBytes += rows.memoryBytes + size * entryBytes;
    this.#earlierAdmittedBytes = this.#admittedBytes;
    this.#admittedBytes = 0;
  }

  /** How many more jobs fit beside the measured ones. */
  room(hasIds: boolean): number {
    return Math.max(0, Math.floor((this.maxBytes - this.#measuredBytes) / bytesOfJob(hasIds)));
  }

  /** @returns false if recently admitted jobs may need the room; the next measurements show whether they do */
  admit(jobs: number, hasIds: boolean): boolean {
    const bytes = jobs * bytesOfJob(hasIds);
    const usedBytes = this.#measuredBytes + this.#earlierAdmittedBytes + this.#admittedBytes;
    if (jobs > 0 && usedBytes + bytes > this.maxBytes) return false;
    this.#admittedBytes += bytes;
    return true;
  }
}

function bytesOfJob(hasIds: boolean): number {
  return hasIds ? newJobBytes.withId : newJobBytes.plain;
}
