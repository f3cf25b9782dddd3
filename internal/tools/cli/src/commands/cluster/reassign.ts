import { listReassignments, type Reassignment } from '@streambus/client/admin';
import type { PartitionReplicas } from '@streambus/metadata';
import { countedPartitions, delay, isJsonObject, toError } from '@streambus/runtime';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import {
  alterReassignments,
  checkMoves,
  listMoves,
  type PlannedMove,
  planMoves,
  requireCompleted,
  throttleMoves,
  type Wish,
} from '../../client/reassignment.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { addAliases } from '../../options/kafka-options.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { createWarner } from '../../output/warning.ts';
import { readFileOption } from '../../records/input.ts';

const form = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}';

const examples = `
Without --off, --spread, --replicas, --plan and --cancel, it shows the
reassignments in progress.

Examples:
  streambus cluster reassign --spread --dry-run    after a broker has joined
  streambus cluster reassign --spread --wait --throttle 20000000
  streambus cluster reassign --off 3 --wait        before broker 3 is removed
  streambus cluster reassign --replicas 3 --topic orders --wait
  streambus cluster reassign --spread --dry-run --json > plan.json
  streambus cluster reassign --plan plan.json`;

interface ReassignOptions extends ResultOptions, ConnectionOptions {
  readonly off?: readonly number[];
  readonly spread?: true;
  readonly replicas?: number;
  readonly topic?: readonly string[];
  readonly plan?: string;
  readonly cancel?: true;
  readonly dryRun?: true;
  readonly wait?: true;
  readonly throttle?: number | 'none';
}

/** Interval at which the progress is read. */
const lookEveryMs = 500;

/** `streambus cluster reassign`: which broker has which partition. */
export function defineReassign(command: Command, context: CliContext): void {
  command
    .description('move partitions to other brokers')
    .option('--off <ID,…>', 'move all replicas off these brokers', brokerIds)
    .option('--spread', 'spread all partitions and their leaders evenly over the brokers')
    .option('--replicas <N>', 'give partitions this many replicas; may be used with --spread', replicaCount)
    .option('--topic <NAME,…>', 'with --replicas: only these topics', (text, earlier: readonly string[] = []) => [
      ...earlier,
      ...text.split(','),
    ])
    .option('--plan <FILE>', 'start the reassignments in this JSON file; - reads stdin')
    .option('--cancel', 'cancel all reassignments in progress')
    .option('--dry-run', 'print the reassignments without starting them; with --json, in the format of --plan')
    .option('--wait', 'print the progress, and exit when all reassignments are complete')
    .option(
      '--throttle <BYTES|none>',
      'bytes per second that each broker may copy; in effect until it is changed',
      rate,
    )
    .option('--json', 'print JSON')
    // Kafka's tool requires this flag to apply a plan.
    .addOption(new Option('--execute').hideHelp());
  addAliases(command, { '--reassignment-json-file': '--plan' });
  addConnectionOptions(command);
  command.addHelpText('after', examples);
  command.action((options: ReassignOptions) => reassign(options, context));
}

async function reassign(options: ReassignOptions, context: CliContext): Promise<void> {
  const wish = await readWish(options, context);
  const transport = createTransport(await readConnection(options, context), 'cannot move partitions');
  if (options.cancel === true) return cancel(transport, options, context);
  // A plan counts the reassignments in progress as done, so their results are checked too.
  const earlier = options.wait === true ? await listMoves(transport) : [];
  const moves = wish && (await planMoves(transport, wish, createWarner(context)));
  // Validate first, so that nothing starts if any part would be refused, and a dry run reports that too.
  if (moves !== undefined) await checkMoves(transport, moves);
  if (options.dryRun === true && moves !== undefined) return printPlan(moves, options, context);
  if (options.dryRun !== true) await setThrottle(transport, options);
  if (moves !== undefined) {
    if (moves.length > 0) await alterReassignments(transport, moves);
    const text = moves.length === 0 ? 'no partition needs to move\n' : `${countedPartitions(moves.length)} moving\n`;
    if (options.wait !== true) return printResult(context, options, { moving: moves.length }, text);
    context.stderr.write(text);
  }
  if (options.wait === true) {
    await untilArrived(transport, context);
    await requireCompleted(transport, [...earlier, ...(moves ?? [])], wish);
    return printResult(context, options, { moving: 0 }, 'all reassignments are complete\n');
  }
  const moving = await listReassignments(transport);
  printResult(context, options, moving, formatMoving(moving));
}

async function cancel(transport: CommandTransport, options: ReassignOptions, context: CliContext): Promise<void> {
  const moving = await listReassignments(transport);
  if (options.dryRun === true) return printResult(context, options, moving, formatMoving(moving));
  if (moving.length > 0) {
    const back = moving.map((each) => ({ ...each, to: null }));
    await alterReassignments(transport, back);
  }
  await setThrottle(transport, options);
  printResult(
    context,
    options,
    { cancelled: moving.length },
    `cancelled the reassignment of ${countedPartitions(moving.length)}\n`,
  );
}

async function setThrottle(transport: CommandTransport, { throttle }: ReassignOptions): Promise<void> {
  if (throttle !== undefined) await throttleMoves(transport, throttle === 'none' ? undefined : throttle);
}

/** Reads the goal of the reassignment, if there is one. @throws CliError when the options give two goals */
async function readWish(options: ReassignOptions, context: CliContext): Promise<Wish | undefined> {
  const { off, spread, replicas: count, topic: topics, plan, cancel } = options;
  const isResized = count !== undefined;
  if (topics !== undefined && !isResized) throw new CliError('CLI_USAGE', '--topic needs --replicas');
  const layout = (spread && '--spread') || (isResized && '--replicas');
  const given = [off && '--off', layout, plan && '--plan', cancel && '--cancel'].filter(Boolean);
  if (given.length > 1)
    throw new CliError('CLI_USAGE', `${given.join(' and ')} cannot be combined; allowed: one of them`);
  if (off !== undefined) return { kind: 'leave', brokerIds: off };
  const replicas = isResized ? { replicas: { count, topics } } : undefined;
  if (spread === true) return { kind: 'spread', ...replicas };
  if (replicas !== undefined) return { kind: 'replicas', ...replicas };
  if (plan === undefined) return undefined;
  return { kind: 'explicit', partitions: parseReassignment(await readFileOption(context, '--plan', plan), plan) };
}

/** Resolves when no reassignment is in progress, and prints the progress meanwhile. */
export async function untilArrived(transport: CommandTransport, context: CliContext): Promise<void> {
  const { clock, stderr } = context;
  let last = -1;
  let hintAtMs = 0;
  for (;;) {
    const moving = await listReassignments(transport);
    const { length } = moving;
    if (length === 0) return;
    if (length !== last) {
      stderr.write(`${countedPartitions(length)} moving\n`);
      hintAtMs = clock.monotonicMs() + hintAfterMs;
    } else if (clock.monotonicMs() > hintAtMs) {
      stderr.write(formatWaiting(moving));
      hintAtMs = Number.POSITIVE_INFINITY;
    }
    last = length;
    await delay(clock, lookEveryMs);
  }
}

const hintAfterMs = 30_000;

/** Names partitions that take long: without a leader they never complete. */
function formatWaiting(moving: readonly Reassignment[]): string {
  const names = moving.slice(0, 5).map(({ topic, partition }) => `${topic}-${partition}`);
  const more = moving.length > names.length ? ' …' : '';
  return `still moving: ${names.join(', ')}${more}; "streambus cluster status" shows whether they have a leader to copy from, and whether a broker is demoted\n`;
}

function printPlan(moves: readonly PlannedMove[], options: ReassignOptions, context: CliContext): void {
  if (options.json === true) {
    context.stdout.write(formatReassignment(moves));
    return;
  }
  const rows = moves.map(({ topic, partition, from, to }) => [topic, String(partition), from.join(','), to.join(',')]);
  const copies = moves.reduce((sum, { from, to }) => sum + to.filter((id) => !from.includes(id)).length, 0);
  const table = moves.length === 0 ? '' : formatTable(['TOPIC', 'PARTITION', 'FROM', 'TO'], rows);
  context.stdout.write(`${table}${countedPartitions(moves.length)} would change, ${copies} copies would be made\n`);
}

function formatMoving(moving: readonly Reassignment[]): string {
  if (moving.length === 0) return 'no reassignment is in progress\n';
  const rows = moving.map(({ topic, partition, replicas, adding, removing }) => [
    ...[topic, String(partition), replicas.join(','), adding.join(','), removing.join(',')],
  ]);
  return formatTable(['TOPIC', 'PARTITION', 'TO', 'COMING', 'GOING'], rows);
}

function brokerIds(text: string, earlier: readonly number[] = []): readonly number[] {
  const ids = text.split(',').map((id) => id.trim());
  if (!ids.every((id) => /^(0|[1-9][0-9]{0,9})$/.test(id)))
    throw new InvalidArgumentError('Allowed: broker ids, separated by commas.');
  return [...new Set([...earlier, ...ids.map(Number)])];
}

function replicaCount(text: string): number {
  if (/^[1-9][0-9]{0,4}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Allowed: an integer of at least 1.');
}

function rate(text: string): number | 'none' {
  if (text === 'none') return text;
  const bytes = /^[0-9]+$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(bytes)) return bytes;
  throw new InvalidArgumentError('Allowed: bytes per second, or none.');
}

/** Reads a plan in the format of Kafka's tool. @throws CliError */
function parseReassignment(text: string, source: string): readonly PartitionReplicas[] {
  const refuse = (problem: string): CliError =>
    new CliError('CLI_USAGE', `the plan in ${source} ${problem}; allowed: ${form}`);
  let plan: unknown;
  try {
    plan = JSON.parse(text);
  } catch (thrown) {
    throw refuse(`is not valid JSON (${toError(thrown).message.replaceAll('\n', ' ')})`);
  }
  const { version = 1, partitions } = isJsonObject(plan) ? plan : {};
  if (version !== 1) throw refuse(`has version ${JSON.stringify(version)}`);
  if (!Array.isArray(partitions)) throw refuse('has no array of partitions');
  const seen = new Set<string>();
  return partitions.map((each: unknown, index) => {
    const { topic, partition, replicas } = isJsonObject(each) ? each : {};
    const isRight = typeof topic === 'string' && isId(partition) && Array.isArray(replicas) && replicas.every(isId);
    if (!isRight) throw refuse(`has ${JSON.stringify(each)} as partition ${index} of its list`);
    if (seen.has(`${topic}-${partition}`)) throw refuse(`has ${topic}-${partition} twice`);
    seen.add(`${topic}-${partition}`);
    return { name: topic, partition, replicas };
  });
}

/** Writes a plan in the same format. */
function formatReassignment(moves: readonly PlannedMove[]): string {
  const partitions = moves.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }));
  return `${JSON.stringify({ version: 1, partitions })}\n`;
}

function isId(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0;
}
