import { MessageType } from '@streambus/raft';

/** What a candidate or a leader sends. Reads and leadership transfers are not among them. */
const leading: readonly MessageType[] = [
  MessageType.preVote,
  MessageType.vote,
  MessageType.heartbeat,
  MessageType.append,
  MessageType.snapshot,
];

/** Enough for an ordinary failover, and less than a proposal waits for a leader by default. */
const waitElectionTimeouts = 2;

/**
 * Decides which Raft messages of guests reach the core.
 *
 * A guest is a node that this one does not know as a member. If it has shown a shared history in its introduction, it
 * may be a member whose addition this node has missed, and only the log can tell. So a node has to vote for it and
 * accept its entries (Raft dissertation, section 4.1). It does so only once the nodes that it knows have failed to
 * provide a leader.
 */
export class GuestGate {
  readonly #waitTicks: number;
  #leaderlessTicks = 0;
  #unheardHeartbeats = 0;

  constructor(electionTimeoutTicks: number) {
    this.#waitTicks = waitElectionTimeouts * electionTimeoutTicks;
  }

  onTick(isLeader: boolean): void {
    this.#leaderlessTicks = isLeader ? 0 : this.#leaderlessTicks + 1;
  }

  /** Notes a message of a peer that is not a guest. */
  onPeerMessage(type: MessageType): void {
    if (type === MessageType.heartbeat || type === MessageType.append) this.#leaderlessTicks = 0;
  }

  /** Notes a message of a guest without a shared history. @returns true once, when that keeps this node leaderless */
  countUnheard(type: MessageType): boolean {
    return type === MessageType.heartbeat && this.admits(type) && ++this.#unheardHeartbeats === this.#waitTicks;
  }

  admits(type: MessageType): boolean {
    return this.#leaderlessTicks >= this.#waitTicks && leading.includes(type);
  }
}
