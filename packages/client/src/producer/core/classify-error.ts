import { errorByCode, errorCodes } from '@streambus/kafka';
import type { BatchResult } from './batch.ts';

/**
 * What to do after an error of a partition in a Produce response.
 *
 * - `written`: an earlier attempt has written the batch.
 * - `moved`: another broker leads the partition.
 * - `retry`: the same broker may accept the batch later.
 * - `split`: the batch is too large.
 * - `restart`: the broker does not know the sequence of this producer. The batch was not written; it begins a new
 *   sequence.
 * - `renew`: as `restart`, with a new producer id.
 * - `fail`: the records cannot be written.
 */
export type ErrorAction = 'written' | 'moved' | 'retry' | 'split' | 'restart' | 'renew' | 'fail';

const errorActions: ReadonlyMap<number, ErrorAction> = new Map<number, ErrorAction>([
  [errorCodes.DUPLICATE_SEQUENCE_NUMBER, 'written'],
  [errorCodes.NOT_LEADER_OR_FOLLOWER, 'moved'],
  [errorCodes.LEADER_NOT_AVAILABLE, 'moved'],
  [errorCodes.FENCED_LEADER_EPOCH, 'moved'],
  [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 'moved'],
  [errorCodes.UNKNOWN_TOPIC_ID, 'moved'],
  [errorCodes.INCONSISTENT_TOPIC_ID, 'moved'],
  [errorCodes.KAFKA_STORAGE_ERROR, 'moved'],
  [errorCodes.MESSAGE_TOO_LARGE, 'split'],
  [errorCodes.RECORD_LIST_TOO_LARGE, 'split'],
  [errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER, 'restart'],
  [errorCodes.UNKNOWN_PRODUCER_ID, 'restart'],
  [errorCodes.INVALID_PRODUCER_EPOCH, 'renew'],
  [errorCodes.PRODUCER_FENCED, 'renew'],
]);

/**
 * Errors that a broker can return even after appending the batch, if something failed during replication: the leader
 * changed, the topic was deleted, or the request timed out.
 */
const afterWriting: ReadonlySet<number> = new Set([
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.KAFKA_STORAGE_ERROR,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.UNKNOWN_SERVER_ERROR,
]);

/** Whether the attempt with this result may have written its batch. */
export function mayBeWritten(result: BatchResult): boolean {
  if ('lost' in result) return result.lost.outcome === 'unknown';
  if ('kafkaCode' in result) return afterWriting.has(result.kafkaCode) || classifyError(result.kafkaCode) === 'written';
  return 'baseOffset' in result;
}

export function classifyError(kafkaCode: number): ErrorAction {
  return errorActions.get(kafkaCode) ?? (errorByCode(kafkaCode)?.retriable === true ? 'retry' : 'fail');
}
