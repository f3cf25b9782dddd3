import { type Cluster, connect } from '@streambus/client';
import { type PostgresServer, startPostgres } from '@streambus-testing/harness';
import pg from 'pg';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect } from 'vitest';
import { outboxIdHeader } from '../../src/index.ts';

export interface Servers {
  readonly url: string;
  readonly pool: pg.Pool;
  readonly broker: TestBroker;
  readonly cluster: Cluster;
}

/** Starts PostgreSQL and a broker for the tests of the calling suite. */
export function useServers(): Servers {
  const servers = {} as { -readonly [Name in keyof Servers]: Servers[Name] };
  let postgres: PostgresServer | undefined;
  beforeAll(async () => {
    postgres = await startPostgres({ fsync: 'off', max_prepared_transactions: '1' });
    servers.url = postgres.url;
    servers.pool = new pg.Pool({ connectionString: postgres.url, max: 20 });
    // `end` resolves before the sockets are closed, so the server's shutdown can reach them.
    servers.pool.on('error', () => {});
    servers.broker = await startBroker({ config: { numPartitions: 3 } });
    servers.cluster = connect(servers.broker.bootstrap);
  });
  afterAll(async () => {
    await using _postgres = postgres;
    await servers.cluster?.close();
    await servers.broker?.close();
    await servers.pool?.end();
  });
  return servers;
}

export async function inTransaction<T>(
  pool: pg.Pool,
  end: 'commit' | 'rollback',
  work: (transaction: pg.PoolClient) => Promise<T>,
): Promise<T> {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const result = await work(client);
    await client.query(end);
    return result;
  } finally {
    client.release();
  }
}

/** The number of rows that wait for the relay. */
export async function countPending(pool: pg.Pool, table: string): Promise<number> {
  const { rows } = await pool.query(`select count(*)::int from ${pg.escapeIdentifier(table)} where not failed`);
  return rows[0].count;
}

export async function untilRelayed(pool: pg.Pool, table: string): Promise<void> {
  await expect.poll(() => countPending(pool, table)).toBe(0);
}

/** Ends the database connection of the active relay. @returns whether there was one */
export async function disconnectRelay(pool: pg.Pool, table: string): Promise<boolean> {
  const text = `select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and objid = $1::regclass`;
  return (await pool.query(text, [table])).rows.length > 0;
}

export interface Arrived {
  readonly id: string | undefined;
  readonly key: string;
  readonly value: string;
}

/** Reads a topic up to its end. */
export async function readTopic(cluster: Cluster, topic: string): Promise<Arrived[]> {
  const arrived: Arrived[] = [];
  for await (const record of cluster.read(topic, { until: 'end' }))
    arrived.push({ id: record.header(outboxIdHeader), key: String(record.key), value: String(record.value) });
  return arrived;
}
