import type { Cluster, DeadLetter, DeadLetterFilter } from '@streambus/client';
import { toError } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import { requireBroker } from '../client/first-contact.ts';
import { openClient } from '../client/open-cluster.ts';
import { createLetterMatcher, type LetterFilter, letterFilterOption } from '../client/schemas/dead-letter-filter.ts';
import { readTime } from '../client/start-position.ts';
import { createTransport } from '../client/transport.ts';
import { explain, requireTopics } from '../client/unknown-topic.ts';
import { countOption, onlyOnce } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { formatTable, toCell } from '../output/table.ts';
import { advise, type OnWarning } from '../output/warning.ts';
import { toJsonText } from '../records/json-notation.ts';
import { checkStrictFilter } from '../records/record-filter.ts';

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
/** Of the reasons or the sources in one message. */
const maxShownItems = 10;
/** Longer than an election takes after a broker has crashed. */
const timeoutMs = 15_000;

interface SelectOptions extends CommonOptions {
  readonly source?: string;
  readonly group?: string;
  readonly since?: number;
  readonly filter?: LetterFilter;
  readonly registry?: string;
  readonly includeReplayed?: true;
}

interface ReplayCommandOptions extends SelectOptions {
  readonly source: string;
  readonly to?: string;
  readonly overwrite?: true;
  readonly trustOffsets?: true;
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
    .option('--overwrite', 'allow a compacted destination, where they replace newer values of their keys')
    .option('--trust-offsets', 'complete dead letters that have only an offset, if the source was not recreated');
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
      onlyOnce(letterFilterOption),
    )
    .option('--registry <URL>', 'the schema registry that decodes records for --filter (default: that of the brokers)')
    .option('--include-replayed', 'also dead letters that were replayed before');
}

async function runList(
  topic: string,
  options: SelectOptions & { readonly limit: number },
  context: CliContext,
): Promise<void> {
  const { listDeadLetters } = await import('@streambus/client');
  await withSelection(
    `cannot list the dead letters of ${topic}`,
    [topic],
    options,
    context,
    async (cluster, selection) => {
      const letters: ReturnType<typeof toJson>[] = [];
      let total = 0;
      for await (const letter of listDeadLetters(cluster, topic, selection))
        if (++total <= options.limit) letters.push(toJson(letter));
      printResult(context, options, letters, total === 0 ? await describeUnselected(cluster, topic) : toTable(letters));
      if (total > options.limit)
        advise(context, `these are ${options.limit} of ${total} dead letters; --limit lists more`, 'SB_LIST_LIMITED');
    },
  );
}

async function runReplay(topic: string, options: ReplayCommandOptions, context: CliContext): Promise<void> {
  const { replayDeadLetters } = await import('@streambus/client');
  const { source, to = source, overwrite, trustOffsets } = options;
  await withSelection(`cannot replay ${topic}`, [topic, to], options, context, async (cluster, selection) => {
    const result = await replayDeadLetters(cluster, topic, { ...selection, source, to, overwrite, trustOffsets });
    const { replayed, skipped } = result;
    const done = `replayed ${replayed} dead ${replayed === 1 ? 'letter' : 'letters'} to ${to}\n`;
    printResult(
      context,
      options,
      result,
      replayed + skipped.length > 0 ? done : await describeUnselected(cluster, topic),
    );
    if (skipped.length === 0) return;
    const reasons = skipped
      .slice(0, maxShownItems)
      .map((each) => `\n  ${each.partition}-${each.offset}: ${each.reason}`);
    throw new CliError('CLI_FAILED', `${skipped.length} could not be replayed, and stay listed:${reasons.join('')}`);
  });
}

async function withSelection(
  what: string,
  topics: readonly string[],
  options: SelectOptions,
  context: CliContext,
  use: (cluster: Cluster, selection: DeadLetterFilter) => Promise<void>,
): Promise<void> {
  const { source, group, since, filter, registry, includeReplayed } = options;
  const connection = await requireBroker(await readConnection(options, context), what);
  await requireTopics(createTransport(connection, what), what, topics);
  checkStrictFilter(filter?.matches, options);
  const notice: OnWarning = (text, code) => advise(context, text, code);
  using matcher = filter && createLetterMatcher(filter, registry, connection, notice);
  await using cluster = await openClient(connection, { timeoutMs });
  const signal = context.stopSignal();
  const sinceDate = since === undefined ? undefined : new Date(since);
  try {
    await use(cluster, { source, group, since: sinceDate, filter: matcher?.matches, includeReplayed, signal });
  } catch (thrown) {
    if (signal.aborted) throw new CliError('CLI_FAILED', `${what}: interrupted by ${signal.reason} before the end`);
    // Up to three topics are involved, and the client's message names the one.
    const error = toError(thrown);
    if ('code' in error && error.code === 'CLIENT_DENIED')
      throw new CliError('CLI_FAILED', `${what}: ${error.message}`);
    throw await explain(thrown, what, connection, topics);
  }
}

/** Says what the topic has instead, which shows a misspelled source and an earlier replay. */
async function describeUnselected(cluster: Cluster, topic: string): Promise<string> {
  const { listDeadLetters } = await import('@streambus/client');
  const counts = new Map<string, number>();
  for await (const { source, isReplayed } of listDeadLetters(cluster, topic, { includeReplayed: true })) {
    const kind = isReplayed
      ? 'replayed before (--include-replayed)'
      : `of ${toCell(source?.topic ?? 'an unknown source')}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const kinds = [...counts].slice(0, maxShownItems).map(([kind, count]) => `${count} ${kind}`);
  return `no dead letter is selected; ${topic} has ${kinds.join(', ') || 'none'}\n`;
}

function toTable(letters: readonly ReturnType<typeof toJson>[]): string {
  const rows = letters.map(({ partition, offset, time, source, group, key, message, isReplayed }) => [
    `${partition}-${offset}${isReplayed ? ' (replayed)' : ''}`,
    time,
    source === null ? '-' : `${source.topic}-${source.partition}@${source.offset}`,
    group ?? '-',
    cut(typeof key === 'string' ? key : (key?.base64 ?? '-')),
    cut(message ?? '-'),
  ]);
  return formatTable(['POSITION', 'TIME', 'SOURCE', 'GROUP', 'KEY', 'ERROR'], rows);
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
