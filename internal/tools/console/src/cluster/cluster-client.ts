import type { Api, RequestInputOf, ResponseOf } from '@streambus/kafka';
import type { AccessClient } from '@streambus/security';

/** Options of {@link ClusterClient.call}. */
export interface CallOptions {
  /** The broker that answers. Default: the one that serves the console. */
  readonly brokerId?: number | undefined;
  /** How long the response may take. Default 10 seconds. */
  readonly withinMs?: number | undefined;
  /** The last version that has the fields of the request. Default: the latest. */
  readonly maxVersion?: number | undefined;
}

/** Sends requests to the brokers of the cluster as one user, with the permissions of that user. */
export interface ClusterClient {
  /** The broker that serves the console. */
  readonly brokerId: number;
  /**
   * Sends a request in the highest version that both brokers know.
   *
   * @throws BrokerError `BROKER_PEER_UNREACHABLE`, when the other broker is down or of a version without the console
   */
  call<A extends Api>(api: A, request: RequestInputOf<A>, options?: CallOptions): Promise<ResponseOf<A>>;
}

/**
 * Creates a {@link ClusterClient} for a user.
 *
 * @param closed - ends all its requests, when their responses are no longer needed
 */
export type ConnectCluster = (client: AccessClient, closed: AbortSignal) => ClusterClient;
