/**
 * Short-lived items in reused places. A `Set` would cost a fifth of the CPU time of a quick handler. It would also keep
 * deleted items until a full garbage collection: each table that it has outgrown refers to its items and to the next table.
 */
export class Slots<Item> {
  readonly #items: (Item | undefined)[] = [];
  readonly #free: number[] = [];

  get size(): number {
    return this.#items.length - this.#free.length;
  }

  get items(): Item[] {
    return this.#items.filter((item) => item !== undefined);
  }

  /** @returns the slot for {@link delete} */
  add(item: Item): number {
    const slot = this.#free.pop() ?? this.#items.length;
    this.#items[slot] = item;
    return slot;
  }

  delete(slot: number): void {
    this.#items[slot] = undefined;
    this.#free.push(slot);
  }
}
