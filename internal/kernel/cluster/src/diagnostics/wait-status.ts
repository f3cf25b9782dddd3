import type { Clock, Logger } from '@streambus/runtime';
import type { WaitReason } from './missing-leader.ts';

/** Interval at which the log repeats a cause. */
const repeatAfterMs = 60_000;

/** The reason why a broker is waiting. It is logged, each cause once a minute, and shown by health checks. */
export class WaitStatus {
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** Time of the last log line of each cause. */
  readonly #loggedMs = new Map<string, number>();
  #wait: WaitReason | undefined;

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Empty while the broker is not waiting. */
  get text(): string {
    return this.#wait === undefined
      ? ''
      : `${this.#wait.goal}: ${this.#wait.causes.map(({ text }) => text).join('. ')}`;
  }

  /** @param wait - undefined when the wait is over */
  set(wait: WaitReason | undefined): void {
    this.#wait = wait;
    if (wait === undefined) return;
    const nowMs = this.#clock.monotonicMs();
    for (const [key, loggedMs] of this.#loggedMs) if (nowMs - loggedMs >= repeatAfterMs) this.#loggedMs.delete(key);
    for (const { key, text, fields = {} } of wait.causes) {
      if (key === undefined || this.#loggedMs.has(key)) continue;
      this.#loggedMs.set(key, nowMs);
      this.#logger.warn(fields, `${wait.goal}: ${text}`);
    }
  }
}
