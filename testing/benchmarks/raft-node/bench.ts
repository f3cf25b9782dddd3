import { parseArgs } from 'node:util';
import { hasProgram } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { readNumber } from '../src/options.ts';
import { startEtcd } from '../src/raft-node/etcd.ts';
import { type Contender, type Figures, inFlightCounts } from '../src/raft-node/load.ts';
import { startOurs } from '../src/raft-node/ours.ts';
import { median } from '../src/statistics.ts';
import { formatNumber } from '../src/table.ts';

const { values } = parseArgs({
  options: { rounds: { type: 'string', default: '3' }, seconds: { type: 'string', default: '2' } },
});
const rounds = readNumber('rounds', values.rounds);
const windowMs = 1000 * readNumber('seconds', values.seconds, 0.1);

printMachine();
await using stack = new AsyncDisposableStack();
const contenders: Contender[] = [stack.use(await startOurs())];
if (hasProgram('etcd')) contenders.push(stack.use(await startEtcd()));
else console.log('etcd is left out, because it is not installed (Debian: apt-get install etcd-server)');

// V8 compiles the write path during the first tens of thousands of writes.
for (const contender of contenders) await contender.measure({ inFlight: 64, warmUpMs: 0, windowMs: 3 * windowMs });

const names = contenders.map(({ name }) => name);
const printRow = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);
printRow(['writes in flight', ...names.map((name) => `${name}, per second`), ...names.map((name) => `${name}, p99`)]);
for (const inFlight of inFlightCounts) {
  const results = contenders.map((): Figures[] => []);
  for (let round = 0; round < rounds; round++) {
    for (const [at, contender] of contenders.entries())
      results[at]?.push(await contender.measure({ inFlight, warmUpMs: 300, windowMs }));
  }
  const medians = (key: keyof Figures): string[] =>
    results.map((figures) => formatNumber(median(figures.map((each) => each[key]))));
  printRow([inFlight.toLocaleString('en'), ...medians('perSecond'), ...medians('p99Ms').map((ms) => `${ms} ms`)]);
}
