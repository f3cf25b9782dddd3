import { writeFile } from 'node:fs/promises';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readParts } from '../src/options.ts';
import { compare, requestEntries } from '../src/transport/compare.ts';
import { compareHeartbeats, compareStalledPeer } from '../src/transport/heartbeats.ts';
import { measureMetricsCost } from '../src/transport/metrics-cost.ts';
import { loads, quickPlan, usualPlan } from '../src/transport/plan.ts';
import { printComparison, printHeartbeats, printMetricsCosts, type TransportReport } from '../src/transport/report.ts';

/**
 * Measures the transport between processes, beside bare sockets and gRPC-js in the same run, and prints tables and
 * where the JSON is. `--quick` is a look, no result. `--only` takes some of the parts. A directory in `STREAMBUS_BENCH_PROFILES` gets a
 * profile of each process.
 */
const parts = ['requests', 'round-trips', 'bulk', 'small', 'heartbeats', 'stalled', 'metrics'] as const;
const { values } = parseArgs({
  options: { quick: { type: 'boolean', default: false }, json: { type: 'string' }, only: { type: 'string' } },
});
const wanted = readParts('only', values.only, parts);
const isWanted = (part: (typeof parts)[number]): boolean => wanted.includes(part);
const plan = values.quick ? quickPlan : usualPlan;
const startedMs = performance.now();
const report: TransportReport = {
  node: process.version,
  cores: availableParallelism(),
  loadAverage: loadavg(),
  startedAt: new Date().toISOString(),
  quick: values.quick,
  comparisons: [],
  heartbeats: [],
  metricsCosts: [],
};
console.log(
  `node ${report.node}, ${report.cores} cores, load ${report.loadAverage.map((load) => load.toFixed(1)).join(' ')}`,
);

if (isWanted('requests')) {
  for (const load of [loads.requests, loads.manyRequests, loads.largeRequests]) {
    const comparison = await compare(load, plan, requestEntries);
    report.comparisons.push(comparison);
    printComparison(comparison, ['gRPC-js, unary']);
  }
}
for (const [part, load] of [
  ['round-trips', loads.roundTrips],
  ['bulk', loads.bulk],
  ['small', loads.small],
] as const) {
  if (!isWanted(part)) continue;
  const comparison = await compare(load, plan);
  report.comparisons.push(comparison);
  printComparison(comparison);
}
if (isWanted('heartbeats')) {
  for (const isSecured of [false, true]) report.heartbeats.push(await compareHeartbeats(isSecured, plan));
}
if (isWanted('stalled')) report.stalledPeer = await compareStalledPeer(plan);
if (isWanted('heartbeats') || isWanted('stalled')) printHeartbeats(report.heartbeats, report.stalledPeer);
if (isWanted('metrics')) {
  for (const load of [loads.small, loads.bulk]) report.metricsCosts.push(await measureMetricsCost(load, plan));
  printMetricsCosts(report.metricsCosts);
}

const file = values.json ?? join(tmpdir(), `streambus-bench-transport-${Date.now()}.json`);
await writeFile(file, `${JSON.stringify(report, null, 2)}\n`);
console.log(`\n${((performance.now() - startedMs) / 1000).toFixed(0)} s; ${file}`);
