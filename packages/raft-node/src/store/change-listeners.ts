import type { RowKey, Tables } from './rows.ts';

/** @param before - the state before the transaction or the snapshot that has caused the call */
export type ChangeListener = (before: Tables) => void;

type ByPrefix = Map<string, Set<ChangeListener>>;

/** Listeners to key prefixes. A write costs one lookup for each distinct length of a prefix, however many listen. */
export class ChangeListeners {
  /** By table, and by the length of the prefix. No map or set is empty. */
  readonly #tables = new Map<string, Map<number, ByPrefix>>();

  /** @returns a function that removes the listener */
  add(table: string, prefix: string, listener: ChangeListener): () => void {
    const byLength = this.#tables.get(table) ?? new Map<number, ByPrefix>();
    const byPrefix: ByPrefix = byLength.get(prefix.length) ?? new Map();
    const listeners = byPrefix.get(prefix) ?? new Set();
    this.#tables.set(table, byLength.set(prefix.length, byPrefix.set(prefix, listeners.add(listener))));
    return () => {
      if (!listeners.delete(listener)) return;
      if (listeners.size === 0) byPrefix.delete(prefix);
      if (byPrefix.size === 0) byLength.delete(prefix.length);
      if (byLength.size === 0) this.#tables.delete(table);
    };
  }

  notify({ table, key }: RowKey, before: Tables): void {
    for (const [length, byPrefix] of this.#tables.get(table) ?? []) {
      for (const listener of byPrefix.get(key.slice(0, length)) ?? []) listener(before);
    }
  }

  notifyAll(before: Tables): void {
    for (const byLength of this.#tables.values()) {
      for (const byPrefix of byLength.values()) {
        for (const listeners of byPrefix.values()) for (const listener of listeners) listener(before);
      }
    }
  }
}
