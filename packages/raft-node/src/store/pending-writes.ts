import { type Deferred, defer } from '@streambus/runtime';
import type { AttemptId } from './condition.ts';
import { digestOf } from './digest.ts';
import type { Reads, Rows, Write } from './rows.ts';
import { UncommittedEntries } from './uncommitted-entries.ts';
import { WriteLayer } from './write-layer.ts';

interface PendingWrite extends Write {
  readonly attempt: PendingAttempt;
}

/** A proposed attempt of a transaction, whose outcome is not known yet. */
export class PendingAttempt {
  readonly writes: readonly PendingWrite[];
  /** The attempts that have read its writes. */
  readonly dependents: PendingAttempt[] = [];
  /** It has read the writes of an attempt that failed or is doomed, so it will probably conflict. */
  isDoomed = false;
  #ended: Deferred<void> | undefined;

  constructor(writes: readonly Write[]) {
    this.writes = writes.map(({ table, key, value }) => ({ table, key, value, attempt: this }));
  }

  /** Resolves at {@link end}, which must not have been called yet. */
  ended(): Promise<void> {
    this.#ended ??= defer();
    return this.#ended.promise;
  }

  end(): void {
    this.#ended?.resolve();
  }
}

/**
 * The writes that this node has proposed. Its later transactions read them, so that a thousand increments of one key
 * share one round trip. If an attempt fails, the digests of those that have read its writes no longer match.
 */
export class PendingWrites {
  readonly #layer = new WriteLayer<PendingWrite>();
  readonly #attempts = new Map<PendingAttempt, AttemptId>();
  /** It includes writes that later ones have replaced, because those may fail. */
  readonly entries: UncommittedEntries = new UncommittedEntries(() =>
    [...this.#attempts.keys()].flatMap(({ writes }) => writes),
  );

  writersOf(tables: readonly string[]): AttemptId[] {
    const ids: AttemptId[] = [];
    for (const [{ writes }, id] of this.#attempts) if (writes.some(({ table }) => tables.includes(table))) ids.push(id);
    return ids;
  }

  over(committed: Rows): Rows {
    return this.#layer.over(committed);
  }

  /** The digest of reads of {@link over}, and the attempts whose writes they see. */
  inspect(reads: Reads, committed: Rows): { readonly digest: string; readonly sources: readonly PendingAttempt[] } {
    const sources = new Set<PendingAttempt>();
    const rows = this.#layer.over(committed, ({ attempt }) => sources.add(attempt));
    return { digest: digestOf(reads, rows), sources: [...sources] };
  }

  add(id: AttemptId, writes: readonly Write[], sources: readonly PendingAttempt[]): PendingAttempt {
    const attempt = new PendingAttempt(writes);
    this.#attempts.set(attempt, id);
    for (const write of attempt.writes) {
      this.#layer.add(write);
      this.entries.add(write);
    }
    for (const source of sources) source.dependents.push(attempt);
    return attempt;
  }

  remove(attempt: PendingAttempt, isCommitted: boolean): void {
    this.#attempts.delete(attempt);
    for (const write of attempt.writes) {
      this.#layer.remove(write);
      this.entries.remove(write);
    }
    const doomed = isCommitted ? [] : [...attempt.dependents];
    for (let next = doomed.pop(); next !== undefined; next = doomed.pop()) {
      if (next.isDoomed) continue;
      next.isDoomed = true;
      doomed.push(...next.dependents);
    }
    attempt.end();
  }
}
