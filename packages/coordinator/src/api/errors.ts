import type { ErrorName } from '@streambus/kafka';
import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * The errors of the Kafka protocol that a group coordinator responds with; `errorCodes` of `@streambus/kafka` has their
 * codes.
 */
export const groupErrorNames = [
  'NONE',
  'UNKNOWN_SERVER_ERROR',
  'OFFSET_METADATA_TOO_LARGE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'ILLEGAL_GENERATION',
  'INCONSISTENT_GROUP_PROTOCOL',
  'INVALID_GROUP_ID',
  'UNKNOWN_MEMBER_ID',
  'INVALID_SESSION_TIMEOUT',
  'REBALANCE_IN_PROGRESS',
  'INVALID_REQUEST',
  'NON_EMPTY_GROUP',
  'GROUP_ID_NOT_FOUND',
  'MEMBER_ID_REQUIRED',
  'GROUP_MAX_SIZE_REACHED',
  'FENCED_INSTANCE_ID',
  'GROUP_SUBSCRIBED_TO_TOPIC',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
  'TRANSACTION_COORDINATOR_FENCED',
  'UNSTABLE_OFFSET_COMMIT',
  'UNSUPPORTED_VERSION',
  'FENCED_MEMBER_EPOCH',
  'UNRELEASED_INSTANCE_ID',
  'UNSUPPORTED_ASSIGNOR',
  'STALE_MEMBER_EPOCH',
  'INVALID_REGULAR_EXPRESSION',
  'STREAMS_INVALID_TOPOLOGY',
  'STREAMS_INVALID_TOPOLOGY_EPOCH',
  'STREAMS_TOPOLOGY_FENCED',
  'TOPIC_AUTHORIZATION_FAILED',
] as const;

/** One of {@link groupErrorNames}; `NONE` is success. */
export type GroupErrorName = Extract<ErrorName, (typeof groupErrorNames)[number]>;

/**
 * The errors of this package, besides those of the Kafka protocol.
 *
 * - `COORDINATOR_OPTION_INVALID`: an option is outside of its range. The message has its name, value and range.
 * - `COORDINATOR_CALL_CANCELLED`: the caller's signal was aborted while the call was waiting. The outcome is `unknown`.
 * - `COORDINATOR_CLOSED`: the coordinator or allocator is closed.
 * - `COORDINATOR_RECORD_INVALID`: a record of the offsets log cannot be decoded. The message has its offset and the
 *   cause.
 * - `COORDINATOR_NOT_LEADER`: thrown by an {@link OffsetsLog} if this broker is not the leader of the partition.
 * - `INVALID_PRODUCER_EPOCH`, `INVALID_TXN_STATE`, `TRANSACTION_COORDINATOR_FENCED`: thrown by an {@link OffsetsLog}
 *   that refuses the records or the marker of a transaction. They become the errors of the same name in the response.
 * - `FENCED_STATE_EPOCH`, `FENCED_LEADER_EPOCH`, `NOT_COORDINATOR`, `COORDINATOR_NOT_AVAILABLE`,
 *   `COORDINATOR_LOAD_IN_PROGRESS`: thrown by a {@link ShareStateStore}.
 * - `SHARE_STATE_MISSING`: a share group has not started in a partition that its members read.
 * - `PRODUCER_ID_UNAVAILABLE`: no block of producer ids was allocated in time. Retriable.
 * - `PRODUCER_ID_QUEUE_FULL`: too many callers wait for a producer id. Retriable.
 */
export const coordinatorErrorCodes = [
  'COORDINATOR_OPTION_INVALID',
  'COORDINATOR_CALL_CANCELLED',
  'COORDINATOR_CLOSED',
  'COORDINATOR_RECORD_INVALID',
  'COORDINATOR_NOT_LEADER',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
  'TRANSACTION_COORDINATOR_FENCED',
  'FENCED_STATE_EPOCH',
  'FENCED_LEADER_EPOCH',
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'SHARE_STATE_MISSING',
  'PRODUCER_ID_UNAVAILABLE',
  'PRODUCER_ID_QUEUE_FULL',
] as const;

/** One of {@link coordinatorErrorCodes}. */
export type CoordinatorErrorCode = (typeof coordinatorErrorCodes)[number];

/** An error of this package. */
export class CoordinatorError extends StreamBusError<CoordinatorErrorCode> {
  static override readonly classId: string = '@streambus/coordinator/CoordinatorError';
  override readonly name = 'CoordinatorError';

  constructor(code: CoordinatorErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/** The error of a call whose signal was aborted. */
export function cancelled(signal: AbortSignal | undefined): CoordinatorError {
  return new CoordinatorError('COORDINATOR_CALL_CANCELLED', 'the caller cancelled the request', {
    outcome: 'unknown',
    cause: signal?.reason,
  });
}
