import { type Clock, type Timer, toError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { enrollmentProgressOf } from '../enrollment/progress.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { withCallOptions } from './call-options.ts';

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
  readonly #listeners = new Set<() => void>();
  #timer: Timer | undefined;
  #isProbing = false;
  /** These two outlast the listeners, because a watcher listens only between its steps. */
  #dueMs = 0;
  #failure: Error | undefined;

  constructor(node: RaftNode, clock: Clock, electionTimeoutMs: number) {
    this.#node = node;
    this.#clock = clock;
    this.#electionTimeoutMs = electionTimeoutMs;
  }

  /** @returns undefined once this node has every transaction that was acknowledged before the call */
  async check(): Promise<Error | undefined> {
    const progress = enrollmentProgressOf(this.#node);
    // An enrollment takes longer than the deadline even if nothing is wrong, so the deadline restarts while it advances.
    for (;;) {
      const hasAdvanced = progress?.observe();
      const failure = await this.#checkOnce();
      const isOverdue = failure instanceof RaftNodeError && failure.code === 'RAFT_NODE_NOT_LEADER';
      if (!isOverdue || hasAdvanced?.() !== true) return failure;
    }
  }

  async #checkOnce(): Promise<Error | undefined> {
    const timeoutMs = deadlineElectionTimeouts * this.#electionTimeoutMs;
    try {
      await withCallOptions(this.#clock, { timeoutMs }, (wait) => this.#node.readBarrier(wait));
      this.#failure = undefined;
      return undefined;
    } catch (cause) {
      if (!(cause instanceof RaftNodeError) || cause.code !== 'RAFT_NODE_ABORTED') return toError(cause);
      const message = `the watch has requireLeader, and this node has not caught up with a leader for ${timeoutMs} ms`;
      // This names the peers for which an empty node waits.
      const detail =
        this.#node.status().phase === 'starting' ? /node \d+ waits to enroll.*/s.exec(cause.message) : null;
      return new RaftNodeError('RAFT_NODE_NOT_LEADER', [message, ...(detail ?? [])].join('; '), {
        retriable: true,
        cause,
      });
    }
  }

  /** Begins a check if one is due. @returns the failure of the last one */
  poll(): Error | undefined {
    if (!this.#isProbing && this.#clock.monotonicMs() >= this.#dueMs) void this.#probe();
    return this.#failure;
  }

  /** Checks periodically while there are listeners. @returns a function that removes this one */
  onFailure(listener: () => void): () => void {
    this.#listeners.add(listener);
    this.#schedule();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) this.#cancelTimer();
    };
  }

  #schedule(): void {
    if (this.#isProbing || this.#listeners.size === 0) return;
    this.#timer ??= this.#clock.setTimer(
      Math.max(0, this.#dueMs - this.#clock.monotonicMs()),
      () => void this.#probe(),
    );
  }

  #cancelTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  async #probe(): Promise<void> {
    this.#cancelTimer();
    this.#isProbing = true;
    this.#failure = await this.check();
    this.#isProbing = false;
    this.#dueMs = this.#clock.monotonicMs() + this.#electionTimeoutMs;
    if (this.#failure !== undefined) for (const listener of this.#listeners) listener();
    this.#schedule();
  }
}
