import { namesMember, nodeId } from '@streambus/raft';
import { reportIfProgrammingError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import type { EnrollRequest } from './messages.ts';

/**
 * Remembers the runs that asked to enroll while their id was a member. A leader may fail between the removal and the
 * addition of such a node, and the next one must not take it for a node that an operator has removed.
 */
export class LostMembers {
  readonly #node: RaftNode;
  readonly #runs = new Map<number, string>();
  readonly #confirming = new Set<number>();

  constructor(node: RaftNode) {
    this.#node = node;
  }

  /** Whether the sender is a member, or was one earlier in its run. */
  includes({ from, run }: EnrollRequest): boolean {
    return this.#isMember(from) || this.#runs.get(from) === run;
  }

  async remember({ from, run }: EnrollRequest): Promise<void> {
    if (!this.#isMember(from) || this.#runs.get(from) === run || this.#confirming.has(from)) return;
    this.#confirming.add(from);
    try {
      // This node may lag behind a removal.
      await this.#node.readBarrier();
      if (this.#isMember(from)) this.#runs.set(from, run);
    } catch (thrown) {
      // The sender's next request retries it.
      reportIfProgrammingError(thrown);
    } finally {
      this.#confirming.delete(from);
    }
  }

  forget(id: number): void {
    this.#runs.delete(id);
  }

  #isMember(id: number): boolean {
    return namesMember(this.#node.status().members, nodeId(id));
  }
}
