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

/** The entries of a partition of the log, by topic. */
export class Entries {
  readonly #topics = new Map<string, Map<string, Entry>>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: SharePartitionKey): Entry | undefined {
    return this.#topics.get(key.topicId)?.get(textOf(key));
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
    const ofTopic = this.#topics.get(key.topicId) ?? new Map<string, Entry>();
    this.#topics.set(key.topicId, ofTopic);
    ofTopic.set(textOf(key), entry);
    this.#size++;
    return entry;
  }

  delete(key: SharePartitionKey): void {
    const ofTopic = this.#topics.get(key.topicId);
    if (ofTopic?.delete(textOf(key)) !== true) return;
    this.#size--;
    if (ofTopic.size === 0) this.#topics.delete(key.topicId);
  }

  topicIds(): Iterable<string> {
    return this.#topics.keys();
  }

  ofTopic(topicId: string): Iterable<Entry> {
    return this.#topics.get(topicId)?.values() ?? [];
  }
}

function textOf({ groupId, partition }: SharePartitionKey): string {
  return `${partition}-${groupId}`;
}
