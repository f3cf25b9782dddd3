import type { PeerRpc } from '@streambus/broker-api';
import { BrokerError, callPeer, type PeerHandler } from '@streambus/broker-api';
import type { Api, RequestOf, ResponseInputOf } from '@streambus/kafka';
import type { RaftNode } from '@streambus/raft-node';
import { reportIfProgrammingError, toError } from '@streambus/runtime';
import { type AccessClient, type Authorizer, clusterResource, type Operation } from '@streambus/security';
import type { Handler } from '@streambus/server';
import type { WaitStatus } from '../diagnostics/wait-status.ts';
import { formatClient, parseClient } from './passed-client.ts';

/** Handles an API on the controller, which is the leader of the metadata quorum. */
export interface ControllerHandler<A extends Api = Api> {
  readonly api: A;
  /** Returns the operation on the cluster that a client needs for the request. */
  operation(request: RequestOf<A>): Operation;
  handle(request: RequestOf<A>): Promise<ResponseInputOf<A>>;
  /** Creates the response to a request that failed. */
  refuse(error: Error, request: RequestOf<A>): ResponseInputOf<A>;
}

export interface RequestForwarderDependencies {
  readonly nodeId: number;
  readonly node: Pick<RaftNode, 'status'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  /** Why there is no controller. */
  readonly waitStatus: Pick<WaitStatus, 'text'>;
  /** Authorizes client requests. Brokers may send any request. */
  readonly authorizer: Authorizer;
}

/** Forwards requests to the controller. Clients can send them to any broker. */
export class RequestForwarder {
  readonly #dependencies: RequestForwarderDependencies;
  readonly #handlers: ReadonlyMap<number, ControllerHandler>;

  constructor(dependencies: RequestForwarderDependencies, handlers: readonly ControllerHandler[]) {
    this.#dependencies = dependencies;
    this.#handlers = new Map(handlers.map((handler) => [handler.api.key, handler]));
  }

  /** Handlers for requests of clients. */
  get handlers(): readonly Handler[] {
    return Array.from(this.#handlers.values(), (handler) => ({
      api: handler.api,
      handle: (request, context) => this.forward(handler, context.apiVersion, request, context.signal, context),
    }));
  }

  /**
   * Sends a request to the controller, or handles it if this broker is the controller.
   *
   * @param client - undefined for a request of this broker itself
   */
  async forward<A extends Api>(
    handler: ControllerHandler<A>,
    version: number,
    request: RequestOf<A>,
    signal: AbortSignal,
    client?: AccessClient,
  ): Promise<ResponseInputOf<A>> {
    try {
      const { node, nodeId, peers } = this.#dependencies;
      const { leader } = node.status();
      if (leader === nodeId || leader === 0) return await this.#respond(handler, request, client);
      // The controller may run a version without ACLs.
      this.#requirePermission(handler, request, client);
      const passedClient = client === undefined ? null : formatClient(client);
      return await callPeer(peers, leader, { api: handler.api, version }, request, signal, passedClient);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return handler.refuse(toError(thrown), request);
    }
  }

  /** Handlers for requests that other brokers forward. */
  get peerHandlers(): readonly PeerHandler[] {
    return Array.from(this.#handlers.values(), (handler) => this.peerHandlerOf(handler));
  }

  peerHandlerOf<A extends Api>(handler: ControllerHandler<A>): PeerHandler<A> {
    return {
      api: handler.api,
      handle: (_from, request, _signal, clientId) => this.#respond(handler, request, parseClient(clientId)),
    };
  }

  async #respond<A extends Api>(
    handler: ControllerHandler<A>,
    request: RequestOf<A>,
    client: AccessClient | undefined,
  ): Promise<ResponseInputOf<A>> {
    try {
      this.#requirePermission(handler, request, client);
      const { nodeId, node, waitStatus } = this.#dependencies;
      const { leader } = node.status();
      if (leader !== nodeId) throw notController(nodeId, leader, waitStatus.text);
      return await handler.handle(request);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return handler.refuse(toError(thrown), request);
    }
  }

  #requirePermission<A extends Api>(
    handler: ControllerHandler<A>,
    request: RequestOf<A>,
    client: AccessClient | undefined,
  ): void {
    const operation = handler.operation(request);
    const { authorizer } = this.#dependencies;
    if (client === undefined || authorizer.allows(client, operation, 'cluster', clusterResource)) return;
    throw new BrokerError('BROKER_NOT_AUTHORIZED', `this user has no ${operation} permission on the cluster`);
  }
}

/**
 * The error of a request that reached a broker other than the controller. Retriable: a controller is elected soon, or
 * this broker learns of it.
 *
 * @param waitsFor - why there is no controller; empty if that is not known yet
 */
export function notController(nodeId: number, leader: number, waitsFor = ''): BrokerError {
  const controller =
    leader !== 0 ? `broker ${leader} is` : `none is elected${waitsFor === '' ? ' at the moment' : `; ${waitsFor}`}`;
  return new BrokerError('BROKER_NOT_CONTROLLER', `broker ${nodeId} is not the controller; ${controller}`, {
    retriable: true,
  });
}
