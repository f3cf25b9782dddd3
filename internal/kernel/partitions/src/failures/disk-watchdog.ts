import { alignedDelayMs, type Clock, type Disk, type Logger, type PendingCalls, type Timer } from '@streambus/runtime';

export interface DiskWatchdogDependencies {
  readonly disk: Pick<Disk, 'activity'>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called at every check while the disk hangs. */
  readonly onHanging: () => void;
}

/** Checks within the timeout. */
const checksPerTimeout = 10;

/** State of one kind of calls at the last check. */
interface CallState {
  readonly calls: PendingCalls;
  answered: number;
  /** Number of checks in a row with pending calls and no completed one. */
  checksWithoutResponse: number;
}

/**
 * Detects a hung disk, such as a disconnected network disk. A slow disk does not count while any call of the same kind
 * completes. Syncs are a kind of their own, because opens and buffered writes succeed without the device. The timeout
 * is measured in checks rather than elapsed time, so that a suspended process does not trigger it.
 */
export class DiskWatchdog {
  readonly #dependencies: DiskWatchdogDependencies;
  readonly #intervalMs: number;
  readonly #callStates: readonly CallState[];
  #timer: Timer | undefined;
  #sinceMs: number | undefined;

  /** @param timeoutMs - time without a completed call after which the disk hangs (`disk.timeout.ms`) */
  constructor(timeoutMs: number, dependencies: DiskWatchdogDependencies) {
    const { activity } = dependencies.disk;
    this.#dependencies = dependencies;
    this.#intervalMs = Math.ceil(timeoutMs / checksPerTimeout);
    const kinds = [activity?.writes, activity?.syncs, activity?.reads].filter((calls) => calls !== undefined);
    this.#callStates = kinds.map((calls) => ({ calls, answered: -1, checksWithoutResponse: 0 }));
    if (kinds.length > 0) this.#checkLater();
  }

  get isHanging(): boolean {
    return this.#sinceMs !== undefined;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #checkLater(): void {
    const { clock } = this.#dependencies;
    // The checks of a pending call measure the timeout, so they keep their interval.
    const isIdle = this.#callStates.every(({ calls }) => calls.oldest === undefined);
    this.#timer = clock.setTimer(isIdle ? alignedDelayMs(clock, this.#intervalMs) : this.#intervalMs, () => {
      this.#checkLater();
      this.#check();
    });
  }

  #check(): void {
    const { clock, logger, onHanging } = this.#dependencies;
    for (const seen of this.#callStates) {
      const { answered, oldest } = seen.calls;
      const isStill = oldest !== undefined && answered === seen.answered;
      seen.checksWithoutResponse = isStill ? seen.checksWithoutResponse + 1 : 0;
      seen.answered = answered;
    }
    const hanging = this.#callStates.find(({ checksWithoutResponse }) => checksWithoutResponse >= checksPerTimeout);
    const nowMs = clock.monotonicMs();
    if (hanging !== undefined) {
      if (this.#sinceMs === undefined) {
        const forMs = hanging.checksWithoutResponse * this.#intervalMs;
        this.#sinceMs = nowMs - forMs;
        logger.error(
          { waitingFor: hanging.calls.oldest, forMs },
          'the disk hangs: other brokers lead the partitions of this one until it responds; check the device, or the network to it',
        );
      }
      onHanging();
    } else if (this.#sinceMs !== undefined) {
      logger.warn({ afterMs: Math.round(nowMs - this.#sinceMs) }, 'the disk responds again');
      this.#sinceMs = undefined;
    }
  }
}
