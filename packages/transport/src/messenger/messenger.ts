import type { Clock, Logger } from '@streambus/runtime';
import type { Channel } from '../api/channel.ts';
import type { NodeId } from '../api/options.ts';
import type { MessageHandler, Transport } from '../api/transport.ts';
import type { RequestDefinition } from './define-request.ts';

/** When a call gives up. With neither option, it gives up after 30 seconds. */
export interface CallOptions {
  /** Cancels the call, and aborts the signal of its handler. It replaces the default timeout. */
  readonly signal?: AbortSignal | undefined;
  /** Includes the wait for a connection and for room. `Infinity` disables the timeout. */
  readonly timeoutMs?: number | undefined;
}

/** The third argument of a {@link MessengerHandler}. */
export interface HandlerContext {
  /** Aborted when the caller cancels or times out, the connection is lost, or this node stops. */
  readonly signal: AbortSignal;
}

/** Computes a response. What it throws is logged, and fails the call with `MESSENGER_HANDLER_FAILED`. */
export type MessengerHandler<Request, Response> = (
  from: NodeId,
  request: Request,
  context: HandlerContext,
) => Response | PromiseLike<Response>;

/**
 * Requests with responses, and one-way messages that wait for room, on the connections of a transport.
 *
 * Invariants:
 * 1. A handler runs at most once per call, and never if the call fails with the outcome `rejected`.
 * 2. Calls to one peer with the same request or channel are sent in call order, and their handlers start in that order.
 * 3. No message is dropped for lack of room, so the messenger never causes `onUnreachable` for a connected peer.
 * 4. Per peer and request, at most `maxOpenRequests` handlers run, even if they ignore their signals, and as many
 *    requests wait for them. `maxOpenBytes` applies in the same way.
 * 5. Per peer and request or channel, at most `maxPendingCalls` calls with `maxPendingBytes` are pending. Further calls
 *    fail with `MESSENGER_BUSY`.
 */
export interface Messenger {
  /**
   * Sets the handler of a request; there is one per request. Handlers run concurrently.
   *
   * @returns a function that removes the handler
   * @throws MessengerError `MESSENGER_UNKNOWN_REQUEST`
   * @throws TransportError `TRANSPORT_STATE` if the request already has a handler
   */
  handle<Request, Response>(
    definition: RequestDefinition<Request, Response>,
    handler: NoInfer<MessengerHandler<Request, Response>>,
  ): () => void;
  /**
   * Sends a request once the peer is connected and has room, and resolves with the response. It never retries. A
   * request to this node takes the same path without the network, so its handler also gets a decoded value.
   *
   * @throws MessengerError
   */
  request<Request, Response>(
    to: NodeId,
    definition: RequestDefinition<Request, Response>,
    request: NoInfer<Request>,
    options?: CallOptions,
  ): Promise<Response>;
  /**
   * Sends a one-way message to a peer, and resolves once that is connected and the message is in the channel's queue.
   * It promises no delivery: a lost connection loses the messages in flight.
   *
   * @throws MessengerError, always with the outcome `rejected`
   */
  write<Message>(
    to: NodeId,
    channel: Channel<Message>,
    message: NoInfer<Message>,
    options?: CallOptions,
  ): Promise<void>;
  /** Sets the handler of a one-way channel, like {@link Transport.receive}. @returns a function that removes it */
  receive<Message>(channel: Channel<Message>, handler: MessageHandler<Message>): () => void;
  /** Fails the pending calls, aborts the handlers, and refuses further requests. Stopping the transport does this too. */
  stop(): void;
}

/** The part of a transport that a messenger uses. */
export type MessengerTransport = Pick<
  Transport,
  'nodeId' | 'send' | 'trySend' | 'receive' | 'subscribe' | 'maxMessageBytes'
>;

/** The environment of a messenger. */
export interface MessengerDependencies {
  /** For timeouts. Default: Node's. */
  readonly clock?: Clock;
  /** Gets the errors of handlers. Default: silent, except for a process warning if the caller does not get the error. */
  readonly logger?: Logger;
  /**
   * Whether a peer may call this node at this moment. Otherwise its requests fail with `MESSENGER_NO_HANDLER`, and its
   * messages do not reach the handlers of {@link Messenger.receive}. Default: every peer.
   */
  readonly admits?: (from: NodeId) => boolean;
}
