import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { hasPostgres, hasProgram, makeTemporaryDirectory } from '@streambus-testing/harness';
import { unpackClient } from '../src/clients/speed/unpack.ts';
import { printMachine } from '../src/machine.ts';
import { OptionError, readNumber, readNumbers, readParts } from '../src/options.ts';
import { startBullMq } from '../src/queues/bullmq.ts';
import { type DueOrderFigures, measureDueOrder, measureIdleQueues } from '../src/queues/cache.ts';
import type { Contender, WorkQueue } from '../src/queues/contender.ts';
import { type Backlog, backlogs, measureFullQueue, measureOtherKeys } from '../src/queues/full-queue.ts';
import { measureIdleWorkers } from '../src/queues/idle-workers.ts';
import { measureAborts, measureKeyPages, pageJobs } from '../src/queues/job-control.ts';
import { measureLimitedKeys, measureLimitedMemory } from '../src/queues/key-rate.ts';
import { limitedKeySizes } from '../src/queues/key-rate-sizes.ts';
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
import { type Baseline, startStreamBus } from '../src/queues/streambus.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { disposeWhenStopped } from '../src/stop-signals.ts';
import { printTable } from '../src/table.ts';

/** Job queues: throughput, latency, large backlogs, fairness between keys, and share groups as work queues. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    appendfsync: { type: 'string' },
    'baseline-broker': { type: 'string' },
    'baseline-client': { type: 'string' },
    cells: { type: 'string', default: 'plain,ids,results,priorities,retry,latency' },
    seconds: { type: 'string', default: '5' },
    rounds: { type: 'string', default: '3' },
    'warm-up-seconds': { type: 'string', default: '5' },
    'settle-seconds': { type: 'string', default: '30' },
    callers: { type: 'string', default: '50' },
    concurrency: { type: 'string', default: '100' },
    'retry-seconds': { type: 'string', default: '1' },
    rate: { type: 'string', default: '200' },
    'delayed-jobs': { type: 'string', default: '1000000' },
    queues: { type: 'string' },
    workers: { type: 'string' },
    batch: { type: 'string', default: '1,100' },
    jobs: { type: 'string' },
    backlogs: { type: 'string' },
    keys: { type: 'string', default: '1000' },
    samples: { type: 'string' },
    'delay-ms': { type: 'string' },
    'fail-once': { type: 'boolean', default: false },
  },
});
const products = readParts('only', values.only, ['streambus', 'bullmq', 'pg-boss']);
const redisSyncs = readParts('appendfsync', values.appendfsync, ['always', 'everysec']);
const cells = readParts('cells', values.cells, [
  'plain',
  'ids',
  'results',
  'priorities',
  'retry',
  'latency',
  'backlog',
  'full',
  'fairness',
  'key-page',
  'key-rate',
  'abort',
  'scattered',
  'idle',
  'idle-workers',
  'new-broker',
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
disposeWhenStopped(stack);
const directory = stack.use(await makeTemporaryDirectory()).path;
const contenders: Contender[] = [];
const streamBus = products.includes('streambus') ? stack.use(await startStreamBus(directory)) : undefined;
if (streamBus !== undefined) contenders.push(streamBus);
const otherVersion = await loadBaseline();
const baseline = otherVersion && stack.use(await startStreamBus(directory, otherVersion));
if (baseline !== undefined) contenders.push(baseline);
if (products.includes('bullmq')) {
  if (!hasProgram('redis-server')) console.log('BullMQ is skipped: redis-server is not installed');
  else for (const sync of redisSyncs) contenders.push(stack.use(await startBullMq(directory, sync)));
}
if (products.includes('pg-boss')) {
  if (!hasPostgres()) console.log('pg-boss is skipped: the PostgreSQL server is not installed');
  else contenders.push(stack.use(await startPgBoss(plan.callers)));
}

async function loadBaseline(): Promise<Baseline | undefined> {
  const { 'baseline-broker': binary, 'baseline-client': tarball } = values;
  if (binary === undefined && tarball === undefined) return undefined;
  if (binary === undefined || tarball === undefined)
    throw new OptionError('--baseline-broker and --baseline-client must be given together');
  const entry = await unpackClient(resolve(tarball), directory);
  const { connect }: Pick<Baseline, 'connect'> = createRequire(import.meta.url)(entry);
  return { binary: resolve(binary), connect };
}

/**
 * Measures each subject once in a round, so that a disturbance affects them all. Every other round runs in reverse.
 *
 * @returns for each subject, the rounds' values of each figure
 */
async function alternate<Subject>(
  subjects: readonly Subject[],
  measure: (subject: Subject) => Promise<readonly number[]>,
): Promise<{ readonly subject: Subject; readonly columns: readonly number[][] }[]> {
  const measured = subjects.map((subject) => ({ subject, columns: [] as number[][] }));
  for (let round = 0; round < rounds; round++)
    for (const { subject, columns } of round % 2 === 0 ? measured : measured.toReversed())
      for (const [index, figure] of (await measure(subject)).entries())
        columns[index] = [...(columns[index] ?? []), figure];
  return measured;
}

/**
 * Prints the medians of each contender's figures.
 *
 * @param best - picks the best of the first figures, to which all are compared
 */
async function compare(
  title: string,
  headings: readonly string[],
  best: (...figures: number[]) => number,
  measure: (contender: Contender) => Promise<readonly number[]>,
): Promise<void> {
  const measured = await alternate(contenders, measure);
  const rows = measured.map(({ subject, columns }) => ({ contender: subject, figures: columns.map(median) }));
  const peers = rows.filter(({ contender }) => contender.isDurable && !contender.name.startsWith('StreamBus'));
  const bar = peers.length === 0 ? Number.NaN : best(...peers.map(({ figures }) => figures[0] ?? Number.NaN));
  const advantage = ([figure = Number.NaN]: number[]): number => (best === Math.max ? figure / bar : bar / figure);
  printTable(
    title,
    ['product', ...headings, 'times the best durable peer'],
    rows.map(({ contender, figures }) => [contender.name, ...figures, advantage(figures)]),
  );
  const [own, other] = [streamBus, baseline].map((each) => measured.find(({ subject }) => subject === each));
  printRatio(own?.columns[0], other?.columns[0]);
}

/** Prints how the first figure compares with the baseline's, if there is one. */
function printRatio(own: readonly number[] | undefined, other: readonly number[] | undefined): void {
  if (own === undefined || other === undefined) return;
  const each = own.map((figure, round) => (figure / (other[round] ?? Number.NaN)).toFixed(2)).join(', ');
  console.log(`StreamBus divided by the baseline: ${medianRatio(own, other).toFixed(2)}, the median of ${each}`);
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
  for (const workers of readNumbers('workers', values.workers ?? '1,10,100')) {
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

const cpuHeadings = ['server CPU, µs/job', 'client CPU, µs/job'];

/** Compares backlogs that use results, priorities or keys with a plain one. */
async function compareFullQueues(): Promise<void> {
  if (streamBus === undefined) return;
  const jobs = readNumber('jobs', values.jobs ?? 200_000);
  const fullPlan = { jobs, keys: readNumber('keys', values.keys), concurrency: plan.concurrency };
  const kinds = new Set<Backlog>([
    'plain',
    ...readParts('backlogs', values.backlogs, Object.keys(backlogs) as Backlog[]),
  ]);
  const subjects = Array.from(kinds, (kind) => ({ name: String(kind), broker: streamBus, kind }));
  if (baseline !== undefined) subjects.push({ name: 'plain, baseline', broker: baseline, kind: 'plain' });
  for (const { broker, kind } of subjects)
    await measureFullQueue(broker, { ...fullPlan, jobs: Math.ceil(jobs / 5) }, kind);
  const measured = await alternate(subjects, async ({ broker, kind }) => {
    const { jobsPerSecond, serverUsPerJob, clientUsPerJob } = await measureFullQueue(broker, fullPlan, kind);
    return [jobsPerSecond, serverUsPerJob, clientUsPerJob];
  });
  const plainRates = measured[0]?.columns[0] ?? [];
  printTable(
    `One worker empties a queue of ${jobs.toLocaleString('en')} jobs`,
    ['backlog', 'jobs/s', ...cpuHeadings, 'times the plain rate'],
    measured.map(({ subject, columns }) => [
      subject.name,
      ...columns.map(median),
      medianRatio(columns[0] ?? [], plainRates),
    ]),
  );
}

async function printFairness(): Promise<void> {
  if (streamBus === undefined) return;
  const jobs = readNumber('jobs', values.jobs ?? 1_000_000);
  const { p50Ms, p99Ms, maxMs } = await measureOtherKeys(streamBus, { jobs, keys: 200, concurrency: plan.concurrency });
  printTable(
    `From add to handler, behind ${jobs.toLocaleString('en')} jobs of another key`,
    ['p50, ms', 'p99, ms', 'worst, ms'],
    [[p50Ms, p99Ms, maxMs]],
  );
}

async function printKeyPages(): Promise<void> {
  if (streamBus === undefined) return;
  const pagePlan = { keys: readNumber('keys', values.keys), samples: readNumber('samples', values.samples ?? 200) };
  const rows: (string | number)[][] = [];
  for (const addsInFlight of [500, 5000])
    for (const jobs of readNumbers('jobs', values.jobs ?? '100000,1000000')) {
      const { p50Ms, p99Ms, firstMs } = await measureKeyPages(streamBus, { ...pagePlan, jobs, addsInFlight });
      rows.push([jobs.toLocaleString('en'), addsInFlight, p50Ms, p99Ms, firstMs]);
    }
  printTable(
    `A page of ${pageJobs} jobs of one key`,
    ['jobs in the queue', 'added at a time', 'p50, ms', 'p99, ms', 'first call, ms'],
    rows,
  );
}

async function printKeyRates(): Promise<void> {
  const jobs = readNumber('jobs', values.jobs ?? 1_000_000);
  const samples = readNumber('samples', values.samples ?? 500);
  const measured = await alternate(limitedKeySizes(jobs), async (size) => {
    const keyPlan = { ...size, samples, concurrency: plan.concurrency };
    const { cpuSeconds, otherKeys, longTurnsMs } = await measureLimitedKeys(keyPlan);
    return [cpuSeconds, ...(await measureLimitedMemory(keyPlan)), otherKeys.p50Ms, otherKeys.p99Ms, ...longTurnsMs];
  });
  const turns = ['long turn in adds, ms', 'long turn later, ms'];
  printTable(
    'Keys at their rate limit',
    ['keys', 'waiting in each', 'broker CPU, s', 'MiB', 'MiB when idle', 'other keys, p50, ms', 'p99, ms', ...turns],
    measured.map(({ subject, columns }) => [
      ...[subject.keys, subject.backlog].map((count) => count.toLocaleString('en')),
      ...columns.map(median),
    ]),
  );
}

async function printAborts(): Promise<void> {
  if (streamBus === undefined) return;
  const rows: (string | number)[][] = [];
  for (const runningMs of [0, 1000]) {
    const { p50Ms, maxMs } = await measureAborts(streamBus, runningMs, readNumber('samples', values.samples ?? 20));
    rows.push([`${runningMs} ms`, p50Ms, maxMs]);
  }
  printTable('From cancel to the abort of the signal', ['the job has run for', 'p50, ms', 'worst, ms'], rows);
}

/** Runs plain jobs on a broker that has just started, in each round. */
async function compareNewBrokers(): Promise<void> {
  const versions = otherVersion === undefined ? [undefined] : [undefined, otherVersion];
  const measured = await alternate(versions, async (version) => {
    await using own = await makeTemporaryDirectory();
    await using broker = await startStreamBus(own.path, version);
    const { jobsPerSecond, serverUsPerJob, clientUsPerJob } = await measureThroughput(broker, plan, 'plain');
    return [jobsPerSecond, serverUsPerJob, clientUsPerJob];
  });
  printTable(
    `The first ${plan.seconds} seconds of a broker`,
    ['version', 'jobs/s', ...cpuHeadings],
    measured.map(({ subject, columns }) => [subject === undefined ? 'this' : 'baseline', ...columns.map(median)]),
  );
  printRatio(measured[0]?.columns[0], measured[1]?.columns[0]);
}

async function compareIdleWorkers(): Promise<void> {
  const workers = readNumber('workers', values.workers ?? 300);
  const queues = Math.min(workers, readNumber('queues', values.queues ?? workers));
  const idlePlan = { workers, queues, settleSeconds: readNumber('settle-seconds', values['settle-seconds'], 0) };
  const subjects = [streamBus, baseline].filter((each) => each !== undefined);
  const measured = await alternate(subjects, async (broker) => {
    const { clientPercent, brokerPercent, startMs } = await measureIdleWorkers(broker, idlePlan);
    return [clientPercent, brokerPercent, startMs];
  });
  printTable(
    `${workers} idle workers of ${queues} queues`,
    ['product', 'client, % of a core', 'broker, % of a core', 'from add to handler, p50, ms'],
    measured.map(({ subject, columns }) => [subject.name, ...columns.map(median)]),
  );
}

const titles: Readonly<Record<Load, string>> = {
  plain: 'Jobs without ids',
  ids: 'Jobs with ids',
  results: 'Jobs whose results are kept',
  priorities: 'Jobs with three priorities',
  retry: 'Jobs that fail once',
};

printMachine();
// A Node process needs several seconds of load until its hot code is optimized.
const warmUp = { ...plan, seconds: readNumber('warm-up-seconds', values['warm-up-seconds'], 0) };
for (const contender of contenders) await measureThroughput(contender, warmUp, 'plain');
for (const cell of cells) {
  if (cell === 'share-groups') await compareShareGroups();
  else if (cell === 'scattered') await compareDueOrders();
  else if (cell === 'full') await compareFullQueues();
  else if (cell === 'fairness') await printFairness();
  else if (cell === 'key-page') await printKeyPages();
  else if (cell === 'key-rate') await printKeyRates();
  else if (cell === 'abort') await printAborts();
  else if (cell === 'idle-workers') await compareIdleWorkers();
  else if (cell === 'new-broker') await compareNewBrokers();
  else if (cell === 'idle') {
    const queues = readNumber('queues', values.queues ?? 500);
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
    const headings = ['jobs/s', 'adds/s', ...cpuHeadings];
    await compare(`${titles[cell]}, ${plan.callers} callers`, headings, Math.max, async (contender) => {
      const figures = await measureThroughput(contender, plan, cell);
      return [figures.jobsPerSecond, figures.addsPerSecond, figures.serverUsPerJob, figures.clientUsPerJob];
    });
  }
}
printMachine();
