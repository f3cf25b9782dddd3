import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CliContext } from '../base/context.ts';
import { readDuration } from '../client/start-position.ts';
import { countOption } from '../options/options.ts';
import { printResult, type ResultOptions } from '../output/result.ts';
import { formatTable } from '../output/table.ts';
import { type ClusterSize, sizeOfCluster } from '../planning/cluster-size.ts';

const examples = `
The estimate is for records of 1 KiB and brokers that each use one core for
requests; the manual has the measurements behind it.

Examples:
  streambus plan --mb-per-second 200 --retention 7d --replicas 3
  streambus plan --mb-per-second 5 --retention 30d --partitions 2000 --reads 4`;

interface PlanOptions extends ResultOptions {
  readonly mbPerSecond: number;
  readonly retention: number;
  readonly replicas: number;
  readonly partitions: number;
  readonly reads: number;
}

/** `streambus plan`: how large a cluster has to be. Asks no broker. */
export function define(command: Command, context: CliContext): void {
  command
    .addOption(
      new Option('--mb-per-second <N>', 'megabytes that producers write each second, after compression')
        .argParser(rate)
        .makeOptionMandatory(),
    )
    .addOption(
      new Option('--retention <TIME>', 'how long records stay, such as 12h or 7d')
        .argParser(duration)
        .makeOptionMandatory(),
    )
    .option('--replicas <N>', 'replicas of each partition', countOption(1, 10), 3)
    .option('--partitions <N>', 'partitions of all topics', countOption(1, 10_000_000), 100)
    .option('--reads <N>', 'how often each record is read: the number of consumer groups', countOption(0, 1000), 1)
    .option('--json', 'print JSON');
  command.addHelpText('after', examples);
  command.action(({ mbPerSecond, retention, replicas, partitions, reads, ...options }: PlanOptions) => {
    const size = sizeOfCluster({
      megabytesPerSecond: mbPerSecond,
      retentionMs: retention,
      replicas,
      partitions,
      reads,
    });
    printResult(context, options, size, formatSize(size));
  });
}

function formatSize(size: ClusterSize): string {
  const rows = [
    ['cores', '2'],
    ['use of the core for requests', `${size.corePercent} %; ${size.corePercentWithoutOne} % without one broker`],
    ['disk', `${formatLarge(size.diskBytes)}, of which a quarter stays free`],
    ['memory', `${formatLarge(size.memoryBytes)}, and more for consumers that read old records`],
    ['network', `${formatRate(size.receivedMegabytesPerSecond)} in, ${formatRate(size.sentMegabytesPerSecond)} out`],
    ['replicas of partitions', String(size.partitionsPerBroker)],
  ];
  const brokers = size.brokers === 1 ? '1 broker' : `${size.brokers} brokers`;
  return `${brokers}, with the following ${size.brokers === 1 ? '' : 'for each'}\n\n${formatTable(['RESOURCE', 'NEEDED'], rows)}`;
}

function formatLarge(bytes: number): string {
  return bytes >= 1e12 ? `${(bytes / 1e12).toFixed(1)} TB` : `${(bytes / 1e9).toFixed(1)} GB`;
}

function formatRate(megabytes: number): string {
  return `${megabytes.toFixed(megabytes < 10 ? 1 : 0)} MB/s`;
}

function rate(text: string): number {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (value > 0 && value <= 1_000_000) return value;
  throw new InvalidArgumentError('Allowed: a number above 0 and up to 1000000.');
}

function duration(text: string): number {
  const ms = readDuration(text);
  if (ms !== undefined && ms > 0) return ms;
  throw new InvalidArgumentError('Allowed: a duration such as 90m, 12h or 7d.');
}
