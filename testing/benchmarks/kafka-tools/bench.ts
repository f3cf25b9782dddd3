import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, ownBinary, startBrokerProcess } from '@streambus-testing/harness';
import { type Contender, whileOthersPause } from '../src/cluster/contender.ts';
import { findBinary, startKafka, startStreamBus } from '../src/cluster/start.ts';
import {
  durabilities,
  type Figures,
  optionalTools,
  recordBytes,
  runTools,
  type Task,
  titles,
} from '../src/kafka-tools/tools.ts';
import { printMachine } from '../src/machine.ts';
import { OptionError, readInteger, readParts } from '../src/options.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { formatNumber, printTable } from '../src/table.ts';

/** Apache Kafka's own performance tools with their defaults, against StreamBus and Apache Kafka. */
const { values } = parseArgs({
  options: {
    systems: { type: 'string' },
    checkout: { type: 'string', multiple: true, default: [] },
    brokers: { type: 'string', default: '1' },
    partitions: { type: 'string', default: '1,12,100' },
    flush: { type: 'string' },
    skip: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    records: { type: 'string', default: '1000000' },
  },
});
const systems = readParts('systems', values.systems, ['streambus', 'kafka']);
if (!['1', '3'].includes(values.brokers)) throw new OptionError(`--brokers has "${values.brokers}"; allowed: 1 or 3`);
const count = Number(values.brokers);
const partitionCounts = values.partitions.split(',').map((one) => readInteger('partitions', one, 1, 100_000));
const cells = readParts('flush', values.flush, durabilities).flatMap((flush) =>
  partitionCounts.map((partitions) => ({ flush, partitions })),
);
const skipped = values.skip === undefined ? [] : readParts('skip', values.skip, optionalTools);
const rounds = readInteger('rounds', values.rounds, 1, 1000);
const records = readInteger('records', values.records, 1000, 1e9);
const builds = [
  ...(systems.includes('streambus') ? [{ name: 'streambus', binary: ownBinary }] : []),
  ...values.checkout.map((name) => ({ name, binary: findBinary(name) })),
];

await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
const directory = stack.use(await makeTemporaryDirectory()).path;
const contenders: Contender[] = [];
for (const { name, binary } of builds)
  contenders.push({ ...(await startBuild(`${directory}/streambus-${contenders.length}`, binary)), name });
if (systems.includes('kafka')) contenders.push(await startKafka(stack, { directory, count }));

type Cell = Pick<Task, 'flush' | 'partitions'>;

const measure = (contender: Contender, topic: string, cell: Cell): Promise<Figures> =>
  whileOthersPause(contenders, contender, () => runTools(contender, { ...cell, topic, records, skipped }));
const samples: (Figures & { readonly contender: Contender; readonly cell: Cell })[] = [];
printMachine();
for (const contender of contenders) await measure(contender, 'warm-up', { flush: 'default', partitions: 12 });
for (const cell of cells) {
  const label = `flush ${cell.flush}, ${cell.partitions} partitions`;
  for (let round = 1; round <= rounds; round++) {
    // The order alternates, so that a drift of the machine's speed favors no system.
    for (const contender of round % 2 === 1 ? contenders : contenders.toReversed()) {
      const figures = await measure(contender, `tools-${samples.length}`, cell);
      samples.push({ ...figures, contender, cell });
      const texts = Object.entries(figures).map(([name, figure]) => `${name} ${formatNumber(figure)}`);
      console.log(`${label}, round ${round}, ${contender.name}: ${texts.join(', ')}`);
    }
  }
}

const names = contenders.map(({ name }) => name);
console.log(`\nMedians of --rounds ${rounds} with --brokers ${count} and --records ${records} of ${recordBytes} B`);
for (const figure of Object.keys(titles) as (keyof Figures)[]) {
  if (samples.every((one) => Number.isNaN(one[figure]))) continue;
  const rows = cells.map((cell) => {
    const [first = [], ...others] = contenders.map((contender) =>
      samples.filter((one) => one.contender === contender && one.cell === cell).map((one) => one[figure]),
    );
    const compared = others.flatMap((other) => [median(other), medianRatio(first, other)]);
    return [cell.flush, `${cell.partitions}`, median(first), ...compared];
  });
  const headings = names.flatMap((name, index) => (index === 0 ? name : [name, `${names[0]} ÷ it`]));
  printTable(titles[figure], ['flush', 'partitions', ...headings], rows);
}
printMachine();

async function startBuild(dataDir: string, binary: string): Promise<Omit<Contender, 'name'>> {
  if (count > 1) return startStreamBus(stack, { dataDir, count, binary });
  const { bootstrap, pid } = stack.use(await startBrokerProcess({ dataDir, binary }));
  return { bootstrap, pids: [pid] };
}
