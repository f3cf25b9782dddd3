import { hash } from 'node:crypto';
import { type JobRows, type RowState, rowStates, slotOf } from './job-rows.ts';
import { hashNumber, RowIndex } from './row-index.ts';

const entryBytes = 24;

/** Two numbers above 0 with 96 bits of the SHA-256 of a name. They fit into columns, however long the name is. */
export type Fingerprint = readonly [high: number, low: number];

export function fingerprintOf(name: Uint8Array | string): Fingerprint {
  const digest = hash('sha256', name, 'buffer');
  return [digest.readUIntBE(0, 6) + 1, digest.readUIntBE(6, 6) + 1];
}

/** An add id is unique only among the adds of one id, which may be empty. */
export function fingerprintOfAdd(id: Uint8Array, addId: Uint8Array): Fingerprint {
  return fingerprintOf(Buffer.concat([Buffer.from(`${id.length} `), id, addId]));
}

/** Finds the rows that have an add id. */
export class AddIndex {
  readonly #rows: JobRows;
  readonly #seed: number;
  #index: RowIndex | undefined;
  #size = 0;

  constructor(rows: JobRows, hashSeed: number) {
    this.#rows = rows;
    this.#seed = hashSeed;
  }

  get memoryBytes(): number {
    return this.#size * entryBytes;
  }

  add(row: number, [high, low]: Fingerprint): void {
    const page = this.#rows.page(row);
    page.store('addIdHigh', slotOf(row), high);
    page.store('addIdLow', slotOf(row), low);
  }

  /** Follows a change of state. Uncommitted rows are not indexed, because they are not jobs yet. */
  change(row: number, before: RowState, after: RowState): void {
    const low = this.#lowOf(row);
    const change = +(before === rowStates.uncommitted) - +(after === rowStates.gone);
    if (low === 0 || change === 0) return;
    this.#index ??= new RowIndex();
    if (change > 0) this.#index.add(hashNumber(low, this.#seed), row);
    else this.#index.remove(hashNumber(low, this.#seed), row);
    this.#size += change;
  }

  of(row: number): Fingerprint | undefined {
    const low = this.#lowOf(row);
    return low === 0 ? undefined : [this.#rows.get(row, 'addIdHigh'), low];
  }

  find([high, low]: Fingerprint): readonly number[] {
    const rows = this.#index?.find(hashNumber(low, this.#seed)) ?? [];
    return rows.filter((row) => this.#lowOf(row) === low && this.#rows.get(row, 'addIdHigh') === high);
  }

  #lowOf(row: number): number {
    return this.#rows.page(row).addIdLow?.[slotOf(row)] ?? 0;
  }
}
