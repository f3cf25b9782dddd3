import { formatNumber, printTable } from '../table.ts';
import type { LibraryStarts, StartTimes } from './start-up.ts';
import type { FetchComparison, ProduceComparison } from './throughput.ts';

/** Everything that one run has measured. A part that was not asked for is missing. */
export interface BrokerReport {
  readonly node: string;
  readonly cores: number;
  readonly loadAverage: readonly number[];
  readonly startedAt: string;
  readonly quick: boolean;
  starts?: readonly StartTimes[];
  libraryStarts?: LibraryStarts;
  idleResidentBytes?: number;
  /** Of Node without a broker. */
  bareResidentBytes?: number;
  produce?: readonly ProduceComparison[];
  fetch?: readonly FetchComparison[];
}

const mega = (bytes: number): number => bytes / 1e6;
const thousand = (count: number): number => count / 1e3;
const mebi = (bytes: number): number => bytes / 2 ** 20;

export function printStarts(report: BrokerReport): void {
  const { starts = [], idleResidentBytes = Number.NaN, bareResidentBytes = Number.NaN } = report;
  printTable(
    'Spawn to ready, ms',
    ['directory', 'starts', 'median', 'min', 'max', 'own clock', 'CPU time', 'Node alone'],
    starts.map((one) => [
      one.directory,
      `${one.starts}`,
      one.medianMs,
      one.minMs,
      one.maxMs,
      one.reportedMedianMs,
      one.processorMedianMs,
      one.bareMedianMs,
    ]),
  );
  console.log(
    `Resident memory when idle: ${mebi(idleResidentBytes).toFixed(1)} MiB; Node alone: ${mebi(bareResidentBytes).toFixed(1)} MiB`,
  );
  if (report.libraryStarts === undefined) return;
  const { firstMs, laterMs, laterProcessorMs } = report.libraryStarts;
  console.log(
    `startBroker() until a record is acknowledged: ${formatNumber(laterMs)} ms, processor ${formatNumber(laterProcessorMs)} ms; the first in a process ${formatNumber(firstMs)} ms`,
  );
}

export function printProduce(comparisons: readonly ProduceComparison[]): void {
  printTable(
    'Produce, raw client: the broker beside a bare Node server that only writes, and the disk alone (us/req: CPU time of the server)',
    [
      'flush',
      'records',
      'MB/s',
      'k rec/s',
      'p50 ms',
      'p99 ms',
      'us/req',
      'bare MB/s',
      'p50 ms',
      'p99 ms',
      'us/req',
      'disk MB/s',
      'broker/bare',
    ],
    comparisons.map(({ policy, shape, broker, bare, diskBytesPerSecond, ratio }) => [
      policy,
      shape,
      mega(broker.bytesPerSecond),
      thousand(broker.recordsPerSecond),
      broker.p50Ms,
      broker.p99Ms,
      broker.processorUs,
      mega(bare.bytesPerSecond),
      bare.p50Ms,
      bare.p99Ms,
      bare.processorUs,
      mega(diskBytesPerSecond),
      percent(ratio),
    ]),
  );
}

export function printFetch(comparisons: readonly FetchComparison[]): void {
  printTable(
    'Fetch, raw client: the broker beside a bare Node server that only sends a file',
    ['records', 'from', 'MB/s', 'bare MB/s', 'broker/bare'],
    comparisons.map(({ shape, from, brokerBytesPerSecond, bareBytesPerSecond, ratio }) => [
      shape,
      from,
      mega(brokerBytesPerSecond),
      mega(bareBytesPerSecond),
      percent(ratio),
    ]),
  );
}

function percent(ratio: number): string {
  return `${Math.round(ratio * 100)} %`.padStart('broker/bare'.length);
}
