/** The calls in progress, in reused places: a `Set` would cost a fifth of the CPU time of a quick handler. */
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
