/** The memory that all partitions of a coordinator share. Only requests ask it: stored state always loads. */
export interface MemoryBudget {
  /** Whether an existing group may grow. */
  admits(bytes: number): boolean;
  /** Whether there is room for a new group or transactional id. */
  admitsNew(name: string, bytes: number): boolean;
}

export const unlimitedMemory: MemoryBudget = { admits: () => true, admitsNew: () => true };

const maxPrefixLength = 100;

/**
 * The name up to its first number or hexadecimal id: `orders-*` for `orders-17` and `orders-fa3b…`. Coordinators do not
 * store who created a name, but an application that fills a budget generates its names, and they share this prefix.
 */
export function prefixOf(name: string): string {
  return name.slice(0, maxPrefixLength).replace(/[a-f]*\d.*/is, '*');
}

/** The memory of names by their {@link prefixOf}. */
export class PrefixBytes {
  readonly #entries = new Map<string, { bytes: number; readonly example: string }>();

  get(prefix: string): number {
    return this.#entries.get(prefix)?.bytes ?? 0;
  }

  /** @param bytes - negative for a name that is removed */
  add(name: string, bytes: number): void {
    const prefix = prefixOf(name);
    const entry = this.#entries.get(prefix) ?? { bytes: 0, example: name };
    entry.bytes += bytes;
    if (entry.bytes === 0) this.#entries.delete(prefix);
    else this.#entries.set(prefix, entry);
  }

  /** The bytes of each prefix, with a name that has it. */
  *amounts(): Generator<readonly [name: string, bytes: number]> {
    for (const { example, bytes } of this.#entries.values()) yield [example, bytes];
  }
}
