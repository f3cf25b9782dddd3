import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { stopSignals } from '../../stop-signals.ts';
import { printTable } from '../../table.ts';
import type { PartContext } from '../part.ts';
import { type Recorded, Recorder } from '../recorder.ts';
import { formatRounds } from '../render.ts';
import type { Comparison } from '../results.ts';

export interface Layout {
  /** The title of each comparison, by its id. */
  readonly titles: Readonly<Record<string, string>>;
  /** The heading of each figure. Systems are compared by the first. */
  readonly headings: Readonly<Record<string, string>>;
}

/** Measures a part in this process, and prints its medians and ranges instead of saving them. */
export async function printPart(
  measure: (context: PartContext) => Promise<void>,
  { titles, headings }: Layout,
  isQuick: boolean,
): Promise<void> {
  const result: Recorded = { versions: {}, warmUps: {}, comparisons: {} };
  await runToEnd((context) => measure({ ...context, recorder: new Recorder(result, isQuick, () => {}) }));
  for (const [id, comparison] of Object.entries(result.comparisons))
    printComparison(titles[id] ?? id, comparison, headings);
  const versions = Object.entries(result.versions).map(([name, version]) => `${name} ${version}`);
  console.log(`\n${versions.join(', ')}`);
  for (const [name, { isSteady }] of Object.entries(result.warmUps))
    if (!isSteady && !isQuick) console.log(`The rate of ${name} was still changing at the end of its warm-up.`);
}

/** Servers and mounts must not outlive a run that fails or is interrupted. */
async function runToEnd(run: (context: Omit<PartContext, 'recorder'>) => Promise<void>): Promise<void> {
  const failure = Promise.withResolvers<never>();
  const events = [...stopSignals, 'uncaughtException'] as const;
  for (const event of events) process.on(event, failure.reject);
  const interruption = new AbortController();
  const stack = new AsyncDisposableStack();
  try {
    const directory = stack.use(await makeTemporaryDirectory()).path;
    await Promise.race([run({ stack, directory, signal: interruption.signal }), failure.promise]);
  } catch (thrown) {
    console.error(thrown);
    interruption.abort();
    await stack.disposeAsync().catch(console.error);
    // Clients can still be retrying.
    process.exit(1);
  }
  await stack.disposeAsync();
  for (const event of events) process.off(event, failure.reject);
}

function printComparison(title: string, comparison: Comparison, headings: Layout['headings']): void {
  const valuesOf = (system: string, figure: string): number[] =>
    (comparison[system] ?? []).map((round) => round[figure]).filter((value) => typeof value === 'number');
  const systems = Object.keys(comparison);
  const figures = Object.keys(headings).filter((figure) => valuesOf(systems[0] ?? '', figure).length > 0);
  const [compared = ''] = figures;
  const ours = valuesOf('streambus', compared);
  const rows = systems.map((system) => {
    const theirs = valuesOf(system, compared);
    const ratios = ours.map((value, round) => value / (theirs[round] ?? Number.NaN));
    const ratio = system === 'streambus' || ours.length === 0 ? '' : formatRounds(ratios);
    return [system, ...figures.map((figure) => formatRounds(valuesOf(system, figure))).toSpliced(1, 0, ratio)];
  });
  const columns = figures.map((figure) => headings[figure] ?? figure).toSpliced(1, 0, 'streambus ÷ this');
  printTable(title, ['', ...columns], rows);
}
