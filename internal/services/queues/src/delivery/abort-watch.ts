import { type Clock, defer } from '@streambus/runtime';
import type { QueueLog } from '../log/queue-log.ts';

/** It is below the timeout of a request, and bounds how long a worker waits at a former leader. */
const maxWaitMs = 4000;

/** Tells workers which of their jobs are cancelled. A busy worker has no open fetch, and renews its leases rarely. */
export class AbortWatch {
  readonly #log: QueueLog;
  readonly #clock: Clock;
  readonly #waiting = new Set<() => void>();

  constructor(log: QueueLog, clock: Clock) {
    this.#log = log;
    this.#clock = clock;
  }

  /** The offsets of the cancelled jobs that are leased, once there is an unknown one or the wait ends. @throws PartitionError */
  async next(knownOffsets: readonly number[], hurried?: Promise<void>): Promise<number[]> {
    const unknown = new Set(this.#offsets);
    for (const offset of knownOffsets) unknown.delete(offset);
    if (unknown.size > 0) return this.#offsets;
    const woken = defer<void>();
    const wake = (): void => woken.resolve();
    const timer = this.#clock.setTimer(maxWaitMs, wake);
    this.#waiting.add(wake);
    void hurried?.then(wake);
    await woken.promise;
    timer.cancel();
    this.#waiting.delete(wake);
    // This throws if the leadership has ended, so that the worker looks for the next leader.
    await this.#log.whenApplied(0);
    return this.#offsets;
  }

  wakeAll(): void {
    for (const wake of this.#waiting) wake();
    this.#waiting.clear();
  }

  get #offsets(): number[] {
    const { table } = this.#log.state;
    return Array.from(table.aborted, (row) => table.offsetOf(row));
  }
}
