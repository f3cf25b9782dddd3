import { encodeEmptyBatch } from '@streambus/kafka';
import type {
  FollowerPosition,
  PartitionFetchAnswer,
  PartitionFetchRequest,
  ServedPartition,
} from '@streambus/replication';

export const topicId = '00000000-0000-4000-8000-000000000001';

/** A leader in epoch 5 that has a batch for each offset, and records what its followers ask and report. */
export class ScriptedPartition implements ServedPartition {
  leaderEpoch = 5;
  logStartOffset = 0;
  highWatermark = 0;
  logEndOffset = 0;
  batchBytes = 100;
  isFollowerInSync = true;
  diverges = false;
  /** If set, reads wait for it. */
  disk: Promise<void> | undefined;
  readonly fetches: PartitionFetchRequest[] = [];
  readonly reports: (FollowerPosition & { readonly leaderEpoch: number })[] = [];
  readonly listeners = new Map<() => void, 'logEnd' | 'highWatermark'>();

  change(changes: Partial<Pick<this, 'leaderEpoch' | 'logStartOffset' | 'logEndOffset'>>): void {
    Object.assign(this, changes);
    for (const [listener, event] of this.listeners) if (event === 'logEnd') listener();
  }

  raise(highWatermark: number): void {
    this.highWatermark = highWatermark;
    for (const [listener, event] of this.listeners) if (event === 'highWatermark') listener();
  }

  fetch(request: PartitionFetchRequest): PartitionFetchAnswer | Promise<PartitionFetchAnswer> {
    this.fetches.push(request);
    const answer = this.#read(request);
    return this.disk?.then(() => answer) ?? answer;
  }

  followerAdvanced(position: FollowerPosition, leaderEpoch: number): void {
    this.reports.push({ ...position, leaderEpoch });
  }

  isInSync(brokerId: number): boolean {
    return brokerId === 2 && this.isFollowerInSync;
  }

  onLogEnd(listener: () => void): () => void {
    this.listeners.set(listener, 'logEnd');
    return () => this.listeners.delete(listener);
  }

  onHighWatermark(listener: () => void): () => void {
    this.listeners.set(listener, 'highWatermark');
    return () => this.listeners.delete(listener);
  }

  #read({ currentLeaderEpoch, fetchOffset, maxBytes, minOneBatch }: PartitionFetchRequest): PartitionFetchAnswer {
    const { highWatermark, logStartOffset, batchBytes } = this;
    const ends = { highWatermark, lastStableOffset: 0, logStartOffset };
    if (currentLeaderEpoch !== this.leaderEpoch)
      return { ...ends, kind: 'refused', error: 'FENCED_LEADER_EPOCH', message: '' };
    if (this.diverges) return { ...ends, kind: 'diverging', epoch: 2, endOffset: 1 };
    const length = Math.min(
      this.logEndOffset - fetchOffset,
      Math.max(Math.floor(maxBytes / batchBytes), minOneBatch ? 1 : 0),
    );
    const chunks = Array.from({ length }, (_, index) => {
      const offset = fetchOffset + index;
      const padded = Buffer.concat(
        [encodeEmptyBatch({ firstOffset: offset, lastOffset: offset, partitionLeaderEpoch: 5 })],
        batchBytes,
      );
      padded.writeInt32BE(batchBytes - 12, 8);
      return padded;
    });
    return { ...ends, kind: 'records', chunks, sizeBytes: chunks.length * batchBytes };
  }
}
