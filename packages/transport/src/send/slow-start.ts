import { maxChunkBytes } from '../wire/frame.ts';
import { RecentMinimum } from './recent-minimum.ts';

/** A longer wait in the network's queues endangers heartbeats. */
const maxQueueingMs = 100;

/**
 * Keeps the bytes in flight below the flight window until the link has shown that it carries them. The window's minimum
 * suits a cluster's network, but takes seconds on a link of a few Mbit/s.
 *
 * The limit starts at one chunk, the least that a peer acknowledges. It doubles with each prompt acknowledgement that the
 * sender waited for, and returns to one chunk after a late one.
 */
export class SlowStart {
  /** From pings, because the delay of a chunk on a slow link is mostly the time to transmit it. */
  readonly roundTripMs: RecentMinimum = new RecentMinimum();
  #limitBytes = maxChunkBytes;
  #wasLimit = false;

  get limitBytes(): number {
    return this.#limitBytes;
  }

  room(inflightBytes: number): number {
    const room = this.#limitBytes - inflightBytes;
    if (room <= 0) this.#wasLimit = true;
    return room;
  }

  /** @param delayMs - since the acknowledged bytes were sent; undefined if that is unknown */
  acknowledged(delayMs: number | undefined): void {
    const roundTripMs = this.roundTripMs.value;
    // A long link needs more bytes in flight, and so tolerates a longer queue.
    const isLate = delayMs !== undefined && delayMs > roundTripMs + Math.max(maxQueueingMs, roundTripMs);
    if (isLate) this.#limitBytes = maxChunkBytes;
    else if (this.#wasLimit) this.#limitBytes *= 2;
    this.#wasLimit = false;
  }
}
