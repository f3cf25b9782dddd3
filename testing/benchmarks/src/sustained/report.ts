import { median } from '../statistics.ts';
import { formatNumber, printTable } from '../table.ts';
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

const [width, left, right, panelHeight, panelGap, lineHeight] = [880, 72, 24, 180, 64, 20];
/** Blue and orange differ for color-blind readers too. */
const colors = ['#2f81f7', '#e0730b', '#2da44e', '#bf5af2'];
/** The chart has its own background, because the page around it need not follow the system's theme. */
const style = `text { font: 13px sans-serif; fill: #1f2328 } rect { fill: #fff } line { stroke: #d1d9e0 }
@media (prefers-color-scheme: dark) { text { fill: #e6edf3 } rect { fill: #0d1117 } line { stroke: #3d444d } }`;
const panels: readonly (readonly [string, keyof Second])[] = [
  ['p99 latency of each second', 'p99Ms'],
  ['Worst latency of each second', 'worstMs'],
];

/** Returns an SVG document with the latencies over time, on a logarithmic scale. */
export function drawChart(results: readonly Result[]): string {
  const all = results.flatMap(({ seconds }) => seconds);
  const lowest = Math.floor(Math.log10(Math.max(1, Math.min(...all.map(({ p99Ms }) => p99Ms)))));
  const highest = Math.max(lowest + 1, Math.ceil(Math.log10(Math.max(...all.map(({ worstMs }) => worstMs)))));
  const duration = Math.max(...results.map(({ seconds }) => seconds.length));
  const tickSeconds = [1, 5, 10, 30, 60, 120, 300, 600].find((step) => duration / step <= 12) ?? 3600;
  const x = (second: number): number => left + (second / duration) * (width - left - right);
  const text = (atX: number, atY: number, content: string, anchor = 'start'): string =>
    `<text x="${atX}" y="${atY}" text-anchor="${anchor}">${content}</text>`;
  const curve = (index: number, points: string, strokeWidth: number): string =>
    `<polyline fill="none" stroke="${colors[index % colors.length]}" stroke-width="${strokeWidth}" stroke-linejoin="round" points="${points}"/>`;

  const parts = results.flatMap((result, index) => {
    const y = (index + 1) * lineHeight;
    return [curve(index, `${left},${y} ${left + 24},${y}`, 3), text(left + 32, y + 4, describe(result))];
  });
  let bottom = (results.length - 1) * lineHeight;
  for (const [title, figure] of panels) {
    bottom += panelGap + panelHeight;
    const y = (ms: number): number =>
      bottom - (Math.max(0, Math.log10(ms) - lowest) / (highest - lowest)) * panelHeight;
    parts.push(text(left, bottom - panelHeight - 12, title));
    for (let power = lowest; power <= highest; power++) {
      const ms = 10 ** power;
      parts.push(`<line x1="${left}" x2="${x(duration)}" y1="${y(ms)}" y2="${y(ms)}"/>`);
      parts.push(text(left - 8, y(ms) + 4, ms < 1000 ? `${ms} ms` : `${ms / 1000} s`, 'end'));
    }
    for (let second = 0; second <= duration; second += tickSeconds)
      parts.push(
        text(x(second), bottom + lineHeight, tickSeconds < 60 ? `${second} s` : `${second / 60} min`, 'middle'),
      );
    for (const [index, { seconds }] of results.entries()) {
      const points = seconds.map((one, second) => `${x(second).toFixed(1)},${y(one[figure]).toFixed(1)}`);
      parts.push(curve(index, points.join(' '), 1));
    }
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${bottom + 2 * lineHeight}" role="img">
<title>Produce latency under sustained load</title>
<style>${style}</style>
<rect width="100%" height="100%"/>
${parts.join('\n')}
</svg>
`;
}
