/** Each shard grows alone, so that no rehash takes long. */
const shardBits = 6;
const minSlots = 8;

/** A hash table from 32-bit hashes to rows, outside the JavaScript heap. The caller compares the keys. */
export class RowIndex {
  readonly #shards: (Shard | undefined)[] = new Array(1 << shardBits).fill(undefined);

  add(hash: number, row: number): void {
    const index = hash >>> (32 - shardBits);
    this.#shards[index] ??= new Shard();
    this.#shards[index].add(hash, row);
  }

  /** Does nothing if the row is not stored under this hash. */
  remove(hash: number, row: number): void {
    this.#shards[hash >>> (32 - shardBits)]?.remove(hash, row);
  }

  /** The rows with a hash. */
  find(hash: number): readonly number[] {
    return this.#shards[hash >>> (32 - shardBits)]?.find(hash) ?? noRows;
  }
}

const noRows: readonly number[] = [];

/** Open addressing with linear probing. */
class Shard {
  #hashes = new Int32Array(minSlots);
  /** The row plus 1; 0 in a free slot. */
  #rows = new Float64Array(minSlots);
  #size = 0;

  add(hash: number, row: number): void {
    if (++this.#size > 0.7 * this.#rows.length) this.#resize(2 * this.#rows.length);
    this.#insert(hash, row + 1);
  }

  find(hash: number): readonly number[] {
    const mask = this.#rows.length - 1;
    let found = noRows;
    for (let slot = hash & mask; this.#rows[slot] !== 0; slot = (slot + 1) & mask)
      if (this.#hashes[slot] === hash) found = [...found, (this.#rows[slot] ?? 0) - 1];
    return found;
  }

  remove(hash: number, row: number): void {
    const hashes = this.#hashes;
    const rows = this.#rows;
    const mask = rows.length - 1;
    let free = hash & mask;
    while (rows[free] !== 0 && (rows[free] !== row + 1 || hashes[free] !== hash)) free = (free + 1) & mask;
    if (rows[free] === 0) return;
    // Later entries move up unless that would put them before their own slot, so that no search ends early.
    for (let slot = (free + 1) & mask; rows[slot] !== 0; slot = (slot + 1) & mask) {
      const moved = hashes[slot] ?? 0;
      if (((slot - moved) & mask) < ((slot - free) & mask)) continue;
      hashes[free] = moved;
      rows[free] = rows[slot] ?? 0;
      free = slot;
    }
    rows[free] = 0;
    if (8 * --this.#size < rows.length && rows.length > 32 * minSlots) this.#resize(rows.length / 2);
  }

  #insert(hash: number, stored: number): void {
    const mask = this.#rows.length - 1;
    let slot = hash & mask;
    while (this.#rows[slot] !== 0) slot = (slot + 1) & mask;
    this.#hashes[slot] = hash;
    this.#rows[slot] = stored;
  }

  #resize(slots: number): void {
    const hashes = this.#hashes;
    const rows = this.#rows;
    this.#hashes = new Int32Array(slots);
    this.#rows = new Float64Array(slots);
    for (let slot = 0; slot < rows.length; slot++)
      if (rows[slot] !== 0) this.#insert(hashes[slot] ?? 0, rows[slot] ?? 0);
  }
}

/** @param seed - random, so that producers cannot choose ids that collide */
export function hashBytes(bytes: Uint8Array, seed: number): number {
  let hash = seed;
  for (let at = 0; at < bytes.length; at++) {
    hash = Math.imul(hash ^ (bytes[at] ?? 0), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hashNumber(bytes.length, hash);
}

export function hashNumber(value: number, seed: number): number {
  let hash = Math.imul(seed ^ value, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
