import type { AddOptions } from '@streambus/client';
import type { CreationOptions } from './rows.ts';

/** Adds a job unless an earlier one of the same function has failed, so that calls need not wait for each other. */
export type AddInSequence = (data: unknown, options: AddOptions) => Promise<unknown>;

/** @returns undefined for the queue of a client up to 0.3.0, and for a test double */
export function openSequence(
  queue: RelayQueue & { openSequence?(maySend: () => boolean): AddInSequence },
  maySend: () => boolean,
): AddInSequence | undefined {
  // An application that has replaced `add` of a queue, also through a proxy, expects to see every job.
  return queue.add === Object.getPrototypeOf(queue)?.add ? queue.openSequence?.(maySend) : undefined;
}

export interface RelayQueue {
  add(data: unknown, options: AddOptions): Promise<unknown>;
  /** The options with which the client would create the queue, if it was given any. */
  readonly creationOptions?: CreationOptions | undefined;
}

/** Reads {@link RelayQueue.creationOptions}, which a client after 0.3.0 has under another name. */
export function knownCreationOptions(queue: object): CreationOptions | undefined {
  return Reflect.get(queue, 'newQueueOptions' in queue ? 'newQueueOptions' : 'creationOptions');
}

interface Queues {
  queue(name: string, options?: CreationOptions): RelayQueue;
}

/** A client remembers the options that it got last. Those of a row give way to those of a later row. */
const fromRows = new WeakSet<CreationOptions>();

/** The queue objects of one batch. */
export class BatchQueues {
  readonly #cluster: Queues;
  readonly #queues = new Map<string, RelayQueue>();

  constructor(cluster: Queues) {
    this.#cluster = cluster;
  }

  hasSequences(name: string): boolean {
    try {
      return openSequence(this.get(name, undefined), () => false) !== undefined;
    } catch {
      // Sending a row reports why its queue cannot be opened.
      return false;
    }
  }

  /** @param ofRow - applies unless the application has given the relay's client options for this queue */
  get(name: string, ofRow: CreationOptions | undefined): RelayQueue {
    const queue = this.#queues.get(name) ?? this.#cluster.queue(name);
    this.#queues.set(name, queue);
    const known = knownCreationOptions(queue);
    if (ofRow === undefined || (known !== undefined && !fromRows.has(known))) return queue;
    if (JSON.stringify(known) === JSON.stringify(ofRow)) return queue;
    fromRows.add(ofRow);
    return this.#cluster.queue(name, ofRow);
  }
}
