import type { AppliedEntry, StateMachine, StateMachineRestore } from '../api/state-machine.ts';
import { resumesAtCommit } from '../driver/resume.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import { proposalReviews } from '../proposals/proposal-review.ts';
import { Certifier } from './certifier.ts';
import { type ChangeListener, ChangeListeners } from './change-listeners.ts';
import { hasCondition } from './condition.ts';
import { hasDigest } from './digest.ts';
import { decodeEntry, isTransaction, type StoreEntry } from './entry.ts';
import { oldGenerationBytes } from './heap-limit.ts';
import { noTables, rowsOf, type Tables, withWrites } from './rows.ts';
import { SizeWarning } from './size.ts';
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
  readonly #listeners = new ChangeListeners();
  readonly #report: ReportProblem;
  readonly #sizeWarning: SizeWarning;
  /** Whether a transaction or a snapshot has shown that the cluster runs a store. */
  #isStoreCluster = false;
  #skippedEntries = 0;
  readonly #certifier = new Certifier();
  #lastIndex = 0;
  #uncertifiedTerm = 0;
  #restores = 0;
  #indexBytes = 0;

  constructor(report: ReportProblem = () => {}, heapLimitBytes: number = oldGenerationBytes()) {
    Object.assign(this, { [resumesAtCommit]: true });
    this.#report = report;
    proposalReviews.set(this, (proposals, term, firstIndex) => this.reviewProposals(proposals, term, firstIndex));
    this.#sizeWarning = new SizeWarning(heapLimitBytes, report);
  }

  get warningBytes(): number {
    return this.#sizeWarning.thresholdBytes;
  }

  /** The size of this node's indexes, which are not replicated but share the heap. */
  get indexBytes(): number {
    return this.#indexBytes;
  }

  addIndexBytes(change: number): void {
    this.#indexBytes += change;
    if (change > 0) this.#sizeWarning.onChanged(this.#tables, this.#indexBytes, change);
  }

  get skippedEntries(): number {
    return this.#skippedEntries;
  }

  get tables(): Tables {
    return this.#tables;
  }

  get report(): ReportProblem {
    return this.#report;
  }

  /** A log index that {@link tables} includes: that of the last applied transaction. */
  get lastIndex(): number {
    return this.#lastIndex;
  }

  /** The last term whose leader has appended a condition without checking it, as 0.3.0 does; 0 if there is none. */
  get uncertifiedTerm(): number {
    return this.#uncertifiedTerm;
  }

  /** How often a snapshot has replaced the tables. */
  get restores(): number {
    return this.#restores;
  }

  reviewProposals(proposals: readonly Uint8Array[], term: number, firstIndex: number): readonly Uint8Array[] {
    return this.#certifier.review(proposals, term, firstIndex);
  }

  /** Sets the one observer of applied entries. */
  observe(onApplied: (entry: StoreEntry, isCommitted: boolean) => void): void {
    this.#onApplied = onApplied;
  }

  /** Calls the listener when rows with the prefix may have changed. @returns a function that removes it */
  onChange(table: string, listener: ChangeListener, prefix = ''): () => void {
    return this.#listeners.add(table, prefix, listener);
  }

  apply({ data, index, term }: AppliedEntry): Uint8Array {
    // A log that begins with foreign entries is another application's data, which the next snapshot would delete.
    if (this.#isStoreCluster && !isTransaction(data)) return this.#skip(index);
    const entry = decodeEntry(data);
    this.#isStoreCluster = true;
    this.#lastIndex = index;
    if (hasCondition(entry)) this.#uncertifiedTerm = term;
    const isCurrent = hasDigest(entry.reads, rowsOf(this.#tables), entry.digest);
    if (isCurrent) {
      const before = this.#tables;
      this.#tables = withWrites(this.#tables, entry.writes);
      this.#sizeWarning.onChanged(this.#tables, this.#indexBytes, data.length);
      for (const write of entry.writes) this.#listeners.notify(write, before);
    }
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
        const before = this.#tables;
        this.#tables = decoder.finish();
        this.#restores++;
        this.#isStoreCluster = true;
        this.#sizeWarning.onChanged(this.#tables, this.#indexBytes, Number.POSITIVE_INFINITY);
        this.#listeners.notifyAll(before);
      },
    };
  }

  /** No version of the store applies such an entry, so the replicas stay equal. */
  #skip(index: number): Uint8Array {
    if (this.#skippedEntries++ === 0) {
      const why = 'a node with this clusterId runs another state machine';
      this.#report('error', `entry ${index} is not a transaction, and is skipped like all such entries: ${why}`, {
        code: 'SB_STORE_FOREIGN_ENTRY',
        index,
      });
    }
    return conflicted;
  }
}
