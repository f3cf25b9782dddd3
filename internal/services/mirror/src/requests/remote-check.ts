import type { Partition } from '@streambus/replication';
import { type Clock, createLimiter, withDeadline } from '@streambus/runtime';

type RemotePartition = Pick<Partition, 'confirmRemote' | 'earliestOffset' | 'logStartOffset'>;

const maxListings = 32;
const waitMs = 3000;
/** A slower confirmation is reused for a multiple of its duration, so that a repeated request gets all of them. */
const slowMs = 1000;
const reuseFactor = 20;
const maxReuseMs = 10 * 60_000;

/** Checks that the remote storage has the copied records that are no longer on the disks. */
export class RemoteCheck {
  readonly #clock: Clock;
  readonly #limited = createLimiter(maxListings);
  readonly #running = new WeakMap<RemotePartition, Promise<boolean>>();
  readonly #confirmedUntilMs = new WeakMap<RemotePartition, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Empty if all records are there. */
  async problemOf(partition: RemotePartition): Promise<string> {
    const { earliestOffset, logStartOffset } = partition;
    if (earliestOffset >= logStartOffset) return '';
    if (this.#clock.monotonicMs() < (this.#confirmedUntilMs.get(partition) ?? Number.NEGATIVE_INFINITY)) return '';
    const running = this.#running.get(partition) ?? this.#confirm(partition);
    this.#running.set(partition, running);
    const isConfirmed = await withDeadline(running, { clock: this.#clock, timeoutMs: waitMs });
    if (isConfirmed === true) return '';
    const why = isConfirmed === false ? 'lacks some of them or is unavailable' : 'has not confirmed them yet';
    return `offsets ${earliestOffset} to ${logStartOffset - 1} are only in the remote storage of this cluster, which ${why}; see "streambus backup status"`;
  }

  async #confirm(partition: RemotePartition): Promise<boolean> {
    const startedMs = this.#clock.monotonicMs();
    try {
      const isConfirmed = await this.#limited(() => partition.confirmRemote());
      const nowMs = this.#clock.monotonicMs();
      if (isConfirmed && nowMs - startedMs > slowMs)
        this.#confirmedUntilMs.set(partition, nowMs + Math.min(reuseFactor * (nowMs - startedMs), maxReuseMs));
      return isConfirmed;
    } finally {
      this.#running.delete(partition);
    }
  }
}
