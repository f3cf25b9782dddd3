import { callPeer, readSchemas } from '@streambus/broker-api';
import { schemasTopicName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { type Clock, withDeadline } from '@streambus/runtime';
import type { ServiceContext } from '@streambus/service';

/** Parts of the broker that the registry uses. */
export type RegistryContext = Pick<
  ServiceContext,
  | 'authorizer'
  | 'clock'
  | 'clusterId'
  | 'version'
  | 'config'
  | 'isolation'
  | 'logger'
  | 'partitions'
  | 'peers'
  | 'random'
  | 'store'
  | 'topics'
>;

/** Some records of `_schemas`. */
export interface ReadPart {
  /** The offset behind the last replicated record. */
  readonly endOffset: number;
  /** Whole batches. */
  readonly records: Uint8Array;
}

/** A request for records of `_schemas`. */
export interface ReadRange {
  /** -1 only asks for the end. */
  readonly fromOffset: number;
  readonly waitMs: number;
}

const readBytes = 1024 * 1024;
const nothing = new Uint8Array();

/** The broker that leads `_schemas`. */
export function leaderOf({ store }: Pick<RegistryContext, 'store'>): number | undefined {
  return store.state.topics.get(schemasTopicName)?.partitions[0]?.leader;
}

/** Reads from this broker's replica if it leads, and otherwise returns undefined. */
export async function readLeading(
  { partitions, clock }: Pick<RegistryContext, 'partitions' | 'clock'>,
  { fromOffset, waitMs }: ReadRange,
  signal: AbortSignal,
): Promise<ReadPart | undefined> {
  await partitions.settled(schemasTopicName);
  const lookup = partitions.lookup(schemasTopicName, 0);
  if (lookup.kind !== 'leading') return undefined;
  const { partition } = lookup;
  const { leaderEpoch } = partition;
  const isOver = (): boolean => partition.leaderEpoch !== leaderEpoch;
  // A new leader does not immediately know which records are replicated.
  await whenChanged(partition, () => isOver() || (partition.latestOffset ?? -1) > fromOffset, clock, waitMs, signal);
  const endOffset = partition.latestOffset;
  if (isOver() || endOffset === undefined) return undefined;
  if (fromOffset < 0 || fromOffset >= endOffset) return { endOffset, records: nothing };
  const { chunks } = await partition.read({
    fromOffset: Math.max(fromOffset, partition.logStartOffset),
    maxBytes: readBytes,
    minOneBatch: true,
  });
  return { endOffset, records: Buffer.concat(chunks) };
}

/** Reads from the leader. @throws BrokerError if it does not respond */
export async function readFromLeader(
  context: Pick<RegistryContext, 'clock' | 'config' | 'partitions' | 'peers' | 'store'>,
  range: ReadRange,
  signal: AbortSignal,
): Promise<ReadPart | undefined> {
  const leader = leaderOf(context);
  if (leader === undefined) return undefined;
  if (leader === context.config.nodeId) return readLeading(context, range, signal);
  const part = await callPeer(context.peers, leader, { api: readSchemas, version: 0 }, range, signal);
  return part.endOffset < 0 ? undefined : part;
}

/** Resolves when the condition holds, or after a while. @throws the signal's reason */
async function whenChanged(
  partition: Partition,
  holds: () => boolean,
  clock: Clock,
  waitMs: number,
  signal: AbortSignal,
): Promise<void> {
  signal.throwIfAborted();
  if (holds() || waitMs <= 0) return;
  const done = Promise.withResolvers<void>();
  const look = (): void => {
    if (holds()) done.resolve();
  };
  const stops = [partition.onHighWatermark(look), partition.onLogEnd(look)];
  try {
    await withDeadline(done.promise, { clock, timeoutMs: waitMs, signal });
  } finally {
    for (const stop of stops) stop();
  }
}
