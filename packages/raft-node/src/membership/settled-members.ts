import type { ConfState, LogIndex, NodeId, SnapshotMetadata, Term } from '@streambus/raft';
import { RaftNodeError } from '../errors/errors.ts';
import type { Appended, SettleMessage } from '../messages/forward-message.ts';
import type { ConditionWaiters } from './condition-waiters.ts';

export interface SettledMembersDependencies {
  readonly self: NodeId;
  /** The last applied entry, and the membership as of it. */
  readonly position: () => SnapshotMetadata;
  readonly send: (to: NodeId, message: SettleMessage) => void;
  /** The term in which this node is the leader; undefined if it is not. */
  readonly leaderTerm: () => Term | undefined;
  /** Appends an empty entry to the leader's log. */
  readonly appendEmpty: () => Appended | RaftNodeError;
  readonly waiters: ConditionWaiters;
  /** Gives input to the node, as {@link CoreLoop.enter} does. */
  readonly enter: (input: () => void) => void;
}

/** An entry whose commit guarantees that every later leader knows the commit index at the time it was appended. */
interface Seal extends Appended {
  readonly settles: LogIndex;
}

/**
 * Determines when a membership change is permanent, so that a removed node can be stopped. The commit index is
 * persisted only with later entries. After a power failure on all nodes, the remaining members may have the change
 * without knowing that it is committed, and then need votes from removed nodes. So a leader that knows of the commit
 * must commit one more entry. Every node with that entry knows of the commit too, and no other node can be elected.
 *
 * A removed node gets no more appends, so it polls all voters, and the leader responds.
 */
export class SettledMembers {
  readonly #parts: SettledMembersDependencies;
  #seal: Seal | undefined;
  #wanted: LogIndex | undefined;
  #settled = 0;

  constructor(parts: SettledMembersDependencies) {
    this.#parts = parts;
  }

  /**
   * Resolves with the membership when no change is in progress and it is permanent.
   * @throws RaftNodeError as {@link ConditionWaiters.wait}
   */
  async wait(signal: AbortSignal | undefined): Promise<ConfState> {
    const { position, waiters, enter } = this.#parts;
    // The leader leaves a joint configuration automatically when it is committed.
    await waiters.wait({ isMet: () => position().confState.votersOutgoing.length === 0 }, signal);
    const { index, confState } = position();
    this.#wanted = Math.max(this.#wanted ?? 0, index) as LogIndex;
    enter(() => this.onTick());
    await waiters.wait({ isMet: () => this.#settled >= index }, signal);
    return confState;
  }

  /** Retries until a response arrives. */
  onTick(): void {
    const index = this.#wanted;
    if (index === undefined) return;
    const { self, position, send } = this.#parts;
    for (const id of position().confState.voters) {
      if (id === self) this.#settle(self, index);
      else send(id, { type: 'settle', index });
    }
  }

  receive(from: NodeId, { type, index }: SettleMessage): void {
    if (type === 'settle') this.#settle(from, index);
    else this.#onSettled(index);
  }

  /** Responds if the change is permanent. Otherwise appends an entry to make it so, and responds to a later retry. */
  #settle(requester: NodeId, index: LogIndex): void {
    const { self, leaderTerm, position, appendEmpty, send } = this.#parts;
    const term = leaderTerm();
    const applied = position().index;
    if (term === undefined || applied < index) return;
    if (this.#seal?.term !== term || this.#seal.settles < index) {
      const appended = appendEmpty();
      this.#seal = appended instanceof RaftNodeError ? undefined : { ...appended, settles: applied };
    } else if (this.#seal.firstIndex <= applied) {
      if (requester === self) this.#onSettled(index);
      else send(requester, { type: 'settled', index });
    }
  }

  #onSettled(index: LogIndex): void {
    this.#settled = Math.max(this.#settled, index);
    if (this.#wanted !== undefined && this.#wanted <= index) this.#wanted = undefined;
    this.#parts.waiters.look();
  }
}
