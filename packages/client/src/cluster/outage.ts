import type { Clock, Logger } from '@streambus/runtime';
import { ConnectionError } from '../connection/connection-error.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { messageOf } from '../support/options/callbacks.ts';

/** What keeps a consumer from making progress. */
export interface ConsumerProblem {
  /** `cluster`: requests keep failing. `handler`: a record keeps failing, or a handler does not finish. */
  readonly type: 'cluster' | 'handler';
  readonly message: string;
  /** How long it has lasted, in milliseconds. */
  readonly durationMs: number;
  /** The latest error; undefined for a handler that does not finish. */
  readonly error: unknown;
}

/** A failover takes less time than this, and is not worth a warning. */
const warnAfterMs = 10_000;

/** The time in which one kind of request keeps failing. It logs when that has lasted, and when it is over. */
export class Outage {
  error: Error | undefined;
  readonly #ports: { readonly clock: Clock; readonly logger: Logger };
  readonly #what: string;
  readonly #ongoing: Set<Outage> | undefined;
  #sinceMs = 0;
  #isLogged = false;

  /**
   * @param what - completes "cannot", such as `fetch records`
   * @param ongoing - contains this outage while it lasts, for the status of a consumer
   */
  constructor(ports: { readonly clock: Clock; readonly logger: Logger }, what: string, ongoing?: Set<Outage>) {
    this.#ongoing = ongoing;
    this.#ports = ports;
    this.#what = what;
  }

  get problem(): ConsumerProblem | undefined {
    const { error } = this;
    if (error === undefined) return undefined;
    const durationMs = Math.round(this.#ports.clock.monotonicMs() - this.#sinceMs);
    // A transaction that follows another one routinely waits for the markers of that one.
    const isRoutine = error instanceof ClientError && error.kafkaError === 'CONCURRENT_TRANSACTIONS';
    if (isRoutine && durationMs < warnAfterMs) return undefined;
    const [prefix, reason] = [`cannot ${this.#what}: `, messageOf(error)];
    return { type: 'cluster', message: reason.startsWith(prefix) ? reason : prefix + reason, durationMs, error };
  }

  /** @param error - undefined after a success */
  note(error: Error | undefined): void {
    const { clock, logger } = this.#ports;
    if (error === undefined && this.#isLogged) logger.info({}, `can ${this.#what} again`);
    if (error === undefined) {
      this.end();
      return;
    }
    // An outage that begins with a timeout has lasted since the broker fell silent.
    const silentMs = error instanceof ConnectionError ? error.silentMs : 0;
    if (this.error === undefined) this.#sinceMs = clock.monotonicMs() - silentMs;
    this.error = error;
    this.#ongoing?.add(this);
    const problem = this.#isLogged ? undefined : this.problem;
    if (problem === undefined || problem.durationMs < warnAfterMs) return;
    this.#isLogged = true;
    logger.warn(
      { code: 'SB_CLUSTER_UNAVAILABLE', err: error, durationMs: problem.durationMs },
      `${problem.message}; still retrying`,
    );
  }

  /** Ends it without a success, because the request is no longer retried. */
  end(): void {
    this.error = undefined;
    this.#isLogged = false;
    this.#ongoing?.delete(this);
  }
}
