import type { Clock } from '@streambus/runtime';

/** Limits log lines to one per kind and interval, so that other nodes cannot fill the log. */
export class LogLimit<Kind> {
  readonly #clock: Clock;
  readonly #quietMs: number;
  /** By kind. Kinds come from a closed set. */
  readonly #seen = new Map<Kind, { lastMs: number; unsaid: number }>();

  /** @param quietMs - the interval for each kind. Default 1,000 */
  constructor(clock: Clock, quietMs = 1000) {
    this.#clock = clock;
    this.#quietMs = quietMs;
  }

  /**
   * @returns additional fields for the line, with the number of suppressed ones; undefined when this line is suppressed
   */
  admit(kind: Kind): { readonly unsaid?: number } | undefined {
    const nowMs = this.#clock.monotonicMs();
    const seen = this.#seen.get(kind);
    if (seen === undefined) {
      this.#seen.set(kind, { lastMs: nowMs, unsaid: 0 });
      return {};
    }
    if (nowMs - seen.lastMs < this.#quietMs) {
      seen.unsaid++;
      return undefined;
    }
    const { unsaid } = seen;
    seen.lastMs = nowMs;
    seen.unsaid = 0;
    return unsaid === 0 ? {} : { unsaid };
  }
}
