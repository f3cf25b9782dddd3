import type { Logger } from '@streambus/runtime';
import type { Budget } from '@streambus/service';

/** Fractions of a limit. The alerts in deploy/prometheus have the same thresholds. */
export const thresholds = { named: 0.5, nearlyFull: 0.7, full: 0.95 } as const;

/** Logs when a budget becomes nearly full, and when it becomes full. Both repeat only after it was half empty. */
export class BudgetWatch {
  readonly #logger: Logger;
  /** The highest threshold that was logged, by budget. */
  readonly #logged = new Map<string, number>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  check({ name, used, limit, unit, remedy, largestUser }: Budget): void {
    if (used === undefined) return;
    const share = used / limit;
    if (share < thresholds.named) this.#logged.delete(name);
    const reached = [thresholds.full, thresholds.nearlyFull].find((threshold) => share > threshold) ?? 0;
    if (reached <= (this.#logged.get(name) ?? 0)) return;
    this.#logged.set(name, reached);
    const state = reached === thresholds.full ? 'a budget is full' : 'a budget is nearly full';
    this.#logger.warn(
      { code: 'SB_BUDGET_NEARLY_FULL', budget: name, used, limit, unit, largestUser: largestUser()?.name },
      `${state}: ${name} is at ${Math.round(100 * share)} % of its limit; ${remedy}`,
    );
  }
}
