import { assert } from '@streambus/runtime';
import type { ReadState } from '../api/ready.ts';
import { type NodeId, noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';

/**
 * What the rules have decided to tell others since the last `ready`, in order. Nothing here is changed or withdrawn
 * later, not even by a new term: the network could have delayed the message just as well.
 */
export class Effects {
  readonly #self: NodeId;
  readonly #usesLeases: boolean;
  #messages: Message[] = [];
  #reads: ReadState[] = [];

  constructor(self: NodeId, usesLeases: boolean) {
    this.#self = self;
    this.#usesLeases = usesLeases;
  }

  get isEmpty(): boolean {
    return this.#messages.length === 0 && this.#reads.length === 0;
  }

  /**
   * Whether a message is held until the write of its batch is done (invariant 6, section 3.8).
   *
   * A vote and an acknowledgement are promises, and a node that crashes before the write would break them. In lease
   * mode a heartbeat response is one too: after a restart, a node keeps its vote promise only if it has stored a term.
   * A vote request promises a log: after a crash, the node could campaign in the same term with a shorter one, and count
   * the votes for the longer one. Other requests promise nothing, so a leader may send entries that it has not stored yet.
   */
  waitsForWrite({ type }: Message, mayLoseEntries = false): boolean {
    return (
      (type === MessageType.vote && mayLoseEntries) ||
      type === MessageType.appendResponse ||
      type === MessageType.voteResponse ||
      type === MessageType.preVoteResponse ||
      (type === MessageType.heartbeatResponse && this.#usesLeases)
    );
  }

  /** Queues a message, and asserts invariant 11. */
  send(message: Message): void {
    const { to } = message;
    assert(to !== noNode, 'invariant 11: a message has no recipient');
    assert(to !== this.#self || this.waitsForWrite(message), 'invariant 11: a node sends itself a request');
    this.#messages.push(message);
  }

  reportRead(read: ReadState): void {
    this.#reads.push(read);
  }

  takeMessages(): readonly Message[] {
    const messages = this.#messages;
    this.#messages = [];
    return messages;
  }

  takeReads(): readonly ReadState[] {
    const reads = this.#reads;
    this.#reads = [];
    return reads;
  }
}
