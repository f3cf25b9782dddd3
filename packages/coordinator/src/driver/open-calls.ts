import { assert, onAbort, type PacedCalls } from '@streambus/runtime';
import { cancelled } from '../api/errors.ts';
import type { CallToken } from '../state/effects.ts';

interface OpenCall<Response> {
  resolve(response: Response): void;
  forget(): void;
}

/** The waiting calls of one API. */
export class OpenCalls<Response> {
  readonly #calls = new Map<CallToken, OpenCall<Response>>();
  readonly #deliveries: PacedCalls;

  /** @param deliveries - settles the promises of calls that have a response */
  constructor(deliveries: PacedCalls) {
    this.#deliveries = deliveries;
  }

  /**
   * Waits for the response with this token.
   *
   * @param cancel - called when the signal is aborted; the promise then rejects with `COORDINATOR_CALL_CANCELLED`
   */
  begin(token: CallToken, signal: AbortSignal | undefined, cancel: () => void): Promise<Response> {
    const { promise, resolve, reject } = Promise.withResolvers<Response>();
    const forget = onAbort(signal, () => {
      this.#calls.delete(token);
      cancel();
      reject(cancelled(signal));
    });
    this.#calls.set(token, { resolve, forget });
    return promise;
  }

  respond(token: CallToken, response: Response): void {
    const call = this.#calls.get(token);
    assert(call !== undefined, () => `response to call ${token}, which is not waiting`);
    this.#calls.delete(token);
    call.forget();
    this.#deliveries.add(() => call.resolve(response));
  }
}
