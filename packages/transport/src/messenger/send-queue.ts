import type { SendResult } from '../api/transport.ts';
import { LinkedList, type ListEntry } from '../tools/linked-list.ts';
import type { SendFailure } from './failures.ts';

/** A message that waits until the transport accepts it. */
export interface Outgoing {
  /** False if it is meant for the present connection only. */
  readonly waitsForConnection: boolean;
  /** Offers it to the transport. */
  trySend(): SendResult;
  onSent(): void;
  onFailed(failure: SendFailure): void;
}

/**
 * The messages for one peer and channel that the transport has no room or no connection for, in order. Its users bound
 * what they add.
 */
export class SendQueue {
  readonly #waiting = new LinkedList<Outgoing>();
  #isFlushing = false;

  get isEmpty(): boolean {
    return this.#waiting.first === undefined;
  }

  /** Its callbacks may run before this returns. @returns its position, for {@link withdraw} */
  add(message: Outgoing): ListEntry<Outgoing> {
    const entry = this.push(message);
    this.flushIfFirst(entry);
    return entry;
  }

  /** The first half of {@link add}, for a caller that needs the position even if the transport throws. */
  push(message: Outgoing): ListEntry<Outgoing> {
    return this.#waiting.push(message);
  }

  /** The second half of {@link add}. A message behind others waits for the event that they wait for. */
  flushIfFirst(entry: ListEntry<Outgoing>): void {
    if (this.#waiting.first === entry) this.flush();
  }

  /** Removes a message unless it was already sent. */
  withdraw(entry: ListEntry<Outgoing>): void {
    // The first message may be a large one, which kept smaller ones waiting. Flush later, so that the other calls of an
    // aborted signal are withdrawn first.
    if (this.#waiting.first === entry && entry.next !== undefined) queueMicrotask(() => this.flush());
    this.#waiting.remove(entry);
  }

  /** Sends as much as the transport accepts. Call it when there is room, or a new connection. */
  flush(): void {
    // A callback may add a message, which this loop then sends.
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    try {
      for (let entry = this.#waiting.first; entry !== undefined; entry = this.#waiting.first) {
        const message = entry.value;
        const result = message.trySend();
        if (result === 'queue-full' || (result === 'peer-down' && message.waitsForConnection)) return;
        this.#waiting.remove(entry);
        if (result === 'queued') message.onSent();
        else message.onFailed(result);
      }
    } finally {
      this.#isFlushing = false;
    }
  }

  /** Fails the messages that were meant for the lost connection. */
  onDisconnected(): void {
    const lost = this.#waiting.entries().filter(({ value }) => !value.waitsForConnection);
    for (const entry of lost) this.#waiting.remove(entry);
    for (const { value } of lost) value.onFailed('peer-down');
  }
}
