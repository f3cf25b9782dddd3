import { apis } from '@streambus/kafka';
import { byTopic } from '../../records/by-topic.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import type { ClientError } from '../../support/errors/client-error.ts';
import { callCoordinators, coordinatorOf, type GroupRef } from './groups.ts';
import { comparePartitions, indexPartitions, partitionName } from './partitions.ts';
import {
  errorOf,
  inBatches,
  indexBy,
  ResultCollector,
  type Results,
  requireSuccess,
  type Status,
  valueAt,
} from './results.ts';
import type { AdminTransport } from './transport.ts';

/** A group, and optionally the member that sends the request. Without a member, it is an admin request. */
export interface GroupAccess extends GroupRef {
  readonly member?:
    | { readonly memberId: string; readonly generation: number; readonly instanceId?: string | null | undefined }
    | undefined;
}

export interface OffsetQuery extends GroupAccess {
  /** Default: all that have a committed offset. */
  readonly partitions?: readonly TopicPartition[] | undefined;
}

export interface FetchOffsetsOptions {
  /** Fails with a retriable error while an open transaction may still commit an offset (KIP-447). */
  readonly requireStable?: boolean | undefined;
  /** Keeps negative offsets: -1 for none, and the -2 that kafkajs stores for "earliest". */
  readonly includeNegative?: boolean | undefined;
}

export interface CommittedOffset extends TopicPartition {
  /** The next record to read; for a share group, the first unfinished record. */
  readonly offset: number;
  /** -1 if unknown. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
  /** For a share group, the number of unfinished records, if the coordinator reports it. */
  readonly lag?: number | undefined;
}

/** Later versions of OffsetFetch and OffsetCommit identify topics by id. */
const lastVersionWithNames = 9;
/** From this version on, OffsetFetch takes an array of groups. */
const firstVersionWithGroups = 8;
const singleRequestsInFlight = 10;

interface FetchedGroup extends Status {
  readonly groupId: string;
  readonly offsets: readonly (CommittedOffset & Status)[];
}

/**
 * Reads the committed offsets of groups, in partition order. Partitions without one are left out. If only some
 * partitions fail, their group has both an error and the remaining offsets.
 */
export async function fetchOffsets(
  transport: AdminTransport,
  groups: readonly OffsetQuery[],
  { requireStable = false, includeNegative = false }: FetchOffsetsOptions = {},
): Promise<Results<string, readonly CommittedOffset[]>> {
  const results = new ResultCollector<string, readonly CommittedOffset[]>();
  await callCoordinators(groups, results, async (first, batch) => {
    const fetch = first.type === 'share' ? fetchShareOffsets : fetchConsumerOffsets;
    const entries = indexBy(await fetch(transport, first, batch, requireStable), ({ groupId }) => groupId);
    for (const { group } of batch) {
      const what = `cannot read the offsets of the group ${group}`;
      results.add(group, entries.get(group), what, ({ offsets }) => {
        const failed = offsets.find(({ errorCode }) => errorCode !== 0);
        const error = failed && errorOf(failed, `${what}: ${partitionName(failed)}`);
        if (error !== undefined) results.errors.set(group, error);
        return offsets
          .filter(({ errorCode, offset }) => errorCode === 0 && (includeNegative || offset >= 0))
          .sort(comparePartitions);
      });
    }
  });
  return results;
}

/** Like {@link fetchOffsets} for one group, but throws any error. */
export async function fetchGroupOffsets(
  transport: AdminTransport,
  group: OffsetQuery,
  options?: FetchOffsetsOptions,
): Promise<readonly CommittedOffset[]> {
  return valueAt(await fetchOffsets(transport, [group], options), group.group);
}

async function fetchConsumerOffsets(
  transport: AdminTransport,
  first: OffsetQuery,
  batch: readonly OffsetQuery[],
  requireStable: boolean,
): Promise<readonly FetchedGroup[]> {
  const toRequest = ({ group, member, partitions }: OffsetQuery) => ({
    groupId: group,
    memberId: member?.memberId || null,
    memberEpoch: member?.generation ?? -1,
    topics: partitions === undefined ? null : toIndexes(partitions),
  });
  let hasGroups = true;
  const request = (version: number) => {
    hasGroups = version >= firstVersionWithGroups;
    const { groupId, topics } = toRequest(first);
    return hasGroups ? { requireStable, groups: batch.map(toRequest) } : { requireStable, groupId, topics };
  };
  const limits = { maxVersion: lastVersionWithNames };
  const response = await transport.call(coordinatorOf(first), apis.offsetFetch, request, limits);
  const groups = hasGroups ? response.groups : [{ ...response, groupId: first.group }];
  const fetched: FetchedGroup[] = groups.map(({ groupId, errorCode, topics }) => ({
    groupId,
    errorCode,
    offsets: topics.flatMap(({ name, partitions }) =>
      partitions.map((entry) => ({
        topic: name,
        partition: entry.partitionIndex,
        offset: entry.committedOffset,
        leaderEpoch: entry.committedLeaderEpoch,
        metadata: entry.metadata,
        errorCode: entry.errorCode,
      })),
    ),
  }));
  for (const some of inBatches(hasGroups ? [] : batch.slice(1), singleRequestsInFlight)) {
    const others = await Promise.all(some.map((one) => fetchConsumerOffsets(transport, one, [one], requireStable)));
    fetched.push(...others.flat());
  }
  return fetched;
}

function toIndexes(partitions: readonly TopicPartition[]) {
  const topics = byTopic(partitions, ({ partition }) => partition);
  return topics.map(({ name, partitions: partitionIndexes }) => ({ name, partitionIndexes }));
}

async function fetchShareOffsets(
  transport: AdminTransport,
  first: OffsetQuery,
  batch: readonly OffsetQuery[],
): Promise<readonly FetchedGroup[]> {
  const groups = batch.map(({ group, partitions }) => ({
    groupId: group,
    topics: partitions === undefined ? null : byTopicName(partitions, ({ partition }) => partition),
  }));
  const response = await transport.call(coordinatorOf(first), apis.describeShareGroupOffsets, { groups });
  return response.groups.map(({ groupId, errorCode, errorMessage, topics }) => ({
    groupId,
    errorCode,
    errorMessage,
    offsets: topics.flatMap(({ topicName, partitions }) =>
      partitions.map((entry) => ({
        topic: topicName,
        partition: entry.partitionIndex,
        offset: entry.startOffset,
        leaderEpoch: entry.leaderEpoch,
        metadata: null,
        lag: entry.lag < 0 ? undefined : entry.lag,
        errorCode: entry.errorCode,
      })),
    ),
  }));
}

function byTopicName<From extends TopicPartition, Item>(partitions: readonly From[], toItem: (from: From) => Item) {
  return byTopic(partitions, toItem).map(({ name, partitions: items }) => ({ topicName: name, partitions: items }));
}

export interface OffsetToCommit extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch?: number | undefined;
  readonly metadata?: string | null | undefined;
  /** If all offsets have a topic id, the broker refuses the offsets of a topic that was deleted and recreated. */
  readonly topicId?: string | undefined;
}

/** The coordinator stores a request as one record batch, whose size is limited. */
const partitionsPerRequest = 1000;

/**
 * Commits offsets, or sets the start offsets of a share group. A member's offsets are sent in one request.
 *
 * @returns the offsets that were refused; the others are committed
 */
export async function commitOffsets<Offset extends OffsetToCommit>(
  transport: AdminTransport,
  group: GroupAccess,
  offsets: readonly Offset[],
): Promise<ReadonlyMap<Offset, ClientError>> {
  const isAdministrator = group.member === undefined;
  const what = `cannot ${isAdministrator ? 'set the' : 'commit'} offsets of the group ${group.group}`;
  const commit = group.type === 'share' ? commitShareOffsets : commitConsumerOffsets;
  const refused = new Map<Offset, ClientError>();
  for (const some of inBatches(offsets, isAdministrator ? partitionsPerRequest : offsets.length)) {
    const entries = await commit(transport, group, some, what);
    for (const offset of some) {
      const name = partitionName(offset);
      const error = errorOf(entries.get(name), `${what}: ${name}`);
      if (error !== undefined) refused.set(offset, error);
    }
  }
  return refused;
}

async function commitConsumerOffsets(
  transport: AdminTransport,
  group: GroupAccess,
  offsets: readonly OffsetToCommit[],
): Promise<ReadonlyMap<string, Status>> {
  const hasIds = offsets.every(({ topicId }) => topicId !== undefined);
  const topicIds = new Map(offsets.map(({ topic, topicId }) => [topic, topicId ?? '']));
  const topics = byTopic(offsets, ({ partition, offset, leaderEpoch = -1, metadata = null }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedLeaderEpoch: leaderEpoch,
    committedMetadata: metadata,
  })).map((topic) => ({ ...topic, topicId: topicIds.get(topic.name) ?? '' }));
  const request = {
    groupId: group.group,
    memberId: group.member?.memberId ?? '',
    generationIdOrMemberEpoch: group.member?.generation ?? -1,
    groupInstanceId: group.member?.instanceId ?? null,
    topics,
  };
  const limits = hasIds ? {} : { maxVersion: lastVersionWithNames };
  const response = await transport.call(coordinatorOf(group), apis.offsetCommit, request, limits);
  const names = new Map(topics.map(({ name, topicId }) => [topicId, name]));
  return indexPartitions(
    response.topics.map(({ name, topicId, partitions }) => ({ name: name || (names.get(topicId) ?? ''), partitions })),
  );
}

async function commitShareOffsets(
  transport: AdminTransport,
  group: GroupAccess,
  offsets: readonly OffsetToCommit[],
  what: string,
): Promise<ReadonlyMap<string, Status>> {
  const topics = byTopicName(offsets, ({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset }));
  const request = { groupId: group.group, topics };
  const response = await transport.call(coordinatorOf(group), apis.alterShareGroupOffsets, request);
  requireSuccess(response, what);
  return indexPartitions(response.responses.map(({ topicName, partitions }) => ({ name: topicName, partitions })));
}
