/** With fewer records in flight the load is light, and waiting would only add latency. */
const minRecords = 4;
/** With more, requests are large anyway, and waiting doubles the client's CPU time per record. */
const maxRecords = 500;
/** How long a wave lasts at most, and so how long a slow broker delays the records of other brokers. */
const usualWaitMs = 10;
/**
 * If even the first response is late, all brokers are busy, and more requests would slow them further. The wave then
 * lasts this many times as long as that response took, up to a limit.
 */
const busyWaitFactor = 3;
const maxWaitMs = 50;

/**
 * The requests that were sent together last. Under load, further records wait for their responses, so that they share
 * the next requests (docs/internals/decisions/0103).
 */
export class RequestWave {
  readonly #unanswered = new Set<object>();
  #begunMs = 0;
  #firstResponseMs: number | undefined;

  /** The time until which records wait. It is in the past if they need not. */
  get endsMs(): number {
    if (this.#unanswered.size === 0) return Number.NEGATIVE_INFINITY;
    const busyWaitMs = Math.min(busyWaitFactor * (this.#firstResponseMs ?? 0), maxWaitMs);
    return this.#begunMs + Math.max(usualWaitMs, busyWaitMs);
  }

  /** Replaces the previous wave, so that a broker that has stopped responding delays records only once. */
  begin(requests: readonly object[], records: number, nowMs: number): void {
    this.end();
    if (records < minRecords || records > maxRecords) return;
    for (const request of requests) this.#unanswered.add(request);
    this.#begunMs = nowMs;
    this.#firstResponseMs = undefined;
  }

  /** @returns whether this was the last request */
  answered(request: object, nowMs: number): boolean {
    if (!this.#unanswered.delete(request)) return false;
    this.#firstResponseMs ??= nowMs - this.#begunMs;
    return this.#unanswered.size === 0;
  }

  end(): void {
    if (this.#unanswered.size > 0) this.#unanswered.clear();
  }
}
