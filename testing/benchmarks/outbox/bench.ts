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

async function fill(load: Load, name: string): Promise<void> {
  await load.create(name);
  // The planner has the statistics of an empty table, as when a backlog begins.
  await pool.query('vacuum analyze streambus_outbox');
  const transaction = await pool.connect();
  await transaction.query('begin');
  for (let index = 0; index < rows; index++) await load.insert(transaction, name, index);
  await transaction.query('commit');
  transaction.release();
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
const results: (string | number)[][] = [];
for (const connection of connections) {
  if (connection === 'pgbouncer' && !hasPgBouncer()) {
    console.log('PgBouncer is not installed, so its cells are skipped.');
    continue;
  }
  const server =
    connection === 'direct' ? postgres : stack.use(await startPgBouncer(postgres.url, { pool_mode: 'transaction' }));
  const relayPool = openPool(server.url);
  for (const cell of cells) {
    const measured: (readonly [number, number])[] = [];
    for (let round = 0; round < rounds; round++)
      measured.push(await drain(loads[cell], `${cell}-${connection}-${round}`, relayPool));
    const label = connection === 'direct' ? cell : `${cell}, PgBouncer`;
    results.push([label, median(measured.map(([rate]) => rate)), median(measured.map(([, cpuUs]) => cpuUs))]);
  }
}
printTable(`A backlog of ${rows} rows`, ['rows', 'rows/s', 'relay CPU, µs/row'], results);
