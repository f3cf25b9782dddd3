import {
  type AdminTransport,
  ClientError,
  deleteGroup,
  describeGroups,
  type ListedGroup,
} from '@streambus/client/admin';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { doInTurn } from '../../base/in-turn.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { describeMembers, findGroups, isGone } from '../../client/groups/found-groups.ts';
import { describeFailure } from '../../client/refusals.ts';
import { createTransport } from '../../client/transport.ts';
import { addGroupArgument, type GroupOption, theGroups } from '../../options/group-argument.ts';
import { type ConfirmOption, confirmOnTerminal } from '../../output/confirm.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { toCell } from '../../output/table.ts';

interface DeleteOptions extends ResultOptions, ConnectionOptions, GroupOption, ConfirmOption {
  readonly ifExists?: true;
}

export function defineDelete(command: Command, context: CliContext): void {
  command
    .description('delete groups without members, with their committed offsets and settings')
    .option('--if-exists', 'succeed if a group does not exist')
    .option('--yes', 'do not ask for confirmation on a terminal')
    .option('--json', 'print JSON');
  addGroupArgument(command);
  addConnectionOptions(command);
  command.action(async (args: readonly string[], options: DeleteOptions) => {
    const names = theGroups(args, options);
    const transport = createTransport(await readConnection(options, context), 'cannot delete groups', {
      needsConfirmation: options.ifExists,
    });
    const { found, missing, describeMissing } = await findGroups(transport, names);
    const [first] = missing;
    if (first !== undefined && options.ifExists !== true) {
      throw new CliError('CLI_FAILED', `nothing was deleted: ${describeMissing(first)}`);
    }
    await requireNoMembers(transport, found);
    const present = found.map(({ group }) => group);
    await confirmOnTerminal(context, options, present, (what) => `Delete ${what} with all committed offsets?`);
    const { done, throwFailures } = await doInTurn(found, (group) => deleteOne(transport, group));
    const deleted = names
      .filter((name) => missing.includes(name) || done.some(({ group }) => group === name))
      .map((group) => ({ group, deleted: !missing.includes(group) }));
    const lines = deleted.map(({ group, deleted: was }) => `${was ? 'deleted' : 'there was no'} ${toCell(group)}\n`);
    printResult(context, options, deleted, lines.join(''));
    throwFailures();
  });
}

async function requireNoMembers(transport: AdminTransport, groups: readonly ListedGroup[]): Promise<void> {
  const { values, errors } = await describeGroups(transport, groups);
  for (const error of errors.values())
    if (!isGone(error)) throw new CliError('CLI_FAILED', `nothing was deleted: ${describeFailure(error)}`);
  for (const group of values.values()) {
    const members = describeMembers(group);
    if (members === undefined) continue;
    const message = `nothing was deleted: ${JSON.stringify(group.group)} is in use, ${members}; stop its consumers first`;
    throw new CliError('CLI_FAILED', message);
  }
}

function deleteOne(transport: AdminTransport, group: ListedGroup): Promise<void> {
  return deleteGroup(transport, group).catch((thrown: unknown) => {
    if (!(thrown instanceof ClientError)) throw thrown;
    throw new CliError(
      'CLI_FAILED',
      `cannot delete the group ${JSON.stringify(group.group)}: ${describeFailure(thrown)}`,
    );
  });
}
