import { parseArgs } from 'node:util';
import { type CompressionType, createCompression } from '@streambus/kafka';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { measureCompaction } from '../src/compaction/measure.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { printTable } from '../src/table.ts';

/** How fast a broker compacts a log, and what a producer notices of it. */
const { values } = parseArgs({
  options: {
    mebibytes: { type: 'string', default: '256' },
    keys: { type: 'string', default: '100000' },
    only: { type: 'string' },
    set: { type: 'string', multiple: true, default: [] },
  },
});
const logBytes = readNumber('mebibytes', values.mebibytes) * 1024 * 1024;
const keys = readNumber('keys', values.keys);
const compression = createCompression();
const cases: readonly (readonly [number, CompressionType])[] = [
  [100, 'none'],
  [1024, 'none'],
  [1024, 'lz4'],
  [1024, 'zstd'],
  [1024, 'gzip'],
];
const wanted = readParts('only', values.only, [...new Set(cases.map(([, type]) => type))]);
printMachine();
const rows: (string | number)[][] = [];
for (const [recordBytes, type] of cases) {
  if (!wanted.includes(type)) continue;
  await using directory = await makeTemporaryDirectory();
  const settings = ['log.cleaner.backoff.ms=50', ...values.set];
  await using broker = await startBrokerProcess({ dataDir: `${directory.path}/data`, settings });
  const codec = type === 'none' ? undefined : await compression.load(type);
  const figures = await measureCompaction(broker, { recordBytes, codec, logBytes, keys });
  rows.push([
    `${recordBytes} B, ${type}`,
    figures.bytesPerSecond / (1024 * 1024),
    figures.keptShare * 100,
    ...[figures.alone.p50Ms, figures.beside.p50Ms, figures.alone.p99Ms, figures.beside.p99Ms],
  ]);
}
printTable(
  'One log compacted, and one record after the other to another topic',
  ['records', 'MiB/s', '% kept', 'p50 alone', 'p50 beside', 'p99 alone', 'p99 beside'],
  rows,
);
printMachine();
