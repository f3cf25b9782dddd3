import { type ConfState, type LogIndex, type NodeId, namesMember } from '@streambus/raft';

export interface RemovalWatchDependencies {
  readonly self: NodeId;
  /** The last applied entry. */
  readonly applied: () => LogIndex;
  /** The membership as of that entry. */
  readonly members: () => ConfState;
  readonly isLeader: () => boolean;
  /** A member normally receives a message from its leader within an election timeout. */
  readonly timeoutTicks: number;
  /** Removals up to this index concern an earlier directory of this node. */
  readonly enrolledAt?: number | undefined;
  /** The node is no longer a member, as of this entry. */
  readonly onRemoved: (index: LogIndex) => void;
}

/**
 * Detects that this node was removed from the cluster, from its own log, or from a peer if it was offline then.
 *
 * A node that was removed and added again replays both changes while it catches up. Leaders send only to members, so
 * the node counts as removed only after an election timeout without a message from a leader.
 */
export class RemovalWatch {
  readonly #parts: RemovalWatchDependencies;
  /** Index of the latest entry that removed this node, as reported by peers. */
  #reportedIndex = 0;
  #silentTicks = 0;
  #isRemoved = false;

  constructor(parts: RemovalWatchDependencies) {
    this.#parts = parts;
  }

  get isRemoved(): boolean {
    return this.#isRemoved;
  }

  /** Ticks since the last message of a leader. */
  get silentTicks(): number {
    return this.#silentTicks;
  }

  /** A leader has sent something, so this node is a member. */
  onLeader(): void {
    this.#silentTicks = 0;
    this.#isRemoved = false;
  }

  /** A peer has applied the entry that removed this node. */
  onTold(index: LogIndex): void {
    this.#reportedIndex = Math.max(this.#reportedIndex, index);
  }

  onTick(): void {
    const { isLeader, timeoutTicks, applied, onRemoved } = this.#parts;
    this.#silentTicks++;
    if (this.#isRemoved || isLeader() || this.#silentTicks <= timeoutTicks || !this.seemsRemoved()) return;
    this.#isRemoved = true;
    onRemoved(Math.max(this.#reportedIndex, applied()) as LogIndex);
  }

  /** Whether the log or a peer says so. The log may add this node again later. */
  seemsRemoved(): boolean {
    const { self, applied, members, enrolledAt = 0 } = this.#parts;
    if (applied() < enrolledAt) return this.#reportedIndex > enrolledAt;
    const { voters } = members();
    // A node that joins has no membership yet.
    if (voters.length > 0 && !namesMember(members(), self)) return true;
    return this.#reportedIndex > applied();
  }
}
