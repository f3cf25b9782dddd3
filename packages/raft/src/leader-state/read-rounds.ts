import { assert } from '@streambus/runtime';
import { isQuorum, type Voters } from '../membership/quorums.ts';
import type { ReadRequest } from '../messages/kinds.ts';
import { emptyBytes } from '../types/entry.ts';
import type { LogIndex, NodeId } from '../types/identifiers.ts';

/** One exchange of heartbeats, which proves that the node still led when the round was opened. */
export interface ReadRound {
  readonly number: number;
  /** The read that waits for it. A round that only renews the lease has none. */
  readonly request: ReadRequest | undefined;
  /** The commit index when the round was opened. */
  readonly index: LogIndex;
  /** The leader's clock when the round was opened. */
  readonly openedAt: number;
  readonly acknowledgedBy: Set<NodeId>;
}

const encoder = new TextEncoder();
const digitZero = 0x30;

/**
 * The rounds that wait for a quorum, oldest first.
 *
 * Heartbeats and their responses carry the number of a round, in decimal digits. They do not carry the reader's own
 * context: a request can arrive twice, and a late response for the first copy would then confirm the second.
 */
export class ReadRounds {
  readonly #open: ReadRound[] = [];

  get size(): number {
    return this.#open.length;
  }

  /** The context for heartbeats. The newest round is enough, because confirming it confirms all older ones. */
  get newestContext(): Uint8Array {
    const newest = this.#open.at(-1);
    return newest === undefined ? emptyBytes : encoder.encode(String(newest.number));
  }

  open(round: ReadRound): void {
    const newest = this.#open.at(-1);
    assert(newest === undefined || round.number === newest.number + 1, 'invariant 10: read rounds are out of order');
    this.#open.push(round);
  }

  /**
   * Counts a heartbeat response for the round that its context names.
   *
   * @returns the rounds that this closes, oldest first
   */
  acknowledge(from: NodeId, context: Uint8Array, voters: Voters): readonly ReadRound[] {
    const oldest = this.#open[0];
    const number = numberIn(context);
    if (oldest === undefined || number === undefined || number < oldest.number) return [];
    const at = number - oldest.number;
    const acknowledgedBy = this.#open[at]?.acknowledgedBy;
    if (acknowledgedBy === undefined) return [];
    acknowledgedBy.add(from);
    return isQuorum(voters, (id) => acknowledgedBy.has(id)) ? this.#open.splice(0, at + 1) : [];
  }
}

/** The round number in a context; undefined for bytes that {@link ReadRounds.newestContext} never returns. */
function numberIn(context: Uint8Array): number | undefined {
  if (context.length === 0 || context[0] === digitZero) return undefined;
  let number = 0;
  for (const byte of context) {
    const digit = byte - digitZero;
    if (digit < 0 || digit > 9) return undefined;
    number = 10 * number + digit;
  }
  return number;
}
