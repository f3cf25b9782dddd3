import { median } from '../statistics.ts';
import { formatNumber, printTable } from '../table.ts';
import { drawPanels } from './chart.ts';
import type { Result } from './measure.ts';
import type { Second } from './producer.ts';

function describe({ system, flush, hasBackup, rate }: Result): string {
  const name = `${system === 'kafka' ? 'Apache Kafka' : 'StreamBus'} ${hasBackup ? 'with' : 'without'} a backup`;
  return `${name}, ${flush === 'acked' ? 'synced' : 'not synced'}, ${formatNumber(rate)} records/s`;
}

/** Prints the results side by side, and the worst seconds of each. */
export function printSummary(results: readonly Result[]): void {
  const summaries = results.map(({ seconds, work }): Result['work'] => {
    const p99s = seconds.map(({ p99Ms }) => p99Ms).toSorted((a, b) => a - b);
    const slowerThan = (ms: number): number => seconds.filter(({ worstMs }) => worstMs > ms).length;
    return {
      'p99 of the median second, ms': median(p99s),
      'p99 of the 99th-percentile second, ms': p99s[Math.floor(p99s.length * 0.99)] ?? Number.NaN,
      'p99 of the worst second, ms': Math.max(...p99s),
      'worst latency, ms': Math.max(...seconds.map(({ worstMs }) => worstMs)),
      'seconds with a record above 100 ms': slowerThan(100),
      'seconds with a record above 1 s': slowerThan(1000),
      ...work,
    };
  });
  const hasRatio = results.length === 2;
  const rows = [...new Set(summaries.flatMap(Object.keys))].map((name) => {
    const figures = summaries.map((summary) => summary[name] ?? Number.NaN);
    return [name, ...figures, ...(hasRatio ? [figures.reduce((first, second) => first / second)] : [])];
  });
  const headings = ['', ...results.map(({ system, flush }) => `${system}, ${flush}`), ...(hasRatio ? ['ratio'] : [])];
  printTable('From the planned time of a send to its acknowledgement', headings, rows);
  for (const result of results) {
    const worst = [...result.seconds.entries()].toSorted(([, a], [, b]) => b.worstMs - a.worstMs).slice(0, 10);
    const cells = worst.map(([second, { p99Ms, worstMs }]) => [`${second}`, p99Ms, worstMs]);
    printTable(`The worst seconds of ${describe(result)}`, ['second', 'p99 ms', 'worst ms'], cells);
  }
}

/** Returns an SVG document with the latencies over time. */
export function drawChart(results: readonly Result[]): string {
  const curvesOf = (figure: keyof Second): number[][] =>
    results.map(({ seconds }) => seconds.map((one) => one[figure]));
  return drawPanels(results.map(describe), [
    { title: 'p99 latency of each second', curves: curvesOf('p99Ms') },
    { title: 'Worst latency of each second', curves: curvesOf('worstMs') },
  ]);
}
