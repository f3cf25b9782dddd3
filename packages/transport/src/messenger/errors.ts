import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Codes of {@link MessengerError}. Its `outcome` is `rejected` if the handler did not run and never will, and `unknown`
 * otherwise.
 *
 * - `MESSENGER_UNKNOWN_REQUEST`: this node or the peer does not have the request or the channel.
 * - `MESSENGER_UNKNOWN_PEER`: no peer has this id, or it was removed.
 * - `MESSENGER_INVALID_MESSAGE`: the codec cannot encode or decode a request, response or message, or would alter it.
 * - `MESSENGER_TOO_LARGE`: a request, response or message exceeds `maxMessageBytes` of either node.
 * - `MESSENGER_NO_HANDLER`: the peer has the request, and no handler for it now. Retriable.
 * - `MESSENGER_HANDLER_FAILED`: the handler threw. `cause` has the `name`, `message` and `code` of its error.
 * - `MESSENGER_BUSY`: too many calls are pending on this node (`maxPendingCalls`, `maxPendingBytes`), or open on the
 *   peer. Retriable.
 * - `MESSENGER_DISCONNECTED`: the connection was lost before the response, or the peer is stopping. With `failFast`,
 *   also when the peer is not connected. Retriable.
 * - `MESSENGER_TIMEOUT`: the call timed out. Retriable.
 * - `MESSENGER_ABORTED`: the signal was aborted. `cause` is its reason.
 * - `MESSENGER_STOPPED`: the messenger has stopped, or the transport is not running.
 */
export const messengerErrorCodes = [
  'MESSENGER_UNKNOWN_REQUEST',
  'MESSENGER_UNKNOWN_PEER',
  'MESSENGER_INVALID_MESSAGE',
  'MESSENGER_TOO_LARGE',
  'MESSENGER_NO_HANDLER',
  'MESSENGER_HANDLER_FAILED',
  'MESSENGER_BUSY',
  'MESSENGER_DISCONNECTED',
  'MESSENGER_TIMEOUT',
  'MESSENGER_ABORTED',
  'MESSENGER_STOPPED',
] as const;

/** One of {@link messengerErrorCodes}. */
export type MessengerErrorCode = (typeof messengerErrorCodes)[number];

/** A failed call of a {@link Messenger}. */
export class MessengerError extends StreamBusError<MessengerErrorCode> {
  static override readonly classId: string = '@streambus/transport/MessengerError';
  override readonly name = 'MessengerError';
  /** The cause in words, without the name of the call. */
  readonly reason: string;

  constructor(
    code: MessengerErrorCode,
    message: string,
    options: StreamBusErrorOptions & { readonly reason?: string } = {},
  ) {
    super(code, message, options);
    this.reason = options.reason ?? message;
  }
}
