/** The position of a value in a {@link LinkedList}. */
export interface ListEntry<Value> {
  readonly value: Value;
  previous: ListEntry<Value> | undefined;
  next: ListEntry<Value> | undefined;
}

/** A FIFO queue from which any entry can be removed in constant time. A `Set` is slow to find its first entry. */
export class LinkedList<Value> {
  #first: ListEntry<Value> | undefined;
  #last: ListEntry<Value> | undefined;

  get first(): ListEntry<Value> | undefined {
    return this.#first;
  }

  push(value: Value): ListEntry<Value> {
    const entry = { value, previous: this.#last, next: undefined };
    if (this.#last === undefined) this.#first = entry;
    else this.#last.next = entry;
    this.#last = entry;
    return entry;
  }

  /** @returns false if the entry was already removed */
  remove(entry: ListEntry<Value>): boolean {
    const { previous, next } = entry;
    if (previous === undefined && this.#first !== entry) return false;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    entry.previous = undefined;
    entry.next = undefined;
    return true;
  }

  /** A copy of the entries, so that the list may change while the caller iterates. */
  entries(): readonly ListEntry<Value>[] {
    const entries: ListEntry<Value>[] = [];
    for (let entry = this.#first; entry !== undefined; entry = entry.next) entries.push(entry);
    return entries;
  }
}
