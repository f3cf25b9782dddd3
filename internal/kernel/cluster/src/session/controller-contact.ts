import type { RaftNode } from '@streambus/raft-node';
import { alignedDelayMs, type Clock, delay, fallbackTo } from '@streambus/runtime';

/** Requests per session timeout, so that a few late responses do not count as lost contact. */
const requestsPerSession = 4;

export interface ControllerContactDependencies {
  readonly node: Pick<RaftNode, 'readBarrier'>;
  /** Undefined for a single broker, which cannot lose contact. */
  readonly transport: object | undefined;
  readonly clock: Clock;
}

/**
 * Periodically asks the controller whether this broker's metadata is current. A broker that is fenced after losing
 * contact does not learn of the new leaders. But the controller elects them only after the session timeout, so a broker
 * that got a response within that time has not been fenced for its silence. This is the broker's lease.
 */
export class ControllerContact {
  readonly #dependencies: ControllerContactDependencies;
  readonly #sessionTimeoutMs: number;
  readonly #stopping = new AbortController();
  /** The send time of the last request that the controller responded to. */
  #lastResponseMs: number;
  #openCount = 0;

  /** @param sessionTimeoutMs - `broker.session.timeout.ms` */
  constructor(sessionTimeoutMs: number, dependencies: ControllerContactDependencies) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
    this.#dependencies = dependencies;
    // The broker has just been registered.
    this.#lastResponseMs = dependencies.clock.monotonicMs();
    if (dependencies.transport !== undefined) void this.#poll();
  }

  /**
   * Whether the controller has not responded within the session timeout. Other brokers may lead this broker's
   * partitions then.
   */
  get isLost(): boolean {
    return this.#dependencies.transport !== undefined && this.remainingMs <= 0;
  }

  /** The time until the contact is lost, unless the controller responds. */
  get remainingMs(): number {
    return this.#lastResponseMs + this.#sessionTimeoutMs - this.#dependencies.clock.monotonicMs();
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Does not wait for responses: over a slow link the contact would otherwise age by two round trips. */
  async #poll(): Promise<void> {
    const { clock } = this.#dependencies;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      if (this.#openCount < requestsPerSession) void this.#sendRequest();
      await delay(clock, alignedDelayMs(clock, this.#sessionTimeoutMs / requestsPerSession), signal).catch(() => {});
    }
  }

  async #sendRequest(): Promise<void> {
    const { node, clock } = this.#dependencies;
    const { signal } = this.#stopping;
    const askedMs = clock.monotonicMs();
    this.#openCount++;
    const hasResponse = await node.readBarrier({ signal }).then(() => true, fallbackTo(false));
    this.#openCount--;
    if (!hasResponse) return;
    this.#lastResponseMs = Math.max(this.#lastResponseMs, askedMs);
    // If the process was paused, the response belongs to a request from before the pause.
    if (this.isLost && !signal.aborted) void this.#sendRequest();
  }
}
