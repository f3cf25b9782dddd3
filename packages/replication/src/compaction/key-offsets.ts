import { assert } from '@streambus/runtime';

/** An offset, a hash, a position and a length. */
const slotBytes = 20;
/** The first pages are smaller, because most logs have few keys. */
const smallestPageBytes = 4 * 1024;
const pageBytes = 1024 * 1024;
const maxPages = 2 ** 32 / pageBytes;
const smallestCapacity = 16;
/** Limits the search for a key, so that keys which were chosen to collide cannot slow down compaction. */
const maxProbes = 1024;

export interface KeyOffsetsOptions {
  /** Memory for keys and offsets. The first key is always accepted. */
  readonly memoryBytes: number;
  /** Maximum number of keys, so that small logs need little memory. */
  readonly expectedKeys: number;
}

/**
 * The latest offset of each key: a hash table with open addressing in flat arrays. Keys are stored and compared in
 * full, so there are no false matches. Memory is allocated in pages, which avoids long pauses.
 */
export class KeyOffsets {
  readonly #memoryBytes: number;
  readonly #mask: number;
  /** The offset plus one; 0 for a free slot. */
  readonly #offsets: Float64Array;
  readonly #hashes: Uint32Array;
  /** The position of the key, counted over all pages. */
  readonly #places: Uint32Array;
  readonly #lengths: Uint32Array;
  readonly #pages: Uint8Array[] = [];
  #usedOfPage = 0;
  #heldBytes: number;
  #size = 0;

  constructor({ memoryBytes, expectedKeys }: KeyOffsetsOptions) {
    // Half of the memory is for keys and half for slots, a quarter of which stay free.
    const affordable = 2 ** Math.floor(Math.log2(Math.max(1, memoryBytes / 2 / slotBytes)));
    const wanted = 2 ** Math.ceil(Math.log2(Math.max(1, (expectedKeys * 4) / 3 + 1)));
    const capacity = Math.max(smallestCapacity, Math.min(affordable, wanted));
    this.#memoryBytes = memoryBytes;
    this.#mask = capacity - 1;
    this.#offsets = new Float64Array(capacity);
    this.#hashes = new Uint32Array(capacity);
    this.#places = new Uint32Array(capacity);
    this.#lengths = new Uint32Array(capacity);
    this.#heldBytes = capacity * slotBytes;
  }

  get size(): number {
    return this.#size;
  }

  /** Allocated memory in bytes. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /**
   * Stores the offset of a key. Offsets must be added in ascending order.
   *
   * @param bytes - contains the key at `start`, `length` bytes long
   * @returns false if there is no room for another key; nothing is stored
   */
  put(bytes: Uint8Array, start: number, length: number, offset: number): boolean {
    const hash = hashOf(bytes, start, length);
    const slot = this.#find(bytes, start, length, hash);
    if (slot < 0) return false;
    if (this.#offsets[slot] === 0) {
      if (this.#size > 0 && !this.#hasCapacity(length)) return false;
      this.#places[slot] = this.#keep(bytes, start, length);
      this.#lengths[slot] = length;
      this.#hashes[slot] = hash;
      this.#size++;
    }
    this.#offsets[slot] = offset + 1;
    return true;
  }

  /** The latest offset of a key, -1 if there is none. */
  latest(bytes: Uint8Array, start: number, length: number): number {
    const slot = this.#find(bytes, start, length, hashOf(bytes, start, length));
    return slot < 0 ? -1 : (this.#offsets[slot] ?? 0) - 1;
  }

  /** The slot of a key, or the free slot for it; -1 if the key is missing and there is no free slot. */
  #find(bytes: Uint8Array, start: number, length: number, hash: number): number {
    let slot = hash & this.#mask;
    for (let probe = 0; probe < maxProbes; probe++) {
      if (this.#offsets[slot] === 0) return slot;
      if (this.#hashes[slot] === hash && this.#lengths[slot] === length && this.#equals(slot, bytes, start, length)) {
        return slot;
      }
      slot = (slot + 1) & this.#mask;
    }
    return -1;
  }

  #equals(slot: number, bytes: Uint8Array, start: number, length: number): boolean {
    const place = this.#places[slot] ?? 0;
    const page = this.#pages[Math.floor(place / pageBytes)];
    assert(page !== undefined, () => `no page holds the key at ${place}`);
    const at = place % pageBytes;
    for (let index = 0; index < length; index++) if (page[at + index] !== bytes[start + index]) return false;
    return true;
  }

  #hasCapacity(length: number): boolean {
    if (this.#size >= (this.#mask + 1) * 0.75) return false;
    if (this.#fitsPage(length)) return true;
    return this.#heldBytes + this.#nextPageBytes(length) <= this.#memoryBytes && this.#pages.length < maxPages;
  }

  /** A key that is longer than a page gets a page of its own. */
  #nextPageBytes(length: number): number {
    return Math.max(length, Math.min(pageBytes, smallestPageBytes * 2 ** this.#pages.length));
  }

  #fitsPage(length: number): boolean {
    const page = this.#pages.at(-1);
    return page !== undefined && this.#usedOfPage < pageBytes && this.#usedOfPage + length <= page.length;
  }

  #keep(bytes: Uint8Array, start: number, length: number): number {
    if (!this.#fitsPage(length)) {
      const page = new Uint8Array(this.#nextPageBytes(length));
      this.#pages.push(page);
      this.#heldBytes += page.length;
      this.#usedOfPage = 0;
    }
    const at = this.#usedOfPage;
    this.#pages.at(-1)?.set(bytes.subarray(start, start + length), at);
    this.#usedOfPage += length;
    return (this.#pages.length - 1) * pageBytes + at;
  }
}

/** MurmurHash3, 32 bits. */
function hashOf(bytes: Uint8Array, start: number, length: number): number {
  const end = start + length;
  let hash = 0;
  let at = start;
  for (; at + 4 <= end; at += 4) {
    const word =
      (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
    hash ^= scrambled(word);
    hash = (Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64) | 0;
  }
  let rest = 0;
  for (let index = end - 1; index >= at; index--) rest = (rest << 8) | (bytes[index] ?? 0);
  hash ^= scrambled(rest) ^ length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function scrambled(word: number): number {
  const mixed = Math.imul(word, 0xcc9e2d51);
  return Math.imul((mixed << 15) | (mixed >>> 17), 0x1b873593);
}
