import { manageSchedules, resumeSendingMissed, type ScheduleAction, scheduleActions } from '@streambus/broker-api';
import type { RequestInputOf, ResponseOf } from '@streambus/kafka';
import { wantsUpgradeNotices } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import { type Ownership, readOwners } from '../client/schedule-owners.ts';
import { createTransport } from '../client/transport.ts';
import { countOption } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { formatTable } from '../output/table.ts';
import { printWarning } from '../output/warning.ts';

const examples = `
A schedule sends a record at each time of a cron expression: minute, hour, day
of the month, month, day of the week.

Examples:
  streambus schedules create report --topic jobs --cron '0 7 * * 1-5' \\
    --time-zone Europe/Berlin --value '{"job":"report"}'
  streambus schedules create report --topic jobs --cron '0 7 * * 1-5' --dry-run
  streambus schedules list
  streambus schedules run report`;

interface CreateOptions extends CommonOptions {
  readonly topic: string;
  readonly cron: string;
  readonly timeZone: string;
  readonly value?: string;
  readonly key?: string;
  readonly partition?: number;
  readonly skipMissed?: true;
  readonly replace?: true;
  readonly dryRun?: true;
}

interface ResumeOptions extends CommonOptions {
  readonly sendMissed?: true;
  readonly skipMissed?: true;
}

type Schedule = ResponseOf<typeof manageSchedules>['schedules'][number];
type Request = Omit<RequestInputOf<typeof manageSchedules>, 'action'>;

/** `streambus schedules …`: records that are sent at certain times. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineCreate(command.command('create'), context);
  defineList(command.command('list'), context);
  defineAction(command.command('pause'), context, 'pause', 'stop a schedule until it is resumed', 'paused');
  defineResume(command.command('resume'), context);
  defineAction(command.command('run'), context, 'run', 'send the record of a schedule now, too', 'sent the record of');
  defineAction(command.command('delete'), context, 'delete', 'delete a schedule', 'deleted');
}

function defineCreate(command: Command, context: CliContext): void {
  command
    .description('create a schedule')
    .argument('<NAME>', 'name of the schedule')
    .requiredOption('--topic <TOPIC>', 'topic for the records')
    .requiredOption('--cron <EXPRESSION>', "the times, such as '0 7 * * 1-5'")
    .option('--time-zone <ZONE>', 'time zone, such as Europe/Berlin', 'UTC')
    .option('--value <TEXT>', 'value of the records')
    .option('--key <TEXT>', 'key of the records')
    .option('--partition <N>', 'partition; default: by the key, or another one each time', countOption(0))
    .option('--skip-missed', 'after an outage, send only the latest missed run instead of all')
    .option('--replace', 'replace a schedule with the same name; a paused one stays paused')
    .option('--dry-run', 'show the next ten times and create nothing');
  addCommonOptions(command);
  command.action(async (name: string, options: CreateOptions) => {
    const { topic, cron, timeZone, value = null, key = null, partition = -1 } = options;
    const action = options.dryRun ? 'preview' : options.replace ? 'replace' : 'create';
    const [schedule] = await call(options, context, action, `cannot create the schedule ${name}`, {
      name,
      topic,
      cron,
      timeZone,
      partition,
      sendsMissed: options.skipMissed !== true,
      key: key === null ? null : Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
    });
    if (schedule === undefined) throw new CliError('CLI_FAILED', 'the broker responded without the schedule');
    const times = schedule.nextTimes.map((ms) => formatTime(ms, timeZone));
    const text = options.dryRun
      ? `${times.join('\n')}\n`
      : `created schedule ${name}; next time: ${times.join() || 'none, it is paused'}\n`;
    printResult(context, options, toJson(schedule), text);
  });
}

function defineList(command: Command, context: CliContext): void {
  command.description('list schedules').option('--owners', 'also show the user whose permissions each schedule uses');
  addCommonOptions(command);
  command.action(async (options: CommonOptions & { readonly owners?: true }) => {
    const transport = createTransport(await readConnection(options, context), 'cannot list schedules');
    // In a listing, `sendsMissed` requests the keys and values, which the table does not show.
    const request = { action: scheduleActions.indexOf('list'), name: '', sendsMissed: options.json === true };
    const { schedules } = await transport.call('any', manageSchedules, request, { version: 0 });
    const owners = options.owners && (await readOwners(transport, schedules));
    const sorted = schedules.toSorted((one, other) => (one.name < other.name ? -1 : 1));
    const rows = sorted.map(({ name, topic, cron, timeZone, isPaused, nextTimes: [nextMs] }) => [
      ...[name, topic, cron, timeZone],
      isPaused || nextMs === undefined ? 'paused' : formatTime(nextMs, timeZone),
      ...(owners ? [formatOwner(owners.get(name))] : []),
    ]);
    const table = formatTable(['NAME', 'TOPIC', 'CRON', 'TIME ZONE', 'NEXT TIME', ...(owners ? ['OWNER'] : [])], rows);
    const json = sorted.map((schedule) => ({ ...toJson(schedule), ...owners?.get(schedule.name) }));
    printResult(context, options, json, rows.length === 0 ? 'there are no schedules\n' : table);
  });
}

function formatOwner(ownership: Ownership | undefined): string {
  if (ownership === undefined) return 'unknown (needs Read on the topic)';
  return (ownership.owner || 'none') + (ownership.isDenied ? ' (was denied Write)' : '');
}

function defineResume(command: Command, context: CliContext): void {
  command
    .description('continue a paused schedule with its next run')
    .argument('<NAME>', 'name of the schedule')
    .option('--send-missed', 'send the runs of the pause, unless the schedule was created with --skip-missed')
    .option('--skip-missed', 'drop the runs of the pause (default)');
  addCommonOptions(command);
  command.action(async (name: string, options: ResumeOptions) => {
    if (options.sendMissed && options.skipMissed)
      throw new CliError('CLI_USAGE', 'these options cannot be combined; allowed: one of --send-missed, --skip-missed');
    const action = options.sendMissed ? resumeSendingMissed : scheduleActions.indexOf('resume');
    const transport = createTransport(await readConnection(options, context), `cannot resume the schedule ${name}`);
    const { schedules, errorMessage } = await transport.call('any', manageSchedules, { action, name }, { version: 0 });
    if (errorMessage && !options.skipMissed && wantsUpgradeNotices(context.environment))
      printWarning(
        context,
        `warning: ${errorMessage}; --send-missed sends such runs, and --skip-missed drops them without this warning`,
        'SB_SEND_MISSED',
      );
    printResult(context, options, schedules.map(toJson)[0], `resumed schedule ${name}\n`);
  });
}

function defineAction(
  command: Command,
  context: CliContext,
  action: ScheduleAction,
  description: string,
  done: string,
): void {
  command.description(description).argument('<NAME>', 'name of the schedule');
  addCommonOptions(command);
  command.action(async (name: string, options: CommonOptions) => {
    const changed = await call(options, context, action, `cannot ${action} the schedule ${name}`, { name });
    printResult(context, options, changed.map(toJson)[0], `${done} schedule ${name}\n`);
  });
}

async function call(
  options: CommonOptions,
  context: CliContext,
  action: ScheduleAction,
  what: string,
  request: Request,
): Promise<readonly Schedule[]> {
  const transport = createTransport(await readConnection(options, context), what);
  const response = await transport.call(
    'any',
    manageSchedules,
    { ...request, action: scheduleActions.indexOf(action) },
    { version: 0 },
  );
  return response.schedules;
}

function toJson({ key, value, nextTimes, headers: _, ...schedule }: Schedule): object {
  const text = (bytes: Uint8Array | null): string | null => (bytes === null ? null : Buffer.from(bytes).toString());
  const times = nextTimes.map((ms) => new Date(ms).toISOString());
  return { ...schedule, key: text(key), value: text(value), nextTimes: times };
}

/** Formats a time in the zone, with its UTC offset: 2026-03-30 Mon 07:00 GMT+2. */
function formatTime(ms: number, timeZone: string): string {
  const format = new Intl.DateTimeFormat('en-US', {
    timeZone,
    hourCycle: 'h23',
    weekday: 'short',
    timeZoneName: 'shortOffset',
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
  });
  const parts = new Map(format.formatToParts(ms).map(({ type, value }) => [type, value]));
  const part = (type: Intl.DateTimeFormatPartTypes): string => parts.get(type) ?? '';
  const date = `${part('year')}-${part('month')}-${part('day')} ${part('weekday')}`;
  return `${date} ${part('hour')}:${part('minute')} ${part('timeZoneName')}`;
}
