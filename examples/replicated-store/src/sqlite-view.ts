import type { DatabaseSync } from 'node:sqlite';
import { defineTable, type RaftNode, type Store } from '@streambus/raft-node';

export const orders = defineTable<{ customer: string; cents: number }>({ name: 'orders' });

/**
 * Keeps a copy of the orders in SQLite, for queries that the store's keys do not serve. The copy is rebuilt at each
 * start, so a file that a crash has left behind or ahead of the store does no harm. Resolves when the store stops.
 */
export async function maintainView(store: Store<RaftNode>, database: DatabaseSync): Promise<void> {
  // After a start, the local tables are incomplete until the node has applied its log.
  await store.node.readBarrier();
  database.exec(`
    DROP TABLE IF EXISTS orders;
    CREATE TABLE orders (id TEXT PRIMARY KEY, customer TEXT NOT NULL, cents INTEGER NOT NULL);
  `);
  const put = database.prepare('INSERT OR REPLACE INTO orders VALUES (?, ?, ?)');
  const remove = database.prepare('DELETE FROM orders WHERE id = ?');
  for await (const changes of store.watch(orders)) {
    database.exec('BEGIN');
    for (const { key, value } of changes) {
      if (value === undefined) remove.run(key);
      else put.run(key, value.customer, value.cents);
    }
    database.exec('COMMIT');
  }
}
