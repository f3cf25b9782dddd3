import type { Cluster, DeadLetter, DeadLetterFilter, ReceivedRecord } from '@streambus/client';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import { requireBroker } from '../client/first-contact.ts';
import { openClient } from '../client/open-cluster.ts';
import { readTime } from '../client/start-position.ts';
import { createTransport } from '../client/transport.ts';
import { explain, requireTopics } from '../client/unknown-topic.ts';
import { countOption, onlyOnce } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { formatTable } from '../output/table.ts';
import { toJsonText } from '../records/json-notation.ts';
import type { ConsumedRecord } from '../records/record.ts';
import { filterOption, type RecordFilter } from '../records/record-filter.ts';

const listExamples = `
  streambus dead-letters list orders-failed
  streambus dead-letters list orders-failed --since 2h --filter ECONNREFUSED`;

const replayExamples = `
  streambus dead-letters replay orders-failed --source orders --group billing
  streambus dead-letters replay orders-failed --source orders --to orders-again`;

const explanation = `
A dead letter is a copy of a record that a consumer gave up on. Both commands
select alike, so list shows what replay would send. A replayed record reaches
every group that reads its destination. The topic TOPIC.replayed remembers
what was sent, so a second replay sends only the rest.

Examples:`;

const maxShownCharacters = 60;
/** The reasons that stderr shows; `--json` has all. */
const maxShownSkips = 10;

interface SelectOptions extends CommonOptions {
  readonly source?: string;
  readonly group?: string;
  readonly since?: number;
  readonly filter?: RecordFilter;
  readonly includeReplayed?: true;
}

interface ReplayCommandOptions extends SelectOptions {
  readonly source: string;
  readonly to?: string;
  readonly overwrite?: true;
}

/** `streambus dead-letters …`: records that consumers gave up on. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', explanation + listExamples + replayExamples);

  const list = command
    .command('list')
    .description('list the dead letters that have not been replayed')
    .option('--source <TOPIC>', 'only records that failed in this topic');
  addSelection(list, context).option('--limit <N>', 'the maximum number of dead letters to list', countOption(1), 100);
  addCommonOptions(list);
  list.addHelpText('after', explanation + listExamples);
  list.action((topic: string, options: SelectOptions & { readonly limit: number }) => runList(topic, options, context));

  const replay = command
    .command('replay')
    .description('send dead letters back to the topic in which they failed')
    .requiredOption('--source <TOPIC>', 'the topic in which the records failed');
  addSelection(replay, context)
    .option('--to <TOPIC>', 'send them to this topic instead, such as one that only the failed group reads')
    .option('--overwrite', 'allow a compacted destination, where they replace newer values of their keys');
  addCommonOptions(replay);
  replay.addHelpText('after', explanation + replayExamples);
  replay.action((topic: string, options: ReplayCommandOptions) => runReplay(topic, options, context));
}

function addSelection(command: Command, { clock }: CliContext): Command {
  return command
    .argument('<TOPIC>', 'name of the dead-letter topic')
    .option('--group <GROUP>', 'only records that failed in this group')
    .option('--since <TIME>', 'only dead letters since a time: 15m (ago) or 2026-03-31T08:00Z', (text) =>
      readTime(text, clock.wallTimeMs()),
    )
    .option(
      '--filter <EXPRESSION>',
      'only dead letters that match, such as "value.total > 100" or text of the error',
      onlyOnce(filterOption),
    )
    .option('--include-replayed', 'also dead letters that were replayed before');
}

async function runList(
  topic: string,
  options: SelectOptions & { readonly limit: number },
  context: CliContext,
): Promise<void> {
  const { listDeadLetters } = await import('@streambus/client');
  const letters: ReturnType<typeof toJson>[] = [];
  let total = 0;
  await withClient(`cannot list the dead letters of ${topic}`, [topic], options, context, async (cluster) => {
    for await (const letter of listDeadLetters(cluster, topic, toFilter(options, context)))
      if (++total <= options.limit) letters.push(toJson(letter));
  });
  const rows = letters.map(({ partition, offset, time, source, group, key, message, isReplayed }) => [
    `${partition}-${offset}${isReplayed ? ' (replayed)' : ''}`,
    time,
    source === null ? '-' : `${source.topic}-${source.partition}@${source.offset}`,
    group ?? '-',
    cut(typeof key === 'string' ? key : (key?.base64 ?? '-')),
    cut(message ?? '-'),
  ]);
  const table = formatTable(['POSITION', 'TIME', 'SOURCE', 'GROUP', 'KEY', 'ERROR'], rows);
  printResult(context, options, letters, total === 0 ? 'no dead letter is selected\n' : table);
  if (total > options.limit)
    context.stderr.write(`streambus: these are ${options.limit} of ${total} dead letters; --limit lists more\n`);
}

async function runReplay(topic: string, options: ReplayCommandOptions, context: CliContext): Promise<void> {
  const { replayDeadLetters } = await import('@streambus/client');
  const { source, to = source, overwrite } = options;
  const result = await withClient(`cannot replay ${topic}`, [topic, to], options, context, (cluster) =>
    replayDeadLetters(cluster, topic, { ...toFilter(options, context), source, to, overwrite }),
  );
  const { replayed, skipped } = result;
  const done = `replayed ${replayed} dead ${replayed === 1 ? 'letter' : 'letters'} to ${to}\n`;
  printResult(context, options, result, replayed + skipped.length === 0 ? 'no dead letter is selected\n' : done);
  if (skipped.length === 0) return;
  const reasons = skipped.slice(0, maxShownSkips).map((each) => `\n  ${each.partition}-${each.offset}: ${each.reason}`);
  throw new CliError('CLI_FAILED', `${skipped.length} could not be replayed, and stay listed:${reasons.join('')}`);
}

async function withClient<Result>(
  what: string,
  topics: readonly string[],
  options: CommonOptions,
  context: CliContext,
  use: (cluster: Cluster) => Promise<Result>,
): Promise<Result> {
  const connection = await requireBroker(await readConnection(options, context), what);
  await requireTopics(createTransport(connection, what), what, topics);
  await using cluster = await openClient(connection);
  try {
    return await use(cluster);
  } catch (thrown) {
    const stop = context.stopSignal();
    if (stop.aborted) throw new CliError('CLI_FAILED', `${what}: interrupted by ${stop.reason} before the end`);
    throw await explain(thrown, what, connection, topics);
  }
}

function toFilter(
  { source, group, since, filter, includeReplayed }: SelectOptions,
  context: CliContext,
): DeadLetterFilter {
  return {
    source,
    group,
    since: since === undefined ? undefined : new Date(since),
    filter: filter && (({ record }) => filter(toConsumed(record))),
    includeReplayed,
    signal: context.stopSignal(),
  };
}

function toConsumed({ topic, partition, offset, timestamp, key, value, headers }: ReceivedRecord): ConsumedRecord {
  const listed = Object.entries(headers).flatMap(([name, values]) =>
    [values].flat().map((each) => [Buffer.from(name), each] as const),
  );
  return { topic, partition, offset: BigInt(offset), timestamp: BigInt(timestamp), key, value, headers: listed };
}

function toJson({ record, source, group, attempts, message, isReplayed }: DeadLetter) {
  return {
    partition: record.partition,
    offset: record.offset,
    time: new Date(record.timestamp).toISOString(),
    source: source ?? null,
    group: group ?? null,
    attempts: attempts ?? null,
    message: message ?? null,
    isReplayed,
    key: toJsonText(record.key),
    value: toJsonText(record.value),
  };
}

function cut(text: string): string {
  return text.length > maxShownCharacters ? `${text.slice(0, maxShownCharacters)}…` : text;
}
