/** A cache that can release memory. */
export interface MemoryHolder {
  /** Releases at least `bytes` if possible, and reports it with {@link MemoryBudget.charge}. */
  shrink(bytes: number): void;
}

/** A cache that holds memory, in a list from the least to the most recently used one. */
interface Use {
  readonly holder: MemoryHolder;
  heldBytes: number;
  before: Use | undefined;
  after: Use | undefined;
}

/** A memory limit for many caches. Beyond it, the least recently used caches are shrunk first. */
export class MemoryBudget {
  readonly #maxBytes: number;
  #usedBytes = 0;
  readonly #uses = new Map<MemoryHolder, Use>();
  /** The ends of the LRU list. A Map would be slower, because iterating it skips over thousands of deleted entries. */
  #oldest: Use | undefined;
  #latest: Use | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Records that a cache was used and holds this much more, or less, memory. May shrink this cache or others. */
  charge(holder: MemoryHolder, bytes: number): void {
    const known = this.#uses.get(holder);
    const heldBytes = (known?.heldBytes ?? 0) + bytes;
    this.#usedBytes += bytes;
    if (heldBytes === 0) {
      if (known === undefined) return;
      this.#uses.delete(holder);
      this.#unlink(known);
      return;
    }
    const use = known ?? { holder, heldBytes, before: undefined, after: undefined };
    use.heldBytes = heldBytes;
    if (known === undefined) this.#uses.set(holder, use);
    if (bytes >= 0 && use !== this.#latest) {
      if (known !== undefined) this.#unlink(use);
      this.#append(use);
    }
    if (bytes > 0) this.#enforce();
  }

  #append(use: Use): void {
    use.before = this.#latest;
    if (this.#latest === undefined) this.#oldest = use;
    else this.#latest.after = use;
    this.#latest = use;
  }

  #unlink(use: Use): void {
    const { before, after } = use;
    if (before === undefined) this.#oldest = after;
    else before.after = after;
    if (after === undefined) this.#latest = before;
    else after.before = before;
    use.before = undefined;
    use.after = undefined;
  }

  #enforce(): void {
    for (let use = this.#oldest; use !== undefined;) {
      const excess = this.#usedBytes - this.#maxBytes;
      if (excess <= 0) return;
      // Shrinking removes a cache that holds nothing any more.
      const { after } = use;
      use.holder.shrink(excess);
      use = after;
    }
  }
}
