import { type Clock, reportIfProgrammingError } from '@streambus/runtime';
import type { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';

const intervalMs = 5000;

export interface FileWatchDependencies {
  readonly storage: ReplicaStorage;
  readonly clock: Clock;
  readonly report: ReportProblem;
  readonly onLogLost: (error: RaftNodeError) => void;
}

/**
 * Checks the files of a running node. Writes to a deleted file succeed while it is open, and the other files are not
 * read again before the next start, so nothing else would notice their loss.
 */
export class FileWatch {
  readonly #parts: FileWatchDependencies;
  #dueMs: number;
  #checking: Promise<void> | undefined;

  constructor(parts: FileWatchDependencies) {
    this.#parts = parts;
    this.#dueMs = parts.clock.monotonicMs() + intervalMs;
  }

  /** @param gapMs - how long the next tick may take, if ticks are irregular */
  onTick(gapMs = 0): void {
    if (this.#checking !== undefined || this.#parts.clock.monotonicMs() + gapMs < this.#dueMs) return;
    this.#checking = this.#check().finally(() => {
      this.#checking = undefined;
      this.#dueMs = this.#parts.clock.monotonicMs() + intervalMs;
    });
  }

  /** Checks once more, after the check in progress. */
  async finish(): Promise<void> {
    await this.#checking;
    await this.#check();
  }

  /** Resolves when no check is in progress. */
  async idle(): Promise<void> {
    await this.#checking;
  }

  async #check(): Promise<void> {
    const { storage, report, onLogLost } = this.#parts;
    try {
      const lost = await storage.checkFiles((file) =>
        report('warn', `${file} was missing or damaged, and is written again`, {
          code: 'SB_RAFT_FILE_REWRITTEN',
          file,
        }),
      );
      if (lost !== undefined) onLogLost(lost);
    } catch (thrown) {
      // A disk that is full or fails proves no loss. The next check tries again, and appends report the disk.
      reportIfProgrammingError(thrown);
    }
  }
}
