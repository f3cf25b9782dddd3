import type { Clock, Timer } from '@streambus/runtime';
import type { ClientLimits, ClientQuotas, Principal } from '@streambus/security';
import { RequestUsage } from './request-quotas.ts';

/** Applies client quotas to one connection, and tracks how long it is throttled. */
export class ConnectionQuotas {
  readonly #quotas: ClientQuotas;
  readonly #clock: Clock;
  readonly #onReadable: () => void;
  #version = -1;
  #principal: Principal | undefined;
  #clientId = '';
  #limits: ClientLimits | undefined;
  #readableAtMs = 0;
  #timer: Timer | undefined;

  /** @param onReadable - called when the client's throttle time is over */
  constructor(quotas: ClientQuotas, clock: Clock, onReadable: () => void) {
    this.#quotas = quotas;
    this.#clock = clock;
    this.#onReadable = onReadable;
  }

  /** Whether the client has to wait. */
  get isThrottled(): boolean {
    return this.#timer !== undefined;
  }

  /** Returns the usage of a request that begins; undefined if the client has no quota. */
  begin(principal: Principal, clientId: string, requestBytes: number): RequestUsage | undefined {
    const { version } = this.#quotas;
    if (version !== this.#version || principal !== this.#principal || clientId !== this.#clientId) {
      this.#version = version;
      this.#principal = principal;
      this.#clientId = clientId;
      this.#limits = this.#quotas.ofClient(principal.name, clientId);
    }
    return this.#limits && new RequestUsage(this.#limits, this.#clock, requestBytes);
  }

  /** Throttles the connection for `waitMs`, starting now. */
  throttle(waitMs: number): void {
    const readableAtMs = this.#clock.monotonicMs() + waitMs;
    if (waitMs <= 0 || readableAtMs <= this.#readableAtMs) return;
    this.#readableAtMs = readableAtMs;
    this.#timer?.cancel();
    // Node's timers can fire a millisecond early, and the next fetch would be empty again.
    const check = (): void => {
      const leftMs = Math.ceil(readableAtMs - this.#clock.monotonicMs());
      this.#timer = leftMs > 0 ? this.#clock.setTimer(leftMs, check) : undefined;
      if (leftMs <= 0) this.#onReadable();
    };
    this.#timer = this.#clock.setTimer(waitMs, check);
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
