import { emptySortedMap, type SortedMap, sortedMapRange } from '@streambus/runtime';
import { boundsOf, type Rows, type Stored, type Write } from './rows.ts';

/** Uncommitted writes, the last one for each key, which can be read on top of another state. */
export class WriteLayer<Item extends Write> {
  readonly #tables = new Map<string, SortedMap<string, Item>>();

  get(table: string, key: string): Item | undefined {
    return this.#tables.get(table)?.get(key);
  }

  add(write: Item): void {
    const writes = this.#tables.get(write.table) ?? emptySortedMap<string, Item>();
    this.#tables.set(write.table, writes.set(write.key, write));
  }

  /** Does nothing if a later write has replaced this one. */
  remove(write: Item): void {
    const writes = this.#tables.get(write.table);
    if (writes?.get(write.key) !== write) return;
    if (writes.size === 1) this.#tables.delete(write.table);
    else this.#tables.set(write.table, writes.delete(write.key));
  }

  toArray(): Item[] {
    const all: Item[] = [];
    for (const writes of this.#tables.values()) for (const write of writes.values()) all.push(write);
    return all;
  }

  /** @param onRead - called for each write of this layer that a reader sees, including deletions */
  over(base: Rows, onRead?: (write: Item) => void): Rows {
    return {
      get: (table, key) => {
        const write = this.get(table, key);
        if (write === undefined) return base.get(table, key);
        onRead?.(write);
        return write.value;
      },
      scan: (range, reverse) => {
        const writes = this.#tables.get(range.table);
        const rows = base.scan(range, reverse);
        if (writes === undefined) return rows;
        return merged(rows, sortedMapRange(writes, boundsOf(range, reverse)), reverse, onRead);
      },
    };
  }
}

function* merged<Item extends Write>(
  base: Iterable<readonly [string, Stored]>,
  writes: Iterable<readonly [string, Item]>,
  reverse: boolean,
  onRead: ((write: Item) => void) | undefined,
): Generator<readonly [string, Stored]> {
  const rows = base[Symbol.iterator]();
  let row = rows.next();
  for (const [key, write] of writes) {
    for (; !row.done && (reverse ? row.value[0] > key : row.value[0] < key); row = rows.next()) yield row.value;
    if (!row.done && row.value[0] === key) row = rows.next();
    onRead?.(write);
    if (write.value !== undefined) yield [key, write.value];
  }
  for (; !row.done; row = rows.next()) yield row.value;
}
