import { startRemote } from '@streambus-testing/harness';
import { median, medianRatio, quantile } from '../statistics.ts';
import { startNodes } from './cluster.ts';
import type { Commands } from './indexed-program.ts';
import { printRow } from './print.ts';
import { warmUp } from './warm-up.ts';

/** @returns the leader and two followers */
async function startIndexedNodes(stack: AsyncDisposableStack) {
  const program = new URL('./indexed-program.ts', import.meta.url);
  const nodes = await startNodes(stack, (name) => startRemote<Commands>(program, name, { flags: ['--expose-gc'] }));
  await nodes[0].call('lead');
  return nodes;
}

type Nodes = Awaited<ReturnType<typeof startIndexedNodes>>;

/** The cost of an index is the difference between two starts from the same snapshot, while the other nodes are idle. */
async function fillAndIndex(nodes: Nodes, rows: number): Promise<void> {
  const [leader, caller, follower] = nodes;
  const emptyBytes = await caller.call('heapBytes');
  await leader.call('fill', 'plain', rows, Date.now());
  await Promise.all(nodes.map((node) => node.call('takeSnapshot')));
  const [plainSeconds, plainBytes] = [await caller.call('restart', 'plain'), await caller.call('heapBytes')];
  const [seconds, bytes] = [await caller.call('restart', 'indexed'), await caller.call('heapBytes')];
  printRow([rows, plainSeconds, seconds, (plainBytes - emptyBytes) / rows, (bytes - plainBytes) / rows]);
  await Promise.all([leader, follower].map((node) => node.call('restart', 'indexed')));
  await leader.call('lead');
}

/** @returns the latencies of a follower's transactions with a lookup, while both other nodes write to the table */
async function lookUpBesideWriters([leader, caller, follower]: Nodes, rows: number, windowMs: number) {
  const [latenciesMs, ...others] = await Promise.all([
    caller.call('update', rows, windowMs, true),
    ...[leader, follower].map((node) => node.call('update', rows, windowMs, false)),
  ]);
  return { latenciesMs, writesPerSecond: others.flat().length / (windowMs / 1000) };
}

/** Each size has its own cluster, and the clusters alternate within a round. */
export async function printLookups(rowCounts: readonly number[], rounds: number, windowMs: number): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const clusters: { rows: number; nodes: Nodes; results: number[][] }[] = [];
  printRow(['rows', 'start in s', 'with an index in s', 'heap bytes per row', 'index bytes per row']);
  for (const rows of rowCounts) {
    const nodes = await startIndexedNodes(stack);
    await fillAndIndex(nodes, rows);
    clusters.push({ rows, nodes, results: [] });
  }
  for (const { rows, nodes } of clusters) {
    await warmUp(`writes per second with ${rows} rows`, async () => {
      await nodes[1].call('lookUpLocally', rows);
      return (await lookUpBesideWriters(nodes, rows, windowMs)).writesPerSecond;
    });
  }
  for (let round = 0; round < rounds; round++) {
    for (const { rows, nodes, results } of round % 2 === 0 ? clusters : clusters.toReversed()) {
      const localUs = await nodes[1].call('lookUpLocally', rows);
      const aloneMs = await nodes[1].call('update', rows, windowMs, true);
      const { latenciesMs, writesPerSecond } = await lookUpBesideWriters(nodes, rows, windowMs);
      results.push([localUs, median(aloneMs), median(latenciesMs), quantile(latenciesMs, 0.99), writesPerSecond]);
    }
  }
  printRow(['rows', ...rowCounts, 'last divided by first']);
  const times = ['local lookup in µs', 'transaction in ms', 'beside writers in ms', 'its p99 in ms'];
  for (const [at, name] of [...times, 'other writes per second'].entries()) {
    const bySize = clusters.map(({ results }) => results.map((figures) => figures[at] ?? Number.NaN));
    printRow([name, ...bySize.map(median), medianRatio(bySize.at(-1) ?? [], bySize[0] ?? [])]);
  }
}

export async function printExpiry(rows: number, rounds: number): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const nodes = await startIndexedNodes(stack);
  // All rows are due at the same time, which must be after the last is written. A trial tells how long that takes.
  const beganMs = Date.now();
  await nodes[0].call('fill', 'expiring', rows, Number.MAX_SAFE_INTEGER);
  const leadMs = 3 * (Date.now() - beganMs) + 1000;
  printRow(['expired rows', 'seconds', 'p99 turn in ms', 'longest turn in ms', 'turns over 10 ms']);
  for (let round = 0; round < rounds; round++) {
    const dueMs = Date.now() + leadMs;
    await nodes[0].call('fill', 'expiring', rows, dueMs);
    const turnsMs = (await Promise.all(nodes.map((node) => node.call('traceExpiry', dueMs)))).flat();
    const longestMs = turnsMs.reduce((one, other) => Math.max(one, other));
    const longTurns = turnsMs.filter((ms) => ms > 10).length;
    printRow([rows, (Date.now() - dueMs) / 1000, quantile(turnsMs, 0.99), longestMs, `${longTurns}`]);
  }
}
