import { type Clock, type Logger, StreamBusError } from '@streambus/runtime';

/** The reason for a failure, and its start time. */
export interface BackupFailure {
  /** The failing operation, such as "save the newest records". */
  readonly what: string;
  readonly error: Error;
  /** Wall time. */
  readonly sinceMs: number;
}

/** A persistent failure is logged again after this time. */
const remindAfterMs = 10 * 60_000;

/** Logs when something begins to fail, and when it works again. */
export class FailureLog {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #failures = new Map<string, BackupFailure & { readonly loggedMs: number }>();

  constructor({ clock, logger }: { readonly clock: Clock; readonly logger: Logger }) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** The failure that has lasted longest. */
  get current(): BackupFailure | undefined {
    return [...this.#failures.values()].sort((one, other) => one.sinceMs - other.sinceMs)[0];
  }

  failed(what: string, error: Error): void {
    const known = this.#failures.get(what);
    const nowMs = this.#clock.wallTimeMs();
    const sinceMs = known?.sinceMs ?? nowMs;
    const isNew =
      known === undefined || kindOf(known.error) !== kindOf(error) || nowMs - known.loggedMs > remindAfterMs;
    this.#failures.set(what, { what, error, sinceMs, loggedMs: isNew ? nowMs : known.loggedMs });
    if (!isNew) return;
    const since = new Date(sinceMs).toISOString();
    this.#logger.warn({ err: error, since }, `the backup cannot ${what}; clients are served, and the backup retries`);
  }

  succeeded(what: string): void {
    const known = this.#failures.get(what);
    if (known === undefined) return;
    this.#failures.delete(what);
    const since = new Date(known.sinceMs).toISOString();
    this.#logger.info({ since }, `the backup can ${what} again`);
  }
}

/** Messages name a different object each time, so they cannot be compared directly. */
function kindOf(error: Error): string {
  return error instanceof StreamBusError ? error.code : error.message;
}
