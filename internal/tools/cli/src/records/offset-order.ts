import type { RecordContent } from './record.ts';

/** Follows the offsets that exported records had, to tell in which direction their partitions were read. */
export class OffsetOrder {
  readonly #last = new Map<string, number | bigint>();
  #rises = false;
  #falls = false;

  /** `unknown` until a partition has had two records. */
  get direction(): 'unknown' | 'oldestFirst' | 'newestFirst' | 'mixed' {
    if (this.#falls) return this.#rises ? 'mixed' : 'newestFirst';
    return this.#rises ? 'oldestFirst' : 'unknown';
  }

  add({ origin }: RecordContent): void {
    if (origin?.partition === undefined || origin.offset === undefined) return;
    const name = `${origin.topic}-${origin.partition}`;
    const last = this.#last.get(name);
    this.#last.set(name, origin.offset);
    if (last === undefined) return;
    if (origin.offset < last) this.#falls = true;
    else this.#rises = true;
  }
}
