import { abortable, type Wait } from './calls.ts';
import type { AttemptId } from './condition.ts';
import { digestOf } from './digest.ts';
import type { Reads, Rows, Write } from './rows.ts';
import { UncommittedEntries } from './uncommitted-entries.ts';
import { WriteLayer } from './write-layer.ts';

interface PendingWrite extends Write {
  readonly attempt: PendingAttempt;
}

/**
 * A proposed attempt of a transaction, whose outcome is not known yet. It can last as long as an outage, so it must hold
 * nothing of calls that have ended meanwhile.
 */
export class PendingAttempt {
  readonly writes: readonly PendingWrite[];
  /** The pending attempts that have read its writes. */
  dependents: Set<PendingAttempt> | undefined;
  /** Called at {@link end}. */
  waiters: Set<() => void> | undefined;
  /** It has read the writes of an attempt that failed or is doomed, so it will probably conflict. */
  isDoomed = false;
  #sources: readonly PendingAttempt[];

  constructor(writes: readonly Write[], sources: readonly PendingAttempt[]) {
    this.writes = writes.map(({ table, key, value }) => ({ table, key, value, attempt: this }));
    this.#sources = sources;
    for (const source of sources) source.dependents = (source.dependents ?? new Set()).add(this);
  }

  end(): void {
    for (const source of this.#sources) source.dependents?.delete(this);
    this.#sources = [];
    for (const waiter of this.waiters ?? []) waiter();
  }
}

/** @param attempts - distinct, and none has ended yet */
export async function allEnded(attempts: readonly PendingAttempt[], wait: Wait): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let left = attempts.length;
  const onEnded = (): void => {
    if (--left === 0) resolve();
  };
  if (left === 0) resolve();
  for (const attempt of attempts) attempt.waiters = (attempt.waiters ?? new Set()).add(onEnded);
  try {
    await abortable(promise, wait);
  } finally {
    for (const attempt of attempts) attempt.waiters?.delete(onEnded);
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
    const attempt = new PendingAttempt(writes, sources);
    this.#attempts.set(attempt, id);
    for (const write of attempt.writes) {
      this.#layer.add(write);
      this.entries.add(write);
    }
    return attempt;
  }

  remove(attempt: PendingAttempt, isCommitted: boolean): void {
    this.#attempts.delete(attempt);
    for (const write of attempt.writes) {
      this.#layer.remove(write);
      this.entries.remove(write);
    }
    const doomed = isCommitted ? [] : [...(attempt.dependents ?? [])];
    for (let next = doomed.pop(); next !== undefined; next = doomed.pop()) {
      if (next.isDoomed) continue;
      next.isDoomed = true;
      doomed.push(...(next.dependents ?? []));
    }
    attempt.end();
  }
}
