import { writeFile } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import type { Contender } from '../src/cluster/contender.ts';
import { flushes } from '../src/cluster/plan.ts';
import { startKafka, startStreamBus } from '../src/cluster/start.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readNumbers, readParts } from '../src/options.ts';
import { formatNumber } from '../src/table.ts';
import { startLoad } from '../src/transactions/load.ts';
import { measureTransactions, type TransactionFigures } from '../src/transactions/measure.ts';
import { quickPlan, usualPlan } from '../src/transactions/plan.ts';
import { printTransactionFigures } from '../src/transactions/report.ts';

/** Commits per second, and the time from the send of a record to its `read_committed` consumer: three brokers of ours beside three of Apache Kafka. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    beside: { type: 'string' },
    'beside-pids': { type: 'string', default: '' },
    client: { type: 'string', default: '4.4.0' },
    producers: { type: 'string' },
    flush: { type: 'string' },
    rounds: { type: 'string' },
    'window-ms': { type: 'string' },
    quick: { type: 'boolean', default: false },
    json: { type: 'string' },
  },
});
const products = readParts('only', values.only, ['streambus', 'kafka']);
const basis = values.quick ? quickPlan : usualPlan;
const plan = {
  ...basis,
  producers: values.producers === undefined ? basis.producers : readNumbers('producers', values.producers),
  flushes: values.flush === undefined ? basis.flushes : readParts('flush', values.flush, flushes),
  rounds: readNumber('rounds', values.rounds ?? basis.rounds),
  windowMs: readNumber('window-ms', values['window-ms'] ?? basis.windowMs),
};

await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
const directory = stack.use(await makeTemporaryDirectory()).path;
const clusters: Readonly<Record<(typeof products)[number], () => Promise<Contender>>> = {
  streambus: () => startStreamBus(stack, { dataDir: directory }),
  async kafka() {
    if (values.beside !== undefined) {
      const pids = values['beside-pids'].split(',').filter(Boolean).map(Number);
      return { name: 'beside', bootstrap: values.beside, pids };
    }
    return await startKafka(stack, { directory });
  },
};
const load = stack.use(await startLoad(values.client));
const contenders: Contender[] = [];
for (const name of products) contenders.push(await clusters[name]());

const loadBefore = loadavg();
printMachine();
const figures: TransactionFigures[] = [];
await measureTransactions(contenders, load, plan, (one) => {
  figures.push(one);
  const { contender, flush, producers, commitsPerSecond, p50Ms } = one;
  const texts = [`${formatNumber(commitsPerSecond)} commits/s`, `${formatNumber(p50Ms)} ms`];
  console.log(`${flush}, ${producers} producers, ${contender}: ${texts.join(', ')}`);
});
printTransactionFigures(figures);
const file = values.json ?? join(tmpdir(), `streambus-bench-transactions-${Date.now()}.json`);
const report = { startedAt: new Date().toISOString(), loadBefore, loadAfter: loadavg(), plan, figures };
await writeFile(file, `${JSON.stringify(report, null, 2)}\n`);
printMachine();
console.log(file);
