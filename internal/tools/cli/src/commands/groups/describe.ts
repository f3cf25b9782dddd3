import {
  anyBeyondEnd,
  type DescribedGroup,
  type GroupMember,
  type PartitionProgress,
  partitionName,
  readProgress,
  totalLag,
} from '@streambus/client/admin';
import { fallbackTo } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { findGroups, requireGroups } from '../../client/groups/found-groups.ts';
import { throwFirst } from '../../client/refusals.ts';
import { readOwnSettings } from '../../client/setting-plan.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { addGroupArgument, type GroupOption, theGroups } from '../../options/group-argument.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable, toCell } from '../../output/table.ts';
import { warnOfOffsetsBeyondEnd } from './beyond-end.ts';

interface DescribeOptions extends ResultOptions, ConnectionOptions, GroupOption {}

/** A group as `--json` prints it. */
type GroupReport = DescribedGroup & {
  readonly lag: number | null;
  readonly isBeyondEnd?: true;
  readonly partitions: readonly PartitionProgress[];
  /** The settings of this group; others have the values of the broker. */
  readonly configs: Readonly<Record<string, string>>;
};

const what = 'cannot describe the group';

export function defineDescribe(command: Command, context: CliContext): void {
  command
    .description('show the partitions of groups with their lag, and the members that read them')
    .option('--json', 'print JSON');
  addGroupArgument(command);
  addConnectionOptions(command);
  command.action(async (args: readonly string[], options: DescribeOptions) => {
    const names = theGroups(args, options);
    const transport = createTransport(await readConnection(options, context), what);
    await printDescriptions(transport, names, options, context);
  });
}

export async function printDescriptions(
  transport: CommandTransport,
  names: readonly string[],
  options: ResultOptions,
  context: CliContext,
): Promise<void> {
  const described = await requireGroups(transport, await findGroups(transport, names), what);
  const { values: progress, errors } = await readProgress(transport, described);
  throwFirst(errors, 'cannot read the offsets of', transport.user, { operation: 'describe', type: 'group' });
  // Brokers before Kafka 4 have no settings of groups.
  const settings = await readOwnSettings(transport, 'group', names).catch(fallbackTo(new Map()));
  const reports = described.map((group): GroupReport => {
    const read = progress.get(group.group) ?? [];
    const partitions = group.type === 'share' ? read.map(finished) : read;
    return {
      ...group,
      lag: totalLag(partitions),
      ...anyBeyondEnd(partitions),
      partitions,
      configs: settings.get(group.group) ?? {},
    };
  });
  printResult(context, options, reports, reports.map(formatReport).join('\n'));
  warnOfOffsetsBeyondEnd(context, progress);
}

/** A share group's start offset lags behind after it has finished its last records. */
function finished(progress: PartitionProgress): PartitionProgress {
  const { committedOffset, endOffset, lag } = progress;
  if (lag !== 0 || endOffset === null || committedOffset === null) return progress;
  return { ...progress, committedOffset: Math.max(committedOffset, endOffset) };
}

function formatReport(group: GroupReport): string {
  const { members, partitions, lag, type, state, assignor, coordinator, configs } = group;
  const counted = members.length === 1 ? '1 member' : `${members.length} members`;
  const facts = [
    `${type} group`,
    state,
    counted,
    ...(lag === null ? [] : [`lag ${lag}`]),
    ...(assignor === null ? [] : [`assignor ${assignor}`]),
    `coordinator is broker ${coordinator}`,
  ];
  const settings = Object.entries(configs).map(([key, value]) => `${key}=${toCell(value)}\n`);
  const byId = new Map(members.map((member) => [member.memberId, member]));
  const tables = [
    ...(partitions.length === 0 ? [] : [formatPartitions(group, byId)]),
    ...(members.length === 0 ? [] : [formatMembers(members)]),
    ...(settings.length === 0 ? [] : [settings.join('')]),
  ];
  return `${formatTable([`${toCell(group.group)}: ${facts.join(', ')}`], [])}${tables.join('\n')}`;
}

function formatPartitions({ type, partitions }: GroupReport, members: ReadonlyMap<string, GroupMember>): string {
  const rows = partitions.map((each) => [
    partitionName(each),
    each.lag === null ? '-' : String(each.lag),
    each.committedOffset === null ? '-' : String(each.committedOffset),
    each.endOffset === null ? '?' : String(each.endOffset),
    each.members.map((id) => nameMember(members.get(id))).join(', ') || '-',
  ]);
  const notes = partitions
    .filter((each) => each.finished !== undefined)
    .map((each) => `Finished records are ${each.finished} of the lag of ${partitionName(each)}.\n`);
  const table = formatTable(['PARTITION', 'LAG', type === 'share' ? 'START' : 'COMMITTED', 'END', 'READ BY'], rows);
  return notes.length === 0 ? table : `${table}\n${notes.join('')}`;
}

function nameMember(member: GroupMember | undefined): string {
  return member === undefined ? '?' : `${member.instanceId ?? member.clientId} at ${member.host}`;
}

function formatMembers(members: readonly GroupMember[]): string {
  const rows = members.map(({ clientId, host, partitions, instanceId, memberId }) => [
    clientId,
    host,
    String(partitions.length),
    instanceId ?? '-',
    memberId,
  ]);
  return formatTable(['CLIENT', 'HOST', 'PARTITIONS', 'INSTANCE ID', 'MEMBER ID'], rows);
}
