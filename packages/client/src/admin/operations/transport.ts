import type { Api, RequestInputOf, ResponseOf } from '@streambus/kafka';
import type { Target } from '../../cluster/cluster-link.ts';
import type { CallLimits, RequestFor } from '../../connection/broker-connection.ts';

export interface AdminCallOptions extends CallLimits {
  /** False if a transport must not send the request again, because the first one may still take effect. Default true. */
  readonly isRepeatable?: boolean | undefined;
}

/**
 * Delivers requests to the brokers of a cluster, over sockets or in process. The operations in this directory need
 * nothing else. They make one attempt: retries belong to the transport or to the caller.
 */
export interface AdminTransport {
  /** Sends a request in the newest version that both sides support. Rejects if there is no response. */
  call<A extends Api>(
    target: Target,
    api: A,
    request: RequestFor<A>,
    options?: AdminCallOptions,
  ): Promise<ResponseOf<A>>;
}

/** Builds a request for the version that a transport has negotiated. */
export function requestAt<A extends Api>(request: RequestFor<A>, version: number): RequestInputOf<A> {
  return typeof request === 'function' ? (request as (version: number) => RequestInputOf<A>)(version) : request;
}

/** Options of an operation that changes the cluster's metadata. */
export interface ChangeOptions {
  /** How long the broker may take. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Only checks whether the broker would accept the change. */
  readonly validateOnly?: boolean | undefined;
}

export const defaultTimeoutMs = 30_000;
