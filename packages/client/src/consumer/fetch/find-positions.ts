import { apis, errorCodes } from '@streambus/kafka';
import { indexPartitions, partitionName } from '../../admin/operations/partitions.ts';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { byTopic } from '../../records/by-topic.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../../support/errors/client-error.ts';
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

/** What to do about a leader that may have been replaced without knowing it. Default: its offsets are used. */
export interface Confirmation {
  /** Makes a StreamBus broker check with its controller first. Without a confirmation, the request fails. */
  readonly wantsConfirmation?: true;
  readonly onUnconfirmed?: () => void;
}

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
  { wantsConfirmation, onUnconfirmed }: Confirmation = {},
): Promise<readonly (FoundOffset | ClientError)[]> {
  const request = {
    replicaId: -1,
    isolationLevel,
    ...(wantsConfirmation && { wantsConfirmation }),
    timeoutMs: link.settings.requestTimeoutMs,
    topics: byTopic(queries, ({ partition, leaderEpoch, timestamp }) => ({
      partitionIndex: partition,
      currentLeaderEpoch: leaderEpoch,
      timestamp,
    })),
  };
  const isMoved = (address: string): boolean => queries.some((each) => link.view.isLedElsewhere(each, address));
  const { topics, isUnconfirmed } = await link.call({ broker }, apis.listOffsets, request, { isMoved });
  if (isUnconfirmed && wantsConfirmation)
    throw new ClientError('CLIENT_UNREACHABLE', `broker ${broker} cannot confirm that it is the leader`, {
      retriable: true,
    });
  if (isUnconfirmed) onUnconfirmed?.();
  return match(queries, indexPartitions(topics));
}

/**
 * Asks the partition leader for the end offset of the epoch of the last record that was read (KIP-320).
 *
 * @param queries - `offsetEpoch` is the leader epoch of the last record that was read
 */
export async function findEpochEnds(
  link: ClusterLink,
  broker: number,
  queries: readonly (TopicPartition & { readonly leaderEpoch: number; readonly offsetEpoch: number })[],
): Promise<readonly (FoundOffset | ClientError)[]> {
  const asked = byTopic(queries, (each) => ({
    partition: each.partition,
    currentLeaderEpoch: each.leaderEpoch,
    leaderEpoch: each.offsetEpoch,
  }));
  const request = { replicaId: -1, topics: asked.map(({ name, partitions }) => ({ topic: name, partitions })) };
  const isMoved = (address: string): boolean => queries.some((each) => link.view.isLedElsewhere(each, address));
  const { topics } = await link.call({ broker }, apis.offsetForLeaderEpoch, request, { isMoved });
  const found = topics.flatMap(({ topic, partitions }) =>
    partitions.map((each) => [partitionName({ ...each, topic }), { ...each, offset: each.endOffset }] as const),
  );
  return match(queries, new Map(found));
}

function match(queries: readonly TopicPartition[], found: ReadonlyMap<string, FoundOffset & { errorCode: number }>) {
  return queries.map(({ topic, partition }): FoundOffset | ClientError => {
    const entry = found.get(partitionName({ topic, partition }));
    if (entry?.errorCode === 0) return entry;
    const errorCode = entry?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    return protocolError(`cannot find an offset in partition ${partition} of ${topic}`, errorCode);
  });
}
