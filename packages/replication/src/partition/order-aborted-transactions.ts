import { batchProducerId } from '@streambus/kafka';
import { type FrameFormat, framesIn } from '@streambus/log';
import type { AbortedTransaction } from '../state/aborted-block.ts';

/**
 * Puts the aborted transactions of a fetch response into the order of their first batches in it.
 *
 * The protocol defines no order, and Apache Kafka uses the order of the markers. kafkajs 2.2 takes the transactions
 * from the list in turn while it goes through the records, at most one for each record, so it returns aborted records
 * if the list has another order.
 */
export function orderAbortedTransactions(
  aborted: readonly AbortedTransaction[],
  format: FrameFormat,
  chunks: readonly Uint8Array[],
): readonly AbortedTransaction[] {
  if (aborted.length < 2) return aborted;
  // In the order of their offsets, as a producer has one transaction at a time.
  const byProducer = Map.groupBy(aborted, ({ producerId }) => producerId);
  const positions = new Map<number, number>();
  const found = new Set<AbortedTransaction>();
  for (const { bytes, firstOffset } of framesIn(format, chunks)) {
    const producerId = batchProducerId(bytes);
    const transactions = byProducer.get(producerId);
    if (transactions === undefined) continue;
    let at = positions.get(producerId) ?? 0;
    while ((transactions[at]?.lastOffset ?? Number.POSITIVE_INFINITY) < firstOffset) at++;
    positions.set(producerId, at);
    const transaction = transactions[at];
    if (transaction !== undefined && transaction.firstOffset <= firstOffset) found.add(transaction);
  }
  return [...found, ...aborted.filter((transaction) => !found.has(transaction))];
}
