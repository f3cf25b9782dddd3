import { type ListedGroup, listQueues } from '@streambus/client/admin';
import { fallbackTo } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { findGroups } from '../../client/groups/found-groups.ts';
import { alterSettings, planSettings } from '../../client/setting-plan.ts';
import { createTransport } from '../../client/transport.ts';
import { addGroupArgument, type GroupOption, theGroups } from '../../options/group-argument.ts';
import {
  addSettingOptions,
  formatPlan,
  type SettingOptions,
  type WantedSetting,
  wantedSettings,
} from '../../options/setting-options.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { toCell } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';

const examples = `
A group can have settings before its first member joins. Groups of the classic
protocol have none: their members supply the settings.

Examples:
  streambus groups alter mailers --config share.auto.offset.reset=earliest
  streambus groups alter mailers --config share.delivery.count.limit=10 \\
    --dry-run
  streambus groups alter mailers --unset share.delivery.count.limit`;

interface AlterOptions extends ResultOptions, GroupOption, SettingOptions, ConnectionOptions {}

export function defineAlter(command: Command, context: CliContext): void {
  command.description('change the settings of share, consumer and streams groups');
  addSettingOptions(command, 'share.auto.offset.reset=earliest');
  command.option('--json', 'print JSON');
  addGroupArgument(command);
  addConnectionOptions(command);
  command.addHelpText('after', examples);
  command.action((names: readonly string[], options: AlterOptions) =>
    alter(theGroups(names, options), options, context),
  );
}

async function alter(names: readonly string[], options: AlterOptions, context: CliContext): Promise<void> {
  const changes = wantedSettings(options);
  if (changes.length === 0) throw new CliError('CLI_USAGE', 'nothing to change; allowed: --config and --unset');
  const connection = await readConnection(options, context);
  const what = 'cannot change the group';
  const transport = createTransport(connection, what);
  const plan = await planSettings(transport, 'group', names, changes);
  // Validate first, so that no group is changed if the change of another is refused.
  await alterSettings(transport, 'group', names, changes, { validateOnly: true });
  if (options.dryRun !== true) await alterSettings(transport, 'group', names, changes, { validateOnly: false });
  const { found, missing, describeMissing } = await findGroups(transport, names);
  // This is not a warning: settings such as share.auto.offset.reset have to precede the group's first member.
  for (const name of missing)
    context.stderr.write(
      `streambus: ${toCell(describeMissing(name))} (the settings apply as soon as the group exists)\n`,
    );
  for (const group of found) {
    const unused = unusedSettings(group, changes);
    if (unused.length === 0) continue;
    const which = `${toCell(JSON.stringify(group.group))} is a ${group.type} group`;
    advise(context, `${which}, which does not use ${unused.join(', ')}`, 'SB_GROUP_SETTING_UNUSED');
  }
  if (changes.some(({ key, value }) => key === 'errors.deadletterqueue.topic.name' && value)) {
    const queues = await listQueues(transport).catch(fallbackTo<readonly string[]>([]));
    for (const name of names.filter((each) => queues.includes(each)))
      advise(
        context,
        `${toCell(name)} is a job queue, which keeps its failed jobs and sends no dead letters`,
        'SB_GROUP_SETTING_UNUSED',
      );
  }
  if (options.dryRun === true) return printResult(context, options, plan, formatPlan('GROUP', plan));
  return printResult(context, options, names, names.map((name) => `changed ${toCell(name)}\n`).join(''));
}

/** The settings that have no effect on the group. An empty group takes the type of the next member that joins. */
function unusedSettings({ type, state }: ListedGroup, changes: readonly WantedSetting[]): readonly string[] {
  if (state === 'Empty') return [];
  return changes.flatMap(({ key, value }) => {
    const typeOfKey = key.startsWith('errors.deadletterqueue.') ? 'share' : key.split('.')[0];
    return value === null || typeOfKey === type ? [] : [key];
  });
}
