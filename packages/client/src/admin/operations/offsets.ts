import { apis } from '@streambus/kafka';
import { byTopic } from '../../records/by-topic.ts';
import { callLeaders, indexPartitions, type LedPartition, partitionName } from './partitions.ts';
import { type Errors, indexBy, type Results, valueAt } from './results.ts';
import { type AdminTransport, type ChangeOptions, defaultTimeoutMs } from './transport.ts';

/** The protocol's timestamps for the two ends of a log. */
export const logStart = -2;
export const logEnd = -1;
/** The first offset on the leader's disk (KIP-405). Older brokers read it as a time, and find their first record. */
const localLogStart = -4;

const consumerReplicaId = -1;
const debuggingReplicaId = -2;

export interface ListOffsetsOptions {
  /** Whether the log ends after the records above its high watermark, which consumers cannot read yet. */
  readonly unreplicated?: boolean | undefined;
  /** Whether the log ends at its first open transaction, as it does for `read_committed` consumers. */
  readonly committed?: boolean | undefined;
  /** How long a lookup in remote storage may take. Default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Finds the first offset at or after a time in each partition; -1 if no record is that new.
 *
 * @param time - {@link logStart}, {@link logEnd}, or Unix time in milliseconds
 * @returns the offsets by partition name
 */
export function listOffsets<Partition extends LedPartition>(
  transport: AdminTransport,
  partitions: readonly Partition[],
  time: number | ((partition: Partition) => number),
  { committed = false, unreplicated = false, timeoutMs = defaultTimeoutMs }: ListOffsetsOptions = {},
): Promise<Results<string, number>> {
  const timeOf = typeof time === 'number' ? () => time : time;
  const replicaId = unreplicated ? debuggingReplicaId : consumerReplicaId;
  const request = async (broker: number, led: readonly Partition[]) => {
    const topics = byTopic(led, (each) => ({ partitionIndex: each.partition, timestamp: timeOf(each) }));
    const body = { replicaId, isolationLevel: committed ? 1 : 0, topics, timeoutMs };
    return indexPartitions((await transport.call({ broker }, apis.listOffsets, body)).topics);
  };
  return callLeaders(partitions, 'cannot list offsets', request, ({ offset }) => offset);
}

/**
 * Whether an offset is only in remote storage. A Fetch response without records then means that the leader is still
 * loading them (`remote.fetch.max.wait.ms`), and not that there are none.
 *
 * @throws ClientError
 */
export async function isRemoteOffset(
  transport: AdminTransport,
  partition: LedPartition,
  offset: number,
): Promise<boolean> {
  return offset < valueAt(await listOffsets(transport, [partition], localLogStart), partitionName(partition));
}

/** Deletes the records before an offset in each partition; {@link logEnd} deletes all. @returns by partition name */
export async function deleteRecords(
  transport: AdminTransport,
  partitions: readonly (LedPartition & { readonly offset: number })[],
  { timeoutMs = defaultTimeoutMs }: Pick<ChangeOptions, 'timeoutMs'> = {},
): Promise<Errors<string>> {
  const request = async (broker: number, led: typeof partitions) => {
    const topics = byTopic(led, ({ partition, offset }) => ({ partitionIndex: partition, offset }));
    return indexPartitions((await transport.call({ broker }, apis.deleteRecords, { topics, timeoutMs })).topics);
  };
  // A broker applies only the last entry for a partition, so send the one that includes the others.
  const extent = ({ offset }: { readonly offset: number }) => (offset === logEnd ? Number.MAX_SAFE_INTEGER : offset);
  const furthest = indexBy(
    partitions.toSorted((one, other) => extent(one) - extent(other)),
    partitionName,
  );
  return (await callLeaders([...furthest.values()], 'cannot delete records', request, () => true)).errors;
}
