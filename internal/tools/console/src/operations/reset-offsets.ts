import type { DescribedGroup } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import type { z } from 'zod';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { ResetResult, resetRequest } from '../schemas/groups.ts';
import { lastVersionWithNames, readCommitted } from './groups.ts';
import { findOffsets, logEnd, logStart } from './offsets.ts';
import { byTopic, findPartitions, nameOf, type PlacedPartition } from './partitions.ts';

type Reset = z.infer<typeof resetRequest>;
type PlannedOffset = ResetResult['partitions'][number];

/** Finds the new offset of each partition. It lies between the first record and the end. @throws ConsoleError */
export async function planReset(
  cluster: ClusterClient,
  group: DescribedGroup,
  { to, topics, partition: onlyPartition }: Reset,
): Promise<readonly PlannedOffset[]> {
  const committed = await readCommitted(cluster, group);
  const offsets = new Map(committed.map((each) => [nameOf(each), each.offset]));
  const names = topics ?? [...new Set(committed.map(({ topic }) => topic))];
  const { partitions: all, failures } = await findPartitions(cluster, names);
  // Topics that were deleted since the group has read them are no mistake of the user.
  if (topics !== undefined) for (const [name, code] of failures) requireSuccess(code, `topic ${name}`, 'Read');
  const isRelative = to.kind === 'by';
  const partitions = all.filter(
    (each) =>
      (onlyPartition === undefined || each.partition === onlyPartition) && (!isRelative || offsets.has(nameOf(each))),
  );
  if (partitions.length === 0) {
    const message = `group ${group.group} has read none of these partitions; name the topics that it should read`;
    throw new ConsoleError(400, 'INVALID_REQUEST', message);
  }
  const [starts, ends, found] = await Promise.all([
    findOffsets(cluster, partitions, logStart),
    findOffsets(cluster, partitions, logEnd),
    to.kind === 'time' ? findOffsets(cluster, partitions, Date.parse(to.time)) : undefined,
  ]);
  const wantedOf = (key: string, first: number, end: number): number => {
    if (to.kind === 'beginning') return first;
    if (to.kind === 'end') return end;
    if (to.kind === 'offset') return to.offset;
    if (to.kind === 'by') return (offsets.get(key) ?? end) + to.records;
    const offset = found?.get(key) ?? -1;
    return offset < 0 ? end : offset;
  };
  return partitions.map((each: PlacedPartition) => {
    const { topic, partition } = each;
    const key = nameOf(each);
    const [first, end] = [starts.get(key), ends.get(key)];
    if (first === undefined || end === undefined) {
      throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `the leader of ${key} does not respond`);
    }
    return {
      topic,
      partition,
      from: offsets.get(key) ?? null,
      to: Math.min(Math.max(wantedOf(key, first, end), first), end),
    };
  });
}

/** Partitions in one request: the coordinator stores it as one batch. */
const partitionsPerRequest = 1000;

/** Commits offsets for a group without members. @throws ConsoleError naming the first partition that was refused */
export async function commitOffsets(
  cluster: ClusterClient,
  group: DescribedGroup,
  offsets: readonly PlannedOffset[],
): Promise<void> {
  const commit = group.type === 'share' ? alterStarts : commitSome;
  for (let at = 0; at < offsets.length; at += partitionsPerRequest) {
    for (const refusal of await commit(cluster, group, offsets.slice(at, at + partitionsPerRequest))) {
      requireSuccess(refusal.errorCode, `group ${group.group}, partition ${nameOf(refusal)}`, 'Read');
    }
  }
}

type Outcome = Pick<PlannedOffset, 'topic' | 'partition'> & { readonly errorCode: number };

async function commitSome(
  cluster: ClusterClient,
  { group: groupId, coordinator: brokerId }: DescribedGroup,
  offsets: readonly PlannedOffset[],
): Promise<readonly Outcome[]> {
  const topics = byTopic(offsets).map(([name, of]) => ({
    name,
    partitions: of.map(({ partition: partitionIndex, to }) => {
      return { partitionIndex, committedOffset: to, committedMetadata: '' };
    }),
  }));
  const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
  const options = { brokerId, maxVersion: lastVersionWithNames.offsetCommit };
  const answer = await cluster.call(apis.offsetCommit, request, options);
  return answer.topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode }) => ({ topic, partition, errorCode })),
  );
}

async function alterStarts(
  cluster: ClusterClient,
  { group: groupId, coordinator: brokerId }: DescribedGroup,
  offsets: readonly PlannedOffset[],
): Promise<readonly Outcome[]> {
  const topics = byTopic(offsets).map(([topicName, of]) => ({
    topicName,
    partitions: of.map(({ partition: partitionIndex, to: startOffset }) => ({ partitionIndex, startOffset })),
  }));
  const answer = await cluster.call(apis.alterShareGroupOffsets, { groupId, topics }, { brokerId });
  requireSuccess(answer.errorCode, `group ${groupId}`, 'Read', answer.errorMessage);
  return answer.responses.flatMap(({ topicName: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode }) => ({ topic, partition, errorCode })),
  );
}
