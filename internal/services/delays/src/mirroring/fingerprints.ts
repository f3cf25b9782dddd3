import type { Item } from './items.ts';

/** The table grows, and is given up, one shard at a time. */
export const shardCount = 256;
/** A slot has 64 bits for the key, 30 for the version, and 2 for the state. */
const slotWords = 3;
const states = { empty: 0, unmatched: 1, matched: 2, removed: 3 } as const;
const stateMask = 3;
const maxLoad = 0.85;
const growth = 1.5;

interface Shard {
  readonly slots: Int32Array;
  count: number;
}

/**
 * Hashes of the items of the target cluster, at about 18 bytes each. When they exceed the limit, the table covers fewer
 * shards, and the caller compares the others in another round.
 */
export class Fingerprints {
  readonly #shards = new Map<number, Shard>();
  readonly #fromShard: number;
  readonly #maxBytes: number;
  #toShard: number = shardCount;
  #bytes = 0;
  #unmatched = 0;

  constructor(fromShard: number, maxBytes: number) {
    this.#fromShard = fromShard;
    this.#maxBytes = maxBytes;
  }

  /** The first shard that is left to the next round. */
  get toShard(): number {
    return this.#toShard;
  }

  get hasUnmatched(): boolean {
    return this.#unmatched > 0;
  }

  covers(key: ItemKey): boolean {
    return shardOf(key) >= this.#fromShard && shardOf(key) < this.#toShard;
  }

  /** Notes an item of the target cluster, or its removal. */
  add(key: ItemKey, item: Item | undefined): void {
    if (!this.covers(key)) return;
    const shard = this.#withRoom(shardOf(key));
    const at = find(shard.slots, key);
    if (shard.slots[at + 2] === states.empty) shard.count++;
    shard.slots[at] = key.high;
    shard.slots[at + 1] = key.low;
    this.#store(shard.slots, at, item ? versionOf(item) | states.unmatched : states.removed);
    while (this.#bytes > this.#maxBytes && this.#toShard > this.#fromShard + 1) this.#dropLastShard();
  }

  compare(key: ItemKey, item: Item): 'absent' | 'same' | 'different' {
    const word = this.#wordOf(key);
    if (!isPresent(word)) return 'absent';
    return (word & ~stateMask) === versionOf(item) ? 'same' : 'different';
  }

  /** Notes the version that the source has of a present item. @param item - undefined if the source has removed it */
  match(key: ItemKey, item: Item | undefined): void {
    const word = this.#wordOf(key);
    const slots = this.#shards.get(shardOf(key))?.slots;
    if (slots === undefined || !isPresent(word)) return;
    const next = item ? versionOf(item) | states.matched : (word & ~stateMask) | states.unmatched;
    this.#store(slots, find(slots, key), next);
  }

  isUnmatched(key: ItemKey): boolean {
    return (this.#wordOf(key) & stateMask) === states.unmatched;
  }

  #wordOf(key: ItemKey): number {
    const slots = this.#shards.get(shardOf(key))?.slots;
    return slots?.[find(slots, key) + 2] ?? states.empty;
  }

  #store(slots: Int32Array, at: number, word: number): void {
    if (((slots[at + 2] ?? 0) & stateMask) === states.unmatched) this.#unmatched--;
    if ((word & stateMask) === states.unmatched) this.#unmatched++;
    slots[at + 2] = word;
  }

  #withRoom(index: number): Shard {
    const shard = this.#shards.get(index) ?? { slots: new Int32Array(), count: 0 };
    const capacity = shard.slots.length / slotWords;
    if (shard.count + 1 <= capacity * maxLoad) return shard;
    const slots = new Int32Array(Math.ceil(Math.max(4, capacity * growth)) * slotWords);
    for (let at = 0; at < shard.slots.length; at += slotWords) {
      const word = shard.slots[at + 2] ?? states.empty;
      if (word === states.empty) continue;
      const key = { high: shard.slots[at] ?? 0, low: shard.slots[at + 1] ?? 0 };
      const to = find(slots, key);
      slots[to] = key.high;
      slots[to + 1] = key.low;
      slots[to + 2] = word;
    }
    this.#bytes += slots.byteLength - shard.slots.byteLength;
    const grown = { slots, count: shard.count };
    this.#shards.set(index, grown);
    return grown;
  }

  #dropLastShard(): void {
    const slots = this.#shards.get(--this.#toShard)?.slots ?? new Int32Array();
    for (let at = 0; at < slots.length; at += slotWords) this.#store(slots, at, states.empty);
    this.#bytes -= slots.byteLength;
    this.#shards.delete(this.#toShard);
  }
}

/** A 64-bit hash of the identity of an item. */
export interface ItemKey {
  readonly high: number;
  readonly low: number;
}

/** @param topic - a number that stands for the topic in both clusters */
export function hashKey(topic: number, id: string): ItemKey {
  let high = mix(topic + 1);
  let low = mix(~topic);
  for (let at = 0; at < id.length; at++) {
    const code = id.charCodeAt(at);
    high = mix(high + code);
    low = mix(low ^ high) + code;
  }
  return { high, low: mix(low) };
}

function mix(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x9e3779b1);
  const twice = Math.imul(once ^ (once >>> 15), 0x2c1b3c6d);
  return twice ^ (twice >>> 16);
}

const shardOf = ({ high }: ItemKey): number => high >>> 24;
const isPresent = (word: number): boolean => word !== states.empty && word !== states.removed;

function versionOf({ timeMs, checksum }: Item): number {
  return mix(mix(mix(timeMs / 2 ** 32) ^ timeMs) ^ checksum) & ~stateMask;
}

/** The slot of a key, or the empty one that it would take, by linear probing. */
function find(slots: Int32Array, { high, low }: ItemKey): number {
  let at = ((low >>> 0) % (slots.length / slotWords)) * slotWords;
  while (slots[at + 2] !== states.empty && (slots[at] !== high || slots[at + 1] !== low))
    at = (at + slotWords) % slots.length;
  return at;
}
