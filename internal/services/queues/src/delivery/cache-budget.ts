/** What a {@link CacheBudget} pays for. */
export interface CacheEntry {
  readonly sizeBytes: number;
  /** Tells the owner that the budget has evicted the entry. */
  onEvicted(): void;
}

/** The memory for the cached jobs of all queues of a broker. The entry that was added first is evicted first. */
export class CacheBudget {
  /** The caches that hold entries. */
  readonly users: Set<object> = new Set();
  readonly #maxBytes: number;
  readonly #entries = new Set<CacheEntry>();
  #usedBytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** How much a cache should read ahead. The rest is room for active jobs and for errors of its estimate. */
  shareOf(user: object): number {
    return this.#maxBytes / 2 / (this.users.size + (this.users.has(user) ? 0 : 1));
  }

  /** The new entry stays even if it is larger than the budget, because its job could otherwise never run. */
  add(entry: CacheEntry): void {
    if (this.#usedBytes + entry.sizeBytes > this.#maxBytes) {
      // Evicting in bulk keeps the iteration from skipping over ever more deleted entries.
      for (const oldest of this.#entries) {
        this.remove(oldest);
        oldest.onEvicted();
        if (this.#usedBytes + entry.sizeBytes <= 0.9 * this.#maxBytes) break;
      }
    }
    this.#entries.add(entry);
    this.#usedBytes += entry.sizeBytes;
  }

  remove(entry: CacheEntry): void {
    if (this.#entries.delete(entry)) this.#usedBytes -= entry.sizeBytes;
  }
}
