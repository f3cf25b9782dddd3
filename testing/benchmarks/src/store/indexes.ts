import { startRemote } from '@streambus-testing/harness';
import { median, quantile } from '../statistics.ts';
import { startNodes } from './cluster.ts';
import type { Commands } from './indexed-program.ts';
import { printRow } from './print.ts';

/** @returns the leader and two followers */
async function startIndexedNodes(stack: AsyncDisposableStack) {
  const program = new URL('./indexed-program.ts', import.meta.url);
  const nodes = await startNodes(stack, (name) => startRemote<Commands>(program, name, { flags: ['--expose-gc'] }));
  await nodes[0].call('lead');
  return nodes;
}

export async function printLookups(rowCounts: readonly number[], rounds: number, windowMs: number): Promise<void> {
  const times = ['local lookup in µs', 'transaction in ms', 'beside writers in ms', 'its p99 in ms'];
  printRow(['rows', ...times, 'other writes per second', 'bytes per row', 'index bytes per row']);
  for (const rows of rowCounts) {
    await using stack = new AsyncDisposableStack();
    const [leader, caller, follower] = await startIndexedNodes(stack);
    const bytesPerRow = async (table: 'plain' | 'indexed'): Promise<number> => {
      const before = await caller.call('heapBytes');
      await leader.call('fill', table, rows, Date.now());
      return ((await caller.call('heapBytes')) - before) / rows;
    };
    // Otherwise the code that V8 compiles for the first writes would count as memory of the rows.
    await leader.call('fill', 'expiring', Math.min(rows, 20_000), Number.MAX_SAFE_INTEGER);
    const [plainBytes, indexedBytes] = [await bytesPerRow('plain'), await bytesPerRow('indexed')];
    const runRound = async () => {
      const localUs = await caller.call('lookUpLocally', rows);
      const aloneMs = await caller.call('update', rows, windowMs, true);
      const [besideMs, ...others] = await Promise.all([
        caller.call('update', rows, windowMs, true),
        ...[leader, follower].map((node) => node.call('update', rows, windowMs, false)),
      ]);
      return { localUs, aloneMs, besideMs, writesPerSecond: others.flat().length / (windowMs / 1000) };
    };
    // The first round is the warm-up.
    const results = [await runRound()];
    for (let round = 0; round < rounds; round++) results[round] = await runRound();
    const besideMs = results.flatMap((result) => result.besideMs);
    printRow([
      rows,
      median(results.map(({ localUs }) => localUs)),
      median(results.flatMap(({ aloneMs }) => aloneMs)),
      median(besideMs),
      quantile(besideMs, 0.99),
      median(results.map(({ writesPerSecond }) => writesPerSecond)),
      plainBytes,
      indexedBytes - plainBytes,
    ]);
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
