import { type Clock, type Timer, toError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { withDeadline } from './call-options.ts';

/** A silent leader is replaced within two election timeouts, and a watch should outlast that. */
const deadlineElectionTimeouts = 3;

/**
 * Checks with read barriers that this node keeps up with a leader. The leader in its status would not show that: a node
 * can know one and apply nothing. All watchers of a store share one periodic check.
 */
export class LeaderProbe {
  readonly #node: RaftNode;
  readonly #clock: Clock;
  readonly #electionTimeoutMs: number;
  readonly #listeners = new Set<(failure: Error) => void>();
  #timer: Timer | undefined;
  #isProbing = false;

  constructor(node: RaftNode, clock: Clock, electionTimeoutMs: number) {
    this.#node = node;
    this.#clock = clock;
    this.#electionTimeoutMs = electionTimeoutMs;
  }

  /** @returns undefined once this node has every transaction that was acknowledged before the call */
  async check(): Promise<Error | undefined> {
    const timeoutMs = deadlineElectionTimeouts * this.#electionTimeoutMs;
    try {
      await withDeadline(this.#clock, { timeoutMs }, (wait) => this.#node.readBarrier(wait));
      return undefined;
    } catch (cause) {
      if (!(cause instanceof RaftNodeError) || cause.code !== 'RAFT_NODE_ABORTED') return toError(cause);
      const message = `the watch has requireLeader, and this node has not caught up with a leader for ${timeoutMs} ms`;
      return new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true, cause });
    }
  }

  /** Checks periodically while there are listeners. @returns a function that removes this one */
  onFailure(listener: (failure: Error) => void): () => void {
    this.#listeners.add(listener);
    this.#schedule();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#timer?.cancel();
      this.#timer = undefined;
    };
  }

  #schedule(): void {
    if (this.#isProbing || this.#listeners.size === 0) return;
    this.#timer ??= this.#clock.setTimer(this.#electionTimeoutMs, () => void this.#probe());
  }

  async #probe(): Promise<void> {
    this.#timer = undefined;
    this.#isProbing = true;
    const failure = await this.check();
    this.#isProbing = false;
    if (failure !== undefined) for (const listener of this.#listeners) listener(failure);
    this.#schedule();
  }
}
