import { defer } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { removedError } from '../errors/errors.ts';
import type { Row } from './api.ts';
import type { StoreMachine } from './store-machine.ts';
import type { DefinedTable } from './table.ts';
import { TableRows } from './table-rows.ts';

type Step<Value> = Iterable<Row<Value | undefined>>;

/** Compares versions of the table's tree, so it needs no buffer, and also works across a restored snapshot. */
export function watchTable<Value>(
  node: RaftNode,
  machine: StoreMachine,
  table: DefinedTable,
  signal: AbortSignal | undefined,
): AsyncIterableIterator<Step<Value>> {
  const current = (): TableRows => machine.tables.get(table.name) ?? TableRows.empty;
  let isClosed = false;
  let woken = defer<void>();
  const wake = (): void => woken.resolve();
  const isWanted = (): boolean => !isClosed && signal?.aborted !== true;

  /** Registers only while it waits, so that an abandoned iterator leaves nothing behind. */
  async function nextEvent(): Promise<void> {
    woken = defer();
    const releases = [machine.onChange(table.name, wake), node.subscribe(wake)];
    signal?.addEventListener('abort', wake);
    await woken.promise;
    signal?.removeEventListener('abort', wake);
    for (const release of releases) release();
  }

  async function* steps(): AsyncGenerator<Step<Value>, void, void> {
    let seen: TableRows | undefined;
    while (isWanted() && (seen === undefined || isRunning(node))) {
      const [before = TableRows.empty, after] = [seen, current()];
      if (after === seen) await nextEvent();
      else {
        seen = after;
        yield { [Symbol.iterator]: () => changedRows<Value>(table, before, after) };
      }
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

function* changedRows<Value>(
  table: DefinedTable,
  before: TableRows,
  after: TableRows,
): Generator<Row<Value | undefined>> {
  for (const [key, stored] of after.changesSince(before)) {
    yield { key, value: stored === undefined ? undefined : table.decode<Value>(key, stored) };
  }
}
