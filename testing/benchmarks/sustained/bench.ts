import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { flushes } from '../src/cluster/plan.ts';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { printMachine } from '../src/machine.ts';
import { readInteger, readNumber, readParts } from '../src/options.ts';
import { median } from '../src/statistics.ts';
import { stopSignals } from '../src/stop-signals.ts';
import { systems } from '../src/sustained/cluster.ts';
import { measure, type Result } from '../src/sustained/measure.ts';
import { drawChart, printSummary } from '../src/sustained/report.ts';
import { formatNumber } from '../src/table.ts';

/** Produce latency over time, at half the maximum rate, beside retention, compaction, a backup and a lagging consumer. */
const { values } = parseArgs({
  options: {
    systems: { type: 'string' },
    minutes: { type: 'string', default: '20' },
    'warm-up-seconds': { type: 'string', default: '60' },
    rate: { type: 'string' },
    flush: { type: 'string' },
    'no-backup': { type: 'boolean', default: false },
    out: { type: 'string', default: join(tmpdir(), `streambus-bench-sustained-${Date.now()}`) },
    draw: { type: 'string' },
  },
});
const durationSeconds = Math.round(readNumber('minutes', values.minutes, 0.05) * 60);
const warmUpSeconds = readInteger('warm-up-seconds', values['warm-up-seconds'], 0, 3600);
const givenRate = values.rate === undefined ? undefined : readNumber('rate', values.rate, 100);
const plans = readParts('systems', values.systems, systems).flatMap((system) => {
  const defaultFlush = system === 'kafka' ? 'os' : 'acked';
  const chosen = readParts('flush', values.flush ?? defaultFlush, flushes);
  const hasBackup = system === 'streambus' && !values['no-backup'];
  return chosen.map((flush) => ({ system, flush, hasBackup, warmUpSeconds, durationSeconds }));
});
const maxProbeSeconds = 30;

await mkdir(values.out, { recursive: true });
const saved = values.draw?.split(',').map(async (file): Promise<Result> => JSON.parse(await readFile(file, 'utf8')));
const results = saved === undefined ? await measureAll() : await Promise.all(saved);
printSummary(results);
const chart = join(values.out, 'sustained.svg');
await writeFile(chart, drawChart(results));
console.log(`\n${chart}`);

async function measureAll(): Promise<Result[]> {
  const program = await compileWithLibrdkafka('librdkafka-bench');
  if (typeof program === 'string') throw new Error(program);
  await using stack = new AsyncDisposableStack();
  // Brokers must not outlive an interrupted run.
  for (const signal of stopSignals)
    process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
  const { path } = stack.use(program);
  printMachine();
  const rate = givenRate ?? Math.round((await findLowestMaximum(path, stack)) / 2);
  const measured: Result[] = [];
  for (const plan of plans) {
    console.log(`${plan.system}: ${warmUpSeconds} s of warm-up and ${durationSeconds} s with --rate ${rate}`);
    const result = await measure({ ...plan, rate }, path, stack);
    const file = join(values.out, `${plan.system}-${plan.flush}.json`);
    await writeFile(file, `${JSON.stringify(result)}\n`);
    console.log(file);
    measured.push(result);
  }
  printMachine();
  return measured;
}

/** All systems get the same load, so the slowest one decides. */
async function findLowestMaximum(program: string, stack: AsyncDisposableStack): Promise<number> {
  let lowest = Number.POSITIVE_INFINITY;
  for (const plan of plans) {
    const probe = { ...plan, rate: 0, durationSeconds: Math.min(durationSeconds, maxProbeSeconds) };
    const maximum = median((await measure(probe, program, stack)).seconds.map(({ records }) => records));
    console.log(`${plan.system}: at most ${formatNumber(maximum)} records/s`);
    if (maximum === 0) throw new Error(`${plan.system} accepted no records in most seconds`);
    lowest = Math.min(lowest, maximum);
  }
  return lowest;
}
