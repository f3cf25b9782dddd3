import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { whileOthersPause } from '../src/cluster/contender.ts';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { printMachine } from '../src/machine.ts';
import { moveToCore, startTlsBroker, type TlsBroker } from '../src/neighbors/brokers.ts';
import {
  type Figures,
  fillOldRecords,
  measureBeside,
  type Neighbor,
  neighbors,
  quietRecordsPerSecond,
  writeValues,
} from '../src/neighbors/measure.ts';
import { readInteger, readNumber, readParts } from '../src/options.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { systems } from '../src/sustained/cluster.ts';
import { formatNumber, printTable } from '../src/table.ts';

/** The latency of a quiet client beside a busy neighbor, on one broker of StreamBus and one of Apache Kafka. */
const { values } = parseArgs({
  options: {
    systems: { type: 'string' },
    only: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '6' },
  },
});
const chosenSystems = readParts('systems', values.systems, systems);
const chosenNeighbors = readParts('only', values.only, neighbors);
const rounds = readInteger('rounds', values.rounds, 1, 1000);
const windowMs = readNumber('seconds', values.seconds, 0.5) * 1000;

const program = await compileWithLibrdkafka('librdkafka-bench');
if (typeof program === 'string') throw new Error(program);
await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
const makeDirectory = async (): Promise<string> => stack.use(await makeTemporaryDirectory()).path;
const plan = { program: stack.use(program).path, valuesFile: `${await makeDirectory()}/values`, windowMs };
await writeValues(plan.valuesFile);
printMachine();
await moveToCore(0);
const brokers: TlsBroker[] = [];
for (const system of chosenSystems) brokers.push(await startTlsBroker(system, await makeDirectory(), stack));
await moveToCore(1);
if (chosenNeighbors.includes('replay')) for (const broker of brokers) await fillOldRecords(broker, plan);

const samples: (Figures & { readonly broker: TlsBroker; readonly neighbor: Neighbor })[] = [];
// Round 0 warms up.
for (let round = 0; round <= rounds; round++) {
  for (const neighbor of chosenNeighbors) {
    for (const broker of round % 2 === 0 ? brokers : brokers.toReversed()) {
      const figures = await whileOthersPause(brokers, broker, () => measureBeside(neighbor, broker, plan, stack));
      await runProgram('sync', []);
      if (round > 0) samples.push({ ...figures, broker, neighbor });
      const texts = Object.entries(figures).map(([name, figure]) => `${name} ${formatNumber(figure)}`);
      console.log(`${round === 0 ? 'warm-up' : `round ${round}`}, ${neighbor}, ${broker.name}: ${texts.join(', ')}`);
    }
  }
}

const titles: Readonly<Record<keyof Figures, string>> = {
  p99Ms: `p99 in ms of a client that sends ${quietRecordsPerSecond} synced records a second`,
  p50Ms: 'Its median in ms',
  megabytesPerSecond: "The neighbor's traffic in MB/s",
};
for (const figure of Object.keys(titles) as (keyof Figures)[]) {
  const rows = chosenNeighbors.map((neighbor) => {
    const [first = [], ...others] = brokers.map((broker) =>
      samples.filter((one) => one.broker === broker && one.neighbor === neighbor).map((one) => one[figure]),
    );
    return [neighbor, median(first), ...others.flatMap((other) => [median(other), medianRatio(first, other)])];
  });
  const headings = brokers.flatMap(({ name }, index) => (index === 0 ? name : [name, 'ratio']));
  printTable(titles[figure], ['neighbor', ...headings], rows);
}
