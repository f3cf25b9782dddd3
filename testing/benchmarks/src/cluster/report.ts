import { median } from '../statistics.ts';
import { printTable } from '../table.ts';
import type { ClusterFigures } from './measure.ts';

/** What the table says of a cluster and a shape, each the median of all rounds. */
interface Summary {
  readonly produced: number;
  readonly tail: number;
  readonly read: number;
  /** CPU time for 1 GB of old records. */
  readonly readerMs: number;
  readonly brokersMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** CPU time of all brokers. */
  readonly microsecondsPerRecord: number;
  readonly mebibytesPerBroker: number;
}

function summarize(rounds: readonly ClusterFigures[]): Summary {
  const middle = (value: (one: ClusterFigures) => number): number => median(rounds.map(value));
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
  return {
    produced: middle((one) => one.recordsPerSecond),
    tail: middle((one) => one.tailRecordsPerSecond),
    read: middle((one) => one.readRecordsPerSecond),
    readerMs: middle((one) => one.readCost?.readerMs ?? Number.NaN),
    brokersMs: middle((one) => one.readCost?.brokersMs ?? Number.NaN),
    p50Ms: middle((one) => one.paced?.p50Ms ?? Number.NaN),
    p99Ms: middle((one) => one.paced?.p99Ms ?? Number.NaN),
    microsecondsPerRecord: middle(
      ({ usage, recordsPerSecond }) => (sum(usage.map((one) => one.processorShare)) / recordsPerSecond) * 1e6,
    ),
    mebibytesPerBroker: middle(
      ({ usage }) => sum(usage.map((one) => one.residentBytes)) / Math.max(1, usage.length) / 2 ** 20,
    ),
  };
}

const columns: readonly (readonly [string, (summary: Summary) => number])[] = [
  ['produce k/s', ({ produced }) => produced / 1e3],
  ['tail k/s', ({ tail }) => tail / 1e3],
  ['read k/s', ({ read }) => read / 1e3],
  ['reader ms/GB', ({ readerMs }) => readerMs],
  ['brokers ms/GB', ({ brokersMs }) => brokersMs],
  ['p50 ms', ({ p50Ms }) => p50Ms],
  ['p99 ms', ({ p99Ms }) => p99Ms],
  ['CPU us/record', ({ microsecondsPerRecord }) => microsecondsPerRecord],
  ['MiB/broker', ({ mebibytesPerBroker }) => mebibytesPerBroker],
];

/** Prints the figures of all clusters, and the ratios of the first to each other one. */
export function printClusterFigures(figures: readonly ClusterFigures[]): void {
  const title =
    'Three replicas, acks=all, librdkafka: k records/s at full speed; latency at a tenth of what the slower cluster takes';
  const head = ['flush', 'bytes', 'partitions', 'cluster'];
  const rows: (string | number)[][] = [];
  const ratios: (string | number)[][] = [];
  for (const group of Map.groupBy(figures, shapeOf).values()) {
    let first: Summary | undefined;
    for (const [name, rounds] of Map.groupBy(group, ({ contender }) => contender)) {
      const summary = summarize(rounds);
      const base = first;
      rows.push([...cellsOf(group), name, ...columns.map(([, value]) => value(summary))]);
      if (base === undefined) first = summary;
      else ratios.push([...cellsOf(group), name, ...columns.map(([, value]) => value(base) / value(summary))]);
    }
  }
  const headings = columns.map(([heading]) => heading);
  printTable(title, [...head, ...headings], rows);
  if (ratios.length > 0) printTable('The first cluster divided by each other one', [...head, ...headings], ratios);
}

function shapeOf({ flush, recordBytes, partitions }: ClusterFigures): string {
  return `${flush} ${recordBytes} ${partitions}`;
}

function cellsOf([one]: readonly ClusterFigures[]): string[] {
  return one === undefined ? [] : [one.flush, `${one.recordBytes}`, `${one.partitions}`];
}
