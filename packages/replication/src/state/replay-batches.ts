import {
  batchBaseSequence,
  batchIsTransactional,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchProducerEpoch,
  batchProducerId,
  batchRecordCount,
} from '@streambus/kafka';
import type { Log } from '@streambus/log';
import { readFrames } from '../records/read-frames.ts';
import { type Marker, readMarker } from '../records/read-marker.ts';
import { lastSequenceOf } from '../records/sequences.ts';
import type { SequencedBatch, StoredBatch } from './producer-state.ts';

/** The header fields of a stored batch that the partition state needs. */
export interface ReplayedBatch extends SequencedBatch, StoredBatch {
  readonly leaderEpoch: number;
  readonly marker: Marker | undefined;
  readonly recordCount: number;
}

/** Bytes read at once. */
const readBytes = 1024 * 1024;

/**
 * Reads the header of every batch from the one that contains `fromOffset` to the end of the log.
 *
 * @returns the size of these batches in bytes
 */
export async function replayBatches(
  log: Log,
  fromOffset: number,
  onBatch: (batch: ReplayedBatch) => void,
): Promise<number> {
  let sizeBytes = 0;
  for await (const frames of readFrames(log, { fromOffset, readBytes })) {
    for (const { bytes, firstOffset, nextOffset } of frames) {
      sizeBytes += bytes.length;
      const firstSequence = batchBaseSequence(bytes);
      onBatch({
        leaderEpoch: batchPartitionLeaderEpoch(bytes),
        producerId: batchProducerId(bytes),
        producerEpoch: batchProducerEpoch(bytes),
        firstSequence,
        lastSequence: lastSequenceOf(firstSequence, nextOffset - firstOffset),
        isTransactional: batchIsTransactional(bytes),
        marker: readMarker(bytes),
        recordCount: batchRecordCount(bytes),
        firstOffset,
        lastOffset: nextOffset - 1,
        timestampMs: batchMaxTimestamp(bytes),
      });
    }
  }
  return sizeBytes;
}
