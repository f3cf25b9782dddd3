import type { RaftNode } from '../api/raft-node.ts';
import { removedError } from '../errors/errors.ts';
import type { Row, WatchOptions } from './api.ts';
import type { LeaderProbe } from './leader-probe.ts';
import { boundsOf, type Tables } from './rows.ts';
import type { StoreMachine } from './store-machine.ts';
import type { DefinedTable } from './table.ts';
import { type RowChange, TableRows } from './table-rows.ts';

type Step<Value> = Iterable<Row<Value | undefined>>;

interface WatchSource {
  readonly node: RaftNode;
  readonly machine: StoreMachine;
  readonly leader: LeaderProbe;
}

/** Compares versions of the table's tree, so it needs no buffer, and also works across a restored snapshot. */
export function watchTable<Value>(
  { node, machine, leader }: WatchSource,
  table: DefinedTable,
  { signal, prefix = '', requireLeader = false }: WatchOptions = {},
): AsyncIterableIterator<Step<Value>> {
  const range = boundsOf({ table: table.name, prefix, from: '', before: undefined }, false);
  const rowsIn = (tables: Tables): TableRows => tables.get(table.name) ?? TableRows.empty;
  /** A version whose rows with the prefix are those that the consumer knows. */
  let seen = TableRows.empty;
  let isClosed = false;
  let leaderFailure: Error | undefined;
  let wake = (): void => {};
  const isWanted = (): boolean => !isClosed && signal?.aborted !== true;

  function onLeaderChecked(failure: Error | undefined): void {
    leaderFailure = failure;
    wake();
  }

  function goesOn(): boolean {
    if (!isWanted() || !isRunning(node)) return false;
    if (requireLeader) leaderFailure ??= leader.poll();
    if (leaderFailure !== undefined) throw leaderFailure;
    return true;
  }

  /** Registers only while it waits, so that an abandoned iterator leaves nothing behind. */
  function untilWoken(onWake?: () => void): Promise<void> {
    return new Promise((resolve) => {
      wake = () => {
        signal?.removeEventListener('abort', wake);
        wake = () => {};
        onWake?.();
        resolve();
      };
      signal?.addEventListener('abort', wake);
    });
  }

  function nextChange(): Promise<void> {
    // Otherwise each idle watcher would keep its own old version of the whole table alive.
    seen = TableRows.empty;
    let beforeChange: Tables | undefined;
    const onChange = (before: Tables): void => {
      beforeChange = before;
      wake();
    };
    const releases = [
      machine.onChange(table.name, onChange, prefix),
      node.subscribe(({ type }) => {
        if (type === 'failed' || type === 'removed' || (type === 'leader' && node.status().phase === 'stopped')) wake();
      }),
    ];
    if (requireLeader) releases.push(leader.onFailure(() => wake()));
    return untilWoken(() => {
      seen = rowsIn(beforeChange ?? machine.tables);
      for (const release of releases) release();
    });
  }

  /** @returns undefined if nothing has changed */
  function takeStep(): Step<Value> | undefined {
    const [before, after] = [seen, rowsIn(machine.tables)];
    if (before === after) return undefined;
    seen = after;
    if (prefix === '') return stepOf(table, { [Symbol.iterator]: () => after.changesSince(before) });
    // An array, because a consumer holds its last step while it waits, and so would hold both versions.
    const changes = [...after.changesInRange(before, range)];
    return changes.length === 0 ? undefined : stepOf(table, changes);
  }

  async function* steps(): AsyncGenerator<Step<Value>, void, void> {
    if (!isWanted()) return;
    if (requireLeader) {
      void leader.check().then(onLeaderChecked);
      await untilWoken();
      if (!goesOn()) return;
    }
    yield takeStep() ?? stepOf(table, []);
    while (goesOn()) {
      const step = takeStep();
      if (step === undefined) await nextChange();
      else yield step;
    }
  }

  const generator = steps();
  return {
    next: () => generator.next(),
    // A generator would queue this call behind a pending `next`.
    return() {
      isClosed = true;
      wake();
      return generator.return();
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

/** @throws RaftNodeError if the node gets no further entries for another reason than `stop` */
function isRunning(node: RaftNode): boolean {
  const { phase, failure, isRemoved, nodeId, clusterId } = node.status();
  if (failure !== undefined) throw failure;
  if (phase === 'stopped') return false;
  if (isRemoved) throw removedError(nodeId, clusterId);
  return true;
}

function stepOf<Value>(table: DefinedTable, changes: Iterable<RowChange>): Step<Value> & { toJSON(): unknown } {
  const rows = () => decodeRows<Value>(table, changes);
  return { [Symbol.iterator]: rows, toJSON: () => [...rows()] };
}

/** No later step repeats these rows, so one that cannot be decoded throws only after all others. */
function* decodeRows<Value>(table: DefinedTable, changes: Iterable<RowChange>): Generator<Row<Value | undefined>> {
  let failure: unknown;
  for (const [key, stored] of changes) {
    let value: Value | undefined;
    try {
      value = stored === undefined ? undefined : table.decode<Value>(key, stored);
    } catch (thrown) {
      failure ??= thrown;
      continue;
    }
    yield { key, value };
  }
  if (failure !== undefined) throw failure;
}
