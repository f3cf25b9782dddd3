import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Why a broker did not start, refused a request, or shut down.
 *
 * - `BROKER_IDENTITY_MISMATCH`: the data directory belongs to another broker or cluster.
 * - `BROKER_IDENTITY_UNREADABLE`: the file in the data directory that names its broker and cluster cannot be read.
 * - `BROKER_METADATA_LOST`: the metadata in the data directory is missing, damaged, or older than the state that this
 *   broker has acknowledged. The message has the steps to recover.
 * - `BROKER_NOT_REGISTERED`: the controller rejected the registration of this broker.
 * - `BROKER_REPLACED`: another process registered under this broker's id, or the broker was removed from the cluster.
 *   This process must shut down.
 * - `BROKER_NOT_AUTHORIZED`: the client has no permission for its request.
 * - `BROKER_NOT_ADMITTED`: the cluster to join does not respond or rejects the broker. The message has the reason.
 * - `BROKER_NOT_CONTROLLER`: only the controller can do this. Retriable.
 * - `BROKER_NOT_REMOVED`: the broker cannot be removed from the cluster now. The message has the reason.
 * - `BROKER_REQUEST_INVALID`: a request has an invalid value. The message has the allowed ones.
 * - `BROKER_STOPPING`: the broker is starting or shutting down.
 * - `BROKER_PEER_UNREACHABLE`: no connection to another broker, or the connection was lost before the response.
 * - `BROKER_PROCESS_ENDED`: a child process exited before clients could use it.
 * - `BROKER_PROCESS_SLOW`: a child process did not become ready in time.
 */
export const brokerErrorCodes = [
  'BROKER_IDENTITY_MISMATCH',
  'BROKER_IDENTITY_UNREADABLE',
  'BROKER_METADATA_LOST',
  'BROKER_NOT_REGISTERED',
  'BROKER_REPLACED',
  'BROKER_NOT_AUTHORIZED',
  'BROKER_NOT_ADMITTED',
  'BROKER_NOT_CONTROLLER',
  'BROKER_NOT_REMOVED',
  'BROKER_REQUEST_INVALID',
  'BROKER_STOPPING',
  'BROKER_PEER_UNREACHABLE',
  'BROKER_PROCESS_ENDED',
  'BROKER_PROCESS_SLOW',
] as const;

/** One of {@link brokerErrorCodes}. */
export type BrokerErrorCode = (typeof brokerErrorCodes)[number];

/** An error of a broker. {@link brokerErrorCodes} lists the codes. */
export class BrokerError extends StreamBusError<BrokerErrorCode> {
  static override readonly classId: string = '@streambus/broker-api/BrokerError';
  override readonly name = 'BrokerError';

  constructor(code: BrokerErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}
