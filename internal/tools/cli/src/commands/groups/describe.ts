import { fallbackTo } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import type { DescribedGroup, GroupMember, NamedPartition } from '../../client/groups/described-groups.ts';
import { end, findOffsets, nameOf } from '../../client/groups/end-offsets.ts';
import { connectToGroups, type GroupCluster, requireGroups } from '../../client/groups/found-groups.ts';
import { comparePartitions, findGroupOffsets, type GroupOffset, totalLag } from '../../client/groups/group-offsets.ts';
import { createBrokerCalls } from '../../client/protocol-call.ts';
import { readOwnSettings } from '../../client/setting-plan.ts';
import { addGroupArgument, type GroupOption, theGroups } from '../../options/group-argument.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable, toCell } from '../../output/table.ts';

interface DescribeOptions extends ResultOptions, ConnectionOptions, GroupOption {}

/** A partition that a group reads, or has read. */
interface ReadPartition extends NamedPartition {
  /** Null: the group has committed none. */
  readonly committedOffset: number | null;
  readonly endOffset: number | null;
  readonly lag: number | null;
  /** Members that it is assigned to: one at most, or several of a share group. */
  readonly members: readonly string[];
}

/** A group as `--json` prints it. */
type GroupReport = DescribedGroup & {
  readonly lag: number | null;
  readonly partitions: readonly ReadPartition[];
  /** The settings of this group; others have the values of the broker. */
  readonly configs: Readonly<Record<string, string>>;
};

/** `streambus groups describe GROUP...`. */
export function defineDescribe(command: Command, context: CliContext): void {
  command
    .description('show the partitions of groups with their lag, and the members that read them')
    .option('--json', 'print JSON');
  addGroupArgument(command);
  addConnectionOptions(command);
  command.action(async (args: readonly string[], options: DescribeOptions) => {
    const what = 'cannot describe the group';
    const names = theGroups(args, options);
    const connection = await readConnection(options, context);
    const groups = await connectToGroups(connection, what);
    const described = await report(groups, await requireGroups(groups, names, what));
    // Brokers before Kafka 4 have no settings of groups.
    const settings = await readOwnSettings(createBrokerCalls(connection, what), 'group', names).catch(
      fallbackTo(new Map()),
    );
    const reports = described.map((group) => ({ ...group, configs: settings.get(group.group) ?? {} }));
    printResult(context, options, reports, reports.map(formatReport).join('\n'));
  });
}

async function report(
  { cluster, call }: GroupCluster,
  described: readonly DescribedGroup[],
): Promise<readonly Omit<GroupReport, 'configs'>[]> {
  const offsets = await findGroupOffsets(cluster, call, described);
  return Promise.all(
    described.map(async (group) => {
      const committed = (offsets.get(group.group) ?? []).map((each) =>
        group.type === 'share' ? finished(each) : each,
      );
      const readers = readersOf(group.members);
      const names = new Set(committed.map(nameOf));
      const unread = Array.from(readers, ([, { partition }]) => partition).filter((each) => !names.has(nameOf(each)));
      const endOf = await findOffsets(cluster, call, unread, end);
      const partitions: readonly ReadPartition[] = [
        ...committed.map((each) => ({ ...each, members: readers.get(nameOf(each))?.members ?? [] })),
        ...unread.map((partition) => ({
          ...partition,
          committedOffset: null,
          endOffset: endOf(partition) ?? null,
          lag: null,
          members: readers.get(nameOf(partition))?.members ?? [],
        })),
      ];
      return { ...group, lag: totalLag(committed), partitions: partitions.toSorted(comparePartitions) };
    }),
  );
}

/** The start offset of a share group stays behind when it has finished its last records. */
function finished(offset: GroupOffset): GroupOffset {
  const { committedOffset, endOffset, lag } = offset;
  return lag === 0 && endOffset !== null
    ? { ...offset, committedOffset: Math.max(committedOffset, endOffset) }
    : offset;
}

type Readers = ReadonlyMap<string, { readonly partition: NamedPartition; readonly members: string[] }>;

function readersOf(members: readonly GroupMember[]): Readers {
  const readers = new Map<string, { readonly partition: NamedPartition; readonly members: string[] }>();
  for (const { memberId, partitions } of members) {
    for (const partition of partitions) {
      const known = readers.get(nameOf(partition));
      if (known === undefined) readers.set(nameOf(partition), { partition, members: [memberId] });
      else known.members.push(memberId);
    }
  }
  return readers;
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
    nameOf(each),
    each.lag === null ? '-' : String(each.lag),
    each.committedOffset === null ? '-' : String(each.committedOffset),
    each.endOffset === null ? '?' : String(each.endOffset),
    each.members.map((id) => nameMember(members.get(id))).join(', ') || '-',
  ]);
  return formatTable(['PARTITION', 'LAG', type === 'share' ? 'START' : 'COMMITTED', 'END', 'READ BY'], rows);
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
