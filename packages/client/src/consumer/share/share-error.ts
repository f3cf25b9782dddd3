import { type Outcome, StreamBusError } from '@streambus/runtime';
import { ClientError } from '../../support/errors/client-error.ts';
import type { ShareRecord } from './share-record.ts';

/**
 * Error codes of a `ShareConsumer`.
 *
 * - `SHARE_HANDLER_FAILED`: a handler threw; `cause` is its error. The record is delivered again.
 * - `SHARE_GIVEN_UP`: a handler threw or released the record in the last delivery that the group allows, or threw after
 *   rejecting it. The record is not delivered again.
 * - `SHARE_LOCK_LOST`: the records are no longer locked for this consumer, so they are delivered again.
 * - `SHARE_UNCONFIRMED`: the connection closed before an acknowledgement was confirmed, so the records may be delivered
 *   again.
 * - `SHARE_RECORDS_MISSING`: records were deleted before the group had processed them. The consumer continues.
 * - `SHARE_UNREACHABLE`: no broker, or not the one that is needed, can be reached. The consumer continues to try.
 * - `SHARE_TOPIC_MISSING`: a topic does not exist. The consumer reads it as soon as it does.
 * - `SHARE_BROKER_FAILED`: a broker reports an internal error, such as a failing disk, or sends a corrupt batch. The
 *   consumer continues to try.
 * - `SHARE_ACCESS_DENIED`: authentication failed, or the user lacks a permission. The consumer has stopped.
 * - `SHARE_UNSUPPORTED`: the cluster has no share groups. The consumer has stopped.
 * - `SHARE_GROUP_REFUSED`: the group id belongs to a group of another type, or the group is full. The consumer has
 *   stopped.
 * - `SHARE_STOPPED`: the consumer was stopped, or is in use already.
 */
export const shareErrorCodes = [
  'SHARE_HANDLER_FAILED',
  'SHARE_GIVEN_UP',
  'SHARE_LOCK_LOST',
  'SHARE_UNCONFIRMED',
  'SHARE_RECORDS_MISSING',
  'SHARE_UNREACHABLE',
  'SHARE_TOPIC_MISSING',
  'SHARE_BROKER_FAILED',
  'SHARE_ACCESS_DENIED',
  'SHARE_UNSUPPORTED',
  'SHARE_GROUP_REFUSED',
  'SHARE_STOPPED',
] as const;

/** One of {@link shareErrorCodes}. */
export type ShareErrorCode = (typeof shareErrorCodes)[number];

const stopsConsumer: ReadonlySet<ShareErrorCode> = new Set([
  'SHARE_ACCESS_DENIED',
  'SHARE_UNSUPPORTED',
  'SHARE_GROUP_REFUSED',
  'SHARE_STOPPED',
]);

/** An error of a `ShareConsumer`. */
export class ShareError extends StreamBusError<ShareErrorCode> {
  static override readonly classId: string = '@streambus/client/ShareError';
  override readonly name = 'ShareError';
  /** The records that the error is about. */
  readonly records: readonly ShareRecord[];

  constructor(
    code: ShareErrorCode,
    message: string,
    options: { readonly cause?: unknown; readonly records?: readonly ShareRecord[] } = {},
  ) {
    const outcome: Outcome = code === 'SHARE_UNCONFIRMED' ? 'unknown' : 'rejected';
    super(code, message, { cause: options.cause, outcome, retriable: !stopsConsumer.has(code) });
    this.records = options.records ?? [];
  }
}

/** Converts an error of the client; leaves others as they are. */
export function toShareError(thrown: unknown): unknown {
  if (!(thrown instanceof ClientError)) return thrown;
  const { code, message, retriable } = thrown;
  if (code === 'CLIENT_UNSUPPORTED') return unsupported(message);
  const isRefused = code === 'CLIENT_DENIED' || (code === 'CLIENT_LOGIN' && !retriable);
  return new ShareError(isRefused ? 'SHARE_ACCESS_DENIED' : 'SHARE_UNREACHABLE', message, { cause: thrown });
}

/** An error for a cluster without share groups. @param why - such as `the cluster refuses share groups` */
export function unsupported(why: string): ShareError {
  const advice = 'upgrade the cluster, or enable its feature share.version';
  return new ShareError('SHARE_UNSUPPORTED', `${why}, so it has no share groups; ${advice}`);
}
