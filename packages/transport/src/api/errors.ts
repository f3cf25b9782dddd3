import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Codes of {@link TransportError}. Problems on the network are not errors: they are logged, counted, and reported to
 * the {@link TransportListener}.
 *
 * - `TRANSPORT_INVALID_OPTION`: an option, a channel or a peer is invalid, or two of them contradict each other.
 * - `TRANSPORT_PLAINTEXT_REFUSED`: an address is not loopback, TLS is off, and `plaintext` does not allow it.
 * - `TRANSPORT_CREDENTIALS`: a certificate, key or CA certificate cannot be read, or peers would not accept the
 *   certificate: it must be valid now, carry the node's
 *   name, and allow client and server authentication. Earlier credentials stay in use.
 * - `TRANSPORT_LISTEN`: the address cannot be bound (see `cause`).
 * - `TRANSPORT_UNANSWERED`: a node did not respond to `ask`: it cannot be reached, or refused. Retriable if that may
 *   change.
 * - `TRANSPORT_STATE`: called before `start`, after `stop`, or twice.
 */
export const transportErrorCodes = [
  'TRANSPORT_INVALID_OPTION',
  'TRANSPORT_PLAINTEXT_REFUSED',
  'TRANSPORT_CREDENTIALS',
  'TRANSPORT_LISTEN',
  'TRANSPORT_UNANSWERED',
  'TRANSPORT_STATE',
] as const;

/** One of {@link transportErrorCodes}. */
export type TransportErrorCode = (typeof transportErrorCodes)[number];

/** An error of the transport. */
export class TransportError extends StreamBusError<TransportErrorCode> {
  static override readonly classId: string = '@streambus/transport/TransportError';
  override readonly name = 'TransportError';

  constructor(code: TransportErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}
