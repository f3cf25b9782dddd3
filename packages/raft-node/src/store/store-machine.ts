import type { AppliedEntry, StateMachine, StateMachineRestore } from '../api/state-machine.ts';
import { digestOf } from './digest.ts';
import { decodeEntry, type StoreEntry } from './entry.ts';
import { noTables, rowsOf, type Tables, withWrites } from './rows.ts';
import { SnapshotDecoder, snapshotPieces } from './snapshot.ts';

const committed = new Uint8Array(0);
const conflicted = Uint8Array.of(1);

/** @param result - of {@link StoreMachine.apply} */
export function isCommitted(result: Uint8Array): boolean {
  return result.length === 0;
}

/** The replicated part of a store. It runs no code of the application, and never looks into a value. */
export class StoreMachine implements StateMachine {
  readonly isPersistent = false;
  readonly hasImmutableSnapshots = true;
  #tables: Tables = noTables;
  #onApplied: ((entry: StoreEntry, isCommitted: boolean) => void) | undefined;

  get tables(): Tables {
    return this.#tables;
  }

  /** Sets the one observer of applied entries. */
  observe(onApplied: (entry: StoreEntry, isCommitted: boolean) => void): void {
    this.#onApplied = onApplied;
  }

  apply({ data }: AppliedEntry): Uint8Array {
    const entry = decodeEntry(data);
    const isCurrent = digestOf(entry.reads, rowsOf(this.#tables)) === entry.digest;
    if (isCurrent) this.#tables = withWrites(this.#tables, entry.writes);
    this.#onApplied?.(entry, isCurrent);
    return isCurrent ? committed : conflicted;
  }

  snapshot(): Iterable<Uint8Array> {
    return snapshotPieces(this.#tables);
  }

  restore(snapshot: Uint8Array): void {
    const restore = this.beginRestore();
    restore.add(snapshot);
    restore.finish();
  }

  beginRestore(): StateMachineRestore {
    const decoder = new SnapshotDecoder();
    return {
      add: (piece) => decoder.add(piece),
      finish: () => {
        this.#tables = decoder.finish();
      },
    };
  }
}
