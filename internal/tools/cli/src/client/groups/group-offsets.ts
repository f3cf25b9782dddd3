import { apis } from '@streambus/kafka';
import type { ClusterBrokers } from '../cluster-brokers.ts';
import type { CallCommonVersion } from './common-versions.ts';
import type { NamedPartition } from './described-groups.ts';
import { end, findOffsets, nameOf } from './end-offsets.ts';
import type { ListedGroup } from './listed-groups.ts';

/** How far a group has read a partition. */
export interface GroupOffset extends NamedPartition {
  /** Of the next record to read; for a share group, of the first record that is not finished. */
  readonly committedOffset: number;
  /** Null if the leader of the partition does not say. */
  readonly endOffset: number | null;
  /** Records between the two; for a share group, those that are not finished. */
  readonly lag: number | null;
}

type Committed = NamedPartition & { readonly committedOffset: number; readonly lag?: number };

/** The number of groups per request is limited, because responses list every partition. */
const groupsPerRequest = 200;
/** OffsetFetch has several groups since version 8, and topic ids from version 10 on. */
const offsetFetchVersions = { min: 8, max: 9 };

/** Requests committed offsets of groups, with the end of each partition. @returns them by group, sorted */
export async function findGroupOffsets(
  cluster: ClusterBrokers,
  call: CallCommonVersion,
  groups: readonly ListedGroup[],
): Promise<ReadonlyMap<string, readonly GroupOffset[]>> {
  const byPlace = Map.groupBy(groups, ({ coordinator, type }) => `${coordinator} ${type === 'share'}`);
  const answers = await Promise.all(Array.from(byPlace.values(), (same) => fetchCommitted(call, same)));
  const committed = new Map(answers.flat());
  const partitions = new Map<string, NamedPartition>();
  for (const of of committed.values()) for (const each of of) partitions.set(nameOf(each), each);
  const endOf = await findOffsets(cluster, call, [...partitions.values()], end);
  return new Map(
    Array.from(committed, ([group, offsets]) => [
      group,
      offsets.map((each) => withLag(each, endOf(each))).sort(comparePartitions),
    ]),
  );
}

/** Sorts by topic, then by partition. */
export function comparePartitions(one: NamedPartition, other: NamedPartition): number {
  if (one.topic === other.topic) return one.partition - other.partition;
  return one.topic < other.topic ? -1 : 1;
}

/** The sum for a group; null if it is unknown for every partition. */
export function totalLag(offsets: readonly GroupOffset[]): number | null {
  const known = offsets.flatMap(({ lag }) => lag ?? []);
  return known.length === 0 ? null : known.reduce((sum, lag) => sum + lag, 0);
}

function withLag({ topic, partition, committedOffset, lag }: Committed, endOffset: number | undefined): GroupOffset {
  // A partition that was created again may end before the committed offset.
  const behind = endOffset === undefined ? null : Math.max(0, endOffset - committedOffset);
  return { topic, partition, committedOffset, endOffset: endOffset ?? null, lag: lag ?? behind };
}

/** @param groups - of one coordinator, either all share groups or none */
async function fetchCommitted(
  call: CallCommonVersion,
  groups: readonly ListedGroup[],
): Promise<readonly (readonly [string, readonly Committed[]])[]> {
  const fetch = groups[0]?.type === 'share' ? fetchStarts : fetchOffsets;
  const found: (readonly [string, readonly Committed[]])[] = [];
  for (let at = 0; at < groups.length; at += groupsPerRequest) {
    const some = groups.slice(at, at + groupsPerRequest);
    found.push(...(await fetch(call, some[0]?.coordinator ?? -1, some)));
  }
  return found;
}

async function fetchOffsets(call: CallCommonVersion, coordinator: number, groups: readonly ListedGroup[]) {
  const request = { groups: groups.map(({ group: groupId }) => ({ groupId, topics: null })), requireStable: false };
  const answer = await call(coordinator, apis.offsetFetch, request, offsetFetchVersions);
  return answer.groups
    .filter(({ errorCode }) => errorCode === 0)
    .map(({ groupId, topics }): [string, Committed[]] => [
      groupId,
      topics.flatMap(({ name: topic, partitions }) =>
        partitions
          .filter(({ errorCode, committedOffset }) => errorCode === 0 && committedOffset >= 0)
          .map(({ partitionIndex: partition, committedOffset }) => ({ topic, partition, committedOffset })),
      ),
    ]);
}

async function fetchStarts(call: CallCommonVersion, coordinator: number, groups: readonly ListedGroup[]) {
  const request = { groups: groups.map(({ group: groupId }) => ({ groupId, topics: null })) };
  const answer = await call(coordinator, apis.describeShareGroupOffsets, request);
  return answer.groups
    .filter(({ errorCode }) => errorCode === 0)
    .map(({ groupId, topics }): [string, Committed[]] => [
      groupId,
      topics.flatMap(({ topicName: topic, partitions }) =>
        partitions
          .filter(({ errorCode, startOffset }) => errorCode === 0 && startOffset >= 0)
          .map(({ partitionIndex: partition, startOffset: committedOffset, lag }) => ({
            topic,
            partition,
            committedOffset,
            ...(lag >= 0 && { lag }),
          })),
      ),
    ]);
}
