import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildRelease, checkoutRelease, lastRelease, ownBinary, releases } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { OptionError, readInteger, readNumber, readParts } from '../src/options.ts';
import { type LoadName, loads } from '../src/release/loads.ts';
import { measureAttempt, type Plan, type Round, type Version } from '../src/release/measure.ts';
import { type Assessment, assess, limit } from '../src/release/verdict.ts';
import { median } from '../src/statistics.ts';
import { formatNumber, printTable } from '../src/table.ts';

/** The CPU time per record, job and Raft proposal of this checkout and of a release. Exits with 1 if a cell is worse. */
const { values } = parseArgs({
  options: {
    against: { type: 'string', default: lastRelease },
    only: { type: 'string' },
    plant: { type: 'string' },
    rounds: { type: 'string', default: '8' },
    'window-ms': { type: 'string', default: '125' },
    'warm-up-seconds': { type: 'string', default: '3' },
  },
});
const names = readParts('only', values.only, Object.keys(loads) as LoadName[]);
const plantedPercent = values.plant === undefined ? undefined : readNumber('plant', values.plant);
const own = { sources: fileURLToPath(new URL('../../..', import.meta.url)), binary: ownBinary };
const plan: Plan = {
  rounds: readInteger('rounds', values.rounds, 4, 1000),
  windowMs: readNumber('window-ms', values['window-ms']),
  warmUpMs: readNumber('warm-up-seconds', values['warm-up-seconds'], 0) * 1000,
  checkout: { ...own, nodeOptions: plant(plantedPercent) },
  // The baseline gets the timer of the slowdown too, so that only the planted share differs.
  baseline: { ...(await findBaseline(values.against)), nodeOptions: plant(plantedPercent && 0) },
};

interface Cell extends Assessment {
  readonly name: string;
  readonly rounds: number;
  readonly checkoutUs: number;
  readonly baselineUs: number;
}

await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
printMachine();
const cells: Cell[] = [];
for (const load of names) cells.push(...(await compare(load)));
printTable(
  `CPU time in µs${plantedPercent === undefined ? '' : `, with a planted slowdown of ${plantedPercent} %`}`,
  ['cell', 'checkout', values.against, 'ratio', 'middle half', 'rounds', 'verdict'],
  cells.map(({ name, checkoutUs, baselineUs, ratio, lowerQuartile, upperQuartile, rounds, verdict }) => {
    const middleHalf = `${formatNumber(lowerQuartile)} to ${formatNumber(upperQuartile)}`;
    return [name, checkoutUs, baselineUs, ratio, middleHalf, `${rounds}`, verdict];
  }),
);
printMachine();
for (const { name, ratio, verdict } of cells) {
  const finding = `${name} takes ${formatNumber(ratio)} times the CPU time of ${values.against}; allowed: ${limit}`;
  if (verdict === 'unclear') console.log(`UNCLEAR ${finding}. The rounds disagree: repeat it on a quieter machine.`);
  if (verdict !== 'worse') continue;
  console.log(`FAIL ${finding}`);
  process.exitCode = 1;
}

async function compare(load: LoadName): Promise<Cell[]> {
  const attempts: Round[][] = [];
  for (;;) {
    const rounds = await measureAttempt(load, plan, stack);
    attempts.push(rounds);
    for (const { name, ratio } of cellsOf(load, [rounds]))
      console.log(`${name}, attempt ${attempts.length}: ${formatNumber(ratio)}`);
    const pooled = cellsOf(load, attempts);
    if (pooled.every(({ verdict }) => verdict !== 'repeat')) return pooled;
  }
}

function cellsOf(load: LoadName, attempts: readonly Round[][]): Cell[] {
  const { brokers, unit } = loads[load];
  const rounds = attempts.flat();
  return (brokers === 0 ? (['client'] as const) : (['broker', 'client'] as const)).map((part) => ({
    name: `${load}${brokers === 0 ? '' : `, ${part}`}, per ${unit}`,
    rounds: rounds.length,
    checkoutUs: median(rounds.map(({ checkout }) => checkout[part])),
    baselineUs: median(rounds.map(({ baseline }) => baseline[part])),
    ...assess(attempts.map((attempt) => attempt.map(({ checkout, baseline }) => checkout[part] / baseline[part]))),
  }));
}

async function findBaseline(name: string): Promise<Omit<Version, 'nodeOptions'>> {
  if (name === 'self') return own;
  // The commits before 0.1.0 lack parts of the API that the loads use.
  const comparable = releases.slice(releases.indexOf('6609b860'));
  const commit = comparable.find((release) => release === name);
  if (commit === undefined) throw new OptionError(`--against has "${name}"; allowed: self, ${comparable.join(', ')}`);
  return { sources: await checkoutRelease(commit), binary: await buildRelease(commit) };
}

function plant(percent: number | undefined): string[] {
  if (percent === undefined) return [];
  return ['--import', new URL(`../src/release/planted-slowdown.ts?percent=${percent}`, import.meta.url).href];
}
