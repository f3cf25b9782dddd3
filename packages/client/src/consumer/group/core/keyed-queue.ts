/** A queue whose items run concurrently, except that items with the same key run sequentially and in order. */
export class KeyedQueue<Item> {
  /** Items that may begin. */
  #ready: Item[] = [];
  /** For each key in progress, the items that wait for it. */
  readonly #behind = new Map<string, Item[]>();

  /** @param key - undefined for items that need no ordering @returns true if the item may begin now, and is not queued */
  add(key: string | undefined, item: Item): boolean {
    const behind = key === undefined ? undefined : this.#behind.get(key);
    if (behind !== undefined) {
      behind.push(item);
      return false;
    }
    if (key !== undefined) this.#behind.set(key, []);
    return true;
  }

  /** The next item that may begin. */
  take(): Item | undefined {
    return this.#ready.shift();
  }

  /** Marks the current item of a key as finished. To retry it instead, call {@link again}. */
  finish(key: string | undefined): void {
    if (key === undefined) return;
    const next = this.#behind.get(key)?.shift();
    if (next === undefined) this.#behind.delete(key);
    else this.#ready.push(next);
  }

  /** Requeues a taken item for a retry. Later items with its key keep waiting. */
  again(item: Item): void {
    this.#ready.push(item);
  }
}
