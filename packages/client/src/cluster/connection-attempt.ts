import { type Clock, fallbackTo } from '@streambus/runtime';
import type { BrokerConnection } from '../connection/broker-connection.ts';
import { ConnectionError } from '../connection/connection-error.ts';
import type { PendingCall, WatchedConnection } from '../connection/watched-connection.ts';

/** A connection that is being opened. A silent broker holds it up just as it does a request. */
export class ConnectionAttempt implements WatchedConnection {
  readonly address: string;
  readonly pending: PendingCall[] = [];
  readonly receivedAtMs: number = Number.NEGATIVE_INFINITY;
  readonly roundTripMs = 0;
  readonly opened: Promise<BrokerConnection>;
  readonly #clock: Clock;
  readonly #beganMs: number;
  readonly #stop = new AbortController();
  readonly #abandoned = Promise.withResolvers<never>();

  constructor(address: string, clock: Clock, open: (signal: AbortSignal) => Promise<BrokerConnection>) {
    this.address = address;
    this.#clock = clock;
    this.#beganMs = clock.monotonicMs();
    const opening = open(this.#stop.signal);
    // A socket factory of the application takes no signal, so callers do not wait for the abort to take effect.
    this.opened = Promise.race([opening, this.#abandoned.promise]);
    this.#abandoned.promise.catch(() => opening.then((late) => late.close(), fallbackTo(undefined)));
  }

  get silentMs(): number {
    return this.#clock.monotonicMs() - this.#beganMs;
  }

  abort(): void {
    this.#stop.abort();
  }

  abandon(reason: string): void {
    const message = `no broker responds at ${this.address}: ${reason}`;
    this.#abandoned.reject(
      new ConnectionError('CLIENT_UNREACHABLE', message, { problem: 'unreachable', retriable: true }),
    );
    this.abort();
  }
}
