import { apis, consumerProtocolAssignment, decodeMessage } from '@streambus/kafka';
import type { ClusterLink, Target } from '../cluster/cluster-link.ts';
import { protocolError } from '../errors/protocol-error.ts';
import { byTopic } from '../transactions/by-topic.ts';
import type { PartitionOffset } from './offsets.ts';

/** A group of the cluster. */
export interface GroupSummary {
  readonly id: string;
  /** Such as `classic`, `consumer` or `share`. Undefined for brokers before Kafka 3.8. */
  readonly type: string | undefined;
  /** Such as `Stable` or `Empty`. */
  readonly state: string;
}

/** A consumer group and its members. */
export interface DescribedGroup {
  readonly id: string;
  readonly state: string;
  readonly members: readonly GroupMemberSummary[];
}

/** A member of a consumer group. */
export interface GroupMemberSummary {
  readonly id: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly partitions: readonly { readonly topic: string; readonly partition: number }[];
}

/** Later versions identify topics only by topic id. */
const lastVersionWithNames = 9;
/** From this version on, an OffsetFetch request can name several groups. */
const manyGroupsVersion = 8;

export async function listGroups(link: ClusterLink): Promise<readonly GroupSummary[]> {
  return link.retry('list the groups', async () => {
    await link.refresh();
    const lists = await Promise.all(
      Array.from(link.view.brokers.keys(), async (broker) => {
        const { errorCode, groups } = await link.call({ broker }, apis.listGroups, {
          statesFilter: [],
          typesFilter: [],
        });
        if (errorCode !== 0) throw protocolError(`cannot list the groups of broker ${broker}`, errorCode);
        return groups;
      }),
    );
    return lists
      .flat()
      .map(({ groupId, groupType, groupState }) => ({ id: groupId, type: groupType || undefined, state: groupState }))
      .sort((one, other) => (one.id < other.id ? -1 : 1));
  });
}

export async function describeGroup(link: ClusterLink, id: string): Promise<DescribedGroup> {
  return atCoordinator(link, id, `describe the group ${id}`, async (target, what) => {
    const connection = await link.connect(target);
    if (connection.versionOf(apis.consumerGroupDescribe) !== undefined) {
      const { groups } = await connection.call(apis.consumerGroupDescribe, {
        groupIds: [id],
        includeAuthorizedOperations: false,
      });
      const [group] = groups;
      if (group?.errorCode === 0) {
        const members = group.members.map(({ memberId, instanceId, clientId, clientHost, assignment }) => ({
          id: memberId,
          instanceId,
          clientId,
          host: clientHost,
          partitions: assignment.topicPartitions.flatMap(({ topicName, partitions }) =>
            partitions.map((partition) => ({ topic: topicName, partition })),
          ),
        }));
        return { id, state: group.groupState, members };
      }
    }
    const { groups } = await connection.call(apis.describeGroups, { groups: [id], includeAuthorizedOperations: false });
    const [group] = groups;
    if (group === undefined || group.errorCode !== 0)
      throw protocolError(`cannot ${what}`, group?.errorCode ?? -1, group?.errorMessage);
    const members = group.members.map(({ memberId, groupInstanceId, clientId, clientHost, memberAssignment }) => ({
      id: memberId,
      instanceId: groupInstanceId,
      clientId,
      host: clientHost,
      partitions: partitionsIn(memberAssignment),
    }));
    return { id, state: group.groupState, members };
  });
}

export async function deleteGroup(link: ClusterLink, id: string): Promise<void> {
  await atCoordinator(link, id, `delete the group ${id}`, async (target, what) => {
    const { results } = await link.call(target, apis.deleteGroups, { groupsNames: [id] });
    for (const { errorCode, errorMessage } of results) {
      if (errorCode !== 0) throw protocolError(`cannot ${what}`, errorCode, errorMessage);
    }
  });
}

export async function groupOffsets(link: ClusterLink, id: string): Promise<readonly PartitionOffset[]> {
  return atCoordinator(link, id, `read the offsets of the group ${id}`, async (target, what) => {
    const answer = await link.call(
      target,
      apis.offsetFetch,
      (version) =>
        version >= manyGroupsVersion ? { groups: [{ groupId: id, topics: null }] } : { groupId: id, topics: null },
      { maxVersion: lastVersionWithNames },
    );
    const group = answer.groups[0] ?? answer;
    if (group.errorCode !== 0) throw protocolError(`cannot ${what}`, group.errorCode);
    return group.topics.flatMap(({ name, partitions }) =>
      partitions.flatMap(({ partitionIndex, committedOffset, errorCode }) => {
        if (errorCode !== 0) throw protocolError(`cannot ${what}: ${name}-${partitionIndex}`, errorCode);
        return committedOffset < 0 ? [] : [{ topic: name, partition: partitionIndex, offset: committedOffset }];
      }),
    );
  });
}

export async function setGroupOffsets(
  link: ClusterLink,
  id: string,
  offsets: readonly PartitionOffset[],
): Promise<void> {
  const topics = byTopic(offsets, ({ partition, offset }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedMetadata: null,
  }));
  await atCoordinator(link, id, `set the offsets of the group ${id}`, async (target, what) => {
    const request = { groupId: id, memberId: '', topics };
    const answer = await link.call(target, apis.offsetCommit, request, { maxVersion: lastVersionWithNames });
    for (const { name, partitions } of answer.topics) {
      for (const { partitionIndex, errorCode } of partitions) {
        if (errorCode !== 0) throw protocolError(`cannot ${what}: ${name}-${partitionIndex}`, errorCode);
      }
    }
  });
}

function atCoordinator<T>(
  link: ClusterLink,
  groupId: string,
  what: string,
  attempt: (target: Target, what: string) => Promise<T>,
): Promise<T> {
  const target = { coordinator: 'group', key: groupId } as const;
  return link.retry(what, () => attempt(target, what), { onRetry: () => link.forgetCoordinator('group', groupId) });
}

function partitionsIn(assignment: Uint8Array): GroupMemberSummary['partitions'] {
  // A member has no assignment during a rebalance.
  if (assignment.length < 2) return [];
  const version = Buffer.from(assignment.buffer, assignment.byteOffset, assignment.length).readInt16BE(0);
  const { assignedPartitions } = decodeMessage(
    consumerProtocolAssignment,
    Math.min(version, 3),
    assignment.subarray(2),
  );
  return assignedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}
