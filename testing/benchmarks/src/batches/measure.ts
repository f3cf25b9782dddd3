import { startBrokerProcess, startPostgres } from '@streambus-testing/harness';
import pg from 'pg';
import { PgBoss } from 'pg-boss';
import { connect } from '../clients/streambus-package.ts';
import { notePackageVersion, type PartContext } from '../figures/part.ts';
import { formatNumber } from '../table.ts';
import { pgBossBatches, streamBusBatches, streamBusSingles, withoutQueue } from './inserters.ts';
import { type Inserter, measureInserts, type Servers, type Setting } from './inserts.ts';

export const systems = ['streambus', 'pg-boss', 'singles', 'no-queue'] as const;

interface Plan {
  readonly systems: readonly (typeof systems)[number][];
  readonly jobs: number;
  /** The backlog with which each setting is tried. */
  readonly tuningJobs: number;
  readonly rounds: number;
}

export const usualPlan: Plan = {
  systems: ['streambus', 'pg-boss', 'singles'],
  jobs: 200_000,
  tuningJobs: 80_000,
  rounds: 5,
};

/** Bulk inserts into PostgreSQL from a full queue: with and without batches, and beside pg-boss. */
export async function measure(context: PartContext, plan: Plan = usualPlan): Promise<void> {
  const { recorder } = context;
  const { servers, inserters } = await startServers(context);
  const contenders = [];
  for (const name of plan.systems) {
    const inserter = inserters[name];
    const settings = recorder.size(inserter.settings, inserter.settings.slice(0, 1));
    const setting = await findFastest(servers, { ...inserter, settings }, recorder.size(plan.tuningJobs, 20));
    contenders.push({ name, inserter, setting });
  }
  const jobs = recorder.size(plan.jobs, 600);
  await recorder.compare('batches', plan.rounds, contenders, async ({ inserter, setting }) => {
    const { rowsPerSecond, addsPerSecond, cpuUs } = await measureInserts(servers, inserter, setting, jobs);
    return {
      perSecond: rowsPerSecond,
      ...setting,
      ...(inserter !== withoutQueue && { addsPerSecond }),
      workerUs: cpuUs.worker,
      brokerUs: cpuUs.broker,
      postgresUs: cpuUs.postgres,
    };
  });
}

async function startServers({ recorder, stack, directory }: PartContext) {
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
  recorder.noteVersion('PostgreSQL', (await pool.query('show server_version')).rows[0].server_version);
  notePackageVersion(recorder, 'pg-boss');
  const inserters = {
    streambus: streamBusBatches(cluster),
    'pg-boss': pgBossBatches(boss),
    singles: streamBusSingles(cluster),
    'no-queue': withoutQueue,
  };
  return { servers: { pool, brokerPid: broker.pid }, inserters };
}

async function findFastest(servers: Servers, inserter: Inserter, jobs: number): Promise<Setting> {
  let fastest = { setting: inserter.settings[0] as Setting, rate: 0 };
  // This run is the warm-up.
  await measureInserts(servers, inserter, fastest.setting, jobs);
  for (const setting of inserter.settings) {
    const { rowsPerSecond: rate } = await measureInserts(servers, inserter, setting, jobs);
    console.log(`tuning of ${inserter.name}, ${setting.concurrency} × ${setting.batch}: ${formatNumber(rate)} rows/s`);
    if (rate > fastest.rate) fastest = { setting, rate };
  }
  return fastest.setting;
}
