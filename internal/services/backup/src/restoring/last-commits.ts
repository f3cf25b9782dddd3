import { decodeRecord } from '@streambus/coordinator/internal';

/** The last offset that a group has committed for a partition. */
export interface LastCommit {
  readonly group: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string | null;
}

interface OffsetsRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/**
 * Finds the last commits for a deleted topic. The deletion removes them with tombstones, but they stay in the log until
 * it is compacted.
 *
 * @param records - the committed records of `__consumer_offsets`
 * @param existedMs - a wall time at which the topic existed. An earlier tombstone has deleted or expired its offset
 * @throws CoordinatorError `COORDINATOR_RECORD_INVALID`
 */
export async function findLastCommits(
  records: AsyncIterable<OffsetsRecord>,
  topic: { readonly name: string; readonly topicId: string },
  existedMs: number,
): Promise<readonly LastCommit[]> {
  const commits = new Map<string, LastCommit>();
  for await (const { offset, timestamp, key, value } of records) {
    const decoded = key && decodeRecord({ offset, key, value });
    if (decoded?.kind !== 'offset' || decoded.key.topic !== topic.name) continue;
    const { groupId: group, partitionIndex: partition } = decoded.key;
    const { entry } = decoded;
    const name = `${partition}/${group}`;
    if (entry === null && timestamp < existedMs) commits.delete(name);
    else if (entry?.topicId === topic.topicId)
      commits.set(name, { group, partition, offset: entry.offset, metadata: entry.metadata });
  }
  return [...commits.values()];
}
