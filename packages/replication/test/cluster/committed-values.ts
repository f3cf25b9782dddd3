import { batchIsControl, batchLastOffset, batchProducerId, decodeRecords, nextBatch } from '@streambus/kafka';
import type { Partition, PartitionFetchAnswer } from '@streambus/replication';

/**
 * Returns all values that a consumer with `isolation.level=read_committed` can read now. It filters aborted records
 * itself, by what each response says.
 */
export async function committedValues(partition: Partition): Promise<string[]> {
  const reader = { kind: 'consumer', readsFromFollowers: true, isolation: 'committed' } as const;
  const request = { reader, currentLeaderEpoch: -1, lastFetchedEpoch: -1, maxBytes: 10_000, minOneBatch: true };
  const values: string[] = [];
  for (let fetchOffset = partition.logStartOffset; ;) {
    const response = await partition.fetch({ ...request, fetchOffset });
    if (response.kind !== 'records' || response.sizeBytes === 0) return values;
    fetchOffset = filter(response, values);
  }
}

/** @returns the offset after the last batch */
function filter(response: Extract<PartitionFetchAnswer, { kind: 'records' }>, values: string[]): number {
  let nextOffset = 0;
  const toCome = (response.abortedTransactions ?? []).toSorted((one, other) => one.firstOffset - other.firstOffset);
  const aborted = new Set<number>();
  const records = Buffer.concat(response.chunks);
  for (let at = 0; at < records.length; at = nextBatch(records, at)) {
    const producerId = batchProducerId(records, at);
    nextOffset = batchLastOffset(records, at) + 1;
    while ((toCome[0]?.firstOffset ?? nextOffset) < nextOffset) {
      aborted.add(toCome.shift()?.producerId ?? -1);
    }
    // Only the marker of an abort finds its producer here.
    if (batchIsControl(records, at)) aborted.delete(producerId);
    else if (!aborted.has(producerId)) {
      for (const { value } of decodeRecords(records, at)) values.push(Buffer.from(value ?? []).toString());
    }
  }
  return nextOffset;
}
