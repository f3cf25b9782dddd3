import { getOrSet } from '@streambus/runtime';
import type { SharePartitionKey } from '../../api/share-state.ts';
import type { AppendId } from '../../state/effects.ts';
import type { BatchList } from './batches.ts';
import type { SharePartition } from './share-partition.ts';

/** A partition of a topic in a share group, as its coordinator has it. */
export interface Entry {
  readonly key: SharePartitionKey;
  /** Undefined once it is deleted; the entry remains until that is durable. */
  state: SharePartition | undefined;
  createdMs: number;
  snapshotEpoch: number;
  /** The batches that changed since the last snapshot. */
  changed: BatchList;
  /** Records since the last snapshot. */
  updates: number;
  /** The total number of batches in these records. */
  updatedBatches: number;
  lastAppendId: AppendId | undefined;
  /** Whether the log has `state`. If not, the next record has all of it. */
  isDurable: boolean;
}

/**
 * The entries of a partition of the log, by topic, group and partition. A group's id is a key of its own, so that a very
 * long one is hashed once for a request and not for each of its partitions.
 */
export class Entries {
  readonly #topics = new Map<string, Map<string, Map<number, Entry>>>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: SharePartitionKey): Entry | undefined {
    return this.#topics.get(key.topicId)?.get(key.groupId)?.get(key.partition);
  }

  /** Adds an entry without a state, in the place of an earlier one. */
  create(key: SharePartitionKey): Entry {
    this.delete(key);
    const entry = {
      key,
      state: undefined,
      createdMs: 0,
      snapshotEpoch: 0,
      changed: [],
      updates: 0,
      updatedBatches: 0,
      lastAppendId: undefined,
      isDurable: true,
    };
    const groups = getOrSet(this.#topics, key.topicId, () => new Map());
    getOrSet(groups, key.groupId, () => new Map()).set(key.partition, entry);
    this.#size++;
    return entry;
  }

  delete(key: SharePartitionKey): void {
    const groups = this.#topics.get(key.topicId);
    const partitions = groups?.get(key.groupId);
    if (groups === undefined || partitions?.delete(key.partition) !== true) return;
    this.#size--;
    if (partitions.size === 0) groups.delete(key.groupId);
    if (groups.size === 0) this.#topics.delete(key.topicId);
  }

  topicIds(): Iterable<string> {
    return this.#topics.keys();
  }

  *ofTopic(topicId: string): Iterable<Entry> {
    for (const partitions of this.#topics.get(topicId)?.values() ?? []) yield* partitions.values();
  }
}
