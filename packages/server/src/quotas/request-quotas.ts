import { type Api, apis, type ResponseInputOf } from '@streambus/kafka';
import { type Clock, withTurnTime } from '@streambus/runtime';
import type { ClientLimits } from '@streambus/security';

/** The quotas of the client that has sent a request. Produce bytes and CPU time are counted automatically. */
export interface RequestQuotas {
  /** Returns the bytes of records that the client may fetch now, at least 1. */
  fetchableBytes(): number;
  /**
   * Counts the records of a Fetch response.
   * @returns whether the response must be sent without them, because they exceed the quota
   */
  fetch(bytes: number): boolean;
  /**
   * Counts partitions that the client creates or deletes.
   *
   * @param isRefusable - whether the version of the API has the error THROTTLING_QUOTA_EXCEEDED; without it the client
   * waits afterwards
   * @returns whether they must be refused with that error
   */
  mutate(partitions: number, isRefusable: boolean): boolean;
}

/** Tracks one request's use of its client's quotas, and the resulting throttle time. */
export class RequestUsage implements RequestQuotas {
  readonly #limits: ClientLimits;
  readonly #clock: Clock;
  readonly #requestBytes: number;
  #waitMs = 0;
  #busyMs = 0;
  #busySinceMs: number;

  constructor(limits: ClientLimits, clock: Clock, requestBytes: number) {
    this.#limits = limits;
    this.#clock = clock;
    this.#requestBytes = requestBytes;
    this.#busySinceMs = clock.monotonicMs();
  }

  /** The time for which the connection must not be read once the response is sent. */
  get waitMs(): number {
    return this.#waitMs;
  }

  fetchableBytes(): number {
    return this.#limits.fetchableBytes(this.#clock.monotonicMs());
  }

  fetch(bytes: number): boolean {
    const { waitMs, mustBeEmpty } = this.#limits.fetch(bytes, this.#clock.monotonicMs());
    this.#wait(waitMs);
    return mustBeEmpty;
  }

  mutate(partitions: number, isRefusable: boolean): boolean {
    const nowMs = this.#clock.monotonicMs();
    const owedMs = this.#limits.mutationWaitMs(nowMs);
    if (isRefusable && owedMs > 0) {
      this.#wait(owedMs);
      return true;
    }
    this.#limits.mutate(partitions, nowMs);
    if (!isRefusable) this.#wait(this.#limits.mutationWaitMs(nowMs));
    return false;
  }

  /** Calls the handler and measures its running time, including work that it defers to later event-loop turns. */
  measure<Result>(handle: () => Result): Result {
    if (!this.#limits.countsRequestTime) return handle();
    return withTurnTime((busyMs) => {
      if (this.#busySinceMs === Number.POSITIVE_INFINITY) this.#busyMs += busyMs;
    }, handle);
  }

  /** Stops the request's clock while it waits. Until {@link charge}, only the time of its turns counts. */
  suspend(): void {
    this.#busyMs += Math.max(0, this.#clock.monotonicMs() - this.#busySinceMs);
    this.#busySinceMs = Number.POSITIVE_INFINITY;
  }

  /** Charges the request to the quotas, and returns its response with the throttle time set. */
  charge(api: Api, response: ResponseInputOf<Api> | undefined): ResponseInputOf<Api> | undefined {
    const nowMs = this.#clock.monotonicMs();
    if (api === apis.produce) this.#wait(this.#limits.produce(this.#requestBytes, nowMs));
    if (this.#limits.countsRequestTime) this.#countTime(nowMs, true);
    if (this.#waitMs === 0 || response === undefined || !('throttleTimeMs' in api.response)) return response;
    return { ...response, throttleTimeMs: this.#waitMs };
  }

  /** The response was passed to the socket: the time since {@link charge} counts for the next request. */
  sent(): void {
    if (this.#limits.countsRequestTime) this.#countTime(this.#clock.monotonicMs(), false);
  }

  #countTime(nowMs: number, isTold: boolean): void {
    const busyMs = this.#busyMs + Math.max(0, nowMs - this.#busySinceMs);
    this.#busyMs = 0;
    this.#busySinceMs = nowMs;
    const waitMs = this.#limits.process(busyMs, nowMs);
    if (isTold) this.#wait(waitMs);
  }

  #wait(waitMs: number): void {
    this.#waitMs = Math.max(this.#waitMs, waitMs);
  }
}
