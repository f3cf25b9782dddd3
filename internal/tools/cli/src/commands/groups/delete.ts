import { apis } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { doInTurn } from '../../base/in-turn.ts';
import { describeError } from '../../client/client-error.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { errorNameOf } from '../../client/error-name.ts';
import { describeGroups } from '../../client/groups/described-groups.ts';
import { connectToGroups, describeMembers, findGroups, type GroupCluster } from '../../client/groups/found-groups.ts';
import type { ListedGroup } from '../../client/groups/listed-groups.ts';
import { addGroupArgument, type GroupOption, theGroups } from '../../options/group-argument.ts';
import { type ConfirmOption, confirmOnTerminal } from '../../output/confirm.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { toCell } from '../../output/table.ts';

interface DeleteOptions extends ResultOptions, ConnectionOptions, GroupOption, ConfirmOption {
  readonly ifExists?: true;
}

/** `streambus groups delete GROUP...`. */
export function defineDelete(command: Command, context: CliContext): void {
  command
    .description('delete groups without members, and their committed offsets')
    .option('--if-exists', 'succeed if a group does not exist')
    .option('--yes', 'do not ask for confirmation on a terminal')
    .option('--json', 'print JSON');
  addGroupArgument(command);
  addConnectionOptions(command);
  command.action(async (args: readonly string[], options: DeleteOptions) => {
    const names = theGroups(args, options);
    const groups = await connectToGroups(await readConnection(options, context), 'cannot delete groups');
    const { found, missing, describeMissing } = await findGroups(groups, names);
    const [first] = missing;
    if (first !== undefined && options.ifExists !== true) {
      throw new CliError('CLI_FAILED', `nothing was deleted: ${describeMissing(first)}`);
    }
    await requireNoMembers(groups, found);
    const present = found.map(({ group }) => group);
    await confirmOnTerminal(context, options, present, (what) => `Delete ${what} with all committed offsets?`);
    const { done, throwFailures } = await doInTurn(found, (group) => deleteGroup(groups, group));
    const deleted = names
      .filter((name) => missing.includes(name) || done.some(({ group }) => group === name))
      .map((group) => ({ group, deleted: !missing.includes(group) }));
    const lines = deleted.map(({ group, deleted: was }) => `${was ? 'deleted' : 'there was no'} ${toCell(group)}\n`);
    printResult(context, options, deleted, lines.join(''));
    throwFailures();
  });
}

async function requireNoMembers({ call }: GroupCluster, groups: readonly ListedGroup[]): Promise<void> {
  for (const group of await describeGroups(call, groups)) {
    const members = describeMembers(group);
    if (members === undefined) continue;
    const message = `nothing was deleted: ${JSON.stringify(group.group)} is in use, ${members}; stop its consumers first`;
    throw new CliError('CLI_FAILED', message);
  }
}

async function deleteGroup({ call }: GroupCluster, { group, coordinator }: ListedGroup): Promise<void> {
  const { results } = await call(coordinator, apis.deleteGroups, { groupsNames: [group] });
  const code = results[0]?.errorCode ?? 0;
  if (code === 0) return;
  const reason = describeError(errorNameOf(code), results[0]?.errorMessage ?? '');
  throw new CliError('CLI_FAILED', `cannot delete the group ${JSON.stringify(group)}: ${reason}`);
}
