import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, startBrokerProcess, startPostgres } from '@streambus-testing/harness';
import pg from 'pg';
import { PgBoss } from 'pg-boss';
import { pgBossBatches, streamBusBatches, streamBusSingles, withoutQueue } from '../src/batches/inserters.ts';
import { type Inserter, type InsertRates, measureInserts, type Setting } from '../src/batches/inserts.ts';
import { connect } from '../src/clients/streambus-package.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { formatNumber, printTable } from '../src/table.ts';

/** Bulk inserts into PostgreSQL from a full queue: with and without batches, and beside pg-boss. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    jobs: { type: 'string', default: '200000' },
    'tuning-jobs': { type: 'string', default: '80000' },
    rounds: { type: 'string', default: '5' },
  },
});
const chosen = readParts('only', values.only, ['batches', 'pg-boss', 'singles', 'no-queue']);
const jobs = readNumber('jobs', values.jobs);
const tuningJobs = readNumber('tuning-jobs', values['tuning-jobs']);
const rounds = readNumber('rounds', values.rounds);

await using stack = new AsyncDisposableStack();
const directory = stack.use(await makeTemporaryDirectory()).path;
const broker = stack.use(await startBrokerProcess({ dataDir: `${directory}/streambus` }));
const cluster = stack.use(connect(broker.bootstrap));
const { url } = stack.use(await startPostgres({ shared_buffers: '1GB', max_wal_size: '4GB' }));
// `end` resolves before the sockets are closed, so the server's shutdown can reach them.
const pool = new pg.Pool({ connectionString: url, max: 50, idleTimeoutMillis: 0 }).on('error', () => {});
stack.defer(() => pool.end());
const boss = new PgBoss({ connectionString: url });
boss.on('error', (error) => console.error(error));
await boss.start();
stack.defer(() => boss.stop());

const inserters = {
  batches: streamBusBatches(cluster),
  'pg-boss': pgBossBatches(boss),
  singles: streamBusSingles(cluster),
  'no-queue': withoutQueue,
};

async function measure(inserter: Inserter, setting: Setting, count: number, step: string): Promise<InsertRates> {
  const rates = await measureInserts({ pool, brokerPid: broker.pid }, inserter, setting, count);
  const { batch, concurrency } = setting;
  console.error(`${step}: ${inserter.name}, ${concurrency} × ${batch}: ${formatNumber(rates.rowsPerSecond)} rows/s`);
  return rates;
}

async function findFastest(inserter: Inserter): Promise<Setting> {
  let fastest = { setting: inserter.settings[0] as Setting, rate: 0 };
  await measure(inserter, fastest.setting, tuningJobs, 'warm-up');
  for (const setting of inserter.settings) {
    const { rowsPerSecond: rate } = await measure(inserter, setting, tuningJobs, 'tuning');
    if (rate > fastest.rate) fastest = { setting, rate };
  }
  return fastest.setting;
}

printMachine();
const contenders: { readonly inserter: Inserter; readonly setting: Setting; readonly measured: InsertRates[] }[] = [];
for (const name of chosen)
  contenders.push({ inserter: inserters[name], setting: await findFastest(inserters[name]), measured: [] });
for (let round = 1; round <= rounds; round++)
  for (const { inserter, setting, measured } of round % 2 === 0 ? contenders.toReversed() : contenders)
    measured.push(await measure(inserter, setting, jobs, `round ${round} of ${rounds}`));

const ratesOf = (measured: readonly InsertRates[]): number[] => measured.map(({ rowsPerSecond }) => rowsPerSecond);
const peer = contenders.find(({ inserter }) => inserter === inserters['pg-boss']);
printTable(
  `Inserts from a backlog of ${jobs} jobs`,
  ['', 'batch', 'concurrency', 'rows/s', 'lowest', 'highest', 'to pg-boss', 'adds/s'],
  contenders.map(({ inserter, setting, measured }) => [
    inserter.name,
    String(setting.batch),
    String(setting.concurrency),
    median(ratesOf(measured)),
    Math.min(...ratesOf(measured)),
    Math.max(...ratesOf(measured)),
    medianRatio(ratesOf(measured), ratesOf(peer?.measured ?? [])),
    inserter === withoutQueue ? Number.NaN : median(measured.map(({ addsPerSecond }) => addsPerSecond)),
  ]),
);
const processes = ['worker', 'broker', 'postgres'] as const;
printTable(
  'CPU time for each row, µs',
  ['', ...processes],
  contenders.map(({ inserter, measured }) => [
    inserter.name,
    ...processes.map((name) => median(measured.map(({ cpuUs }) => cpuUs[name]))),
  ]),
);
