import { parseArgs } from 'node:util';
import { findBinary } from '../src/cluster/start.ts';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { printMachine } from '../src/machine.ts';
import { readInteger, readNumber, readParts } from '../src/options.ts';
import { median } from '../src/statistics.ts';
import { disposeWhenStopped } from '../src/stop-signals.ts';
import { systems, type TlsCluster } from '../src/sustained/cluster.ts';
import {
  type DisruptedRound,
  disruptions,
  measureDisruption,
  measureMaximum,
  startSyncedCluster,
} from '../src/sustained/disruptions.ts';
import { formatNumber, printTable } from '../src/table.ts';
import { coldLimits, kafkaLimits, recentRate, warmUp } from '../src/warm-up.ts';

/** The latency of each second of sustained load, while a consumer catches up and during a rolling restart. */
const { values } = parseArgs({
  options: {
    systems: { type: 'string' },
    checkout: { type: 'string', multiple: true, default: [] },
    only: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    rate: { type: 'string' },
    'warm-up-seconds': { type: 'string' },
  },
});
const chosenSystems = values.systems === 'none' ? [] : readParts('systems', values.systems, systems);
const chosenDisruptions = readParts('only', values.only, disruptions);
const rounds = readInteger('rounds', values.rounds, 1, 100);
const givenRate = values.rate === undefined ? undefined : readNumber('rate', values.rate, 100);
const warmUpSeconds = values['warm-up-seconds'] && readNumber('warm-up-seconds', values['warm-up-seconds']);
const fixedLimits = warmUpSeconds && { minSeconds: warmUpSeconds, maxSeconds: warmUpSeconds };

const compiled = await compileWithLibrdkafka('librdkafka-bench');
if (typeof compiled === 'string') throw new Error(compiled);
await using stack = new AsyncDisposableStack();
disposeWhenStopped(stack);
const program = stack.use(compiled).path;
printMachine();

const clusters: TlsCluster[] = [];
for (const system of chosenSystems) clusters.push(await startSyncedCluster(stack, system));
for (const name of values.checkout)
  clusters.push({ ...(await startSyncedCluster(stack, 'streambus', findBinary(name))), name });

const maxima: number[] = [];
for (const cluster of clusters) {
  const limits = fixedLimits || (cluster.name === 'kafka' ? kafkaLimits : coldLimits);
  const { rates } = await warmUp(() => measureMaximum(program, cluster, 3000), limits);
  console.log(
    `${cluster.name} (pids ${cluster.pids.join(' ')}) warmed up: ${rates.map(formatNumber).join('  ')} records/s`,
  );
  maxima.push(recentRate(rates));
}
const rate = givenRate ?? Math.round(Math.min(...maxima) / 2);

for (const disruption of chosenDisruptions) {
  const sides = clusters.map((cluster) => ({ cluster, worst: [] as number[] }));
  for (let round = 1; round <= rounds; round++) {
    for (const { cluster, worst } of round % 2 === 1 ? sides : sides.toReversed()) {
      const result = await measureDisruption(program, cluster, disruption, rate);
      printRound(`${disruption}, ${cluster.name}, round ${round}`, result);
      worst.push(result.worstP99Ms);
    }
  }
  printTable(
    `${disruption} with --rate ${rate}: p99 of the worst second, ms`,
    ['', 'median', 'lowest', 'highest'],
    sides.map(({ cluster, worst }) => [cluster.name, median(worst), Math.min(...worst), Math.max(...worst)]),
  );
}

function printRound(title: string, { seconds, events, durationSeconds }: DisruptedRound): void {
  const rows = seconds.map(({ p99Ms, worstMs }, index) => {
    const texts = events.filter(({ second }) => second === index).map(({ text }) => text);
    return [`${index}`, p99Ms, worstMs, texts.join('; ')];
  });
  printTable(`${title}: ${formatNumber(durationSeconds)} s`, ['second', 'p99 ms', 'worst ms', ''], rows);
}
