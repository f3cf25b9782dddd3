import { hasPostgres } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import type { Database } from '../src/index.ts';
import { readOutboxOptions } from '../src/options.ts';
import { OutboxTable } from '../src/table.ts';
import { inTransaction, useServers } from './support/use-servers.ts';

interface PlanNode {
  readonly 'Node Type': string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly Filter?: string;
  readonly Plans?: readonly PlanNode[];
}

const batchRows = 100;
const flatten = (node: PlanNode): PlanNode[] => [node, ...(node.Plans ?? []).flatMap(flatten)];

describe.skipIf(!hasPostgres())('the statements of a relay (needs PostgreSQL)', () => {
  const servers = useServers();

  async function planOf(run: (database: Database) => Promise<unknown>): Promise<PlanNode[]> {
    let nodes: PlanNode[] = [];
    await inTransaction(servers.pool, 'rollback', (transaction) =>
      run({
        async query(text, values) {
          const { rows } = await transaction.query(`explain (analyze, format json) ${text}`, values);
          nodes = flatten(rows[0]['QUERY PLAN'][0].Plan);
          return { rows: [] };
        },
      }),
    );
    return nodes;
  }

  it.each(['empty', 'failed', 'full'])('do work in proportion to the batch, with statistics: %s', async (name) => {
    const { pool } = servers;
    const table = new OutboxTable(readOutboxOptions({ table: name }));
    await table.install(pool);
    await pool.query(`alter table "${name}" set (autovacuum_enabled = false)`);
    const fill = (rows: number, failed: boolean) =>
      pool.query(`insert into "${name}" (id, topic, options, failed)
        select gen_random_uuid(), 't', '{}', ${failed} from generate_series(1, ${rows})`);
    await fill(name === 'failed' ? 50 : 0, true);
    if (name !== 'full') await pool.query(`vacuum analyze "${name}"`);
    await fill(10_000, false);
    if (name === 'full') await pool.query(`analyze "${name}"`);

    const batch = await table.read(pool, batchRows, 1e6, []);
    expect(batch).toHaveLength(batchRows);
    const plans = [
      await planOf((database) => table.read(database, batchRows, 1e6, ['a', 'b'])),
      await planOf((database) => table.read(database, batchRows / 2, 1e6, [], batch.slice(0, batchRows / 2))),
      await planOf((database) => table.hasRowAfter(database, '5000', ['a', 'b'])),
      await planOf((database) => table.hasAll(database, batch)),
      await planOf((database) => table.delete(database, batch.toReversed())),
    ];
    for (const node of plans.flat()) {
      const visited = (node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0)) * node['Actual Loops'];
      expect(visited, node['Node Type']).toBeLessThanOrEqual(batchRows + 1);
      // An array in a filter is searched, or even parsed, for each row.
      expect(node.Filter ?? '').not.toMatch(/ANY \(|ALL \(|\[\]|(?<!hashed )SubPlan/);
    }
  });
});
