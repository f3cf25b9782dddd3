import { type CallCommonVersion, type DescribedGroup, describeGroups, type ListedGroup } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import { byName, findPartitions, type PartitionName } from './partitions.ts';

/** The groups of a cluster, sorted by name. */
export interface ListedGroups {
  readonly groups: readonly ListedGroup[];
  /** Brokers that do not answer. Their groups are missing. */
  readonly unavailable: readonly number[];
  readonly brokerIds: readonly number[];
}

/** Lists the groups of every coordinator. */
export async function listGroups(cluster: ClusterClient): Promise<ListedGroups> {
  const { brokerIds } = await findPartitions(cluster, []);
  const answers = await Promise.allSettled(brokerIds.map((brokerId) => listAt(cluster, brokerId)));
  return {
    groups: answers
      .flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []))
      .sort((one, other) => (one.group < other.group ? -1 : 1)),
    unavailable: brokerIds.filter((_, index) => answers[index]?.status === 'rejected'),
    brokerIds,
  };
}

async function listAt(cluster: ClusterClient, coordinator: number): Promise<readonly ListedGroup[]> {
  const { groups } = await cluster.call(
    apis.listGroups,
    { statesFilter: [], typesFilter: [] },
    { brokerId: coordinator },
  );
  return groups.map(({ groupId: group, groupType, groupState: state }) => {
    return { group, type: groupType.toLowerCase(), state, coordinator };
  });
}

/** Describes groups with their members. Those that are gone or have changed their type meanwhile are left out. */
export function describeAll(
  cluster: ClusterClient,
  groups: readonly ListedGroup[],
): Promise<readonly DescribedGroup[]> {
  const call: CallCommonVersion = (brokerId, api, request, { max: maxVersion } = {}) =>
    cluster.call(api, request, { brokerId, maxVersion });
  return describeGroups(call, groups);
}

/** Finds one group at its coordinator. @throws ConsoleError */
export async function findGroup(cluster: ClusterClient, name: string): Promise<DescribedGroup> {
  const { groups, unavailable } = await listGroups(cluster);
  const listed = groups.find(({ group }) => group === name);
  const [described] = listed === undefined ? [] : await describeAll(cluster, [listed]);
  if (described !== undefined) return described;
  if (unavailable.length > 0) {
    const message = `cannot find group ${name}: no response from broker ${unavailable.join(', ')}`;
    throw new ConsoleError(503, 'COORDINATOR_NOT_AVAILABLE', message);
  }
  throw new ConsoleError(404, 'GROUP_ID_NOT_FOUND', `there is no group ${name}`);
}

/** The progress of a group in one partition. */
export interface CommittedOffset extends PartitionName {
  readonly offset: number;
  /** Undefined: the records between the offset and the end. */
  readonly lag: number | undefined;
}

/** Reads the committed offsets of a group, sorted by topic and partition. @throws ConsoleError */
export async function readCommitted(
  cluster: ClusterClient,
  group: Pick<ListedGroup, 'group' | 'type' | 'coordinator'>,
): Promise<readonly CommittedOffset[]> {
  const committed = await (group.type === 'share' ? readStarts : readOffsets)(cluster, group);
  return committed.toSorted(byName);
}

/** Later versions have ids in place of names. */
export const lastVersionWithNames = { offsetFetch: 9, offsetCommit: 9 } as const;

type GroupPlace = Pick<ListedGroup, 'group' | 'coordinator'>;

async function readOffsets(
  cluster: ClusterClient,
  { group: groupId, coordinator: brokerId }: GroupPlace,
): Promise<readonly CommittedOffset[]> {
  const options = { brokerId, maxVersion: lastVersionWithNames.offsetFetch };
  const { groups } = await cluster.call(apis.offsetFetch, { groups: [{ groupId, topics: null }] }, options);
  requireSuccess(groups[0]?.errorCode ?? 0, `group ${groupId}`, 'Describe');
  return (groups[0]?.topics ?? []).flatMap(({ name: topic, partitions }) =>
    partitions
      .filter(({ errorCode, committedOffset }) => errorCode === 0 && committedOffset >= 0)
      .map(({ partitionIndex: partition, committedOffset: offset }) => ({ topic, partition, offset, lag: undefined })),
  );
}

async function readStarts(
  cluster: ClusterClient,
  { group: groupId, coordinator: brokerId }: GroupPlace,
): Promise<readonly CommittedOffset[]> {
  const request = { groups: [{ groupId, topics: null }] };
  const { groups } = await cluster.call(apis.describeShareGroupOffsets, request, { brokerId });
  requireSuccess(groups[0]?.errorCode ?? 0, `group ${groupId}`, 'Describe', groups[0]?.errorMessage);
  return (groups[0]?.topics ?? []).flatMap(({ topicName: topic, partitions }) =>
    partitions
      .filter(({ errorCode, startOffset }) => errorCode === 0 && startOffset >= 0)
      .map(({ partitionIndex: partition, startOffset: offset, lag }) => {
        return { topic, partition, offset, lag: lag < 0 ? undefined : lag };
      }),
  );
}
