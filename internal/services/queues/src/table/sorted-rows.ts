const maxChunkRows = 1024;

/** Names a place in the order: it is true for the rows before that place, and false for all others. */
export type IsBefore = (row: number) => boolean;

/** A sorted array of rows, in chunks, so that a change moves few entries. No chunk is empty. */
export class SortedRows {
  readonly #chunks: number[][] = [];
  /** The chunk of the previous search. Consecutive changes are often neighbors. */
  #recent = 0;

  /** @param isBefore - the place of the row @returns false if it was present */
  add(row: number, isBefore: IsBefore): boolean {
    const index = this.#chunkAt(isBefore);
    const chunk = this.#chunks[index];
    if (chunk === undefined) {
      this.#chunks.push([row]);
      return true;
    }
    const at = countBefore(chunk, isBefore);
    if (chunk[at] === row) return false;
    chunk.splice(at, 0, row);
    if (chunk.length > maxChunkRows)
      this.#chunks.splice(index, 1, chunk.slice(0, maxChunkRows / 2), chunk.slice(maxChunkRows / 2));
    return true;
  }

  /** @returns false if the row was absent */
  remove(row: number, isBefore: IsBefore): boolean {
    const index = this.#chunkAt(isBefore);
    const chunk = this.#chunks[index] ?? [];
    const at = countBefore(chunk, isBefore);
    if (chunk[at] !== row) return false;
    chunk.splice(at, 1);
    const previous = this.#chunks[index - 1];
    if (chunk.length === 0) this.#chunks.splice(index, 1);
    else if (previous !== undefined && previous.length + chunk.length <= maxChunkRows / 2)
      this.#chunks.splice(index - 1, 2, previous.concat(chunk));
    return true;
  }

  /** The number of rows between two places. */
  count(start: IsBefore, end: IsBefore): number {
    const chunks = this.#chunks;
    const [first, last] = [this.#chunkAt(start), this.#chunkAt(end)];
    let count = countBefore(chunks[last] ?? [], end) - countBefore(chunks[first] ?? [], start);
    for (let index = first; index < last; index++) count += chunks[index]?.length ?? 0;
    return count;
  }

  /** The last rows between two places, the last one first. */
  last(start: IsBefore, end: IsBefore, count: number): number[] {
    const rows: number[] = [];
    for (let index = this.#chunkAt(end); index >= 0; index--) {
      const chunk = this.#chunks[index] ?? [];
      for (let at = countBefore(chunk, end) - 1; at >= 0; at--) {
        const row = chunk[at] ?? 0;
        if (start(row) || rows.push(row) === count) return rows;
      }
    }
    return rows;
  }

  /** The chunk with the first row after a place, or else the last chunk. */
  #chunkAt(isBefore: IsBefore): number {
    const recent = this.#chunks[this.#recent];
    if (recent !== undefined && !isBefore(recent.at(-1) ?? 0) && isBefore(recent[0] ?? 0)) return this.#recent;
    const before = countBefore(this.#chunks, (chunk) => isBefore(chunk.at(-1) ?? 0));
    this.#recent = Math.min(before, this.#chunks.length - 1);
    return this.#recent;
  }
}

function countBefore<Item>(sorted: readonly Item[], isBefore: (item: Item) => boolean): number {
  let low = 0;
  // Most rows are added at the end, so the search begins there.
  for (let high = sorted.length, middle = high - 1; low < high; middle = (low + high) >>> 1) {
    if (isBefore(sorted[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
