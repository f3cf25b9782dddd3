import { ClientError, type ClusterLink } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';

type Connection = Pick<Awaited<ReturnType<ClusterLink['connect']>>, 'isClosed' | 'call'>;

/** A response counts as a sign of life for this long. That is more than a long poll takes, and less than a reboot. */
const maxAgeMs = 1000;
const probeTimeoutMs = 3000;

/** A connection for Fetch requests. While it lasts, the source broker has not come back with another log. */
export class FetchConnection {
  readonly #connection: Connection;
  readonly #clock: Clock;
  #respondedMs = Number.NEGATIVE_INFINITY;
  /** Stays set beyond its timeout until the request ends, so that a source that hangs delays only one report. */
  #probe: Promise<void> | undefined;

  constructor(connection: Connection, clock: Clock) {
    this.#connection = connection;
    this.#clock = clock;
  }

  get isClosed(): boolean {
    return this.#connection.isClosed;
  }

  noteResponse(): void {
    this.#respondedMs = this.#clock.monotonicMs();
  }

  /** Whether the broker still responds. One that loses power leaves the connection half-open instead of closing it. */
  async isAlive(): Promise<boolean> {
    const oldestMs = this.#clock.monotonicMs() - maxAgeMs;
    if (!this.isClosed && this.#respondedMs < oldestMs) {
      this.#probe ??= new Promise((resolve) => void this.#sendProbe(resolve));
      await this.#probe;
    }
    return !this.isClosed && this.#respondedMs >= oldestMs;
  }

  async #sendProbe(resolve: () => void): Promise<void> {
    const timer = this.#clock.setTimer(probeTimeoutMs, resolve);
    try {
      await this.#connection.call(apis.metadata, { topics: [], allowAutoTopicCreation: false });
      this.noteResponse();
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
    } finally {
      timer.cancel();
      this.#probe = undefined;
      resolve();
    }
  }
}
