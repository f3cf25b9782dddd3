import { partitionOfKey } from '@streambus/kafka';
import { checkResult, is, type Random, toError } from '@streambus/runtime';
import type { TopicView } from '../../cluster/cluster-view.ts';
import type { ChoosePartition } from '../../records/topics/topic.ts';
import { ClientError } from '../../support/errors/client-error.ts';

/** The backlog of each partition. */
export interface QueuedRecords {
  queuedBytes(topic: string, partition: number): number;
  openRecords(topic: string, partition: number): number;
}

/**
 * Chooses partitions like Kafka's Java client: by key, or for records without a key, the same partition until its batch
 * is full or sent. The next partition is the less loaded of two random ones. The partitions of a job queue take turns
 * instead, because each has a share of the rate limit.
 */
export class Partitioner {
  readonly #queued: QueuedRecords;
  readonly #random: Random;
  /** Per topic: the sticky partition for records without a key, and the last seen record count of its open batch. */
  readonly #current = new Map<string, { readonly partition: number; records: number }>();
  /** Per job queue: the partition of the last job without a key. */
  readonly #lastTurns = new Map<string, number>();

  constructor(queued: QueuedRecords, random: Random) {
    this.#queued = queued;
    this.#random = random;
  }

  /**
   * @param choosePartition - the application's partitioner
   * @throws if it fails, or chooses a partition that the topic does not have
   */
  choose(topic: TopicView, key: Uint8Array | null, choosePartition?: ChoosePartition): number {
    const { name, partitions } = topic;
    if (choosePartition !== undefined) return callPartitioner(name, choosePartition, key, partitions.length);
    if (partitions.length <= 1) return 0;
    if (key !== null) return partitionOfKey(key, partitions.length);
    if (topic.isQueue) return this.#nextInTurn(topic);
    const current = this.#current.get(name);
    if (current !== undefined && partitions[current.partition]?.leader !== undefined) {
      const records = this.#queued.openRecords(name, current.partition);
      // Under load there is always an open batch. If its record count has not grown, it is a new batch.
      const isSameBatch = records > current.records;
      current.records = records;
      if (isSameBatch) return current.partition;
    }
    const one = this.#random.below(partitions.length);
    const other = this.#random.below(partitions.length);
    const chosen = firstWithLeader(topic, this.#loadOf(topic, one) <= this.#loadOf(topic, other) ? one : other);
    this.#current.set(name, { partition: chosen, records: 0 });
    return chosen;
  }

  forget(topic: string): void {
    this.#current.delete(topic);
    this.#lastTurns.delete(topic);
  }

  #nextInTurn(topic: TopicView): number {
    const { name, partitions } = topic;
    const last = this.#lastTurns.get(name) ?? this.#random.below(partitions.length);
    const partition = firstWithLeader(topic, (last + 1) % partitions.length);
    this.#lastTurns.set(name, partition);
    return partition;
  }

  #loadOf({ name, partitions }: TopicView, partition: number): number {
    const hasLeader = partitions[partition]?.leader !== undefined;
    return hasLeader ? this.#queued.queuedBytes(name, partition) : Number.POSITIVE_INFINITY;
  }
}

/** Searches from a partition on, wrapping around. @returns that partition if none has a leader */
function firstWithLeader({ partitions }: TopicView, from: number): number {
  for (let step = 0; step < partitions.length; step++) {
    const partition = (from + step) % partitions.length;
    if (partitions[partition]?.leader !== undefined) return partition;
  }
  return from;
}

function callPartitioner(topic: string, choose: ChoosePartition, key: Uint8Array | null, count: number): number {
  let partition: number;
  try {
    partition = choose(key, count);
  } catch (cause) {
    throw new ClientError('CLIENT_INVALID', `choosePartition of ${topic} threw: ${toError(cause).message}`, { cause });
  }
  // This runs for each record, so the rule and its message are created only for a mistake.
  if (Number.isInteger(partition) && partition >= 0 && partition < count) return partition;
  return checkResult(`choosePartition of ${topic}`, partition, is.integer(0, count - 1));
}
