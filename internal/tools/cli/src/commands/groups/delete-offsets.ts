import { comparePartitions, fetchGroupOffsets, partitionName } from '@streambus/client/admin';
import { countedPartitions } from '@streambus/runtime';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { deleteOffsets } from '../../client/groups/delete-offsets.ts';
import { findGroups, requireGroups } from '../../client/groups/found-groups.ts';
import { findPartitions, type PartitionSelector } from '../../client/leader-elections.ts';
import { requireSameTopics } from '../../client/same-topics.ts';
import { createTransport } from '../../client/transport.ts';
import { addGroupOption, type GroupOption } from '../../options/group-argument.ts';
import { type ConfirmOption, confirmOnTerminal } from '../../output/confirm.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { partitionsOption, readGroupAndPartitions } from './partition-arguments.ts';

const examples = `
The group keeps its other offsets, and may have members that read other topics.
A share group must have no members, and loses the offsets of whole topics only.

Examples:
  streambus groups delete-offsets billing refunds
  streambus groups delete-offsets billing orders-3 --dry-run`;

interface DeleteOffsetsOptions extends ResultOptions, ConnectionOptions, GroupOption, ConfirmOption {
  readonly topic?: readonly PartitionSelector[];
  readonly dryRun?: true;
}

export function defineDeleteOffsets(command: Command, context: CliContext): void {
  command
    .description('delete the committed offsets of a group for some topics')
    .usage('[options] <GROUP> <PARTITION...>')
    .argument('[GROUP]', 'the name of the group')
    .argument('[PARTITION...]', 'such as orders-3, or orders for all of its partitions')
    .option('--dry-run', 'show what would be deleted')
    .option('--yes', 'do not ask for confirmation on a terminal')
    .option('--json', 'print JSON');
  addGroupOption(command);
  command.addOption(new Option('--topic <TOPIC[:PARTITION,...]>').argParser(partitionsOption).hideHelp());
  addConnectionOptions(command);
  command.addHelpText('after', examples);
  command.action((first: string | undefined, others: readonly string[], options: DeleteOffsetsOptions) => {
    const [group, names] = readGroupAndPartitions(first, others, options);
    if (names.length === 0) throw new CliError('CLI_USAGE', "missing required argument 'PARTITION'");
    return run(group, names, options, context);
  });
}

async function run(
  name: string,
  names: readonly PartitionSelector[],
  options: DeleteOffsetsOptions,
  context: CliContext,
): Promise<void> {
  const what = `cannot delete offsets of ${JSON.stringify(name)}`;
  const connection = await readConnection(options, context);
  const transport = createTransport(connection, what);
  const [group] = await requireGroups(transport, await findGroups(transport, [name]), what);
  if (group === undefined) throw new CliError('CLI_FAILED', `${what}: the group is gone`);
  const named = await findPartitions(transport, names);
  const selected = new Set(named.map(partitionName));
  const committed = await fetchGroupOffsets(transport, group);
  const offsets = committed
    .filter((each) => selected.has(partitionName(each)))
    .map(({ topic, partition, offset }) => ({ topic, partition, committedOffset: offset }))
    .sort(comparePartitions);
  const topics = new Set(offsets.map(({ topic }) => topic));
  const other = committed.find((each) => topics.has(each.topic) && !selected.has(partitionName(each)));
  if (group.type === 'share' && other !== undefined) {
    const reason = `a share group would lose the offset of ${partitionName(other)} too`;
    throw new CliError('CLI_USAGE', `${what}: ${reason}; allowed: whole topics, such as ${other.topic}`);
  }
  if (options.dryRun !== true && offsets.length > 0) {
    const question = (list: string): string => `Delete the offsets of ${JSON.stringify(name)} in ${list}?`;
    await requireSameTopics(transport, offsets, () =>
      confirmOnTerminal(context, options, offsets.map(partitionName), question),
    );
    const refused = await deleteOffsets(connection, group, offsets);
    for (const [partition, reason] of refused) {
      const done = offsets.length - refused.size;
      const where = `${partitionName(partition)}${done > 0 ? `, after ${done} other partitions` : ''}`;
      throw new CliError('CLI_FAILED', `${what} in ${where}: ${reason}`);
    }
  }
  const rows = offsets.map((each) => [partitionName(each), String(each.committedOffset)]);
  const table = rows.length === 0 ? '' : formatTable(['PARTITION', 'COMMITTED'], rows);
  const summary = `${options.dryRun === true ? 'would delete' : 'deleted'} offsets in ${countedPartitions(rows.length)}\n`;
  printResult(context, options, { group: name, partitions: offsets }, `${table}${summary}`);
}
