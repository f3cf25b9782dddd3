import {
  defineTable,
  type ListOptions,
  type RaftNode,
  RaftNodeError,
  type Store,
  type StoreView,
  type Transaction,
} from '@streambus/raft-node';
import type { Clock } from '@streambus/runtime';
import type { SeededRandom } from '@streambus/runtime/testing';
import { poison, type Rank, valueCount } from './definitions.ts';
import type { Call, Lookup, LookupResult, Run } from './history.ts';

export const items = defineTable<number>({ name: 'items' });
/** Each writing run overwrites one row with its id, from which the order of the commits is read. */
export const lastRun = defineTable<number>({ name: 'last run' });
/** Only the second version of the program knows this table. */
const audit = defineTable<{ noise: string }>({ name: 'audit' });

/** Few keys, so that transactions conflict. */
const keys = ['a', 'a1', 'a2', 'b', 'b1', 'b2', 'c'];
export const maxLifetimeMs = 400;

/** The program on one node. */
export interface Application {
  readonly store: Store<RaftNode>;
  readonly version: 1 | 2;
  /** The function of its index, if it has one. */
  readonly rank: Rank | undefined;
}

export function lookUp(view: StoreView, options: Lookup): LookupResult {
  try {
    return view.list(items, { ...options, index: 'rank' });
  } catch (thrown) {
    if (thrown instanceof RaftNodeError && thrown.code === 'RAFT_NODE_VALUE_INVALID') return 'refused';
    throw thrown;
  }
}

class Refusal extends Error {
  readonly run: Run;

  constructor(run: Run) {
    super('the function has thrown');
    this.run = run;
  }
}

/** Makes random calls and records them. Functions choose their steps as they run, so no two runs are alike. */
export class Workload {
  /** In the order of their beginnings. */
  readonly calls: Call[] = [];
  readonly #random: SeededRandom;
  readonly #clock: Clock | undefined;
  #time = 0;

  /** @param clock - with it, some rows expire, and some cannot be indexed */
  constructor(random: SeededRandom, clock: Clock | undefined) {
    this.#clock = clock;
    this.#random = random;
  }

  call(application: Application, signal: AbortSignal | undefined): Promise<void> {
    const { store, rank } = application;
    return this.#record((begin) =>
      this.#random.below(6) === 0
        ? store.read((view) => this.#observe(view, begin(), rank), { signal })
        : store.transact((tx) => this.#change(tx, begin(), application), { signal }),
    );
  }

  /** Renews some rows, and makes the others overdue. It reads nothing, so it never conflicts. */
  renew({ store }: Application, nowMs: number): Promise<void> {
    return this.#record((begin) =>
      store.transact((tx) => {
        const run = begin();
        for (const key of keys) {
          const value = nowMs + (this.#random.below(2) === 0 ? maxLifetimeMs : -maxLifetimeMs);
          tx.set(items, key, value);
          run.steps.push({ type: 'set', key, value });
        }
        tx.set(lastRun, '', run.id);
        return { type: 'wrote', run };
      }),
    );
  }

  async #record(send: (begin: () => Run) => Promise<NonNullable<Call['outcome']>>): Promise<void> {
    const call: Call = { began: ++this.#time, runs: [] };
    this.calls.push(call);
    const begin = (): Run => {
      const run = { id: ++this.#time, steps: [] };
      call.runs.push(run);
      return run;
    };
    try {
      call.outcome = await send(begin);
    } catch (thrown) {
      if (thrown instanceof Refusal) call.outcome = { type: 'observed', run: thrown.run };
      else if (thrown instanceof RaftNodeError) call.outcome = { type: thrown.outcome };
      else throw thrown;
    }
    call.ended = ++this.#time;
  }

  #observe(view: StoreView, run: Run, rank: Rank | undefined): { type: 'observed'; run: Run } {
    for (let left = this.#random.below(3); left > 0; left--) {
      if (rank !== undefined && this.#random.below(2) === 0) {
        const options = this.#lookup();
        run.steps.push({ type: 'lookup', rank, options, found: lookUp(view, options) });
      } else if (this.#random.below(2) === 0) {
        const key = this.#key();
        run.steps.push({ type: 'get', key, found: view.get(items, key) });
      } else {
        const options = this.#listOptions();
        run.steps.push({ type: 'list', options, found: view.list(items, options) });
      }
    }
    return { type: 'observed', run };
  }

  #change(tx: Transaction, run: Run, { version, rank }: Application): { type: 'wrote' | 'observed'; run: Run } {
    this.#observe(tx, run, rank);
    if (this.#random.below(8) === 0) return { type: 'observed', run };
    for (let left = version; left > 0; left--) this.#write(tx, run);
    this.#observe(tx, run, rank);
    if (this.#random.below(8) === 0) throw new Refusal(run);
    // It has a fixed length and is never read, so that a seed still repeats.
    if (version === 2) tx.set(audit, this.#key(), { noise: Math.random().toFixed(12) });
    tx.set(lastRun, '', run.id);
    return { type: 'wrote', run };
  }

  #write(tx: Transaction, { steps }: Run): void {
    const [key, value] = [this.#key(), this.#value()];
    if (value === valueCount) tx.delete(items, key);
    else tx.set(items, key, value);
    steps.push(value === valueCount ? { type: 'delete', key } : { type: 'set', key, value });
  }

  /** @returns `valueCount` for a deletion */
  #value(): number {
    if (this.#clock === undefined || this.#random.below(3) > 0) return this.#random.below(valueCount + 1);
    return this.#random.below(12) === 0 ? poison : this.#clock.wallTimeMs() + this.#random.below(maxLifetimeMs);
  }

  #lookup(): Lookup {
    const rank = (): number => this.#random.below(valueCount);
    const range = {
      from: this.#sometimes(rank()),
      after: this.#sometimes(rank() - 1),
      before: this.#sometimes(rank() + 1),
    };
    return {
      ...(this.#random.below(2) === 0 ? { equals: rank() } : { range }),
      cursor: this.#sometimes({ key: this.#key(), value: 1 + this.#random.below(2) }),
      limit: this.#sometimes(1 + this.#random.below(2)),
      reverse: this.#sometimes(true),
    };
  }

  #sometimes<Value>(value: Value): Value | undefined {
    return this.#random.below(3) === 0 ? value : undefined;
  }

  #listOptions(): ListOptions {
    return {
      prefix: this.#sometimes(this.#key().slice(0, 1)),
      from: this.#sometimes(this.#sometimes(this.#key())),
      after: this.#sometimes(this.#sometimes(this.#key())),
      before: this.#sometimes(this.#key()),
      limit: this.#sometimes(1 + this.#random.below(2)),
      reverse: this.#sometimes(true),
    };
  }

  #key(): string {
    return keys[this.#random.below(keys.length)] as string;
  }
}
