import type { Message, NodeId } from '@streambus/raft';

interface Sender {
  send(message: Message): void;
}

/**
 * Sends a leader's appends to its followers. An append without entries only carries a new commit index. It is held back
 * until the end of the turn, and dropped if an append with entries follows, which carries the commit index too. Under
 * load this saves half of all appends and their responses.
 *
 * Invariant: a follower gets appends in order.
 */
export class CommitNotices {
  readonly #network: Sender | undefined;
  /** At most one message for each follower. */
  readonly #held = new Map<NodeId, Message>();

  constructor(network: Sender | undefined) {
    this.#network = network;
  }

  /** Sends an append, or holds it back. Then call {@link release} at the end of this turn. */
  send(append: Message): 'sent' | 'held' {
    const { to, entries } = append;
    const held = this.#held.get(to);
    if (held !== undefined) {
      this.#held.delete(to);
      if (!saysAll(append, held)) this.#network?.send(held);
    }
    if (entries.length > 0) {
      this.#network?.send(append);
      return 'sent';
    }
    this.#held.set(to, append);
    return 'held';
  }

  /** Sends the messages that are held back. */
  release(): void {
    if (this.#held.size === 0) return;
    const messages = [...this.#held.values()];
    this.#held.clear();
    for (const message of messages) this.#network?.send(message);
  }
}

/** Whether the later append makes the earlier one, which has no entries, redundant. */
function saysAll(later: Message, earlier: Message): boolean {
  return later.term === earlier.term && later.index >= earlier.index && later.commit >= earlier.commit;
}
