import { checkFields, is } from '@streambus/runtime';
import type { QuotaName } from './client-quota.ts';
import { type ConfiguredQuotas, type QuotaLimit, type QuotaMeter, QuotaTable } from './quota-table.ts';
import { RateLimiter } from './rate-limiter.ts';

export interface ClientQuotasOptions {
  /**
   * The burst window: after being idle, a client may use this much of its quota (bytes, CPU time or connections) at
   * once. Default 10 s.
   */
  readonly burstMs?: number;
  /** The same for `controller_mutation_rate`. Default 11 s. */
  readonly mutationBurstMs?: number;
  /** The longest throttle time for CPU time and connection quotas. Default 1 s. */
  readonly longestShortWaitMs?: number;
  /**
   * The maximum number of tracked clients per quota type. Above it, those with the lowest usage are evicted. Default
   * 10,000.
   */
  readonly maxClients?: number;
}

/** The quotas of one client. All times are in milliseconds of a monotonic clock. */
export interface ClientLimits {
  /** Whether the CPU time of requests has to be counted. */
  readonly countsRequestTime: boolean;
  /** Counts the bytes of a Produce request. @returns the time that the client has to wait */
  produce(bytes: number, nowMs: number): number;
  /** Returns the bytes that the client may fetch now, at least 1. */
  fetchableBytes(nowMs: number): number;
  /**
   * Counts the bytes of a Fetch response. If they exceed the quota, nothing is counted and the response must be sent
   * without records. A batch larger than the burst limit is still sent, and the client is throttled afterwards, because
   * it could never make progress otherwise.
   */
  fetch(bytes: number, nowMs: number): { readonly waitMs: number; readonly mustBeEmpty: boolean };
  /** Records the CPU time of a request. @returns the client's throttle time */
  process(busyMs: number, nowMs: number): number;
  /** Returns the time that the client has to wait before it may create or delete partitions. */
  mutationWaitMs(nowMs: number): number;
  /** Counts created and deleted partitions. They may exceed the quota. */
  mutate(partitions: number, nowMs: number): void;
}

/**
 * The longest throttle time for a consumer's fetches. Some clients send group heartbeats only between fetches, and
 * would lose their session during a longer wait.
 */
const longestFetchWaitMs = 3_000;

type Limiters = Readonly<Record<QuotaName, RateLimiter>>;

/** The quotas and the usage of all clients of a broker. */
export class ClientQuotas {
  readonly #limiters: Limiters;
  readonly #longestShortWaitMs: number;
  readonly #table = new QuotaTable();
  #version = 0;

  constructor(options: ClientQuotasOptions = {}) {
    const limit = is.optional(is.number());
    checkFields('ClientQuotas', options, {
      burstMs: limit,
      mutationBurstMs: limit,
      longestShortWaitMs: limit,
      maxClients: limit,
    });
    const { burstMs = 10_000, mutationBurstMs = 11_000, longestShortWaitMs = 1000, maxClients = 10_000 } = options;
    this.#limiters = {
      producer_byte_rate: new RateLimiter(burstMs, maxClients),
      consumer_byte_rate: new RateLimiter(burstMs, maxClients),
      request_percentage: new RateLimiter(burstMs, maxClients),
      controller_mutation_rate: new RateLimiter(mutationBurstMs, maxClients),
      connection_creation_rate: new RateLimiter(burstMs, maxClients),
    };
    this.#longestShortWaitMs = longestShortWaitMs;
  }

  /** Changes whenever the quotas are reconfigured, which invalidates the results of {@link ofClient}. */
  get version(): number {
    return this.#version;
  }

  /** The usage of each configured quota since the broker started. */
  get meters(): readonly QuotaMeter[] {
    return this.#table.meters();
  }

  /** The number of clients whose usage is remembered, for all kinds of quotas together. */
  get clientCount(): number {
    return Object.values(this.#limiters).reduce((sum, { size }) => sum + size, 0);
  }

  /** Replaces all quotas. Usage so far still counts. */
  configure(quotas: ConfiguredQuotas): void {
    this.#table.configure(quotas);
    this.#version++;
  }

  /** Returns the quotas of a client; undefined if it has none. */
  ofClient(user: string, clientId: string): ClientLimits | undefined {
    if (this.#table.isEmpty) return undefined;
    const find = this.#table.ofClient(user, clientId);
    const limits = {
      produce: find('producer_byte_rate'),
      fetch: find('consumer_byte_rate'),
      process: find('request_percentage'),
      mutate: find('controller_mutation_rate'),
    };
    const hasAny = Object.values(limits).some((limit) => limit !== undefined);
    return hasAny ? new Client(limits, this.#limiters, this.#longestShortWaitMs) : undefined;
  }

  /** Counts a new connection. @returns the time to wait before the connection is refused; 0: it is accepted */
  connect(host: string, nowMs: number): number {
    if (this.#table.isEmpty) return 0;
    const limit = this.#table.ofAddress(host, 'connection_creation_rate');
    if (limit === undefined) return 0;
    const limiter = this.#limiters.connection_creation_rate;
    const waitMs = limiter.take(limit, 1, nowMs);
    if (waitMs === 0) return 0;
    limiter.take(limit, -1, nowMs);
    return throttled(limit, Math.min(waitMs, this.#longestShortWaitMs));
  }
}

interface Limits {
  readonly produce: QuotaLimit | undefined;
  readonly fetch: QuotaLimit | undefined;
  readonly process: QuotaLimit | undefined;
  readonly mutate: QuotaLimit | undefined;
}

const unlimitedFetch = { waitMs: 0, mustBeEmpty: false };

class Client implements ClientLimits {
  readonly #limits: Limits;
  readonly #limiters: Limiters;
  readonly #longestProcessWaitMs: number;

  constructor(limits: Limits, limiters: Limiters, longestProcessWaitMs: number) {
    this.#limits = limits;
    this.#limiters = limiters;
    this.#longestProcessWaitMs = longestProcessWaitMs;
  }

  get countsRequestTime(): boolean {
    return this.#limits.process !== undefined;
  }

  produce(bytes: number, nowMs: number): number {
    const { produce } = this.#limits;
    if (produce === undefined) return 0;
    return throttled(produce, this.#limiters.producer_byte_rate.take(produce, bytes, nowMs));
  }

  fetchableBytes(nowMs: number): number {
    const { fetch } = this.#limits;
    if (fetch === undefined) return Number.POSITIVE_INFINITY;
    return Math.max(1, Math.floor(this.#limiters.consumer_byte_rate.available(fetch, nowMs)));
  }

  fetch(bytes: number, nowMs: number): { readonly waitMs: number; readonly mustBeEmpty: boolean } {
    const { fetch } = this.#limits;
    if (fetch === undefined || bytes === 0) return unlimitedFetch;
    const limiter = this.#limiters.consumer_byte_rate;
    const mayExceed = bytes > limiter.burst(fetch) && limiter.waitMs(fetch, nowMs) === 0;
    const waitMs = throttled(fetch, Math.min(longestFetchWaitMs, limiter.take(fetch, bytes, nowMs)));
    const mustBeEmpty = waitMs > 0 && !mayExceed;
    if (mustBeEmpty) limiter.take(fetch, -bytes, nowMs);
    return { waitMs, mustBeEmpty };
  }

  process(busyMs: number, nowMs: number): number {
    const { process } = this.#limits;
    if (process === undefined) return 0;
    // One percent of a second is 10 ms.
    const waitMs = this.#limiters.request_percentage.take(process, busyMs / 10, nowMs);
    return throttled(process, Math.min(waitMs, this.#longestProcessWaitMs));
  }

  mutationWaitMs(nowMs: number): number {
    const { mutate } = this.#limits;
    if (mutate === undefined) return 0;
    return this.#limiters.controller_mutation_rate.waitMs(mutate, nowMs);
  }

  mutate(partitions: number, nowMs: number): void {
    const { mutate } = this.#limits;
    if (mutate !== undefined) this.#limiters.controller_mutation_rate.take(mutate, partitions, nowMs);
  }
}

function throttled({ meter }: QuotaLimit, waitMs: number): number {
  meter.throttledMs += waitMs;
  return waitMs;
}
