import { type ConfState, type NodeId, noNode } from '@streambus/raft';
import type { Clock, Random, Timer } from '@streambus/runtime';

export interface EagerElectionDependencies {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  /** The known leader; 0 = none. */
  readonly leader: () => NodeId;
  readonly members: () => ConfState;
  readonly isConnected: (id: NodeId) => boolean;
  /** Whether this node is able to lead. */
  readonly isAble: () => boolean;
  /**
   * Whether a disk write is in progress. It would delay a vote, and may itself be a vote that this node just granted.
   */
  readonly isWriting: () => boolean;
  /** Starts a pre-vote. */
  readonly campaign: () => void;
}

/**
 * Delay before the first voter campaigns. The others refuse pre-votes until they too notice that the leader is gone.
 */
const leadMs = 10;
/** Delay between two voters' campaigns. It is longer than an election among connected nodes takes. */
const turnMs = 40;
const jitterMs = 20;
const maxDoublings = 5;

/**
 * Starts an election without waiting for the election timeout, if this node knows no leader and is connected with a
 * quorum of voters. That is the case when a cluster starts, and when the leader's process has ended. A pre-vote does
 * not disturb nodes that have a leader, so a needless one costs only a round of messages. The connected voters start
 * one after another, in the order of their ids, and a node that has granted a vote waits again, so that split votes are
 * rare.
 */
export class EagerElection {
  readonly #parts: EagerElectionDependencies;
  #timer: Timer | undefined;
  /** Elections that this node has started since there was a leader. */
  #attempts = 0;

  constructor(parts: EagerElectionDependencies) {
    this.#parts = parts;
  }

  /** Called when the node starts. The only voter of a cluster starts its election at once. */
  start(): void {
    const { self, members } = this.#parts;
    const { voters, votersOutgoing } = members();
    const isAlone = voters.length === 1 && voters[0] === self && votersOutgoing.length === 0;
    if (isAlone && this.#parts.isAble()) this.#campaign();
    this.consider();
  }

  /** Call this when the leader, the connections or the membership may have changed. */
  consider(): void {
    if (this.#parts.leader() !== noNode) this.#attempts = 0;
    if (this.#timer !== undefined || !this.#makesSense()) return;
    const { clock, random } = this.#parts;
    // The last election may still be in progress. Each wait is longer than the one before, so that an election can
    // succeed on a slow network too.
    const turns = this.#turn() + Math.min(this.#attempts, 1);
    const backoff = 2 ** Math.min(this.#attempts, maxDoublings);
    const delayMs = (leadMs + turns * turnMs + random.below(jitterMs + 1)) * backoff;
    this.#timer = clock.setTimer(delayMs, () => {
      this.#timer = undefined;
      if (this.#makesSense() && !this.#parts.isWriting()) this.#campaign();
      this.consider();
    });
  }

  /** An election is in progress, on this node or another. Restarts the wait to give it time. */
  yield(): void {
    if (this.#timer === undefined) return;
    this.stop();
    this.consider();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #campaign(): void {
    this.#attempts++;
    this.#parts.campaign();
  }

  /** The number of connected voters that start before this node. */
  #turn(): number {
    const { members, self, isConnected } = this.#parts;
    return members().voters.filter((id) => id < self && isConnected(id)).length;
  }

  #makesSense(): boolean {
    const { leader, members, self } = this.#parts;
    const { voters, votersOutgoing } = members();
    if (leader() !== noNode || !voters.includes(self) || !this.#parts.isAble()) return false;
    return this.#hearsQuorum(voters) && (votersOutgoing.length === 0 || this.#hearsQuorum(votersOutgoing));
  }

  #hearsQuorum(voters: readonly NodeId[]): boolean {
    const { self, isConnected } = this.#parts;
    return voters.filter((id) => id === self || isConnected(id)).length * 2 > voters.length;
  }
}
