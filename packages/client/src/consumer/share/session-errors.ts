import { errorCodes, errorNameOf } from '@streambus/kafka';
import type { SharedPartition } from './delivery.ts';
import { ShareError, unsupported } from './share-error.ts';

const movedLeader: ReadonlySet<number> = new Set([
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.UNKNOWN_LEADER_EPOCH,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
]);

/** Whether another broker may be the leader of a partition now. */
export function isMovedLeader(errorCode: number): boolean {
  return movedLeader.has(errorCode);
}

/** Describes the error of a whole ShareFetch or ShareAcknowledge response. */
export function sessionError(
  groupId: string,
  address: string,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage: string | null },
): ShareError {
  if (errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED)
    return new ShareError('SHARE_ACCESS_DENIED', `the user may not read the group ${groupId}`);
  if (errorCode === errorCodes.UNSUPPORTED_VERSION) return unsupported(`${address} refuses a request`);
  return new ShareError('SHARE_UNREACHABLE', `${address} refuses a request: ${explain(errorCode, errorMessage)}`);
}

/** Describes the error of a partition. */
export function partitionError(from: SharedPartition, errorCode: number, errorMessage: string | null): ShareError {
  const name = `${from.topic}[${from.partition}]`;
  if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED)
    return new ShareError('SHARE_ACCESS_DENIED', `the user may not read the topic ${from.topic}`);
  if (isMovedLeader(errorCode))
    return new ShareError('SHARE_UNREACHABLE', `the leader of ${name} changes: ${explain(errorCode, errorMessage)}`);
  const problem =
    errorCode === errorCodes.OFFSET_NOT_AVAILABLE
      ? 'is not ready yet, as after a restart or a failover, and the worker keeps trying'
      : 'cannot be read';
  return new ShareError('SHARE_BROKER_FAILED', `${name} ${problem}: ${explain(errorCode, errorMessage)}`);
}

function explain(errorCode: number, errorMessage: string | null): string {
  const name = errorNameOf(errorCode);
  return errorMessage === null ? name : `${name} (${errorMessage})`;
}
