import {
  batchIsControl,
  decodeTransactionMarker,
  KafkaError,
  nextBatch,
  type TransactionMarker,
} from '@streambus/kafka';
import { endOfMirror, isEndOfMirror } from './end-of-mirror.ts';

/** The effect of a control batch on the producer state: it ends a transaction, or the mirroring of a partition. */
export type Marker = TransactionMarker | typeof endOfMirror;

/** The marker in a batch; undefined for all other batches. */
export function readMarker(bytes: Uint8Array, at = 0): Marker | undefined {
  if (!batchIsControl(bytes, at)) return undefined;
  try {
    const batch = bytes.subarray(at, nextBatch(bytes, at));
    return isEndOfMirror(batch) ? endOfMirror : decodeTransactionMarker(batch);
  } catch (thrown) {
    // No leader writes such a batch, and it must not keep the partition from opening.
    if (thrown instanceof KafkaError) return undefined;
    throw thrown;
  }
}
