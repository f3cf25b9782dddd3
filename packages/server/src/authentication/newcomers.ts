import type { Clock, PacedCalls, Timer } from '@streambus/runtime';

/** Why the connection of a newcomer is closed. */
export type NewcomerRefusal = 'max_logins' | 'login_timeout';

/** A connection whose client has not completed its TLS handshake or authentication. */
export interface Newcomer {
  /** The address of the client. */
  readonly host: string;
  /** Whether the client is waiting for a response from the server. */
  isResponding(): boolean;
  refuse(reason: NewcomerRefusal): void;
}

export interface NewcomerLimits {
  readonly maxLogins: number;
  readonly maxLoginMs: number;
}

/** Interval of the search for newcomers that take too long. */
const checkIntervalMs = 1_000;

/**
 * Limits the number and the lifetime of unauthenticated connections, which could otherwise use up all connections
 * of the server.
 *
 * At the limit, a new connection replaces the oldest one from the address that has the most. Connections that are
 * waiting for the server's response are kept, so that thousands of clients can reconnect at once.
 */
export class Newcomers {
  readonly #limits: NewcomerLimits;
  readonly #clock: Clock;
  readonly #closing: PacedCalls;
  /** The time at which each one connected, oldest first. */
  readonly #startedMs = new Map<Newcomer, number>();
  readonly #byHost = new Map<string, Set<Newcomer>>();
  #timer: Timer | undefined;

  constructor(limits: NewcomerLimits, clock: Clock, closing: PacedCalls) {
    this.#limits = limits;
    this.#clock = clock;
    this.#closing = closing;
  }

  /** Adds an unauthenticated connection; {@link delete} frees its slot. @returns false if no slot is free */
  add(newcomer: Newcomer): boolean {
    if (this.#startedMs.size >= this.#limits.maxLogins && !this.#makeRoom(newcomer.host)) return false;
    this.#startedMs.set(newcomer, this.#clock.monotonicMs());
    const ofHost = this.#byHost.get(newcomer.host) ?? new Set();
    this.#byHost.set(newcomer.host, ofHost.add(newcomer));
    this.#timer ??= this.#clock.setTimer(checkIntervalMs, () => this.#check());
    return true;
  }

  /** Frees the slot of a connection that has authenticated or closed. */
  delete(newcomer: Newcomer): void {
    if (!this.#startedMs.delete(newcomer)) return;
    const ofHost = this.#byHost.get(newcomer.host);
    ofHost?.delete(newcomer);
    if (ofHost?.size === 0) this.#byHost.delete(newcomer.host);
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** @param host - the address of the client that needs room */
  #makeRoom(host: string): boolean {
    let most = this.#byHost.get(host);
    for (const ofHost of this.#byHost.values()) if (ofHost.size > (most?.size ?? 0)) most = ofHost;
    let victim: Newcomer | undefined;
    for (const newcomer of most ?? []) {
      victim = newcomer;
      if (!newcomer.isResponding()) break;
    }
    // If the victim has another address, its newest connection is closed, because that client has waited least.
    if (victim?.isResponding() === true && victim.host === host) return false;
    if (victim === undefined) return false;
    this.delete(victim);
    victim.refuse('max_logins');
    return true;
  }

  #check(): void {
    const latestMs = this.#clock.monotonicMs() - this.#limits.maxLoginMs;
    for (const [newcomer, startedMs] of this.#startedMs) {
      if (startedMs > latestMs) break;
      if (newcomer.isResponding()) continue;
      this.delete(newcomer);
      this.#closing.add(() => newcomer.refuse('login_timeout'));
    }
    this.#timer = this.#startedMs.size === 0 ? undefined : this.#clock.setTimer(checkIntervalMs, () => this.#check());
  }
}
