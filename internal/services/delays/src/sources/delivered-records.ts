import { crc32 } from 'node:zlib';
import {
  batchBaseOffset,
  batchCompression,
  batchesIn,
  batchIsControl,
  batchIsTransactional,
  batchProducerId,
  type Compression,
  createRecordProcessor,
  decodeRecords,
  encodeRecordBatch,
  jobHeaders,
  type KafkaRecord,
  maxUnpackedBytes,
} from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { type Clock, createTurns, type Random } from '@streambus/runtime';
import { dueTimeMs } from '@streambus/service';
import { deduplicateHeader, deduplicateTimeHeader, deliveryHeaders } from '../headers/deduplication.ts';
import { decodeHeldBack } from '../records/held-back.ts';
import { detachedOffset, type WaitingRecord } from '../records/stored-records.ts';
import { type ReaderDependencies, recordsOf } from './held-back-reader.ts';

const readBytes = 64 * 1024;
/** Repeating the search within this time, even on another leader, does not queue a record twice. */
const deduplicateMs = 7 * 24 * 3_600_000;

type Dependencies = Pick<ReaderDependencies, 'clock' | 'processor'> & { readonly random: Random };

/**
 * Finds the delayed records that were delivered to a partition at or after an offset, except those of schedules. A
 * delivered record does not identify its origin, so nothing proves that it was also accepted after that offset.
 *
 * @throws PartitionError, KafkaError
 */
export async function* findDeliveredSince(
  partition: Pick<Partition, 'earliestOffset' | 'epochOf' | 'highWatermark' | 'read'>,
  sinceOffset: number,
  dependencies: Dependencies,
): AsyncGenerator<readonly WaitingRecord[]> {
  for await (const delivered of readDeliveries(partition, sinceOffset, dependencies)) {
    const found = delivered.filter(({ record }) => scheduleNameOf(record) === undefined);
    if (found.length > 0)
      yield found.map(({ record, dueMs }) =>
        waitingAgain(record, dueMs, partition.epochOf(record.offset), dependencies),
      );
  }
}

interface Delivered {
  readonly record: KafkaRecord;
  readonly dueMs: number;
}

/** Reads the delayed and scheduled records that were delivered at or after an offset. @throws PartitionError, KafkaError */
export async function* readDeliveries(
  partition: Pick<Partition, 'earliestOffset' | 'highWatermark' | 'read'>,
  sinceOffset: number,
  dependencies: Pick<Dependencies, 'clock' | 'processor'>,
): AsyncGenerator<readonly Delivered[]> {
  const turns = createTurns(dependencies.clock, undefined, 1);
  for (let fromOffset = Math.max(sinceOffset, partition.earliestOffset); fromOffset < partition.highWatermark;) {
    const { chunks, nextOffset } = await partition.read({ fromOffset, maxBytes: readBytes, minOneBatch: true });
    const found: (readonly Delivered[])[] = [];
    for (const batch of batchesIn(chunks)) found.push(await deliveredIn(batch, dependencies.processor));
    yield found.flat();
    if (turns.isOver()) await turns.next();
    fromOffset = nextOffset;
  }
}

/**
 * Finds the batches of aborted transactions whose delayed records a partition has received already. A delivered record
 * does not name its origin, so it is matched by its due time, key and value.
 *
 * @param batches - the partition from the first aborted batch on
 * @param aborted - the offsets of the batches with delayed records
 * @returns the offsets of the delivered records
 * @throws KafkaError
 */
export async function findDeliveredRecords(
  batches: AsyncIterable<Uint8Array>,
  aborted: ReadonlySet<number>,
  { clock, compression }: { readonly clock: Clock; readonly compression: Compression },
): Promise<readonly number[]> {
  const processor = createRecordProcessor(compression);
  const identities = new Set<string>();
  const offsets: number[] = [];
  for await (const batch of batches) {
    const offset = batchBaseOffset(batch);
    const held = aborted.has(offset) ? decodeHeldBack(batch) : undefined;
    for (const waiting of held === undefined ? [] : await recordsOf(offset, held, { clock, processor }))
      for (const record of decodeRecords(waiting.batch)) identities.add(identityOf(record, waiting.dueMs));
    for (const { record, dueMs } of await deliveredIn(batch, compression))
      if (scheduleNameOf(record) === undefined && identities.has(identityOf(record, dueMs)))
        offsets.push(record.offset);
  }
  return offsets;
}

/**
 * An outbox writes idempotent batches, and gives each record its due time as the last header. The topic's
 * `compression.type` applies to them.
 */
async function deliveredIn(batch: Uint8Array, compression: Compression) {
  const found: Delivered[] = [];
  if (batchIsControl(batch) || batchIsTransactional(batch) || batchProducerId(batch) < 0) return found;
  const type = batchCompression(batch) ?? 'none';
  const options =
    type === 'none'
      ? undefined
      : { codec: await compression.load(type), maxDecompressedBytes: maxUnpackedBytes(batch.length) };
  for (const record of decodeRecords(batch, 0, options)) {
    const last = record.headers.at(-1);
    if (last?.key !== jobHeaders.deliverAt || last.value === null) break;
    const dueMs = Number(Buffer.from(last.value).toString());
    if (Number.isSafeInteger(dueMs)) found.push({ record, dueMs });
  }
  return found;
}

/** The schedule that has sent a record, if one has. */
export function scheduleNameOf({ headers }: KafkaRecord): string | undefined {
  const header = headers.findLast(({ key }) => key === jobHeaders.schedule);
  return header && Buffer.from(header.value ?? []).toString();
}

/** Equal for a waiting record and its delivery. */
export function identityOf({ key, value, headers }: KafkaRecord, dueMs: number): string {
  const own = headers.filter((header) => !deliveryHeaders.includes(header.key));
  const parts = [key, value, ...own.map((header) => header.value)];
  return `${dueMs} ${parts.map((part) => part && crc32(part)).join()}`;
}

function waitingAgain(
  { offset, key, value, headers }: KafkaRecord,
  dueMs: number,
  leaderEpoch: number,
  { clock, random }: Dependencies,
): WaitingRecord {
  const once = [
    { key: deduplicateHeader, value: `streambus.requeued/${leaderEpoch}/${offset}` },
    { key: deduplicateTimeHeader, value: String(deduplicateMs) },
  ];
  const batch = encodeRecordBatch([{ key, value, headers: [...headers, ...once] }]);
  // An operator may have delivered it early.
  return { offset: detachedOffset(random), index: 0, dueMs: Math.min(dueMs, dueTimeMs(clock)), batch };
}
