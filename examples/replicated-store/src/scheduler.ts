import {
  defineTable,
  type Leadership,
  type RaftNode,
  type Store,
  type Transaction,
  whileLeader,
} from '@streambus/raft-node';
import { type Clock, delay } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';

/** The time of each schedule's last run, as Unix time in milliseconds. */
const lastRuns = defineTable<number>({ name: 'last runs' });

export interface Schedule {
  readonly name: string;
  readonly everyMs: number;
  /** Its writes commit with the record of the run. To act outside the store, write a row that a worker picks up. */
  run(tx: Transaction, dueMs: number): void;
  /** Gets the errors of `run`, which is tried again after a second. */
  readonly onError: (error: unknown) => void;
}

/**
 * Runs a schedule once per period in the whole cluster. Call it on every node; it resolves when the store stops.
 * Periods that have passed without a leader are skipped.
 */
export function runSchedule(store: Store<RaftNode>, schedule: Schedule, clock: Clock = nodeClock): Promise<void> {
  const { name, everyMs, onError } = schedule;
  const task = async ({ signal }: Leadership): Promise<void> => {
    for (;;) {
      const dueMs = Math.floor(clock.wallTimeMs() / everyMs) * everyMs;
      const runIfDue = (tx: Transaction): void => {
        // The previous leader may have run this period, or may be trying to, unaware that it was replaced.
        if ((tx.get(lastRuns, name) ?? 0) >= dueMs) return;
        tx.set(lastRuns, name, dueMs);
        schedule.run(tx, dueMs);
      };
      await store.transact(runIfDue, { signal });
      await delay(clock, Math.max(0, dueMs + everyMs - clock.wallTimeMs()), signal);
    }
  };
  return whileLeader(store.node, task, { onError }, { clock });
}
