import { LogError } from '@streambus/log';
import { reportIfProgrammingError, StreamBusError, type StreamBusErrorOptions, toError } from '@streambus/runtime';

/**
 * Error codes of a partition.
 *
 * - `PARTITION_NOT_LEADER`: this replica is not the leader, or not in the requested epoch.
 * - `PARTITION_NOT_ENOUGH_REPLICAS`: fewer replicas are in sync than `min.insync.replicas`. Appended records may
 *   still be replicated.
 * - `PARTITION_TIMED_OUT`: the records were not on every in-sync replica in time. They may still be replicated.
 * - `PARTITION_OFFSET_OUT_OF_RANGE`: the offset does not exist. The message contains the valid range.
 * - `PARTITION_DAMAGED`: files of the partition are damaged. The message contains the file and the position.
 * - `PARTITION_STORAGE_FAILED`: the disk failed or is full. Retriable if space may become free.
 * - `PARTITION_CLOSED`: the partition was closed.
 */
export const partitionErrorCodes = [
  'PARTITION_NOT_LEADER',
  'PARTITION_NOT_ENOUGH_REPLICAS',
  'PARTITION_TIMED_OUT',
  'PARTITION_OFFSET_OUT_OF_RANGE',
  'PARTITION_DAMAGED',
  'PARTITION_STORAGE_FAILED',
  'PARTITION_CLOSED',
] as const;

/** One of {@link partitionErrorCodes}. */
export type PartitionErrorCode = (typeof partitionErrorCodes)[number];

/** An error of a partition. The message contains the topic and the partition. */
export class PartitionError extends StreamBusError<PartitionErrorCode> {
  static override readonly classId: string = '@streambus/replication/PartitionError';
  override readonly name = 'PartitionError';

  constructor(code: PartitionErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/**
 * Turns a LogError into a PartitionError and returns every other error unchanged.
 *
 * @param name - topic and partition
 */
export function partitionErrorOf(name: string, thrown: unknown): Error {
  reportIfProgrammingError(thrown);
  if (!(thrown instanceof LogError)) return toError(thrown);
  const { outcome, retriable } = thrown;
  return new PartitionError(codeOf(thrown), `${name}: ${thrown.message}`, { cause: thrown, outcome, retriable });
}

function codeOf(error: LogError): PartitionErrorCode {
  switch (error.code) {
    case 'LOG_OFFSET_OUT_OF_RANGE':
      return 'PARTITION_OFFSET_OUT_OF_RANGE';
    case 'LOG_DAMAGED':
      return 'PARTITION_DAMAGED';
    case 'LOG_TRUNCATED':
      return 'PARTITION_NOT_LEADER';
    case 'LOG_CLOSED':
      return 'PARTITION_CLOSED';
    default:
      return 'PARTITION_STORAGE_FAILED';
  }
}
