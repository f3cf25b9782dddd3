import type { ClusterView } from '../cluster/cluster-view.ts';
import type { FetchedBatch } from '../fetching/core/partition-fetch.ts';
import type { DecodedRecord } from '../reading/received-record.ts';
import type { TakenRecord } from '../reading/record-reader.ts';
import type { WorkStep } from './core/partition-progress.ts';
import { isOutdated } from './group-offsets.ts';
import type { HeldPartition } from './held-partition.ts';

/** A record that a member has to process. */
export interface GroupWork {
  readonly record: DecodedRecord;
  /** Whether its partition is being revoked. Work that has not started should be abandoned. */
  readonly isMoving: boolean;
  /** Whether its partition may belong to another member already. */
  readonly isLost: boolean;
  /** Whether its topic was deleted or recreated, which makes its offset meaningless. */
  readonly isOutdated: boolean;
  /** Marks the record as processed, so that it is not redelivered. */
  finish(): void;
  /** Leaves the record for the next owner of the partition. */
  abandon(): void;
}

/** The state that all records of a member share. */
export interface WorkOwner {
  readonly view: ClusterView;
  /** Called once for each record, when it is processed or given back. */
  onEnd(held: HeldPartition, batch: FetchedBatch, isProcessed: boolean): void;
}

/** One instance exists per record, so it avoids per-instance closures. */
export class TakenWork implements GroupWork {
  readonly record: DecodedRecord;
  readonly #batch: FetchedBatch;
  readonly #held: HeldPartition;
  readonly #owner: WorkOwner;
  #step: WorkStep | undefined;

  constructor({ record, batch }: TakenRecord, held: HeldPartition, owner: WorkOwner) {
    this.record = record;
    this.#batch = batch;
    this.#held = held;
    this.#owner = owner;
    this.#step = held.begin(record.offset + 1, batch.leaderEpoch, batch.topicId);
  }

  get isMoving(): boolean {
    return this.#held.isMoving;
  }

  get isLost(): boolean {
    return this.#held.isLost;
  }

  get isOutdated(): boolean {
    return isOutdated(this.#owner.view, this.record.topic, this.#batch.topicId);
  }

  finish(): void {
    this.#end(true);
  }

  abandon(): void {
    this.#end(false);
  }

  #end(isProcessed: boolean): void {
    if (this.#step === undefined) return;
    this.#held.end(this.#step, isProcessed);
    this.#step = undefined;
    this.#owner.onEnd(this.#held, this.#batch, isProcessed);
  }
}
