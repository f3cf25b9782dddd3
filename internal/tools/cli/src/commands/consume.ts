import { Duplex, type Writable } from 'node:stream';
import { isRemoteOffset, readMetadata, resolveTarget } from '@streambus/client/admin';
import { manualPage, toError } from '@streambus/runtime';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import type { ClientConnection } from '../client/client-connection.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../client/connection.ts';
import { requireBroker } from '../client/first-contact.ts';
import { createGroupSource } from '../client/group-source.ts';
import type { RequiredPermission } from '../client/missing-permission.ts';
import { findTopic, openCluster } from '../client/open-cluster.ts';
import { describeOpenTransactions } from '../client/open-transactions.ts';
import { createPartitionSource, type PartitionSourceOptions } from '../client/partition-source.ts';
import type { RecordDecoder } from '../client/schemas/decode-records.ts';
import {
  type EndPosition,
  endOffsetOption,
  endTimeOption,
  type StartPosition,
  startOffsetOption,
  timeOption,
} from '../client/start-position.ts';
import { createTransport } from '../client/transport.ts';
import { explain } from '../client/unknown-topic.ts';
import { addAliases } from '../options/kafka-options.ts';
import { countOption, onlyOnce } from '../options/options.ts';
import { type StrictOption, toWarning, warnOrRefuse } from '../options/strict.ts';
import { addWriterOptions, type TextOptions, toNotation } from '../options/text-options.ts';
import { addTopicArgument, type TopicOption, theTopics } from '../options/topic-argument.ts';
import { stopOrClosedOutput } from '../output/stop-or-closed.ts';
import { toTerminalBytes } from '../output/terminal-text.ts';
import { formatOption } from '../records/format-notation.ts';
import { formatJsonLine, formatParsedLine } from '../records/json-notation.ts';
import { createProgress } from '../records/progress.ts';
import type { ConsumedRecord, RecordSource } from '../records/record.ts';
import { filterOption, type RecordFilter } from '../records/record-filter.ts';
import { createTextWriter } from '../records/text-notation.ts';

const examples = `
The value of each record becomes a line of stdout; --json shows key, headers,
partition, offset and timestamp too. With --group, offsets are committed after
the records are written, even to a pipe whose reader discards them, as head
does. The next run continues there. With --exit-on-end, --max-messages or
--timeout-ms, a signal before the end is a failure. --until and --until-offset
imply --exit-on-end, and --from-beginning unless another start is given.

--format has %k key, %v or %s value, %h headers, %t topic, %p partition,
%o offset, %T timestamp, %K and %S the lengths of key and value, and %%.
A terminal shows control characters as escapes; pipes get the raw bytes.

Examples:
  streambus consume orders                          from now on, until Ctrl-C
  streambus consume orders --from-beginning --exit-on-end
  streambus consume orders --last 10 --exit-on-end
  streambus consume orders refunds --format '%t %v\\n'
  streambus consume orders --since 15m --key-separator ' '
  streambus consume orders --since 2h --until 1h
  streambus consume orders --partition 0 --offset 4200 --max-messages 1 --json
  streambus consume orders --group billing --from-beginning
  streambus consume orders --from-beginning --filter 'value.total > 100'
  streambus consume orders --last 10 --format '%k %o %v\\n'
  streambus consume orders --json-values | jq .value.id
  streambus consume orders --decode --filter 'value.item == coffee'

The manual has the expressions of --filter, on the page "Console":
${manualPage('README')}`;

interface ConsumeOptions extends TextOptions, TopicOption, ConnectionOptions, StrictOption {
  readonly fromBeginning?: true;
  readonly offset?: StartPosition;
  readonly since?: StartPosition;
  readonly last?: number;
  readonly until?: EndPosition;
  readonly untilOffset?: EndPosition;
  readonly group?: string;
  readonly partition?: number;
  readonly maxMessages?: number;
  readonly timeoutMs?: number;
  readonly exitOnEnd?: true;
  readonly isolationLevel: keyof typeof isolationLevels;
  readonly checkCrcs: boolean;
  readonly json?: true;
  readonly jsonValues?: true;
  readonly filter?: RecordFilter;
  readonly format?: (record: ConsumedRecord) => Buffer;
  readonly decode?: true;
  readonly registry?: string;
}

/** How long to wait for the leader of a partition at the start: longer than an election takes after a broker has crashed. */
const timeoutMs = 15_000;

/** The letters of kcat and rpk. */
const shortOptions = {
  '-b': '--bootstrap',
  '-t': '--topic',
  '-p': '--partition',
  '-o': '--offset',
  '-e': '--exit-on-end',
  '-c': '--max-messages',
  '-n': '--max-messages',
  '-f': '--format',
} as const;

/** The protocol's numbers. */
const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const;

/** `streambus consume TOPIC...`: records become lines of stdout. */
export function define(command: Command, context: CliContext): void {
  addTopicArgument(command, { several: true });
  command
    .option('--from-beginning', 'start at the earliest record; with --group, where the group has no committed offset')
    .option('--offset <N>', 'start at this offset, or at earliest or latest; -N is --last N', startOffsetOption)
    .option('--since <TIME>', 'start at a time: 15m (ago), 2026-03-31T08:00Z, or Unix time in milliseconds', (text) =>
      timeOption(text, context.clock.wallTimeMs()),
    )
    .option('--last <N>', 'start N records before the end of each partition', countOption(0))
    .option('--until <TIME>', 'exit before the first record at or after this time in each partition', (text) =>
      endTimeOption(text, context.clock.wallTimeMs()),
    )
    .option('--until-offset <N>', 'exit before this offset in each partition', endOffsetOption)
    .option('--partition <N>', 'read one partition only', onlyOnce(countOption(0, 2_147_483_647)))
    .option('--group <GROUP>', 'read as a member of this consumer group', groupOption)
    .option('--max-messages <N>', 'exit after this many records', countOption(1))
    .option(
      '--timeout-ms <N>',
      'exit when no record arrives for this many milliseconds; a failure with --exit-on-end',
      countOption(1, 2_147_483_647),
    )
    .option('--exit-on-end', 'exit at the end of the topics as they were when the command started')
    .addOption(
      new Option('--isolation-level <LEVEL>', 'whether records of open and aborted transactions are printed')
        .choices(Object.keys(isolationLevels))
        .default('read_committed'),
    )
    .option('--no-check-crcs', 'print the records of batches with a wrong checksum instead of failing');
  addWriterOptions(command);
  command
    .option(
      '--filter <EXPRESSION>',
      'print the records that match, such as "value.total > 100"',
      onlyOnce(filterOption),
    )
    .option('--format <TEXT>', "print each record in kcat's notation, such as '%k %o %v\\n'", formatOption)
    .option('--decode', 'print keys and values that have a schema as JSON')
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)')
    .option('--json-values', 'like --json, with values that are JSON as JSON instead of text')
    .option('--json', 'print each record as a line of JSON');
  addConnectionOptions(command);
  addAliases(command, shortOptions);
  command.addHelpText('after', examples);
  command.action((topics: readonly string[], options: ConsumeOptions) =>
    consume([...new Set(theTopics(topics, options))], withEnd(options), context),
  );
}

/** Puts either end into `until`, and adds what it implies. @throws CliError for options that contradict each other */
function withEnd(options: ConsumeOptions): ConsumeOptions {
  const { untilOffset, until = untilOffset, group, offset, since, last } = options;
  if (until === undefined) return options;
  if (untilOffset !== undefined && until !== untilOffset)
    throw new CliError('CLI_USAGE', '--until and --until-offset cannot be combined; allowed: one of them');
  const flag = until.kind === 'time' ? '--until' : '--until-offset';
  if (group !== undefined)
    throw new CliError('CLI_USAGE', `--group and ${flag} cannot be combined; allowed with a group: --max-messages`);
  const start = offset ?? since;
  const placeOf = (position: EndPosition): bigint => (position.kind === 'time' ? position.timestamp : position.offset);
  if (start?.kind === until.kind && placeOf(start) > placeOf(until))
    throw new CliError('CLI_USAGE', `${flag} is before the start; allowed: a later position`);
  return { ...options, until, exitOnEnd: true, ...((start ?? last) === undefined && { fromBeginning: true }) };
}

function groupOption(text: string): string {
  if (text !== '') return text;
  throw new InvalidArgumentError('Allowed: a name.');
}

/** With `--strict`, a problem fails the command only at its end, so that a group gets past deleted records. */
async function consume(topics: readonly string[], options: ConsumeOptions, context: CliContext): Promise<void> {
  let failure: string | undefined;
  await printRecords(topics, options, context, (problem) => {
    if (options.strict) failure ??= problem;
    else context.stderr.write(`streambus: ${toWarning(problem)}\n`);
  });
  if (failure !== undefined) throw new CliError('CLI_FAILED', failure);
}

/** @param onProblem - receives what makes the output or the commit incomplete */
async function printRecords(
  topics: readonly string[],
  options: ConsumeOptions,
  context: CliContext,
  onProblem: (problem: string) => void,
): Promise<void> {
  const from = readStart(options);
  const write = createWriter(options);
  const connection = await readConnection(options, context);
  if (options.exitOnEnd && from.kind === 'end' && (options.offset ?? options.group) === undefined)
    warnOrRefuse(context, options, '--exit-on-end prints nothing when reading starts at the end; add --from-beginning');
  using stop = stopOrClosedOutput(context);
  let source: RecordSource | undefined;
  let decoder: RecordDecoder | undefined;
  // A program that reads the records may write to the same terminal, so show progress only if stdout is a file.
  const progress = createProgress(context, 'read', !(context.stdout instanceof Duplex));
  try {
    // Connecting may take long, and can be cancelled at any time because nothing has been read yet.
    const opening = openSource(topics, { ...options, from, onProblem }, connection, context, stop.signal);
    source = await Promise.race([opening, rejectionOf(stop.signal)]);
    if (options.decode === true) decoder = await openDecoder(options.registry, connection, context);
    if (isWaiting(options, from, context)) context.stderr.write(waitingHint);
    if (isSavingDecoded(options, context)) context.stderr.write(decodedHint);
    const output = createRecordOutput(context.stdout, write, stop.signal);
    await copy({ source, decoder }, output, options, context, progress.add);
    stop.signal.throwIfAborted();
  } catch (thrown) {
    // Errors are expected while the connection is being closed on request.
    if (stop.signal.aborted) return rejectInterrupted(options, context.stopSignal(), progress.total.records);
    const permissions: readonly RequiredPermission[] = [
      ...topics.map((name) => ({ operation: 'read', type: 'topic', name }) as const),
      { operation: 'read', type: 'group', name: options.group ?? connection.clientId },
    ];
    throw await explain(thrown, `cannot consume ${topics.join(', ')}`, connection, topics, permissions);
  } finally {
    progress.end();
    decoder?.close();
    await source?.close().catch(() => {});
  }
}

function hasEnd({ exitOnEnd, maxMessages, timeoutMs }: ConsumeOptions): boolean {
  return [exitOnEnd, maxMessages, timeoutMs].some((end) => end !== undefined);
}

/** A signal is the ordinary end of an endless run, but it leaves the output of a finite one incomplete. */
function rejectInterrupted(options: ConsumeOptions, signal: AbortSignal, printed: number): void {
  if (signal.aborted && hasEnd(options))
    throw new CliError('CLI_FAILED', `interrupted by ${signal.reason} before the end (records printed: ${printed})`);
}

async function openDecoder(
  registry: string | undefined,
  connection: ClientConnection,
  { stderr }: CliContext,
): Promise<RecordDecoder> {
  const { createRecordDecoder } = await import('../client/schemas/decode-records.ts');
  return createRecordDecoder(registry, connection, (text) => void stderr.write(`streambus: ${text}\n`));
}

/** Reads the start position. @throws CliError for options that contradict each other */
function readStart({ fromBeginning, offset, since, last, group, partition }: ConsumeOptions): StartPosition {
  if (group !== undefined && partition !== undefined) {
    throw new CliError('CLI_USAGE', '--group and --partition cannot be combined: the group assigns partitions');
  }
  const given = [offset && '--offset', since && '--since', last !== undefined && '--last'].filter(Boolean);
  if (group !== undefined && given.length > 0) {
    throw new CliError(
      'CLI_USAGE',
      `--group and ${given[0]} cannot be combined: a group continues at its committed offsets`,
    );
  }
  const all = [fromBeginning && '--from-beginning', ...given].filter(Boolean);
  if (all.length > 1) throw new CliError('CLI_USAGE', `${all.join(' and ')} cannot be combined; allowed: one of them`);
  if (last !== undefined) return { kind: 'last', records: BigInt(last) };
  return offset ?? since ?? { kind: fromBeginning === true ? 'beginning' : 'end' };
}

function createWriter(options: ConsumeOptions): Parameters<typeof createRecordOutput>[1] {
  const { format, json, jsonValues } = options;
  const [whole, other] = [
    format !== undefined && '--format',
    json === true && '--json',
    jsonValues === true && '--json-values',
  ].filter((flag) => flag !== false);
  if (whole === undefined) {
    const notation = toNotation(options);
    return createTextWriter(notation, notation.lineEnd);
  }
  if (format !== undefined && other !== undefined) {
    throw new CliError('CLI_USAGE', `${whole} and ${other} cannot be combined; allowed: one of them`);
  }
  if ([options.keySeparator, options.null, options.property].some((each) => each !== undefined)) {
    throw new CliError('CLI_USAGE', `${whole} cannot be combined with --key-separator, --null or --property`);
  }
  return format ?? (jsonValues === true ? formatParsedLine : formatJsonLine);
}

const waitingHint = 'waiting for new records; --from-beginning shows those that are there, and Ctrl-C ends\n';

/** Whether a person may wonder why nothing is printed. */
function isWaiting({ group, exitOnEnd }: ConsumeOptions, from: StartPosition, { stdout, stderr }: CliContext): boolean {
  const isFromNow = from.kind === 'end' && group === undefined && exitOnEnd !== true;
  return isFromNow && stdout.isTTY === true && stderr.isTTY === true;
}

const decodedHint = 'streambus: --decode drops the schema ids; to import this output, give --schema to produce\n';

/** Whether a person redirects output that looks like a lossless export. */
function isSavingDecoded({ decode, json, jsonValues }: ConsumeOptions, { stdout, stderr }: CliContext): boolean {
  return decode === true && json === true && !jsonValues && stdout.isTTY !== true && stderr.isTTY === true;
}

function rejectionOf(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    if (signal.aborted) reject(signal.reason);
    else signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
}

async function openSource(
  topics: readonly string[],
  options: ConsumeOptions & { readonly from: StartPosition; readonly onProblem: (problem: string) => void },
  connection: ClientConnection,
  context: CliContext,
  stop: AbortSignal,
): Promise<RecordSource> {
  const reached = await requireBroker(connection, `cannot consume ${topics.join(', ')}`);
  const { group, partition, from, until, checkCrcs, onProblem } = options;
  const isolationLevel = isolationLevels[options.isolationLevel];
  const exitOnEnd = options.exitOnEnd === true;
  const notice = (text: string): void => void context.stderr.write(`streambus: ${text}\n`);
  const cluster = await openCluster(reached, { timeoutMs });
  try {
    for (const topic of topics) await findTopic(cluster, topic, { partition });
    for (const topic of exitOnEnd && options.isolationLevel === 'read_committed' ? topics : []) {
      const problem = await describeOpenTransactions({ cluster, partition, until }, topic);
      if (problem !== undefined && options.strict) throw new CliError('CLI_FAILED', problem);
      if (problem !== undefined) notice(toWarning(problem));
    }
    const onSkipped = hasEnd(options) ? onProblem : notice;
    const common = { cluster, topics, isolationLevel, checkCrcs, exitOnEnd, stop, notice, onSkipped };
    return group === undefined
      ? await createPartitionSource({ ...common, partition, from, until, ...lookupsOf(reached) })
      : await createGroupSource({
          ...common,
          group,
          fromBeginning: from.kind === 'beginning',
          onUncommitted: onProblem,
        });
  } catch (thrown) {
    cluster.close();
    throw thrown;
  }
}

function lookupsOf(connection: ClientConnection): Pick<PartitionSourceOptions, 'findLast' | 'isRemote'> {
  const open = async (topic: string) => {
    const transport = createTransport(connection, `cannot consume ${topic}`);
    const { partitions } = await readMetadata(transport, [topic]);
    return { transport, leaderOf: (partition: number) => partitions[partition]?.leader ?? -1 };
  };
  return {
    async findLast(topic, ranges, records) {
      const { transport, leaderOf } = await open(topic);
      const led = ranges.map((range) => ({ ...range, topic, leader: leaderOf(range.partition) }));
      const found = await resolveTarget(transport, led, { kind: 'last', records });
      return new Map(found.map(({ partition, to }) => [partition, to]));
    },
    async isRemote(topic, partition, offset) {
      const { transport, leaderOf } = await open(topic);
      return isRemoteOffset(transport, { topic, partition, leader: leaderOf(partition) }, offset);
    },
  };
}

async function copy(
  { source, decoder }: { readonly source: RecordSource; readonly decoder: RecordDecoder | undefined },
  output: RecordOutput,
  { maxMessages = Number.POSITIVE_INFINITY, timeoutMs, exitOnEnd, filter }: ConsumeOptions,
  context: CliContext,
  onWritten: (records: number, bytes: number) => void,
): Promise<void> {
  let left = maxMessages;
  if (filter?.advice !== undefined) context.stderr.write(`streambus: warning: --filter: ${filter.advice}\n`);
  let mayNeedDecoding = filter !== undefined && decoder === undefined;
  while (left > 0) {
    const next = source.next();
    const records = await (timeoutMs === undefined ? next : within(next, timeoutMs, context));
    if (records === timedOut && exitOnEnd === true)
      throw new Error(`no record arrived for ${timeoutMs} ms (--timeout-ms), and the end was not reached`);
    if (records === undefined || records === timedOut) return;
    const shown = decoder === undefined ? records : await decoder.decode(records);
    if (mayNeedDecoding && records.some(hasSchema)) {
      context.stderr.write('streambus: records have a schema; add --decode, so that --filter sees their fields\n');
      mayNeedDecoding = false;
    }
    const matching = (filter === undefined ? shown : shown.filter(filter)).slice(0, left);
    const bytes = matching.length === 0 ? 0 : await output(matching);
    if (bytes === undefined) return;
    left -= matching.length;
    onWritten(matching.length, bytes);
    const last = matching.at(-1);
    // A group resumes after the last record that was printed.
    await source.done(left === 0 && last !== undefined ? records.slice(0, shown.indexOf(last) + 1) : records);
  }
}

/** Serializers write a zero and the schema's id before the value, or the id in a header. */
function hasSchema({ value, headers }: ConsumedRecord): boolean {
  return (value?.[0] === 0 && value.length >= 5) || headers.some(([name]) => name.toString() === '__value_schema_id');
}

const timedOut = Symbol('timed out');

async function within<Value>(
  value: Promise<Value>,
  timeoutMs: number,
  { clock }: CliContext,
): Promise<Value | typeof timedOut> {
  const late = Promise.withResolvers<typeof timedOut>();
  const timer = clock.setTimer(timeoutMs, () => late.resolve(timedOut));
  try {
    return await Promise.race([value, late.promise]);
  } finally {
    timer.cancel();
  }
}

/** Writes records and resolves with their size in bytes; undefined if the reader has closed the pipe. */
type RecordOutput = (records: readonly ConsumedRecord[]) => Promise<number | undefined>;

/** Files and pipes receive every byte; for a terminal, control characters are escaped. */
function createRecordOutput(
  stdout: Writable & { readonly isTTY?: boolean },
  format: (record: ConsumedRecord) => Buffer,
  stop: AbortSignal,
): RecordOutput {
  const isTerminal = stdout.isTTY === true;
  return async (records) => {
    const lines = records.map(format);
    const bytes = Buffer.concat(isTerminal ? lines.map(toTerminalBytes) : lines);
    const error = await written(stdout, bytes, stop);
    if (!error) return bytes.length;
    if ('code' in error && error.code === 'EPIPE') return undefined;
    throw new CliError('CLI_FAILED', `cannot write to stdout: ${toError(error).message}`, { cause: error });
  };
}

/** Resolves with the error of a write, if there is one. Rejects on a signal, because the reader may not read. */
function written(stdout: Writable, bytes: Buffer, stop: AbortSignal): Promise<Error | null | undefined> {
  return new Promise((resolve, reject) => {
    stop.throwIfAborted();
    const giveUp = (): void => reject(toError(stop.reason));
    stop.addEventListener('abort', giveUp, { once: true });
    stdout.write(bytes, (error) => {
      stop.removeEventListener('abort', giveUp);
      resolve(error);
    });
  });
}
