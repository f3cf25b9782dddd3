import { parseArgs } from 'node:util';
import { hasProgram } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { readInteger, readNumber, readNumbers, readParts } from '../src/options.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { startEtcd } from '../src/store/etcd.ts';
import { printExpiry, printLookups } from '../src/store/indexes.ts';
import { type Contender, type Figures, measure } from '../src/store/load.ts';
import { startOurs } from '../src/store/ours.ts';
import { printRow } from '../src/store/print.ts';
import { warmUp } from '../src/store/warm-up.ts';
import { printIdleWatchers, printWatchLatency } from '../src/store/watches.ts';
import { formatNumber } from '../src/table.ts';

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '2' },
    'warm-up': { type: 'string', default: '40' },
    callers: { type: 'string', default: '1,16,256' },
    keys: { type: 'string' },
    only: { type: 'string' },
    rows: { type: 'string', default: '100000,1000000' },
    expiring: { type: 'string', default: '100000' },
    writes: { type: 'string', default: '200' },
    ours: { type: 'boolean', default: false },
  },
});
const rounds = readNumber('rounds', values.rounds);
const windowMs = 1000 * readNumber('seconds', values.seconds, 0.1);
const minWarmUpMs = 1000 * readNumber('warm-up', values['warm-up'], 0);
const callerCounts = readNumbers('callers', values.callers);
const keyKinds = readParts('keys', values.keys, ['own', 'hot']);
const parts = readParts('only', values.only, ['transactions', 'watch', 'watchers', 'lookups', 'expiry']);
const rowCounts = readNumbers('rows', values.rows);
const expiringRows = readNumber('expiring', values.expiring);
const watchedWrites = readInteger('writes', values.writes, 1, 1_000_000);
const comparesWithEtcd = parts.includes('transactions') || parts.includes('watch');

printMachine();
if (comparesWithEtcd || parts.includes('watchers')) await measureWrites();
if (parts.includes('lookups')) await printLookups(rowCounts, rounds, windowMs);
if (parts.includes('expiry')) await printExpiry(expiringRows, rounds);

async function measureWrites(): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const ours = stack.use(await startOurs());
  const contenders: Contender[] = [ours];
  const missing = ['etcd', 'go'].filter((program) => !hasProgram(program));
  if (missing.length > 0) console.log(`etcd is left out, because this machine lacks ${missing.join(' and ')}`);
  else if (comparesWithEtcd && !values.ours) contenders.push(stack.use(await startEtcd()));

  for (const contender of contenders) {
    await warmUp(
      `transactions per second of ${contender.name}`,
      async (window) => {
        const load = { prefix: `warm-up/${window}/`, callersPerNode: 16, isHot: false, warmUpMs: 0, windowMs };
        return (await measure(contender, load)).perSecond;
      },
      contender === ours ? minWarmUpMs / windowMs : 0,
    );
  }

  if (parts.includes('transactions')) await printTransactions(contenders);
  if (parts.includes('watch')) await printWatchLatency(contenders, rounds, watchedWrites);
  if (parts.includes('watchers')) await printIdleWatchers(ours, rounds, windowMs);
}

async function printTransactions(contenders: readonly Contender[]): Promise<void> {
  const names = contenders.map(({ name }) => name).join(' and ');
  printRow(['keys', 'callers per node', `per second, ${names}`, 'ratio', 'p99 in ms', 'least share of a node in %']);
  let loads = 0;
  for (const keys of keyKinds) {
    for (const callersPerNode of callerCounts) {
      const results = contenders.map((contender) => ({ contender, figures: [] as Figures[] }));
      for (let round = 0; round < rounds; round++) {
        const load = { prefix: `${++loads}/`, callersPerNode, isHot: keys === 'hot', warmUpMs: 300, windowMs };
        for (const { contender, figures } of loads % 2 === 0 ? results : results.toReversed()) {
          figures.push(await measure(contender, load));
        }
      }
      const each = (key: keyof Figures): number[][] => results.map(({ figures }) => figures.map((one) => one[key]));
      const cell = (numbers: readonly number[]): string => numbers.map((one) => formatNumber(one)).join(' and ');
      const [ours = [], theirs] = each('perSecond');
      printRow([
        keys,
        `${callersPerNode}`,
        cell(each('perSecond').map(median)),
        theirs === undefined ? '' : formatNumber(medianRatio(ours, theirs)),
        cell(each('p99Ms').map(median)),
        cell(each('leastShare').map((shares) => 100 * Math.min(...shares))),
      ]);
    }
  }
}
