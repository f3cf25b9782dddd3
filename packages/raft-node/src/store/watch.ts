import type { RaftNode } from '../api/raft-node.ts';
import { RaftNodeError } from '../errors/errors.ts';
import type { Row } from './api.ts';
import type { Wait } from './calls.ts';
import type { StoreMachine } from './store-machine.ts';
import type { DefinedTable } from './table.ts';
import { TableRows } from './table-rows.ts';

/** Compares versions of the table's tree, so it needs no buffer, and also works across a restored snapshot. */
export async function* watchTable<Value>(
  node: RaftNode,
  machine: StoreMachine,
  table: DefinedTable,
  wait: Wait,
): AsyncGenerator<Iterable<Row<Value | undefined>>, void, void> {
  const current = (): TableRows => machine.tables.get(table.name) ?? TableRows.empty;
  let seen = TableRows.empty;
  while (wait.signal?.aborted !== true) {
    const [before, after] = [seen, current()];
    seen = after;
    yield { [Symbol.iterator]: () => changedRows<Value>(table, before, after) };
    try {
      await node.waitFor(() => current() !== after, wait);
    } catch (thrown) {
      if (thrown instanceof RaftNodeError && ['RAFT_NODE_STOPPED', 'RAFT_NODE_ABORTED'].includes(thrown.code)) return;
      throw thrown;
    }
  }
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
