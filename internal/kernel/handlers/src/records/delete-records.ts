import {
  apis,
  type DeleteRecordsRequest,
  type DeleteRecordsResponseInput,
  type ErrorName,
  errorCode,
  isInternalTopic,
} from '@streambus/kafka';
import { lookupError, partitionErrorName } from '@streambus/partitions';
import { type Partition, PartitionError } from '@streambus/replication';
import { delay } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import { storesSchemas } from '../configs/schemas-topic.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'config' | 'store' | 'partitions' | 'stopping'>;

type PartitionInput = DeleteRecordsResponseInput['topics'][number]['partitions'][number];

/** Requests the high watermark as the new start of the log. */
const toHighWatermark = -1;
/** Followers report their start offsets a few times per second. */
const pollIntervalMs = 50;

/** Advances the log start offset of partitions (KIP-107). */
export function deleteRecordsHandler(services: Services): Handler<typeof apis.deleteRecords> {
  return {
    api: apis.deleteRecords,
    async handle(request, context) {
      const deadlineMs = services.clock.monotonicMs() + request.timeoutMs;
      const topics = Array.from(wantedOffsets(request), async ([name, offsets]) => {
        const isAllowed = services.authorizer.allows(context, 'delete', 'topic', name);
        const responses = Array.from(offsets, ([index, offset]) =>
          isAllowed
            ? deleteBefore(services, name, index, offset, deadlineMs)
            : errorResponse(index, 'TOPIC_AUTHORIZATION_FAILED'),
        );
        return { name, partitions: await Promise.all(responses) };
      });
      return { throttleTimeMs: 0, topics: await Promise.all(topics) };
    },
  };
}

/** The offsets by topic and partition. If a partition is named twice, the last offset wins. */
function wantedOffsets({ topics }: DeleteRecordsRequest): ReadonlyMap<string, ReadonlyMap<number, number>> {
  const wanted = new Map<string, Map<number, number>>();
  for (const { name, partitions } of topics) {
    for (const { partitionIndex, offset } of partitions) {
      const offsets = wanted.get(name) ?? new Map<number, number>();
      wanted.set(name, offsets.set(partitionIndex, offset));
    }
  }
  return wanted;
}

function errorResponse(partitionIndex: number, error: ErrorName): PartitionInput {
  return { partitionIndex, lowWatermark: -1, errorCode: errorCode(error) };
}

async function deleteBefore(
  services: Services,
  topic: string,
  partitionIndex: number,
  offset: number,
  deadlineMs: number,
): Promise<PartitionInput> {
  if (isInternalTopic(topic)) return errorResponse(partitionIndex, 'TOPIC_AUTHORIZATION_FAILED');
  const lookup = services.partitions.lookup(topic, partitionIndex);
  if (lookup.kind !== 'leading')
    return errorResponse(partitionIndex, lookupError(services, lookup, topic, partitionIndex));
  const { partition } = lookup;
  // A compacted topic keeps the last value of each key, so its log is never truncated at the start.
  if ((partition.settings.compacted && !partition.settings.deleted) || storesSchemas(services.config, topic))
    return errorResponse(partitionIndex, 'POLICY_VIOLATION');
  if (offset < toHighWatermark || offset > partition.highWatermark)
    return errorResponse(partitionIndex, 'OFFSET_OUT_OF_RANGE');
  const startOffset = offset === toHighWatermark ? partition.highWatermark : offset;
  // A mirror looks up the outcome of an open transaction by the offset and the epoch of its first batch.
  if (startOffset > partition.lastStableOffset && partition.settings.mirroredBy !== undefined)
    return errorResponse(partitionIndex, 'POLICY_VIOLATION');
  try {
    const lowWatermark = await partition.deleteRecordsBefore(startOffset);
    const error = await waitForFollowers(services, partition, startOffset, deadlineMs);
    if (error !== 'NONE') return errorResponse(partitionIndex, error);
    return { partitionIndex, lowWatermark, errorCode: errorCode('NONE') };
  } catch (thrown) {
    if (!(thrown instanceof PartitionError)) throw thrown;
    return errorResponse(partitionIndex, partitionErrorName(thrown));
  }
}

/** Waits until every replica that can become the leader has deleted the records. Otherwise they could come back. */
async function waitForFollowers(
  { clock, stopping }: Services,
  partition: Partition,
  startOffset: number,
  deadlineMs: number,
): Promise<ErrorName> {
  const { leaderEpoch } = partition;
  for (;;) {
    const { registration, followers } = partition;
    if (registration?.leaderEpoch !== leaderEpoch || stopping.aborted) return 'NOT_LEADER_OR_FOLLOWER';
    const isElectable = (brokerId: number): boolean =>
      partition.isInSync(brokerId) || registration.eligibleReplicas?.includes(brokerId) === true;
    const isBehind = followers.some(({ brokerId, logStartOffset }) => {
      return isElectable(brokerId) && Math.max(0, logStartOffset) < startOffset;
    });
    if (!isBehind) return 'NONE';
    const leftMs = deadlineMs - clock.monotonicMs();
    if (leftMs <= 0) return 'REQUEST_TIMED_OUT';
    await delay(clock, Math.min(leftMs, pollIntervalMs));
  }
}
