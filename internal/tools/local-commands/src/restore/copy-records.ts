import { CliError } from '@streambus/cli';
import { type ClusterLink, protocolError } from '@streambus/client/tools';
import {
  apis,
  batchLastOffset,
  CommittedFilter,
  type Compression,
  type CompressionCodec,
  decodeRecords,
  encodeRecordBatch,
  errorCodes,
  type KafkaRecord,
  readBatches,
} from '@streambus/kafka';
import { reportIfProgrammingError } from '@streambus/runtime';
import type { TopicPlan } from './plan-topic.ts';

/** State shared by the copies of all partitions of a topic. */
export interface RecordCopy {
  readonly plan: TopicPlan;
  readonly source: ClusterLink;
  readonly target: ClusterLink;
  readonly producer: Producer;
  /** The number of acknowledged records by partition, which the copy updates. */
  readonly written: Map<number, number>;
  readonly compression: Compression;
  /** Records with an earlier timestamp have exceeded the retention. */
  readonly expiredBeforeMs: number;
  readonly signal: AbortSignal;
}

/** The identity with which brokers recognize a repeated batch. */
interface Producer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface CopiedPartition {
  readonly records: number;
  /** How many of them have exceeded the retention time. */
  readonly expired: number;
  readonly sizeBytes: number;
  /** For each requested offset, the new offset of the first record at or after it. */
  readonly moved: ReadonlyMap<number, number>;
}

/** What it takes to read a saved topic. */
export type RecordSource = Pick<RecordCopy, 'compression' | 'plan' | 'signal' | 'source'>;

interface Chunk {
  readonly records: KafkaRecord[];
  codec: CompressionCodec | undefined;
  sizeBytes: number;
}

const fetchBytes = 4 * 1024 * 1024;
/** Later versions of Fetch and Produce name topics by id. */
const byName = { maxVersion: 12 };
/** An upper bound for the lengths and deltas of a record or a header. */
const overheadBytes = 32;

/**
 * Copies the committed records of a partition with their timestamps and headers. It works below the producer API, which cannot express every header. One
 * batch is in flight at a time, so a failure leaves no hole.
 *
 * @param positions - offsets in the saved partition whose new values are wanted
 * @throws ClientError, CliError
 */
export async function copyPartition(
  partition: number,
  startOffset: number,
  positions: readonly number[],
  copy: RecordCopy,
): Promise<CopiedPartition> {
  const waiting = positions.toSorted((one, other) => other - one);
  const moved = new Map<number, number>();
  let [count, expired, sizeBytes] = [0, 0, 0];
  for await (const { records, codec } of readChunks(partition, startOffset, copy)) {
    copy.signal.throwIfAborted();
    const batch = encodeRecordBatch(records, {
      ...copy.producer,
      baseSequence: count % 2 ** 31,
      ...(codec && { codec }),
    });
    const baseOffset = await produce(partition, batch, copy);
    // Groups would skip the records of another producer, and compaction would replace them with older copied ones.
    if (baseOffset !== count) {
      const why = baseOffset > count ? 'another producer has written to' : 'copied records are gone from';
      const where = `${copy.plan.name}-${partition}`;
      throw new CliError('CLI_FAILED', `${why} ${where}: it continued at offset ${baseOffset} instead of ${count}`);
    }
    for (const { offset } of records) {
      for (let next = waiting.at(-1); next !== undefined && next <= offset; next = waiting.at(-1)) {
        moved.set(next, count);
        waiting.pop();
      }
      count++;
    }
    copy.written.set(partition, count);
    expired += records.filter(({ timestamp }) => timestamp >= 0 && timestamp < copy.expiredBeforeMs).length;
    sizeBytes += batch.length;
  }
  for (const position of waiting) moved.set(position, count);
  return { records: count, expired, sizeBytes, moved };
}

/** Reads the committed records of a saved partition. */
export async function* readChunks(partition: number, startOffset: number, copy: RecordSource): AsyncGenerator<Chunk> {
  let chunk: Chunk = { records: [], codec: undefined, sizeBytes: 0 };
  for await (const { bytes, codec } of readCommitted(partition, startOffset, copy)) {
    for (const record of decodeRecords(bytes, 0, { codec, maxDecompressedBytes: 2 ** 31 - 1 })) {
      if (record.offset < startOffset) continue;
      const sizeBytes = sizeOf(record);
      if (chunk.records.length > 0 && chunk.sizeBytes + sizeBytes > copy.plan.batchBytes) {
        yield chunk;
        chunk = { records: [], codec: undefined, sizeBytes: 0 };
      }
      chunk.records.push(record);
      chunk.sizeBytes += sizeBytes;
      if (codec.type !== 'none') chunk.codec = codec;
    }
  }
  if (chunk.records.length > 0) yield chunk;
}

/** An upper bound for the encoded size of a record. */
export function sizeOf({ key, value, headers }: KafkaRecord): number {
  const ofHeaders = headers.reduce(
    (sum, one) => sum + Buffer.byteLength(one.key) + (one.value?.length ?? 0) + overheadBytes,
    0,
  );
  return (key?.length ?? 0) + (value?.length ?? 0) + ofHeaders + overheadBytes;
}

async function* readCommitted(partition: number, startOffset: number, copy: RecordSource) {
  const { plan, compression, signal } = copy;
  for (let offset = startOffset; ;) {
    signal.throwIfAborted();
    const { records, abortedTransactions, highWatermark, lastStableOffset } = await fetch(partition, offset, copy);
    if (lastStableOffset < highWatermark) {
      throw new CliError(
        'CLI_FAILED',
        `${plan.topic}-${partition} has an open transaction at offset ${lastStableOffset}`,
      );
    }
    if (offset >= highWatermark) return;
    // A restore ends every partition with a batch that a fetch returns, even if compaction has emptied its last offsets.
    if (records === null || records.length === 0) {
      const unread = `offsets ${offset} to ${highWatermark - 1} of ${plan.topic}-${partition}`;
      throw new CliError('CLI_FAILED', `cannot read the ${unread}`);
    }
    const filter = new CommittedFilter(abortedTransactions);
    for await (const batch of readBatches(records, { compression, maxBatchBytes: 2 ** 31 - 1 })) {
      if (filter.classify(batch.bytes) === 'visible') yield batch;
      offset = batchLastOffset(batch.bytes) + 1;
    }
  }
}

function fetch(partition: number, fetchOffset: number, { source, plan: { topic } }: RecordSource) {
  const topics = [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: fetchBytes }] }];
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes: fetchBytes, isolationLevel: 1, topics };
  return source.retry(`read ${topic}-${partition}`, async () => {
    const result = (await source.call('any', apis.fetch, request, byName)).responses[0]?.partitions[0];
    if (result?.errorCode !== 0) throw protocolError(`cannot read ${topic}-${partition}`, result?.errorCode ?? -1);
    // Copy the records, because they outlive the response buffer.
    return { ...result, records: result.records && Buffer.from(result.records) };
  });
}

/** @returns the offset of the first record */
export function produce(
  index: number,
  records: Uint8Array,
  { target, plan: { name }, signal }: Pick<RecordCopy, 'plan' | 'signal' | 'target'>,
): Promise<number> {
  const what = `write to ${name}-${index}`;
  const timeoutMs = Math.ceil(target.settings.requestTimeoutMs / 2);
  const request = {
    acks: -1,
    timeoutMs,
    transactionalId: null,
    topicData: [{ name, partitionData: [{ index, records }] }],
  };
  const attempt = async (): Promise<number> => {
    const broker = (await target.topic(name, { partition: index, signal })).partitions[index]?.leader ?? -1;
    if (broker < 0) throw protocolError(`cannot ${what}`, errorCodes.LEADER_NOT_AVAILABLE);
    const result = (await target.call({ broker }, apis.produce, request, byName)).responses[0]?.partitionResponses[0];
    if (result?.errorCode !== 0) throw protocolError(`cannot ${what}`, result?.errorCode ?? -1, result?.errorMessage);
    return result.baseOffset;
  };
  // The leader may have changed. If the metadata cannot be loaded, the next attempt fails too and tries again.
  return target.retry(what, attempt, { signal, onRetry: () => void target.refresh().catch(reportIfProgrammingError) });
}
