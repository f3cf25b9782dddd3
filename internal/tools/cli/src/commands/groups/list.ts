import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { describeGroups } from '../../client/groups/described-groups.ts';
import { connectToGroups, type GroupCluster } from '../../client/groups/found-groups.ts';
import { findGroupOffsets, totalLag } from '../../client/groups/group-offsets.ts';
import { type ListedGroup, listGroups } from '../../client/groups/listed-groups.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';

interface ListOptions extends ResultOptions, ConnectionOptions {}

/** A line of `streambus groups list`. Null: the coordinator or the leaders have not answered. */
interface SummarizedGroup extends ListedGroup {
  readonly members: number | null;
  /** Also null without any committed offset. */
  readonly lag: number | null;
}

/** `streambus groups list`. */
export function defineList(command: Command, context: CliContext): void {
  command.description('list groups with their lag, the largest first').option('--json', 'print JSON');
  addConnectionOptions(command);
  command.action(async (options: ListOptions) => {
    const groups = await connectToGroups(await readConnection(options, context), 'cannot list groups');
    const { groups: listed, failures } = await listGroups(groups.cluster, groups.call);
    const summaries = await summarize(groups, listed);
    printResult(context, options, summaries, formatSummaries(summaries));
    if (failures.length === 0) return;
    throw new CliError('CLI_FAILED', `groups are missing from the list: ${failures.join('; ')}`);
  });
}

async function summarize(
  { cluster, call }: GroupCluster,
  listed: readonly ListedGroup[],
): Promise<readonly SummarizedGroup[]> {
  const [described, offsets] = await Promise.all([
    describeGroups(
      call,
      listed.filter(({ state }) => state !== 'Empty'),
    ),
    findGroupOffsets(cluster, call, listed),
  ]);
  const members = new Map(described.map((each) => [each.group, each.members.length]));
  return listed
    .map((group) => ({
      ...group,
      members: members.get(group.group) ?? (group.state === 'Empty' ? 0 : null),
      lag: totalLag(offsets.get(group.group) ?? []),
    }))
    .sort((one, other) => (other.lag ?? -1) - (one.lag ?? -1) || (one.group < other.group ? -1 : 1));
}

function formatSummaries(groups: readonly SummarizedGroup[]): string {
  if (groups.length === 0) return 'there are no groups\n';
  const rows = groups.map(({ group, lag, members, state, type }) => [
    group,
    lag === null ? '-' : String(lag),
    members === null ? '?' : String(members),
    state,
    type,
  ]);
  return formatTable(['GROUP', 'LAG', 'MEMBERS', 'STATE', 'TYPE'], rows);
}
