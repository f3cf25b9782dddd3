import { isRemoteOffset, type PartitionMetadata } from '@streambus/client/admin';
import { apis } from '@streambus/kafka';
import { assert, type Clock, delay, isUint8Array } from '@streambus/runtime';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';

/** A partition whose records are read. */
export interface ReadPartition extends PartitionMetadata {
  readonly topicId: string;
}

/** Record batches as the leader has them. */
export interface Batches {
  /** Whole batches; the first one may begin before the offset that was asked for. */
  readonly bytes: Uint8Array;
  readonly abortedTransactions: readonly { readonly producerId: number; readonly firstOffset: number }[];
}

const readCommitted = 1;
const offsetOutOfRange = 1;
const marginMs = 10_000;
/** How long one read waits for a quota or for remote storage. */
const readTimeoutMs = 30_000;
const minBackoffMs = 50;

/**
 * Reads batches from an offset on: at least one, if there is any that is committed. A response also lacks records while
 * the user exceeds a quota, or while they are loading from remote storage, so it is repeated then.
 *
 * @returns undefined if the offset is outside of the log, because records were deleted meanwhile
 * @throws ConsoleError
 */
export async function readBatches(
  cluster: ClusterClient,
  clock: Clock,
  partition: ReadPartition,
  fetchOffset: number,
  maxBytes: number,
): Promise<Batches | undefined> {
  const subject = `partition ${partition.partition}`;
  const deadlineMs = clock.monotonicMs() + readTimeoutMs;
  for (;;) {
    const response = await fetchFrom(cluster, partition.leader, [{ partition, fetchOffset }], {
      maxBytes,
      maxWaitMs: 0,
    });
    requireSuccess(response.errorCode, subject, 'Read');
    const read = response.responses[0]?.partitions[0];
    if (read !== undefined) {
      if (read.errorCode === offsetOutOfRange) return undefined;
      requireSuccess(read.errorCode, subject, 'Read');
      const bytes = joined(read.records);
      const isMissing = bytes.length === 0 && fetchOffset < read.lastStableOffset;
      if (!isMissing || !(await isRemoteOffset(cluster, partition, fetchOffset)))
        return { bytes, abortedTransactions: read.abortedTransactions ?? [] };
    }
    const backoffMs = Math.max(response.throttleTimeMs, minBackoffMs);
    if (clock.monotonicMs() + backoffMs > deadlineMs) {
      throw read === undefined
        ? new ConsoleError(503, 'THROTTLING_QUOTA_EXCEEDED', `${subject}: the quota consumer_byte_rate is exceeded`)
        : new ConsoleError(
            503,
            'REQUEST_TIMED_OUT',
            `${subject}: offset ${fetchOffset} is still loading from remote storage`,
          );
    }
    await delay(clock, backoffMs);
  }
}

/** Waits until one of the partitions has a record at or after its offset, or for `maxWaitMs`. */
export async function waitForRecords(
  cluster: ClusterClient,
  partitions: readonly { readonly partition: ReadPartition; readonly fetchOffset: number }[],
  maxWaitMs: number,
): Promise<void> {
  const byLeader = Map.groupBy(partitions, ({ partition }) => partition.leader);
  // A leader does not notice records that arrive at another leader, so keep the wait short if there are several.
  const waitMs = byLeader.size > 1 ? Math.min(maxWaitMs, 500) : maxWaitMs;
  await Promise.all(
    Array.from(byLeader, ([leader, led]) => fetchFrom(cluster, leader, led, { maxBytes: 1, maxWaitMs: waitMs })),
  );
}

function fetchFrom(
  cluster: ClusterClient,
  brokerId: number,
  partitions: readonly { readonly partition: ReadPartition; readonly fetchOffset: number }[],
  { maxBytes, maxWaitMs }: { readonly maxBytes: number; readonly maxWaitMs: number },
) {
  const [first] = partitions;
  assert(first !== undefined, 'a fetch names a partition');
  const request = {
    maxWaitMs,
    minBytes: 1,
    maxBytes,
    isolationLevel: readCommitted,
    forgottenTopicsData: [],
    topics: [
      {
        topic: first.partition.topic,
        topicId: first.partition.topicId,
        partitions: partitions.map(({ partition: { partition }, fetchOffset }) => ({
          partition,
          fetchOffset,
          partitionMaxBytes: maxBytes,
        })),
      },
    ],
  };
  return cluster.call({ broker: brokerId }, apis.fetch, request, { timeoutMs: maxWaitMs + marginMs });
}

function joined(records: Uint8Array | readonly Uint8Array[] | null): Uint8Array {
  if (records === null) return new Uint8Array();
  return isUint8Array(records) ? records : Buffer.concat(records);
}
