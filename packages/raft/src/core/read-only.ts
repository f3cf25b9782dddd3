import type { LogIndex, NodeId } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';

/** A read that waits until a quorum has confirmed the leader. */
export interface PendingRead {
  /** Undefined for a request that only renews the lease. */
  readonly request: Message | undefined;
  /** The commit index at the time of the request, which the reader must have applied. */
  readonly index: LogIndex;
  /** {@link Lease.now} at the time of the request. */
  readonly askedTick: number;
  readonly acknowledged: Set<NodeId>;
}

const encoder = new TextEncoder();
const keyDecoder = new TextDecoder('latin1');

/** Converts bytes to a map key, with one character per byte. */
export function contextKey(context: Uint8Array): string {
  return keyDecoder.decode(context);
}

/**
 * The reads that wait for a confirmation, oldest first (section 6.4). Confirming one also confirms all earlier ones.
 *
 * Heartbeats carry the number of a read as their context, and not the reader's context. A request that arrives twice
 * gets two numbers, so a response to a heartbeat never confirms a read that was queued after that heartbeat was sent.
 *
 * Invariant: no number is used twice, and the map is in order of arrival.
 */
export class ReadOnlyQueue {
  readonly #maxReads: number;
  readonly #pending = new Map<string, PendingRead>();
  #newestContext: Uint8Array | undefined;
  #lastNumber = 0;

  constructor(maxReads: number) {
    this.#maxReads = maxReads;
  }

  /** The context for the next heartbeats, whose responses then confirm all reads. */
  get newestContext(): Uint8Array | undefined {
    return this.#newestContext;
  }

  get full(): boolean {
    return this.#pending.size >= this.#maxReads;
  }

  add(read: PendingRead): void {
    const key = `${++this.#lastNumber}`;
    this.#pending.set(key, read);
    this.#newestContext = encoder.encode(key);
  }

  get(context: Uint8Array): PendingRead | undefined {
    return this.#pending.get(contextKey(context));
  }

  /** Removes and returns this read and all earlier ones. */
  confirmTo(context: Uint8Array): readonly PendingRead[] {
    const last = contextKey(context);
    const confirmed: PendingRead[] = [];
    if (!this.#pending.has(last)) return confirmed;
    for (const [key, read] of this.#pending) {
      this.#pending.delete(key);
      confirmed.push(read);
      if (key === last) break;
    }
    if (this.#pending.size === 0) this.#newestContext = undefined;
    return confirmed;
  }

  clear(): void {
    this.#pending.clear();
    this.#newestContext = undefined;
  }
}
