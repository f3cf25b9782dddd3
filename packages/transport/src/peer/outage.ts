import type { Clock, Timer } from '@streambus/runtime';
import type { ConnectFailure, PeerDownReason } from '../api/reasons.ts';

/** The state of a peer that is not connected, including the circuit breaker. */
export class Outage {
  readonly #clock: Clock;
  readonly #breakerOpensAfterMs: number;
  readonly #onBreakerOpen: () => void;
  #timer: Timer | undefined;
  #breakerIsOpen = false;
  /** The last connection ended in a way that suggests that the process has ended. */
  #goneSuspected = false;
  /** True until the first connection attempt of this outage fails. */
  #fresh = false;
  readonly #failures = new Set<ConnectFailure>();

  constructor(clock: Clock, breakerOpensAfterMs: number, onBreakerOpen: () => void) {
    this.#clock = clock;
    this.#breakerOpensAfterMs = breakerOpensAfterMs;
    this.#onBreakerOpen = onBreakerOpen;
  }

  get breakerIsOpen(): boolean {
    return this.#breakerIsOpen;
  }

  /** @param reason - why the connection ended; undefined if there was none */
  begin(reason: PeerDownReason | undefined): void {
    this.#goneSuspected = reason === 'ended' || reason === 'reset' || reason === 'stopped';
    this.#fresh = this.#goneSuspected;
    this.#timer = this.#clock.setTimer(this.#breakerOpensAfterMs, () => {
      this.#breakerIsOpen = true;
      this.#onBreakerOpen();
    });
  }

  end(): void {
    this.#timer?.cancel();
    this.#breakerIsOpen = false;
    this.#failures.clear();
  }

  /**
   * Records a refused connection attempt. Returns true, once, if the peer's process has ended: nothing is
   * listening, and the way the last connection closed confirms it.
   */
  provesGone(): boolean {
    const proved = this.#goneSuspected;
    this.#goneSuspected = false;
    return proved;
  }

  /** From now on, a refused attempt does not prove that the process has ended. */
  forgetSuspicion(): void {
    this.#goneSuspected = false;
  }

  /**
   * Whether to retry at once; true only once. An exiting process closes its connections before its listener, so the
   * kernel may briefly still accept connections for it.
   */
  mayBeEnding(failure: ConnectFailure): boolean {
    const may = this.#fresh && failure === 'lost';
    this.#fresh = false;
    return may;
  }

  /** Whether this is the first failure of this kind in the outage. */
  isNews(failure: ConnectFailure): boolean {
    const isNew = !this.#failures.has(failure);
    this.#failures.add(failure);
    return isNew;
  }
}
