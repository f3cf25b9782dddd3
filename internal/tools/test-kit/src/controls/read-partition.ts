import {
  isRemoteOffset,
  type LedPartition,
  listOffsets,
  logStart,
  partitionName,
  valueAt,
} from '@streambus/client/admin';
import {
  apis,
  batchCompression,
  batchLastOffset,
  CommittedFilter,
  type Compression,
  decodeRecords,
  errorCodes,
  errorNameOf,
  type FetchResponse,
  type KafkaRecord,
  nextBatch,
} from '@streambus/kafka';
import { type BrokerCalls, isPassing } from './broker-calls.ts';

const maxFetchBytes = 16 * 1024 * 1024;
const readCommitted = 1;

/** Reads all committed records of a partition; undefined while it has no leader, or is loading from remote storage. */
export async function readPartition(
  calls: BrokerCalls,
  source: LedPartition,
  compression: Compression,
): Promise<readonly KafkaRecord[] | undefined> {
  const records: KafkaRecord[] = [];
  let offset = valueAt(await listOffsets(calls.transport, [source], logStart), partitionName(source));
  for (;;) {
    const fetched = await fetchFrom(calls, source, offset);
    if (fetched === undefined) return undefined;
    const next = await decode(fetched, offset, compression, records);
    if (next === offset) {
      const isLoading = offset < fetched.lastStableOffset && (await isRemoteOffset(calls.transport, source, offset));
      return isLoading ? undefined : records;
    }
    offset = next;
  }
}

type FetchedPartition = FetchResponse['responses'][number]['partitions'][number];

async function fetchFrom(
  calls: BrokerCalls,
  { topic, partition, leader }: LedPartition,
  fetchOffset: number,
): Promise<FetchedPartition | undefined> {
  const partitions = [{ partition, fetchOffset, partitionMaxBytes: maxFetchBytes }];
  const request = { maxWaitMs: 0, minBytes: 0, isolationLevel: readCommitted, topics: [{ topic, partitions }] };
  const response = await calls.call(apis.fetch, 11, request, leader);
  const found = response?.responses[0]?.partitions[0];
  if (found === undefined || isPassing(found.errorCode)) return undefined;
  // Retention has removed records since.
  if (found.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) return undefined;
  if (found.errorCode !== 0) throw new Error(`cannot read ${topic}-${partition}: ${errorNameOf(found.errorCode)}`);
  return found;
}

/** Adds the committed records of a response. @returns the offset to continue at */
async function decode(
  { records: bytes, abortedTransactions }: FetchedPartition,
  from: number,
  compression: Compression,
  records: KafkaRecord[],
): Promise<number> {
  let next = from;
  if (bytes === null) return next;
  const filter = new CommittedFilter(abortedTransactions);
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
    next = batchLastOffset(bytes, at) + 1;
    if (filter.classify(bytes, at) === 'visible') {
      const codec = await compression.load(batchCompression(bytes, at) ?? 'none');
      for (const record of decodeRecords(bytes, at, { codec })) if (record.offset >= from) records.push(record);
    }
  }
  return next;
}
