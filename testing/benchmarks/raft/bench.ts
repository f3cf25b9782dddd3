import { parseArgs } from 'node:util';
import { lastRelease } from '@streambus-testing/harness';
import { readInteger, readNumber } from '../src/options.ts';
import { Contender } from '../src/raft/contender.ts';
import { type GoFigures, measureGo } from '../src/raft/go-peer.ts';
import { appendOf, type ClusterRow, type CodecRow, heartbeat, measureCodec } from '../src/raft/measure.ts';
import { medianRatio } from '../src/statistics.ts';

/**
 * Proposals of 128 bytes committed by clusters in memory, raft messages as bytes, and the start on a long log: today's
 * core, the last release's, and go.etcd.io/raft where Go is there. Prints tables, then one line of JSON.
 */
const { values } = parseArgs({
  options: {
    ms: { type: 'string', default: '1000' },
    rounds: { type: 'string', default: '9' },
    ours: { type: 'boolean', default: false },
  },
});
const milliseconds = readNumber('ms', values.ms);
const rounds = readInteger('rounds', values.rounds, 1, 1000);
const contenders = { released: await Contender.released(lastRelease), ours: Contender.current() };

/** One size of cluster and batch, on today's core and on the released one. */
interface Comparison {
  readonly ours: ClusterRow;
  readonly released: ClusterRow;
  readonly ratio: number;
}

const comparisons: Comparison[] = [];
for (const nodes of [1, 3, 5]) for (const batch of [1, 16, 256]) comparisons.push(await compare(nodes, batch));
// This follows the clusters, because collecting its logs would disturb their figures.
const starts = [];
for (const terms of [1, 100, 10_000]) {
  const ours = await contenders.ours.call('measureStart', 1_000_000, terms);
  starts.push({ terms, ours, released: await contenders.released.call('measureStart', 1_000_000, terms) });
}
for (const contender of Object.values(contenders)) contender.stop();
const codecs = [
  measureCodec('heartbeat', heartbeat(), milliseconds),
  ...[1, 16, 256].map((count) => {
    return measureCodec(`append, ${count} ${count === 1 ? 'entry' : 'entries'}`, appendOf(count), milliseconds);
  }),
];
const go = values.ours ? 'go.etcd.io/raft was left out' : measureGo(milliseconds);
if (typeof go === 'string') console.log(go);

console.log(
  'nodes  batch   entries/s    released  ratio          Go  ratio  ns/step       Go  B/entry released       Go',
);
for (const comparison of comparisons) console.log(clusterLine(comparison, goRow(go, comparison.ours)));
console.log('\nmessage                 encode ns         Go   decode ns         Go');
for (const row of codecs) console.log(codecLine(row, goCodec(go, row)));
console.log('\nterms in 1,000,000 entries   start µs   released term reads   released');
for (const { terms, ours, released } of starts) {
  const figures = [ours.ms * 1000, released.ms * 1000, ours.termReads, released.termReads];
  console.log(`${whole(terms, 26)} ${figures.map((figure) => whole(figure, 10)).join(' ')}`);
}
console.log(
  JSON.stringify({
    node: process.version,
    ours: { rows: comparisons.map(({ ours }) => ours), codecs },
    released: { commit: lastRelease, rows: comparisons.map(({ released }) => released) },
    starts,
    go,
  }),
);

/** The cores take turns, and the one that goes first alternates, so that other load affects both alike. */
async function compare(nodes: number, batch: number): Promise<Comparison> {
  const turns: ('ours' | 'released')[] = ['ours', 'released'];
  const rates = { ours: [] as number[], released: [] as number[] };
  // V8 compiles on other threads, and their CPU time must be spent before the first window.
  for (const name of turns) await contenders[name].call('prepare', nodes, batch, 1.5 * milliseconds);
  for (let round = 0; round < rounds; round += 1) {
    for (const name of turns) rates[name].push(await contenders[name].call('measureWindow', milliseconds / rounds));
    turns.reverse();
  }
  return {
    ours: await contenders.ours.call('finish'),
    released: await contenders.released.call('finish'),
    ratio: medianRatio(rates.ours, rates.released),
  };
}

function goRow(figures: GoFigures | string, { nodes, batch }: ClusterRow): ClusterRow | undefined {
  if (typeof figures === 'string') return undefined;
  return figures.rows.find((row) => row.nodes === nodes && row.batch === batch);
}

function goCodec(figures: GoFigures | string, { name }: CodecRow): CodecRow | undefined {
  return typeof figures === 'string' ? undefined : figures.codecs.find((row) => row.name === name);
}

function clusterLine({ ours, released, ratio }: Comparison, theirs: ClusterRow | undefined): string {
  const goRatio = theirs === undefined ? '' : (ours.entriesPerSecond / theirs.entriesPerSecond).toFixed(2);
  return [
    String(ours.nodes).padStart(5),
    String(ours.batch).padStart(6),
    whole(ours.entriesPerSecond, 11),
    `${whole(released.entriesPerSecond, 11)} ${ratio.toFixed(2).padStart(6)}`,
    `${whole(theirs?.entriesPerSecond, 11)} ${goRatio.padStart(6)}`,
    ...[ours, theirs].map((row) => whole(row?.nsPerStep, 8)),
    ...[ours, released, theirs].map((row) => whole(row?.allocatedBytesPerEntry, 8)),
  ].join(' ');
}

function codecLine(ours: CodecRow, theirs: CodecRow | undefined): string {
  const times = [ours.encodeNs, theirs?.encodeNs, ours.decodeNs, theirs?.decodeNs].map((ns) => whole(ns, 10));
  return `${ours.name.padEnd(22)} ${times.join(' ')}`;
}

function whole(value: number | undefined, width: number): string {
  return (value === undefined ? '-' : Math.round(value).toLocaleString('en-US')).padStart(width);
}
