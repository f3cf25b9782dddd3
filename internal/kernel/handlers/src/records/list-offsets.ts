import {
  apis,
  type ErrorName,
  errorCode,
  errorName,
  KafkaError,
  type ListOffsetsRequest,
  type ListOffsetsResponseInput,
} from '@streambus/kafka';
import { leaderEpochError, lookupError, partitionErrorName } from '@streambus/partitions';
import { type Isolation, type Partition, PartitionError, type TimestampedOffset } from '@streambus/replication';
import { mapLimited } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import { mapElements } from '../responses/map-elements.ts';
import type { BrokerServices } from '../services/services.ts';
import { catchUpWithElections } from './catch-up.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'store' | 'partitions' | 'isolation' | 'stopping'>;

type PartitionInput = ListOffsetsResponseInput['topics'][number]['partitions'][number];
type PartitionRequest = ListOffsetsRequest['topics'][number]['partitions'][number];

/** Meaning of the negative timestamps in the protocol. */
const special = {
  latest: -1,
  earliest: -2,
  maxTimestamp: -3,
  earliestLocal: -4,
  latestTiered: -5,
  pendingUpload: -6,
} as const;

/** The first API version that supports each newer special timestamp (KIP-734, KIP-405, KIP-1005, KIP-1023). */
const specialSince: ReadonlyMap<number, number> = new Map([
  [special.maxTimestamp, 7],
  [special.earliestLocal, 8],
  [special.latestTiered, 9],
  [special.pendingUpload, 11],
]);

/** As in Kafka, this replica id gets the log end offset as the latest offset, and needs only the Describe permission. */
const debuggingReplicaId = -2;

/** The offset at which a partition ends for a request; undefined for the high watermark. */
type Bound = Isolation | 'logEnd' | undefined;

const readUncommitted = 0;
const readCommitted = 1;

/** Partitions of one topic that are searched in parallel. */
const maxConcurrentLookups = 64;

/** Finds offsets by timestamp, and the first and last offsets of partitions. */
export function listOffsetsHandler(services: Services): Handler<typeof apis.listOffsets> {
  return {
    api: apis.listOffsets,
    async handle(request, context) {
      const { apiVersion } = context;
      const { isolationLevel } = request;
      const isolation = isolationLevel === readCommitted ? 'committed' : undefined;
      const bound = request.replicaId === debuggingReplicaId ? 'logEnd' : isolation;
      const isKnown = isolationLevel === readUncommitted || isolationLevel === readCommitted;
      // A leader that was moved, and not fenced, has its lease until it learns of that.
      const isUnconfirmed =
        request.wantsConfirmation === true && services.isolation?.state === 'confirmed'
          ? !(await catchUpWithElections(services))
          : services.isolation?.isUnconfirmed === true;
      const topics = await mapElements(services.clock, distinctTopics(request.topics), async ({ name, partitions }) => {
        if (!services.authorizer.allows(context, 'describe', 'topic', name)) {
          const refused = partitions.map(({ partitionIndex }) =>
            errorResponse(partitionIndex, 'TOPIC_AUTHORIZATION_FAILED'),
          );
          return { name, partitions: refused };
        }
        return {
          name,
          partitions: await mapLimited(services.clock, uniqueOf(partitions), maxConcurrentLookups, (partition) =>
            typeof partition === 'number'
              ? Promise.resolve(errorResponse(partition, 'INVALID_REQUEST'))
              : isKnown
                ? listOffset(services, name, partition, apiVersion, bound)
                : Promise.resolve(errorResponse(partition.partitionIndex, 'UNKNOWN_SERVER_ERROR')),
          ),
        };
      });
      return { topics, isUnconfirmed };
    },
  };
}

/** Groups the requested partitions by topic, without empty topics. */
function distinctTopics(topics: ListOffsetsRequest['topics']): ListOffsetsRequest['topics'] {
  const byName = Map.groupBy(topics, ({ name }) => name);
  return Array.from(byName, ([name, parts]) => ({
    name,
    partitions: parts.flatMap(({ partitions }) => partitions),
  })).filter(({ partitions }) => partitions.length > 0);
}

/** Lists each partition once. One that is requested twice is an error, and is represented by its number alone. */
function uniqueOf(partitions: readonly PartitionRequest[]): (PartitionRequest | number)[] {
  const unique = new Map<number, PartitionRequest | number>();
  for (const partition of partitions) {
    const { partitionIndex } = partition;
    unique.set(partitionIndex, unique.has(partitionIndex) ? partitionIndex : partition);
  }
  return [...unique.values()];
}

async function listOffset(
  services: Services,
  topic: string,
  request: PartitionRequest,
  apiVersion: number,
  bound: Bound,
): Promise<PartitionInput> {
  const { partitionIndex } = request;
  const lookup = services.partitions.lookup(topic, partitionIndex);
  if (lookup.kind !== 'leading')
    return errorResponse(partitionIndex, lookupError(services, lookup, topic, partitionIndex));
  const { partition } = lookup;
  const epochError = leaderEpochError(request.currentLeaderEpoch, partition.leaderEpoch);
  if (epochError !== 'NONE') return errorResponse(partitionIndex, epochError);
  try {
    if (apiVersion < (specialSince.get(request.timestamp) ?? 0))
      return errorResponse(partitionIndex, 'UNSUPPORTED_VERSION');
    const found = await find(partition, request.timestamp, bound);
    if (found === 'unsupported') return errorResponse(partitionIndex, 'UNSUPPORTED_VERSION');
    if (found === 'unavailable')
      return errorResponse(partitionIndex, apiVersion < 5 ? 'LEADER_NOT_AVAILABLE' : 'OFFSET_NOT_AVAILABLE');
    return apiVersion === 0 ? oldStyle(partitionIndex, found) : newStyle(partitionIndex, found);
  } catch (thrown) {
    if (thrown instanceof KafkaError) return errorResponse(partitionIndex, errorName(thrown.protocolCode));
    if (!(thrown instanceof PartitionError)) throw thrown;
    return errorResponse(partitionIndex, partitionErrorName(thrown));
  }
}

async function find(
  partition: Partition,
  timestamp: number,
  bound: Bound,
): Promise<TimestampedOffset | undefined | 'unsupported' | 'unavailable'> {
  const isolation = bound === 'logEnd' ? undefined : bound;
  switch (timestamp) {
    case special.latest: {
      const visible = isolation === 'committed' ? partition.latestStableOffset : partition.latestOffset;
      const offset = bound === 'logEnd' ? partition.logEndOffset : visible;
      // The offset must not go back for a client that has asked the previous leader (KIP-207).
      return offset === undefined ? 'unavailable' : { offset, timestampMs: -1, leaderEpoch: partition.leaderEpoch };
    }
    case special.earliest:
    case special.earliestLocal: {
      const offset = timestamp === special.earliest ? partition.earliestOffset : partition.logStartOffset;
      // The next record gets the current leader epoch.
      const leaderEpoch = offset < partition.logEndOffset ? partition.epochOf(offset) : partition.leaderEpoch;
      return { offset, timestampMs: -1, leaderEpoch };
    }
    case special.maxTimestamp:
      return orUnavailable(partition, await partition.latestTimestamp(isolation));
    case special.latestTiered:
    case special.pendingUpload: {
      const { earliestOffset, remoteEndOffset } = partition;
      if (remoteEndOffset === undefined) return undefined;
      if (timestamp === special.pendingUpload) return at(partition, Math.max(remoteEndOffset, earliestOffset));
      return remoteEndOffset > earliestOffset ? at(partition, remoteEndOffset - 1) : undefined;
    }
    default:
      if (timestamp < 0) return 'unsupported';
      return orUnavailable(partition, await partition.offsetForTimestamp(timestamp, isolation));
  }
}

function at(partition: Partition, offset: number): TimestampedOffset {
  return { offset, timestampMs: -1, leaderEpoch: partition.epochOf(offset) };
}

/** A new leader may not know yet that the requested record is below the high watermark. */
function orUnavailable(
  { latestOffset }: Pick<Partition, 'latestOffset'>,
  found: TimestampedOffset | undefined,
): TimestampedOffset | undefined | 'unavailable' {
  return found === undefined && latestOffset === undefined ? 'unavailable' : found;
}

function newStyle(partitionIndex: number, found: TimestampedOffset | undefined): PartitionInput {
  return {
    partitionIndex,
    errorCode: errorCode('NONE'),
    timestamp: found?.timestampMs ?? -1,
    offset: found?.offset ?? -1,
    leaderEpoch: found?.leaderEpoch ?? -1,
  };
}

function oldStyle(partitionIndex: number, found: TimestampedOffset | undefined): PartitionInput {
  return { partitionIndex, errorCode: errorCode('NONE'), oldStyleOffsets: found === undefined ? [] : [found.offset] };
}

function errorResponse(partitionIndex: number, error: ErrorName): PartitionInput {
  return { partitionIndex, errorCode: errorCode(error), oldStyleOffsets: [] };
}
