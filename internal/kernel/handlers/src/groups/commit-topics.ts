import type * as coordinator from '@streambus/coordinator';
import { type ErrorName, errorCode } from '@streambus/kafka';
import { nextTurn } from '@streambus/runtime';
import type { RequestContext } from '@streambus/server';
import { hasManagedGroups } from '../cluster/features.ts';
import { noTopicId } from '../responses/topic-id.ts';
import type { BrokerServices } from '../services/services.ts';

/** The offsets in a request of OffsetCommit or TxnOffsetCommit. */
interface CommitRequest {
  readonly topics: readonly {
    readonly name: string;
    readonly topicId: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      readonly committedOffset: number;
      readonly committedLeaderEpoch: number;
      readonly committedMetadata: string | null;
    }[];
  }[];
}

interface CommitResponse {
  readonly topics: {
    readonly name: string;
    readonly topicId: string;
    readonly partitions: { readonly partitionIndex: number; readonly errorCode: number }[];
  }[];
}

/** Stores the offsets, or returns one error for all of them. The response keeps the request's topic order. */
export type CommitOffsets = (
  topics: coordinator.OffsetCommitRequest['topics'],
) => Promise<coordinator.OffsetCommitResponse | ErrorName>;

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'store'>;
type RequestedTopic = CommitRequest['topics'][number];
type PartitionResponse = CommitResponse['topics'][number]['partitions'][number];

/** Number of partitions committed at once. The rest of a request follows in later event-loop turns. */
const partitionsPerCommit = 1000;

/**
 * Commits the offsets of partitions that exist and that the client may read, and returns a result for every partition.
 *
 * @param commit - may be given an empty list; is called several times for a large request
 */
export async function commitTopics(
  services: Services,
  context: RequestContext,
  request: CommitRequest,
  commit: CommitOffsets,
): Promise<CommitResponse> {
  const commits: Promise<void>[] = [];
  const responses = request.topics.map((): PartitionResponse[] => []);
  for (const part of partsOf(request.topics)) {
    if (commits.length > 0) await nextTurn(services.clock);
    const topics = part.map(({ topic }) => topic);
    const committed = commitPart(services, context, topics, commit).then((results) => {
      for (const [position, { index }] of part.entries()) responses[index]?.push(...(results[position] ?? []));
    });
    // Avoids an unhandled rejection before the next turn. The error is thrown below.
    committed.catch(() => {});
    commits.push(committed);
  }
  await Promise.all(commits);
  return {
    topics: request.topics
      .map((topic, index) => {
        const name = nameOf(services, topic) ?? '';
        return { name, topicId: topic.topicId, partitions: unknownFirst(responses[index] ?? []) };
      })
      .filter(({ partitions }) => partitions.length > 0),
  };
}

/** Topics, or slices of their partitions, with their index in the request. */
type Part = readonly { readonly index: number; readonly topic: RequestedTopic }[];

function* partsOf(topics: readonly RequestedTopic[]): Generator<Part, void, undefined> {
  let part: { readonly index: number; readonly topic: RequestedTopic }[] = [];
  let room = partitionsPerCommit;
  for (const [index, topic] of topics.entries()) {
    for (let from = 0; from < topic.partitions.length;) {
      const partitions = topic.partitions.slice(from, from + room);
      part.push({ index, topic: { ...topic, partitions } });
      from += partitions.length;
      room -= partitions.length;
      if (room > 0) continue;
      yield part;
      part = [];
      room = partitionsPerCommit;
    }
  }
  // A request without partitions is checked too.
  if (part.length > 0 || room === partitionsPerCommit) yield part;
}

/** Returns the responses for the partitions of each topic. */
async function commitPart(
  { authorizer, store }: Services,
  context: RequestContext,
  requested: readonly RequestedTopic[],
  commit: CommitOffsets,
): Promise<PartitionResponse[][]> {
  const { topics } = store.state;
  const exists = (name: string, index: number): boolean => topics.get(name)?.partitions[index] !== undefined;
  const named = requested.map((topic) => {
    const name = nameOf({ store }, topic);
    return { ...topic, name, isRefused: name !== undefined && !authorizer.allows(context, 'read', 'topic', name) };
  });
  // Every broker version that supports managed groups can read topic ids in committed offsets.
  const hasTopicIds = hasManagedGroups(store.state);
  const known = named.map(({ name = '', isRefused, partitions }) => ({
    name,
    topicId: hasTopicIds ? topics.get(name)?.topicId : undefined,
    partitions: partitions
      .filter(({ partitionIndex }) => !isRefused && exists(name, partitionIndex))
      .map(({ partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }) => ({
        partitionIndex,
        offset: storedOffset(committedOffset),
        leaderEpoch: committedLeaderEpoch,
        metadata: committedMetadata,
      })),
  }));
  const committed = await commit(known);
  const outcomesOf = (topicIndex: number): ReadonlyMap<number, ErrorName> => {
    if (typeof committed !== 'string')
      return new Map(
        committed.topics[topicIndex]?.partitions.map((partition) => [partition.partitionIndex, partition.error]),
      );
    return new Map(known[topicIndex]?.partitions.map(({ partitionIndex }) => [partitionIndex, committed]));
  };
  return named.map(({ name, isRefused, partitions }, topicIndex) => {
    const missing = name === undefined ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION';
    const unknown = isRefused ? 'TOPIC_AUTHORIZATION_FAILED' : missing;
    const outcomes = outcomesOf(topicIndex);
    return partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      errorCode: errorCode(outcomes.get(partitionIndex) ?? unknown),
    }));
  });
}

/** The response when the whole request is refused. */
export function refuseCommit({ topics }: CommitRequest, error: ErrorName): CommitResponse {
  return {
    topics: topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: errorCode(error) })),
    })),
  };
}

/**
 * Clients may commit any int64, but offsets are stored as safe JavaScript integers. Values outside that range are
 * clamped, and reported as the largest or smallest int64. No partition has such offsets.
 */
function storedOffset(offset: number): number {
  return Math.min(Math.max(offset, Number.MIN_SAFE_INTEGER), Number.MAX_SAFE_INTEGER);
}

/** The committed offset as clients see it. */
export function shownOffset(offset: number): number {
  return Math.abs(offset) === Number.MAX_SAFE_INTEGER ? Math.sign(offset) * 2 ** 63 : offset;
}

/** Returns the topic that a client names, in later versions by its id; undefined for an unknown id. */
export function nameOf(
  { store }: Pick<BrokerServices, 'store'>,
  { name, topicId }: { readonly name: string; readonly topicId: string },
): string | undefined {
  return topicId === noTopicId ? name : store.state.topicNamesById.get(topicId);
}

/** Puts partitions that do not exist first, as Kafka does. */
export function unknownFirst<Result extends { readonly errorCode: number }>(partitions: readonly Result[]): Result[] {
  const isUnknown = ({ errorCode: code }: Result): boolean => code === errorCode('UNKNOWN_TOPIC_OR_PARTITION');
  return [...partitions.filter(isUnknown), ...partitions.filter((partition) => !isUnknown(partition))];
}
