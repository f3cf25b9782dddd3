import { type Deferred, defer } from '@streambus/runtime';
import type { PartitionFetch } from '../fetching/core/partition-fetch.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import { PartitionProgress, type ProgressPosition, type WorkStep } from './core/partition-progress.ts';

/** A partition that a member owns, from assignment to revocation. */
export class HeldPartition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly progress: PartitionProgress = new PartitionProgress();
  /** Undefined until the committed offset is known. */
  source: PartitionFetch | undefined;
  committed: ProgressPosition | undefined;
  /** The number of consecutive commits for which the coordinator did not know the partition. */
  unknownCount = 0;
  /** Whether the partition is being revoked, so that no more of its records should start. */
  isMoving = false;
  /** Whether another member may already own the partition. */
  isLost = false;
  #inProgress = 0;
  #idle: Deferred<void> | undefined;

  constructor({ topic, partition }: TopicPartition) {
    this.topic = topic;
    this.partition = partition;
  }

  /**
   * The offset of the next record to process. Undefined while it is unknown, records are in progress, or the partition
   * is being revoked.
   */
  get nextOffset(): number | undefined {
    if (this.isMoving || this.progress.size > 0 || this.source?.step !== 'fetch') return undefined;
    return this.source.nextBatch?.fromOffset ?? this.progress.position?.offset ?? this.source.offset;
  }

  get hasNews(): boolean {
    return !this.isLost && this.progress.position !== this.committed;
  }

  begin(offset: number, leaderEpoch: number, topicId: string | undefined): WorkStep {
    this.#inProgress++;
    return this.progress.begin(offset, leaderEpoch, topicId);
  }

  /** @param isProcessed - false if the record has to be read again */
  end(step: WorkStep, isProcessed: boolean): void {
    if (isProcessed) this.progress.finish(step);
    this.#inProgress--;
    if (this.#inProgress === 0) this.#idle?.resolve();
  }

  lose(): void {
    this.isMoving = true;
    this.isLost = true;
    this.#idle?.resolve();
  }

  /** Resolves when no record is in progress, or the partition is lost. */
  async idle(): Promise<void> {
    if (this.#inProgress === 0 || this.isLost) return;
    this.#idle ??= defer<void>();
    await this.#idle.promise;
  }
}
