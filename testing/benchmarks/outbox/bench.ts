import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { connect } from '@streambus/client';
import { createOutbox } from '@streambus/outbox';
import {
  hasPgBouncer,
  makeTemporaryDirectory,
  startBrokerProcess,
  startPgBouncer,
  startPostgres,
} from '@streambus-testing/harness';
import pg from 'pg';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { median } from '../src/statistics.ts';
import { disposeWhenStopped } from '../src/stop-signals.ts';
import { printTable } from '../src/table.ts';

/** The outbox: how fast one relay with default options drains a backlog from PostgreSQL into one broker. */
const { values } = parseArgs({
  options: {
    cells: { type: 'string' },
    connections: { type: 'string' },
    rows: { type: 'string', default: '50000' },
    keys: { type: 'string', default: '1000' },
    rounds: { type: 'string', default: '3' },
  },
});
const cells = readParts('cells', values.cells, ['records', 'jobs', 'one-key']);
const connections = readParts('connections', values.connections, ['direct', 'pgbouncer']);
const rows = readNumber('rows', values.rows);
const keys = readNumber('keys', values.keys);
const rounds = readNumber('rounds', values.rounds);

await using stack = new AsyncDisposableStack();
disposeWhenStopped(stack);
const directory = stack.use(await makeTemporaryDirectory()).path;
const broker = stack.use(await startBrokerProcess({ dataDir: `${directory}/streambus` }));
const postgres = stack.use(await startPostgres({}));
const pool = openPool(postgres.url);
const cluster = stack.use(connect(broker.bootstrap));
const outbox = createOutbox();
await outbox.install(pool);
const text = 'x'.repeat(300);

function openPool(connectionString: string): pg.Pool {
  // `end` resolves before the sockets are closed, so the server's shutdown can reach them.
  const opened = new pg.Pool({ connectionString }).on('error', () => {});
  stack.defer(() => opened.end());
  return opened;
}

interface Load {
  create(name: string): Promise<unknown>;
  insert(transaction: pg.PoolClient, name: string, index: number): Promise<unknown>;
  count(name: string): Promise<number>;
}

const jobsOf = (key: string | undefined): Load => ({
  create: (name) => cluster.queue(name).counts(),
  insert: (transaction, name) => outbox.add(transaction, name, { text }, { key }),
  count: async (name) => (await cluster.queue(name).counts()).waiting,
});

const loads: Readonly<Record<(typeof cells)[number], Load>> = {
  records: {
    create: (name) => cluster.admin.createTopic(name, { partitions: 3 }),
    insert: (transaction, name, index) => outbox.send(transaction, name, { key: `k${index % keys}`, value: text }),
    async count(name) {
      let records = 0;
      for await (const _ of cluster.read(name, { until: 'end' })) records++;
      return records;
    },
  },
  jobs: jobsOf(undefined),
  'one-key': jobsOf('tenant'),
};

/** Inserting rows one by one takes longer than draining them, so all rounds of a cell copy the table `backlog`. */
async function prepareBacklog(load: Load): Promise<void> {
  const transaction = await pool.connect();
  try {
    await transaction.query('begin');
    for (let index = 0; index < rows; index++) await load.insert(transaction, 'backlog', index);
    await transaction.query(`drop table if exists backlog; create table backlog as table streambus_outbox;
      truncate streambus_outbox; commit`);
  } finally {
    transaction.release();
  }
}

async function fill(load: Load, name: string): Promise<void> {
  await load.create(name);
  // The planner has the statistics of an empty table, as when a backlog begins.
  await pool.query('vacuum analyze streambus_outbox');
  const copy = `insert into streambus_outbox (id, topic, key, value, options)
    select id, $1, key, value, options from backlog order by position`;
  await pool.query(copy, [name]);
}

/** @returns rows per second, and the relay's CPU time per row in microseconds */
async function drain(load: Load, name: string, relayPool: pg.Pool): Promise<readonly [rate: number, cpuUs: number]> {
  await fill(load, name);
  const isPending = async (): Promise<boolean> =>
    (await pool.query('select 1 from streambus_outbox where not failed order by position desc limit 1')).rowCount === 1;
  const [startedMs, cpuBefore] = [performance.now(), process.cpuUsage()];
  await using _relay = outbox.relay({ pool: relayPool, cluster });
  while (await isPending()) await setTimeout(20);
  const [elapsedMs, cpu] = [performance.now() - startedMs, process.cpuUsage(cpuBefore)];
  const arrived = await load.count(name);
  if (arrived !== rows) throw new Error(`${arrived} of ${rows} rows have arrived in ${name}`);
  return [(rows / elapsedMs) * 1000, (cpu.user + cpu.system) / rows];
}

printMachine();
const relayPools = new Map<string, pg.Pool>();
for (const connection of connections) {
  if (connection === 'pgbouncer' && !hasPgBouncer()) {
    console.log('PgBouncer is not installed, so its cells are skipped.');
    continue;
  }
  const server =
    connection === 'direct' ? postgres : stack.use(await startPgBouncer(postgres.url, { pool_mode: 'transaction' }));
  relayPools.set(connection, openPool(server.url));
}
const results: (string | number)[][] = [];
for (const cell of cells) {
  console.error(`${cell}: inserting ${rows} rows`);
  await prepareBacklog(loads[cell]);
  for (const [connection, relayPool] of relayPools) {
    const label = connection === 'direct' ? cell : `${cell}, PgBouncer`;
    const measured: (readonly [number, number])[] = [];
    for (let round = 1; round <= rounds; round++) {
      const result = await drain(loads[cell], `${cell}-${connection}-${round}`, relayPool);
      console.error(`${label}, round ${round} of ${rounds}: ${Math.round(result[0])} rows/s`);
      measured.push(result);
    }
    results.push([label, median(measured.map(([rate]) => rate)), median(measured.map(([, cpuUs]) => cpuUs))]);
  }
}
printTable(`A backlog of ${rows} rows`, ['rows', 'rows/s', 'relay CPU, µs/row'], results);
