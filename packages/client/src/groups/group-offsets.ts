import { apis, errorCodes } from '@streambus/kafka';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { ClusterView } from '../cluster/cluster-view.ts';
import { ClientError } from '../errors/client-error.ts';
import { protocolError } from '../errors/protocol-error.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import type { ProgressPosition } from './core/partition-progress.ts';
import type { MemberIdentity } from './membership.ts';

/** Later versions identify topics by topic id. */
const lastVersionWithNames = 9;
/** From this version on, a request has an array of groups. */
const groupsVersion = 8;

/** A position of a group in a partition. */
export interface GroupPosition extends TopicPartition {
  readonly next: ProgressPosition;
}

/** Reads the committed positions of one topic. @returns the positions that exist @throws ClientError */
export async function fetchPositions(
  link: ClusterLink,
  groupId: string,
  { memberId, generation }: MemberIdentity,
  topic: string,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, ProgressPosition>> {
  const what = `cannot read the offsets of the group ${groupId}`;
  const topics = [{ name: topic, partitionIndexes: partitions }];
  // The position is undecided while a transaction with offsets is open (KIP-447).
  const requireStable = true;
  const answer = await link.call(
    { coordinator: 'group', key: groupId },
    apis.offsetFetch,
    (version) =>
      version >= groupsVersion
        ? { requireStable, groups: [{ groupId, memberId: memberId || null, memberEpoch: generation, topics }] }
        : { requireStable, groupId, topics },
    { maxVersion: lastVersionWithNames },
  );
  const group = answer.groups[0] ?? answer;
  if (group.errorCode !== 0) throw protocolError(what, group.errorCode);
  const positions = new Map<number, ProgressPosition>();
  for (const found of group.topics.flatMap(({ partitions: own }) => own)) {
    if (found.errorCode !== 0) throw protocolError(what, found.errorCode);
    if (found.committedOffset < 0) continue;
    positions.set(found.partitionIndex, { offset: found.committedOffset, leaderEpoch: found.committedLeaderEpoch });
  }
  return positions;
}

/** Commits positions. @returns those that were refused, with the reason @throws ClientError if there is no response */
export async function commitPositions<Position extends GroupPosition>(
  link: ClusterLink,
  groupId: string,
  instanceId: string | null,
  { memberId, generation }: MemberIdentity,
  positions: readonly Position[],
): Promise<ReadonlyMap<Position, ClientError>> {
  const hasIds = positions.every(({ next }) => next.topicId !== undefined);
  const request = {
    groupId,
    memberId,
    generationIdOrMemberEpoch: generation,
    groupInstanceId: instanceId,
    topics: Array.from(
      Map.groupBy(positions, ({ topic }) => topic),
      ([name, own]) => ({
        name,
        topicId: own[0]?.next.topicId ?? '',
        partitions: own.map(({ partition, next: { offset, leaderEpoch } }) => ({
          partitionIndex: partition,
          committedOffset: offset,
          committedLeaderEpoch: leaderEpoch,
          committedMetadata: null,
        })),
      }),
    ),
  };
  const target = { coordinator: 'group', key: groupId } as const;
  const limits = hasIds ? {} : { maxVersion: lastVersionWithNames };
  const { topics } = await link.call(target, apis.offsetCommit, request, limits);
  const refused = new Map<Position, ClientError>();
  for (const { name, topicId, partitions } of topics) {
    const topic = name === '' ? positions.find(({ next }) => next.topicId === topicId)?.topic : name;
    for (const { partitionIndex, errorCode } of partitions) {
      const position = positions.find((one) => one.partition === partitionIndex && one.topic === topic);
      if (errorCode === 0 || position === undefined) continue;
      refused.set(position, protocolError(`cannot commit offsets of the group ${groupId}`, errorCode));
    }
  }
  return refused;
}

/** Whether a topic was deleted or recreated. */
export function isOutdated(view: ClusterView, topic: string, topicId: string | undefined): boolean {
  const known = view.topic(topic);
  return topicId !== undefined && known?.id !== undefined && known.id !== topicId;
}

/** Whether a request failed because the group has changed. */
export function isMembershipError(error: unknown): boolean {
  return (
    error instanceof ClientError && error.kafkaError !== undefined && membershipErrors.has(errorCodes[error.kafkaError])
  );
}

/** Errors after which the member must update its membership before it can retry. */
const membershipErrors: ReadonlySet<number> = new Set([
  errorCodes.REBALANCE_IN_PROGRESS,
  errorCodes.ILLEGAL_GENERATION,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.GROUP_ID_NOT_FOUND,
  errorCodes.STALE_MEMBER_EPOCH,
  errorCodes.FENCED_MEMBER_EPOCH,
]);
