import { getOrSet, SerialQueue } from '@streambus/runtime';

/** Runs one task at a time for each key. */
export class KeyedQueues {
  readonly #queues = new Map<string, { readonly queue: SerialQueue; waiting: number }>();

  async run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const entry = getOrSet(this.#queues, key, () => ({ queue: new SerialQueue(), waiting: 0 }));
    entry.waiting++;
    try {
      return await entry.queue.run(task);
    } finally {
      if (--entry.waiting === 0) this.#queues.delete(key);
    }
  }
}
