import type { StoredOffsetsRecord } from '@streambus/coordinator';
import {
  batchBaseOffset,
  batchBaseSequence,
  batchProducerId,
  delaysTopicName,
  transactionsTopicName,
} from '@streambus/kafka';
import { framesIn } from '@streambus/log';
import { recordBatchFormat } from '@streambus/replication';
import { assert, partitionKey } from '@streambus/runtime';
import { appendRecords, coordinatorBatches } from './coordinator-batches.ts';
import { nameMany } from './describe-losses.ts';
import type { SavedEnd } from './record-times.ts';
import type {
  DelayedRecordsFormat,
  DeliveredBatch,
  RestoreDependencies,
  RestoredPartition,
} from './restore-records.ts';
import type { Settlement } from './settle-transactions.ts';

export type DelaysDependencies = Pick<RestoreDependencies, 'clock' | 'compression'> &
  DelayedRecordsFormat & { readonly savedEnd: SavedEnd; readonly clockSkewMs: number };

/** How the transactions that a restore aborts affect the delayed records of a partition. */
export interface AbortedDelays {
  readonly partition: RestoredPartition;
  /** The offsets of the batches with delayed records whose transactions are aborted. */
  readonly offsets: ReadonlySet<number>;
  /** The end of the saved records. */
  readonly endOffset: number;
  /** The producers with an open transaction there. */
  readonly open: ReadonlySet<number>;
}

/** Deliveries are checked from this long before the common time, to allow for wrong clocks. */
const marginMs = 30_000;
const readBytes = 1024 * 1024;

/** Examines a partition before the restore appends the markers that end its open transactions. */
export async function findAbortedDelays(
  partition: RestoredPartition,
  { aborted, markers }: Settlement<unknown>,
  { holdsRecordsOf }: DelaysDependencies,
): Promise<AbortedDelays> {
  const { endOffset } = partition.log;
  const { open, doubtful } = partition.log.transactions;
  // If a marker may be lost, a queued record is evidence that its transaction was committed.
  const transactions = [
    ...aborted.filter(({ isDoubtful }) => !isDoubtful),
    ...markers
      .filter(({ committed, producerId }) => !committed && !doubtful.has(producerId))
      .map(({ producerId }) => ({
        producerId,
        firstOffset: open.get(producerId)?.firstOffset,
        markerOffset: endOffset,
      })),
  ];
  const offsets = new Set<number>();
  for (const { producerId, firstOffset, markerOffset } of transactions) {
    // If a batch also has other records, its delayed records come directly before it.
    for await (const batch of batchesOf(partition, (firstOffset ?? markerOffset) - 1, markerOffset))
      if (holdsRecordsOf(batch, producerId)) offsets.add(batchBaseOffset(batch));
  }
  return { partition, offsets, endOffset, open: new Set(open.keys()) };
}

/**
 * A queue of delayed records may have been saved later than the partitions to which it has delivered, and may have
 * records of transactions that the restore aborts.
 *
 * @param aborted - {@link findAbortedDelays} by partition key
 * @returns a sentence for each partition with delayed records that outlive their transaction or are lost, or may be
 */
export async function settleDelays(
  partitions: readonly RestoredPartition[],
  aborted: ReadonlyMap<string, AbortedDelays>,
  completeMs: number,
  dependencies: DelaysDependencies,
): Promise<readonly string[]> {
  const { compression, findAbortedRecords, findLostDeliveries, savedEnd, clockSkewMs } = dependencies;
  const byKey = new Map(partitions.map((partition) => [partition.key, partition]));
  const unproven: RestoredPartition[] = [];
  const hasTransactions = partitions.some(({ topic, log }) => topic === transactionsTopicName && !log.isEmpty);
  const undecided = new Set<RestoredPartition>();
  const isAborted: Parameters<typeof findAbortedRecords>[1] = ({ topicId, partition }, offset, origin) => {
    const source = aborted.get(partitionKey(topicId, partition));
    if (source === undefined) return false;
    if (source.offsets.has(offset)) return true;
    // The saved records may also end between delayed records and the other records of their batch.
    const isCutOff = offset === source.endOffset - 1 && typeof origin === 'number' && !source.open.has(origin);
    if (origin === 'plain' || (offset < source.endOffset && !isCutOff)) return false;
    // The batch was written after the partition was saved, so its transaction was committed later still.
    if (origin !== 'unknown' && (source.partition.position?.completeMs ?? 0) >= completeMs) return true;
    if (hasTransactions) undecided.add(source.partition);
    return false;
  };
  for (const partition of partitions) {
    if (partition.topic !== delaysTopicName || partition.log.isEmpty) continue;
    const log = await partition.log.open();
    const sinceMs = completeMs - marginMs;
    const read = async function* (fromMs: number): AsyncGenerator<StoredOffsetsRecord & { timestampMs: number }> {
      for await (const { timestampMs, records } of coordinatorBatches(log, compression, new Set())) {
        if (timestampMs >= fromMs) for (const record of records) yield { ...record, timestampMs };
      }
    };
    const behind = new Map<RestoredPartition, number>();
    const records = await findLostDeliveries(
      () => read(Number.NEGATIVE_INFINITY),
      async (batch, isOld) => {
        const target = byKey.get(partitionKey(batch.topicId, batch.partition));
        return target === undefined || (await hasReceived(target, batch, isOld));
      },
      sinceMs,
      ({ topicId, partition: index }, endedMs, offset) => {
        const target = byKey.get(partitionKey(topicId, index));
        if (target !== undefined && endedMs + clockSkewMs > (target.position?.completeMs ?? 0))
          behind.set(target, offset);
      },
    );
    // Compaction removes a delivery that has ended, and its records, whether or not their partition is saved.
    for (const [target, offset] of behind) if (offset >= (await savedEnd(partition.key))) unproven.push(target);
    const tombstones = await findAbortedRecords(read(sinceMs), isAborted);
    // The tombstones come last, so that they also remove the records that were just requeued.
    await appendRecords(partition, [...records, ...tombstones], completeMs);
  }
  const problems = Array.from(
    undecided,
    ({ topic, partition }) =>
      `${topic}-${partition}: kept delayed records from beyond its saved end, whose transaction may be absent`,
  );
  for (const { topic, partition } of unproven) {
    problems.push(
      `${topic}-${partition}: delayed records may be missing, because ${delaysTopicName} was compacted after it had delivered records beyond the saved end`,
    );
  }
  for (const source of aborted.values()) problems.push(...(await describeDelivered(source, dependencies)));
  return problems;
}

/**
 * The tail knows only batches with recent timestamps. A batch that has waited for an unavailable partition has the
 * timestamp of its first attempt, so the log is searched for it.
 */
async function hasReceived(
  target: RestoredPartition,
  { producerId, firstSequence }: DeliveredBatch,
  isOld: boolean,
): Promise<boolean> {
  const { log } = target;
  if (log.transactions.lastSequence(producerId) >= firstSequence) return true;
  if (!isOld || log.isEmpty) return false;
  for await (const batch of batchesOf(target, 0, log.endOffset))
    if (batchProducerId(batch) === producerId && batchBaseSequence(batch) >= firstSequence) return true;
  return false;
}

/** Delivered records share their batches with others, and groups may have processed them, so they cannot be removed. */
async function describeDelivered(
  { partition, offsets, endOffset }: AbortedDelays,
  dependencies: DelaysDependencies,
): Promise<readonly string[]> {
  if (offsets.size === 0) return [];
  const fromOffset = [...offsets].reduce((least, offset) => Math.min(least, offset));
  const batches = batchesOf(partition, fromOffset, endOffset);
  const delivered = await dependencies.findDeliveredRecords(batches, offsets, dependencies);
  if (delivered.length === 0) return [];
  const where = nameMany(delivered.map(String));
  return [
    `${partition.topic}-${partition.partition}: an aborted transaction is not atomic, because its delayed records were delivered already and stay at the offsets ${where}`,
  ];
}

/** The batches that begin below `toOffset`, from the one with `firstOffset` on. */
async function* batchesOf(
  partition: RestoredPartition,
  firstOffset: number,
  toOffset: number,
): AsyncGenerator<Uint8Array> {
  const log = await partition.log.open();
  await log.whenWritten(log.endOffset);
  for (let fromOffset = Math.max(log.startOffset, firstOffset); fromOffset < toOffset;) {
    const { chunks, nextOffset } = await log.read({ fromOffset, maxBytes: readBytes });
    for (const frame of framesIn(recordBatchFormat, chunks)) if (frame.firstOffset < toOffset) yield frame.bytes;
    assert(nextOffset > fromOffset, 'a read below the end of a log makes progress');
    fromOffset = nextOffset;
  }
}
