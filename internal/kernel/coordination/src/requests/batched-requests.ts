import type { Clock } from '@streambus/runtime';

/** After this time an open request no longer delays the next one, since it must be waiting for replicas or markers. */
const maxWaitMs = 10;
/** Limit on requests in flight to one broker. At the limit, the next request waits for a response. */
const maxOpenRequests = 16;
/** Longer than the other broker's own timeouts for replicas, its log and markers. */
const timeoutMs = 10_000;

/**
 * Batches requests to another broker: each request contains what accumulated while the previous one was in flight. Many
 * transactions therefore share a request, without waiting for a timer.
 */
export class BatchedRequests {
  readonly #clock: Clock;
  readonly #send: (signal: AbortSignal) => Promise<void> | undefined;
  #openRequests = 0;
  #holdsBack = false;

  /** @param send - sends what has been collected, or returns undefined if that is nothing. It never rejects; the signal is aborted after 10 seconds */
  constructor(clock: Clock, send: (signal: AbortSignal) => Promise<void> | undefined) {
    this.#clock = clock;
    this.#send = send;
  }

  /** Call this when there is something to send. */
  next(): void {
    if (this.#holdsBack || this.#openRequests >= maxOpenRequests) return;
    const late = new AbortController();
    const sent = this.#send(late.signal);
    if (sent === undefined) return;
    let isRecent = true;
    const letNextPass = (): void => {
      if (isRecent) this.#holdsBack = false;
      isRecent = false;
      this.next();
    };
    this.#holdsBack = true;
    this.#openRequests++;
    let timer = this.#clock.setTimer(maxWaitMs, () => {
      timer = this.#clock.setTimer(timeoutMs - maxWaitMs, () =>
        late.abort(new Error(`no response within ${timeoutMs} ms`)),
      );
      letNextPass();
    });
    void sent.then(() => {
      timer.cancel();
      this.#openRequests--;
      letNextPass();
    });
  }
}
