import { type Clock, withDeadline } from '@streambus/runtime';
import { ClientError } from '../../support/errors/client-error.ts';
import { createCallbackController } from '../../support/options/callbacks.ts';

/** Limits how long a consumer waits for promises of the application. */
export class CallbackTimeouts {
  readonly #clock: Clock;
  readonly #expiry = createCallbackController();
  #waiting = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Settles like `result`. @throws ClientError `CLIENT_TIMEOUT` after `timeoutMs`; `CLIENT_CLOSED` after {@link expire} */
  limit<T>(name: string, timeoutMs: number, result: PromiseLike<T>): Promise<T> {
    const timeoutError = (): Error =>
      new ClientError('CLIENT_TIMEOUT', `${name} did not finish within ${timeoutMs} ms`, { retriable: true });
    this.#waiting++;
    const deadline = { clock: this.#clock, timeoutMs, timeoutError, signal: this.#expiry.signal };
    return withDeadline(result, deadline).finally(() => this.#waiting--);
  }

  /** Ends current and future waits. @returns whether a wait was in progress */
  expire(): boolean {
    this.#expiry.abort(new ClientError('CLIENT_CLOSED', 'it did not finish before the consumer was closed'));
    return this.#waiting > 0;
  }
}
