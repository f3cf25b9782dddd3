import { type AdminTransport, describeConfigs, type OffsetTarget, partitionName } from '@streambus/client/admin';
import { countedPartitions } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { isCount, parseJson } from '../base/parse-json.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../client/connection.ts';
import { listedPartitions } from '../client/leader-elections.ts';
import { applyDeletion, type PlannedDeletion, planDeletion } from '../client/records/deletion.ts';
import { requireSameTopics } from '../client/same-topics.ts';
import { offsetOption, timeOption } from '../client/start-position.ts';
import { createTransport } from '../client/transport.ts';
import { addAliases } from '../options/kafka-options.ts';
import { confirm } from '../output/confirm.ts';
import { printResult, type ResultOptions } from '../output/result.ts';
import { formatTable } from '../output/table.ts';
import { advise } from '../output/warning.ts';
import { readFileOption } from '../records/input.ts';

const form = '{"partitions": [{"topic": "orders", "partition": 0, "offset": 4200}], "version": 1}';

/** Stands for the end of a partition, as in kafka-delete-records. */
const toEnd = -1;

const examples = `
Examples:
  streambus records delete orders --before-time 7d     those older than 7 days
  streambus records delete orders-3 --before-offset 4200
  streambus records delete orders --all --dry-run      show it only`;

const deletionHelp = `
The command shows which records it will delete, and which groups have not read
them, and asks before it deletes them. The topic, its settings, its later
records and its pending delayed records stay. Deleted records can be restored
only from a backup, with "streambus restore --until".
${examples}`;

interface DeleteOptions extends ResultOptions, ConnectionOptions {
  readonly beforeOffset?: OffsetTarget;
  readonly beforeTime?: OffsetTarget;
  readonly all?: true;
  readonly fromFile?: string;
  readonly dryRun?: true;
  readonly yes?: true;
}

export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineDelete(command.command('delete'), context);
}

function defineDelete(command: Command, context: CliContext): void {
  command
    .description('delete the oldest records of topics or partitions')
    .usage('[options] <PARTITION...>')
    .argument('[PARTITION...]', 'such as orders-3, or orders for all of its partitions')
    .option('--before-offset <N>', 'delete the records before this offset', offsetOption)
    .option(
      '--before-time <TIME>',
      'delete the records before a time: 7d (ago), 2026-03-31T08:00Z, or Unix time in milliseconds',
      (text) => timeOption(text, context.clock.wallTimeMs()),
    )
    .option('--all', 'delete all present records')
    .option('--from-file <FILE>', 'delete the records before the offsets in a JSON file of kafka-delete-records')
    .option('--dry-run', 'show what would be deleted')
    .option('--yes', 'do not ask for confirmation')
    .option('--json', 'print JSON');
  addAliases(command, { '--offset-json-file': '--from-file' });
  addConnectionOptions(command);
  command.addHelpText('after', deletionHelp);
  command.action((names: readonly string[], options: DeleteOptions) => run(names, options, context));
}

async function run(names: readonly string[], options: DeleteOptions, context: CliContext): Promise<void> {
  const target = await readTarget(options, context);
  const listed = listedPartitions(target);
  if (names.length + listed.length === 0) throw new CliError('CLI_USAGE', "missing required argument 'PARTITION'");
  if (names.length > 0 && listed.length > 0) {
    throw new CliError('CLI_USAGE', '--from-file names the partitions itself; leave out the arguments');
  }
  const transport = createTransport(await readConnection(options, context), 'cannot delete records');
  const plan = await planDeletion(transport, [...names, ...listed], target, (text) =>
    advise(context, text, 'SB_PARTIAL_RESULT'),
  );
  await notePendingRecords(transport, plan, context);
  const changes = plan.filter(({ startOffset, beforeOffset }) => startOffset < beforeOffset);
  if (options.dryRun === true || changes.length === 0) return printResult(context, options, plan, formatPlan(plan));
  context.stderr.write(formatPlan(plan));
  if (options.yes !== true) {
    const count = changes.reduce((sum, { startOffset, beforeOffset }) => sum + beforeOffset - startOffset, 0);
    const what = `${count === 1 ? '1 record' : `${count} records`} of ${countedPartitions(changes.length)}`;
    await requireSameTopics(transport, changes, () => confirm(context, `Delete ${what}?`, `${what} will be deleted`));
  }
  await applyDeletion(transport, changes);
  return printResult(context, options, plan, `deleted records of ${countedPartitions(changes.length)}\n`);
}

/** The plan shows neither mirrors, delayed records nor unfinished jobs. A user who may not read the settings gets no note. */
async function notePendingRecords(
  transport: AdminTransport,
  plan: readonly PlannedDeletion[],
  context: CliContext,
): Promise<void> {
  const keys = ['streambus.delay.enable', 'streambus.queue.enable', 'mirror.name'];
  const { values } = await describeConfigs(
    transport,
    'topic',
    plan.map(({ topic }) => topic),
    { keys },
  );
  for (const [topic, settings] of values) {
    const [delays, queue, mirror] = keys.map((key) => settings.find(({ name }) => name === key)?.value);
    if (mirror)
      advise(
        context,
        `${topic} is a copy of the mirror ${mirror}, which does not copy deleted records again`,
        'SB_DELETION_SCOPE',
      );
    if (queue === 'true')
      advise(
        context,
        `${topic} is a job queue; its unfinished and failed jobs at these offsets are deleted too`,
        'SB_DELETION_SCOPE',
      );
    else if (delays === 'true')
      advise(
        context,
        `pending delayed records of ${topic} are counted, but not deleted; see "streambus delayed list ${topic}"`,
        'SB_DELETION_SCOPE',
      );
  }
}

/** @throws CliError unless exactly one target is given */
async function readTarget(options: DeleteOptions, context: CliContext): Promise<OffsetTarget> {
  const { beforeOffset, beforeTime, all, fromFile } = options;
  const targets = [beforeOffset, beforeTime, all && ({ kind: 'end' } as const)].filter((each) => each !== undefined);
  const [target, ...others] = targets;
  if (fromFile !== undefined && target === undefined) return readDeletionFile(context, fromFile);
  if (fromFile === undefined && target !== undefined && others.length === 0) return target;
  const problem = target === undefined ? 'the records to delete are not specified' : 'these options cannot be combined';
  throw new CliError('CLI_USAGE', `${problem}; allowed: one of --before-offset, --before-time, --all, --from-file`);
}

function formatPlan(plan: readonly PlannedDeletion[]): string {
  const rows = plan.map(({ startOffset, beforeOffset, unread, ...partition }) => [
    partitionName(partition),
    String(beforeOffset - startOffset),
    startOffset === beforeOffset ? '-' : `${startOffset} to ${beforeOffset - 1}`,
    unread.map(({ group, records }) => `${group} (${records})`).join(', ') || '-',
  ]);
  return formatTable(['PARTITION', 'DELETES', 'OFFSETS', 'NOT READ BY'], rows);
}

/** Reads the offsets before which records are deleted, as kafka-delete-records takes them. @throws CliError */
async function readDeletionFile(
  context: CliContext,
  path: string,
): Promise<OffsetTarget & { readonly kind: 'listed' }> {
  const refuse = (problem: string): CliError =>
    new CliError('CLI_USAGE', `the file ${path} ${problem}; allowed: ${form}`);
  const text = await readFileOption(context, '--from-file', path);
  const value = parseJson(text);
  if (value === undefined) throw refuse('is not valid JSON');
  const partitions: unknown = (value as { readonly partitions?: unknown } | null)?.partitions;
  if (!Array.isArray(partitions) || partitions.length === 0) throw refuse('has no partitions');
  const offsets = new Map<string, number>();
  for (const each of partitions) {
    const { topic, partition, offset } = (each ?? {}) as Readonly<Record<string, unknown>>;
    const isValid = typeof topic === 'string' && isCount(partition) && (offset === toEnd || isCount(offset));
    if (!isValid) throw refuse(`has the partition ${JSON.stringify(each)}`);
    const name = partitionName({ topic, partition });
    if (offsets.has(name)) throw refuse(`has ${name} twice`);
    offsets.set(name, offset === toEnd ? Number.POSITIVE_INFINITY : offset);
  }
  return { kind: 'listed', offsets, source: path };
}
