import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { measureCatchUp } from '../src/mirror/measure.ts';
import { readNumber, readNumbers } from '../src/options.ts';
import { medianRatio } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/** What a producer notices of a mirror that catches up, by the limit of the mirror in MiB/s; 0 for none. */
const { values } = parseArgs({
  options: {
    rates: { type: 'string', default: '10,0' },
    rounds: { type: 'string', default: '11' },
    seconds: { type: 'string', default: '3' },
    depth: { type: 'string', default: '1' },
  },
});
const rounds = readNumber('rounds', values.rounds);
const windowMs = readNumber('seconds', values.seconds) * 1000;
const depth = readNumber('depth', values.depth);
const rates = values.rates.split(',').map((rate) => (rate === '0' ? 0 : (readNumbers('rates', rate)[0] ?? 0)));
printMachine();
const rows: (string | number)[][] = [];
for (const rate of rates) {
  await using directory = await makeTemporaryDirectory();
  await using source = await startBrokerProcess({ dataDir: `${directory.path}/source` });
  const settings = [`mirror.throttled.rate=${rate === 0 ? -1 : rate * 1024 * 1024}`];
  await using target = await startBrokerProcess({ dataDir: `${directory.path}/target`, settings });
  // Without a limit, a disk is what limits the copy.
  const backlogBytes = (rate === 0 ? 300 : rate * 1.5) * 1024 * 1024 * rounds * (windowMs / 1000 + 1);
  const found = await measureCatchUp({ source, target, rounds, windowMs, depth, backlogBytes });
  const p99 = (which: 'alone' | 'beside'): readonly number[] => found.map((round) => round[which].p99Ms);
  const p50 = (which: 'alone' | 'beside'): readonly number[] => found.map((round) => round[which].p50Ms);
  const copied = found.reduce((sum, round) => sum + round.copiedBytes, 0) / found.length / (windowMs / 1000);
  rows.push([
    rate === 0 ? 'no limit' : `${rate} MiB/s`,
    copied / (1024 * 1024),
    ...[medianRatio(p50('beside'), p50('alone')), medianRatio(p99('beside'), p99('alone'))],
    ...[Math.min(...p99('alone')), Math.max(...p99('alone'))],
  ]);
}
printTable(
  `One record of 1 KiB after the other, in ${rounds} pairs of ${windowMs / 1000} s without and beside a mirror that catches up`,
  ['limit', 'copied MiB/s', 'p50 ratio', 'p99 ratio', 'p99 alone from', 'to ms'],
  rows,
);
printMachine();
