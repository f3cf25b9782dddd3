import { apis, consumerProtocolAssignment, decodeMessage } from '@streambus/kafka';
import { rethrowProgrammingError } from '@streambus/runtime';
import type { Target } from '../../cluster/cluster-link.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { callCoordinators, coordinatorOf, type GroupRef, type ListedGroup } from './groups.ts';
import { findCoordinator } from './metadata.ts';
import { indexBy, ResultCollector, type Results, type Status, valueAt } from './results.ts';
import type { AdminTransport } from './transport.ts';

export interface GroupMember {
  readonly memberId: string;
  /** The `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly partitions: readonly TopicPartition[];
}

export interface GroupDetails {
  readonly state: string;
  readonly assignor: string | null;
  readonly members: readonly GroupMember[];
}

export type DescribedGroup = ListedGroup & GroupDetails;

type Entry = Status & GroupDetails & { readonly groupId: string };
type Describe = (transport: AdminTransport, target: Target, groupIds: readonly string[]) => Promise<readonly Entry[]>;

const describers: Readonly<Record<string, Describe>> = {
  consumer: describeConsumer,
  share: describeShare,
  streams: describeStreams,
};

interface DescribeOptions {
  /** Returns hosts as the broker reports them. Default: without the leading slash of Java's address format. */
  readonly rawHosts?: boolean;
}

/** Describes groups of known type. One that is gone, or has changed its type, fails with `GROUP_ID_NOT_FOUND`. */
export async function describeGroups<Group extends GroupRef & { readonly type: string }>(
  transport: AdminTransport,
  groups: readonly Group[],
  { rawHosts = false }: DescribeOptions = {},
): Promise<Results<string, Group & GroupDetails>> {
  const format = (member: GroupMember) => (rawHosts ? member : { ...member, host: member.host.replace(/^\//, '') });
  const results = new ResultCollector<string, Group & GroupDetails>();
  await callCoordinators(groups, results, async (first, batch) => {
    const describe = describers[first.type] ?? describeClassic;
    const groupIds = batch.map(({ group }) => group);
    const entries = indexBy(await describe(transport, coordinatorOf(first), groupIds), ({ groupId }) => groupId);
    for (const group of batch) {
      const what = `cannot describe the group ${group.group}`;
      const toValue = ({ state, assignor, members }: Entry) => ({
        ...group,
        state,
        assignor,
        members: members.map(format),
      });
      results.add(group.group, entries.get(group.group), what, toValue);
    }
  });
  return results;
}

type TypedGroup = GroupRef & GroupDetails & { readonly type: string };

/** Describes a group of unknown type. Older brokers report a missing group as `Dead`. @throws ClientError */
export async function describeGroup(
  transport: AdminTransport,
  group: string,
  options?: DescribeOptions,
): Promise<TypedGroup> {
  for (const type of Object.keys(describers)) {
    const described = await describeIfType(transport, group, type, options);
    if (described !== undefined) return described;
  }
  return valueAt(await describeGroups(transport, [{ group, type: 'classic' }], options), group);
}

/**
 * Asks the coordinator for a group that a listing lacks. Brokers learn of a new coordinator at different times, so a
 * listing does not prove that a group is absent.
 *
 * @returns undefined if there is no such group @throws ClientError
 */
export async function findUnlistedGroup(transport: AdminTransport, group: string): Promise<ListedGroup | undefined> {
  const coordinator = await findCoordinator(transport, 'group', group);
  try {
    const { type, state } = await describeGroup(transport, group);
    return state === 'Dead' ? undefined : { group, type, state, coordinator };
  } catch (thrown) {
    if (thrown instanceof ClientError && thrown.kafkaError === 'GROUP_ID_NOT_FOUND') return undefined;
    throw thrown;
  }
}

/** @returns undefined if there is no such group of this type @throws ClientError */
export async function describeIfType(
  transport: AdminTransport,
  group: string,
  type: string,
  options?: DescribeOptions,
): Promise<TypedGroup | undefined> {
  // Only a classic group can have the empty id. The APIs of the other types refuse it.
  if (group === '' && type !== 'classic') return undefined;
  const results = await describeGroups(transport, [{ group, type }], options);
  const error = results.errors.get(group);
  const isOtherType =
    error instanceof ClientError && (error.code === 'CLIENT_UNSUPPORTED' || error.kafkaError === 'GROUP_ID_NOT_FOUND');
  return isOtherType ? undefined : valueAt(results, group);
}

interface GroupEntry<Member> extends Status {
  readonly groupId: string;
  readonly groupState: string;
  readonly members: readonly Member[];
}

interface MemberEntry {
  readonly memberId: string;
  readonly instanceId?: string | null;
  readonly groupInstanceId?: string | null;
  readonly clientId: string;
  readonly clientHost: string;
}

function toEntry<Member extends MemberEntry>(
  group: GroupEntry<Member>,
  assignor: string | null,
  partitionsOf: (member: Member) => readonly TopicPartition[],
): Entry {
  const members = group.members.map((member) => ({
    memberId: member.memberId,
    instanceId: member.instanceId ?? member.groupInstanceId ?? null,
    clientId: member.clientId,
    host: member.clientHost,
    partitions: partitionsOf(member),
  }));
  return { ...group, state: group.groupState, assignor, members };
}

async function describeClassic(transport: AdminTransport, target: Target, groupIds: readonly string[]) {
  const { groups } = await transport.call(target, apis.describeGroups, { groups: groupIds });
  return groups.map((group) =>
    toEntry(group, group.protocolData || null, ({ memberAssignment }) =>
      group.protocolType === 'consumer' ? decodeAssignment(memberAssignment) : [],
    ),
  );
}

/** Clients write the assignment, so one that cannot be decoded is shown as empty. */
function decodeAssignment(bytes: Uint8Array): readonly TopicPartition[] {
  // A two-byte version comes first. Later versions only add fields at the end.
  if (bytes.length < 2) return [];
  try {
    const { assignedPartitions } = decodeMessage(consumerProtocolAssignment, 0, bytes, 2, false);
    return assignedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return [];
  }
}

interface Assignment {
  readonly topicPartitions: readonly { readonly topicName: string; readonly partitions: readonly number[] }[];
}

function assignedTo({ assignment }: { readonly assignment: Assignment }): readonly TopicPartition[] {
  return assignment.topicPartitions.flatMap(({ topicName: topic, partitions }) =>
    partitions.map((partition) => ({ topic, partition })),
  );
}

async function describeConsumer(transport: AdminTransport, target: Target, groupIds: readonly string[]) {
  const request = { groupIds, includeAuthorizedOperations: false };
  const { groups } = await transport.call(target, apis.consumerGroupDescribe, request);
  return groups.map((group) => toEntry(group, group.assignorName, assignedTo));
}

async function describeShare(transport: AdminTransport, target: Target, groupIds: readonly string[]) {
  const request = { groupIds, includeAuthorizedOperations: false };
  const { groups } = await transport.call(target, apis.shareGroupDescribe, request);
  return groups.map((group) => toEntry(group, group.assignorName, assignedTo));
}

async function describeStreams(transport: AdminTransport, target: Target, groupIds: readonly string[]) {
  const request = { groupIds, includeAuthorizedOperations: false };
  const { groups } = await transport.call(target, apis.streamsGroupDescribe, request);
  return groups.map((group) => {
    const sources = new Map(
      group.topology?.subtopologies?.map(({ subtopologyId, sourceTopics, repartitionSourceTopics }) => [
        subtopologyId,
        [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)],
      ]),
    );
    // A Streams task reads the partition with the task's number from each source topic.
    return toEntry(group, null, ({ assignment }) =>
      assignment.activeTasks.flatMap(({ subtopologyId, partitions }) =>
        (sources.get(subtopologyId) ?? []).flatMap((topic) => partitions.map((partition) => ({ topic, partition }))),
      ),
    );
  });
}
