import {
  defineTable,
  type ListOptions,
  type RaftNode,
  RaftNodeError,
  type Store,
  type StoreView,
  type Transaction,
} from '@streambus/raft-node';
import type { SeededRandom } from '@streambus/runtime/testing';
import type { Call, Run } from './history.ts';

export const items = defineTable<number>({ name: 'items' });
/** Each writing run overwrites one row with its id, from which the order of the commits is read. */
export const lastRun = defineTable<number>({ name: 'last run' });
/** Only the second version of the program knows this table. */
const audit = defineTable<{ noise: string }>({ name: 'audit' });

/** Few keys and few values, so that transactions conflict, and rows return to earlier values. */
const keys = ['a', 'a1', 'a2', 'b', 'b1', 'b2', 'c'];
const valueCount = 3;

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
  #time = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  async call(store: Store<RaftNode>, version: 1 | 2, signal: AbortSignal | undefined): Promise<void> {
    const call: Call = { began: ++this.#time, runs: [] };
    this.calls.push(call);
    const begin = (): Run => {
      const run = { id: ++this.#time, steps: [] };
      call.runs.push(run);
      return run;
    };
    try {
      call.outcome = await (this.#random.below(6) === 0
        ? store.read((view) => this.#observe(view, begin()), { signal })
        : store.transact((tx) => this.#change(tx, begin(), version), { signal }));
    } catch (thrown) {
      if (thrown instanceof Refusal) call.outcome = { type: 'observed', run: thrown.run };
      else if (thrown instanceof RaftNodeError) call.outcome = { type: thrown.outcome };
      else throw thrown;
    }
    call.ended = ++this.#time;
  }

  #observe(view: StoreView, run: Run): { type: 'observed'; run: Run } {
    for (let left = this.#random.below(3); left > 0; left--) {
      if (this.#random.below(2) === 0) {
        const key = this.#key();
        run.steps.push({ type: 'get', key, found: view.get(items, key) });
      } else {
        const options = this.#listOptions();
        run.steps.push({ type: 'list', options, found: view.list(items, options) });
      }
    }
    return { type: 'observed', run };
  }

  #change(tx: Transaction, run: Run, version: 1 | 2): { type: 'wrote' | 'observed'; run: Run } {
    this.#observe(tx, run);
    if (this.#random.below(8) === 0) return { type: 'observed', run };
    for (let left = version; left > 0; left--) this.#write(tx, run);
    this.#observe(tx, run);
    if (this.#random.below(8) === 0) throw new Refusal(run);
    // It has a fixed length and is never read, so that a seed still repeats.
    if (version === 2) tx.set(audit, this.#key(), { noise: Math.random().toFixed(12) });
    tx.set(lastRun, '', run.id);
    return { type: 'wrote', run };
  }

  #write(tx: Transaction, { steps }: Run): void {
    const [key, value] = [this.#key(), this.#random.below(valueCount + 1)];
    if (value === valueCount) tx.delete(items, key);
    else tx.set(items, key, value);
    steps.push(value === valueCount ? { type: 'delete', key } : { type: 'set', key, value });
  }

  #listOptions(): ListOptions {
    const sometimes = <Value>(value: Value): Value | undefined => (this.#random.below(3) === 0 ? value : undefined);
    return {
      prefix: sometimes(this.#key().slice(0, 1)),
      from: sometimes(sometimes(this.#key())),
      after: sometimes(sometimes(this.#key())),
      before: sometimes(this.#key()),
      limit: sometimes(1 + this.#random.below(2)),
      reverse: sometimes(true),
    };
  }

  #key(): string {
    return keys[this.#random.below(keys.length)] as string;
  }
}
