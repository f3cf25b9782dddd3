import { apis } from '@streambus/kafka';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import type { ClientError } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';

/** A partition, and the timestamp to look up in it. */
export interface OffsetQuery extends TopicPartition {
  readonly leaderEpoch: number;
  /** Unix time in milliseconds, or one of `edges`. */
  readonly timestamp: number;
}

/** An offset, and the leader epoch of the record before it; -1 if unknown. */
export interface FoundOffset {
  readonly offset: number;
  readonly leaderEpoch: number;
}

const nameOf = ({ topic, partition }: TopicPartition): string => `${partition} ${topic}`;

/**
 * Asks the leader of partitions for offsets. The offset is -1 if there is no record at or after the timestamp.
 *
 * @returns for each partition, its offset or the error of the broker
 * @throws ClientError if there is no response
 */
export async function findOffsets(
  link: ClusterLink,
  broker: number,
  queries: readonly OffsetQuery[],
  isolationLevel: number,
): Promise<readonly (FoundOffset | ClientError)[]> {
  const { topics } = await link.call({ broker }, apis.listOffsets, {
    replicaId: -1,
    isolationLevel,
    timeoutMs: link.settings.requestTimeoutMs,
    topics: [...Map.groupBy(queries, ({ topic }) => topic)].map(([name, items]) => ({
      name,
      partitions: items.map(({ partition, leaderEpoch, timestamp }) => ({
        partitionIndex: partition,
        currentLeaderEpoch: leaderEpoch,
        timestamp,
      })),
    })),
  });
  const found = new Map(
    topics.flatMap(({ name, partitions }) =>
      partitions.map((response) => [nameOf({ topic: name, partition: response.partitionIndex }), response] as const),
    ),
  );
  return queries.map((query) => {
    const { errorCode, offset, leaderEpoch } = found.get(nameOf(query)) ?? unanswered;
    return errorCode === 0 ? { offset, leaderEpoch } : positionError(query, errorCode);
  });
}

/**
 * Asks the partition leader for the end offset of the epoch of the last record that was read (KIP-320).
 *
 * @param queries - `epoch` is the leader epoch of the last record that was read
 */
export async function findEpochEnds(
  link: ClusterLink,
  broker: number,
  queries: readonly (TopicPartition & { readonly leaderEpoch: number; readonly epoch: number })[],
): Promise<readonly (FoundOffset | ClientError)[]> {
  const { topics } = await link.call({ broker }, apis.offsetForLeaderEpoch, {
    replicaId: -1,
    topics: [...Map.groupBy(queries, ({ topic }) => topic)].map(([topic, items]) => ({
      topic,
      partitions: items.map(({ partition, leaderEpoch, epoch }) => ({
        partition,
        currentLeaderEpoch: leaderEpoch,
        leaderEpoch: epoch,
      })),
    })),
  });
  const found = new Map(
    topics.flatMap(({ topic, partitions }) =>
      partitions.map((response) => [nameOf({ topic, partition: response.partition }), response] as const),
    ),
  );
  return queries.map((query) => {
    const { errorCode, endOffset, leaderEpoch } = found.get(nameOf(query)) ?? { ...unanswered, endOffset: -1 };
    return errorCode === 0 ? { offset: endOffset, leaderEpoch } : positionError(query, errorCode);
  });
}

/** The result for a partition that the response omits: UNKNOWN_TOPIC_OR_PARTITION. */
const unanswered = { errorCode: 3, offset: -1, leaderEpoch: -1 } as const;

function positionError({ topic, partition }: TopicPartition, errorCode: number): ClientError {
  return protocolError(`cannot find an offset in partition ${partition} of ${topic}`, errorCode);
}
