import { parseArgs } from 'node:util';
import { hasPostgres, hasProgram, makeTemporaryDirectory } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { readNumber, readNumbers, readParts } from '../src/options.ts';
import { startBullMq } from '../src/queues/bullmq.ts';
import { type DueOrderFigures, measureDueOrder, measureIdleQueues } from '../src/queues/cache.ts';
import type { Contender, WorkQueue } from '../src/queues/contender.ts';
import {
  type Load,
  measureBacklog,
  measureDrain,
  measureLatency,
  measureThroughput,
  type Plan,
} from '../src/queues/measure.ts';
import { startPgBoss } from '../src/queues/pg-boss.ts';
import { openShareGroup, partitions } from '../src/queues/share-group.ts';
import { startStreamBus } from '../src/queues/streambus.ts';
import { median } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/** Job queues: throughput, latency, a large backlog of delayed jobs, and share groups as work queues. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    cells: { type: 'string', default: 'plain,ids,retry,latency' },
    seconds: { type: 'string', default: '5' },
    rounds: { type: 'string', default: '3' },
    callers: { type: 'string', default: '50' },
    concurrency: { type: 'string', default: '100' },
    'retry-seconds': { type: 'string', default: '1' },
    rate: { type: 'string', default: '200' },
    'delayed-jobs': { type: 'string', default: '1000000' },
    queues: { type: 'string', default: '500' },
    workers: { type: 'string', default: '1,10,100' },
    batch: { type: 'string', default: '1,100' },
    jobs: { type: 'string' },
    'delay-ms': { type: 'string' },
    'fail-once': { type: 'boolean', default: false },
  },
});
const products = readParts('only', values.only, ['streambus', 'bullmq', 'pg-boss']);
const cells = readParts('cells', values.cells, [
  'plain',
  'ids',
  'retry',
  'latency',
  'backlog',
  'scattered',
  'idle',
  'share-groups',
]);
const rounds = readNumber('rounds', values.rounds);
const delayedJobs = readNumber('delayed-jobs', values['delayed-jobs']);
const plan: Plan = {
  callers: readNumber('callers', values.callers),
  concurrency: readNumber('concurrency', values.concurrency),
  seconds: readNumber('seconds', values.seconds, 0),
  retrySeconds: readNumber('retry-seconds', values['retry-seconds'], 0),
  rate: readNumber('rate', values.rate),
};

await using stack = new AsyncDisposableStack();
const directory = stack.use(await makeTemporaryDirectory()).path;
const contenders: Contender[] = [];
const streamBus = products.includes('streambus') ? stack.use(await startStreamBus(directory)) : undefined;
if (streamBus !== undefined) contenders.push(streamBus);
if (products.includes('bullmq')) {
  if (!hasProgram('redis-server')) console.log('BullMQ is skipped: redis-server is not installed');
  else
    for (const sync of ['always', 'everysec'] as const) contenders.push(stack.use(await startBullMq(directory, sync)));
}
if (products.includes('pg-boss')) {
  if (!hasPostgres()) console.log('pg-boss is skipped: the PostgreSQL server is not installed');
  else contenders.push(stack.use(await startPgBoss(plan.callers)));
}

/**
 * Prints the medians of each contender's figures. The contenders take turns, so that a disturbance affects them all.
 *
 * @param best - picks the best of the first figures, to which all are compared
 */
async function compare(
  title: string,
  headings: readonly string[],
  best: (...figures: number[]) => number,
  measure: (contender: Contender) => Promise<readonly number[]>,
): Promise<void> {
  const measured = contenders.map((contender) => ({ contender, results: [] as (readonly number[])[] }));
  for (let round = 0; round < rounds; round++)
    for (const { contender, results } of measured) results.push(await measure(contender));
  const rows = measured.map(({ contender, results }) => ({
    contender,
    figures: headings.map((_, column) => median(results.map((result) => result[column] ?? Number.NaN))),
  }));
  const peers = rows.filter(({ contender }) => contender.isDurable && contender.name !== 'StreamBus');
  const bar = peers.length === 0 ? Number.NaN : best(...peers.map(({ figures }) => figures[0] ?? Number.NaN));
  const advantage = ([figure = Number.NaN]: number[]): number => (best === Math.max ? figure / bar : bar / figure);
  printTable(
    title,
    ['product', ...headings, 'times the best durable peer'],
    rows.map(({ contender, figures }) => [contender.name, ...figures, advantage(figures)]),
  );
}

/** Compares share groups, filled with batches of several sizes, with the peers' queues. */
async function compareShareGroups(): Promise<void> {
  const delayMs = values['delay-ms'] === undefined ? undefined : readNumber('delay-ms', values['delay-ms']);
  const topicOptions = { retrySeconds: plan.retrySeconds, isDelaying: delayMs !== undefined };
  const entries = contenders.flatMap((contender) => {
    if (contender !== streamBus) {
      const open = (name: string): Promise<WorkQueue> => contender.openQueue(name, plan.retrySeconds);
      return { name: contender.name, callers: 1000, open };
    }
    return readNumbers('batch', values.batch).map((batch) => ({
      name: `StreamBus, sent ${batch} at a time`,
      callers: batch * partitions,
      open: (name: string) => openShareGroup(streamBus.bootstrap, name, topicOptions),
    }));
  });
  const rows: (string | number)[][] = [];
  for (const workers of readNumbers('workers', values.workers)) {
    for (const { name, callers, open } of entries) {
      const measure = async (round: string, jobs: number): Promise<number> => {
        await using queue = await open(`drain-${rows.length}-${round}`);
        return await measureDrain(queue, { jobs, workers, callers, delayMs, failsOnce: values['fail-once'] });
      };
      const leastJobs = 1000 + 100 * workers;
      const jobs =
        values.jobs === undefined
          ? Math.max(leastJobs, Math.ceil((await measure('trial', leastJobs)) * plan.seconds))
          : readNumber('jobs', values.jobs);
      const figures: number[] = [];
      for (let round = 0; round < rounds; round++) figures.push(await measure(String(round), jobs));
      rows.push([name, String(workers), median(figures)]);
    }
  }
  printTable('Workers empty a full queue', ['product', 'workers', 'jobs/s'], rows);
}

/** Compares a backlog whose jobs fall due in the order in which they were added with one in random order. */
async function compareDueOrders(): Promise<void> {
  if (streamBus === undefined) return;
  const jobs = readNumber('jobs', values.jobs ?? 40_000);
  const orders = ['ordered', 'scattered'].map((name) => ({ name, results: [] as DueOrderFigures[] }));
  for (let round = 0; round < rounds; round++)
    for (const { name, results } of orders)
      results.push(await measureDueOrder(streamBus, `${name}-${round}`, jobs, name === 'scattered'));
  const columns = ['jobsPerSecond', 'cpuUsPerJob', 'readKbPerJob'] as const;
  printTable(
    `${jobs.toLocaleString('en')} due jobs of 1 KB`,
    ['due times', 'jobs/s', 'broker CPU per job, µs', 'read per job, KB'],
    orders.map(({ name, results }) => [name, ...columns.map((column) => median(results.map((each) => each[column])))]),
  );
}

const titles: Readonly<Record<Load, string>> = {
  plain: 'Jobs without ids',
  ids: 'Jobs with ids',
  retry: 'Jobs that fail once',
};

printMachine();
for (const contender of contenders)
  await measureThroughput(contender, { ...plan, seconds: Math.min(plan.seconds, 1) }, 'plain');
for (const cell of cells) {
  if (cell === 'share-groups') await compareShareGroups();
  else if (cell === 'scattered') await compareDueOrders();
  else if (cell === 'idle') {
    const queues = readNumber('queues', values.queues);
    const [one, all] = await measureIdleQueues(queues);
    printTable(
      'Idle queues with workers',
      ['queues', 'live, MiB', 'more than with one', 'resident, MiB', 'more than with one'],
      [[String(queues), all.live, all.live - one.live, all.resident, all.resident - one.resident]],
    );
  } else if (cell === 'backlog') {
    const rows: (string | number)[][] = [];
    for (const contender of contenders) {
      const { cancel, counts, serverMiB } = await measureBacklog(contender, plan, delayedJobs);
      rows.push([contender.name, cancel.p50Ms, cancel.p99Ms, counts.p50Ms, counts.p99Ms, serverMiB]);
    }
    const headings = ['product', 'cancel p50, ms', 'p99', 'counts p50, ms', 'p99', 'server, MiB'];
    printTable(`${delayedJobs.toLocaleString('en')} delayed jobs`, headings, rows);
  } else if (cell === 'latency') {
    await compare(
      `From add to handler, at ${plan.rate} jobs/s`,
      ['p99, ms', 'p50, ms'],
      Math.min,
      async (contender) => {
        const { p99Ms, p50Ms } = await measureLatency(contender, plan);
        return [p99Ms, p50Ms];
      },
    );
  } else {
    await compare(`${titles[cell]}, ${plan.callers} callers`, ['jobs/s', 'adds/s'], Math.max, async (contender) => {
      const { jobsPerSecond, addsPerSecond } = await measureThroughput(contender, plan, cell);
      return [jobsPerSecond, addsPerSecond];
    });
  }
}
printMachine();
