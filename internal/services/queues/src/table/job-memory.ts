import { maxNewKeyBytes } from './job-key.ts';
import { rowStates } from './job-rows.ts';
import type { JobTable } from './job-table.ts';

/** A job's entries in a heap and in the index of ids. */
const entryBytes = 16;
/** Bytes reserved for a new job, without and with the longest id. Once measured, it takes about 75, plus its id. */
const newJobBytes = { plain: 80, withId: 80 + 255 } as const;
/** From this fraction of the budget on, queues free what they can. */
const pressureFrom = 0.75;

/** What the queues of a broker have to do, so that no job is refused for memory that they can free. */
export interface MemoryPressure {
  readonly isHigh: boolean;
  /** The fraction of the completed jobs that may stay. */
  readonly keptShare: number;
}

/**
 * Limits the memory of the job tables of a broker. They are measured once a second. Jobs that were admitted since the
 * measurement before that count too, because they may not have reached their table yet. Completed jobs do not count,
 * because they are deleted early to make room.
 */
export class JobMemory {
  readonly maxBytes: number;
  #measuredBytes = 0;
  #admittedBytes = 0;
  #earlierAdmittedBytes = 0;
  #pressure: MemoryPressure = { isHigh: false, keptShare: 1 };

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  get pressure(): MemoryPressure {
    return this.#pressure;
  }

  measure(tables: Iterable<JobTable>): void {
    this.#measuredBytes = 0;
    let completedBytes = 0;
    for (const table of tables) {
      const completed = table.count(rowStates.completed);
      const rowBytes = table.rows.memoryBytes + (table.size + completed) * entryBytes;
      const share = completed === 0 ? 0 : completed / (table.size + completed);
      completedBytes += share * rowBytes;
      this.#measuredBytes += (1 - share) * rowBytes + table.order.memoryBytes;
    }
    const spareBytes = pressureFrom * this.maxBytes - this.#measuredBytes;
    const isHigh = completedBytes > spareBytes;
    this.#pressure = { isHigh, keptShare: isHigh ? Math.max(0, spareBytes) / Math.max(1, completedBytes) : 1 };
    this.#earlierAdmittedBytes = this.#admittedBytes;
    this.#admittedBytes = 0;
  }

  /** How many more jobs fit beside the measured ones. */
  room(hasIds: boolean, hasKeys = false): number {
    return Math.max(0, Math.floor((this.maxBytes - this.#measuredBytes) / bytesOfJob(hasIds, hasKeys)));
  }

  /** @returns false if recently admitted jobs may need the room; the next measurements show whether they do */
  admit(jobs: number, hasIds: boolean, hasKeys = false): boolean {
    const bytes = jobs * bytesOfJob(hasIds, hasKeys);
    const usedBytes = this.#measuredBytes + this.#earlierAdmittedBytes + this.#admittedBytes;
    if (jobs > 0 && usedBytes + bytes > this.maxBytes) return false;
    this.#admittedBytes += bytes;
    return true;
  }
}

function bytesOfJob(hasIds: boolean, hasKeys: boolean): number {
  return (hasIds ? newJobBytes.withId : newJobBytes.plain) + (hasKeys ? maxNewKeyBytes : 0);
}
