import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildRelease, checkoutRelease, lastRelease, ownBinary, releases } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { OptionError, readInteger, readNumber, readParts } from '../src/options.ts';
import { pinToOneCore } from '../src/release/conditions.ts';
import { type LoadName, loads } from '../src/release/loads.ts';
import { measureAttempt, type Plan, type Round, type Version } from '../src/release/measure.ts';
import { decide, listFailures, ratioOfAttempt, type Verdict } from '../src/release/verdict.ts';
import { median } from '../src/statistics.ts';
import { stopSignals } from '../src/stop-signals.ts';
import { printTable } from '../src/table.ts';

/** The CPU time per record, job and Raft proposal of this checkout and of a release. Exits with 1 unless all cells pass. */
const { values } = parseArgs({
  options: {
    against: { type: 'string', default: lastRelease },
    only: { type: 'string' },
    plant: { type: 'string' },
    rounds: { type: 'string', default: '12' },
  },
});
const names = readParts('only', values.only, Object.keys(loads) as LoadName[]);
const plantedPercent = values.plant === undefined ? undefined : readNumber('plant', values.plant);
const own = { sources: fileURLToPath(new URL('../../..', import.meta.url)), binary: ownBinary };
const plan: Plan = {
  rounds: readInteger('rounds', values.rounds, 4, 1000),
  checkout: { ...own, nodeOptions: plant(plantedPercent) },
  // The baseline gets the timer of the slowdown too, so that only the planted share differs.
  baseline: { ...(await findBaseline(values.against)), nodeOptions: plant(plantedPercent && 0) },
};

interface Cell {
  readonly name: string;
  /** The checkout's cost divided by the baseline's, in each attempt. */
  readonly ratios: readonly number[];
  readonly totalRatio: number;
  readonly verdict: Verdict;
  readonly checkoutUs: number;
  readonly baselineUs: number;
}

// Brokers and their data, which takes memory, must not outlive an interrupted run.
const interruption = new AbortController();
for (const signal of stopSignals) process.on(signal, () => interruption.abort());
printMachine();
pinToOneCore();
const cells: Cell[] = [];
for (const load of names) cells.push(...(await compare(load)));
printTable(
  `CPU time in µs${plantedPercent === undefined ? '' : `, with a planted slowdown of ${plantedPercent} %`}`,
  ['cell', 'checkout', values.against, 'ratio of each attempt', 'verdict'],
  cells.map((cell) => [cell.name, cell.checkoutUs, cell.baselineUs, formatRatios(cell), cell.verdict]),
);
for (const failure of listFailures(cells)) {
  console.log(`FAIL ${failure}`);
  process.exitCode = 1;
}

async function compare(load: LoadName): Promise<Cell[]> {
  const attempts: Round[][] = [];
  for (;;) {
    attempts.push(await measureAttempt(load, plan, interruption.signal));
    const pooled = cellsOf(load, attempts);
    for (const cell of pooled) console.log(`${cell.name}: ${formatRatios(cell)}`);
    if (pooled.every(({ verdict }) => verdict !== 'repeat')) return pooled;
  }
}

function cellsOf(load: LoadName, attempts: readonly Round[][]): Cell[] {
  const { brokers, unit } = loads[load];
  const rounds = attempts.flat();
  return (brokers === 0 ? (['client'] as const) : (['broker', 'client'] as const)).map((part) => {
    const ratios = attempts.map((attempt) => attempt.map(({ checkout, baseline }) => checkout[part] / baseline[part]));
    const totalRatios = attempts.map((_, index) => ratioOfTotals(attempts.slice(0, index + 1).flat(), part));
    return {
      name: `${load}${brokers === 0 ? '' : `, ${part}`}, per ${unit}`,
      ratios: ratios.map(ratioOfAttempt),
      totalRatio: ratioOfTotals(rounds, part),
      verdict: decide(ratios, totalRatios),
      checkoutUs: median(rounds.map(({ checkout }) => checkout[part])),
      baselineUs: median(rounds.map(({ baseline }) => baseline[part])),
    };
  });
}

function ratioOfTotals(rounds: readonly Round[], part: 'broker' | 'client'): number {
  const total = (side: 'checkout' | 'baseline'): number => rounds.reduce((sum, round) => sum + round[side][part], 0);
  return total('checkout') / total('baseline');
}

function formatRatios({ ratios, totalRatio }: Cell): string {
  return `${ratios.map((ratio) => ratio.toFixed(2)).join(' ')} (total ${totalRatio.toFixed(2)})`;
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
