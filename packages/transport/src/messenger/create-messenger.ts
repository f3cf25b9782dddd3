import {
  checkArgument,
  checkFields,
  checkResult,
  conforms,
  is,
  type Logger,
  type Rule,
  reworded,
  silentLogger,
  toError,
} from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { type AnyChannel, type Channel, type Codec, isChannel } from '../api/channel.ts';
import { findOriginal } from '../api/channel-origin.ts';
import { checkNodeId } from '../api/check-calls.ts';
import { TransportError } from '../api/errors.ts';
import type { NodeId } from '../api/options.ts';
import type { MessageHandler, SendResult } from '../api/transport.ts';
import { abortedBy, Deadlines } from './deadlines.ts';
import {
  type AnyRequest,
  isRequest,
  oneWayChannelRule,
  type RequestDefinition,
  requestRule,
} from './define-request.ts';
import { type Envelope, envelopeCodec } from './envelope.ts';
import { MessengerError } from './errors.ts';
import { type Failure, sendFailures, toMessengerError } from './failures.ts';
import type {
  CallOptions,
  Messenger,
  MessengerDependencies,
  MessengerHandler,
  MessengerTransport,
} from './messenger.ts';
import { encodePayload, type Payload } from './payload.ts';
import { PeerRoutes, type PeerRoutesDependencies, subjectOf } from './peer-routes.ts';

const transportRule = is.withMethods('a transport', 'send', 'receive', 'subscribe');
const requestsRule: Rule = reworded(is.arrayOf(isChannel), 'an array of requests from defineRequest');
const callOptionRules = { signal: is.optional(is.signal), timeoutMs: is.optional(is.number(0)) };
const noOptions: CallOptions = {};

/**
 * Creates the messenger of a transport. Create it before the transport starts: a request that arrives earlier is
 * dropped, and its caller times out. It stops with the transport.
 *
 * A transport of your own should implement `trySend`, `onPeerRemoved` and `onStop`. Without `trySend` the messenger
 * uses `send`, which treats a full queue as a loss.
 *
 * @param requests - what this node sends or handles. Each must be among the transport's `channels`. One-way channels
 *   are skipped, so the same array serves both
 * @throws TransportError `TRANSPORT_INVALID_OPTION` if the transport does not have a request; `TRANSPORT_STATE` if
 *   another messenger has it
 */
export function createMessenger(
  transport: MessengerTransport,
  requests: readonly AnyChannel[],
  dependencies: MessengerDependencies = {},
): Messenger {
  checkArgument('transport', transport, transportRule);
  checkArgument('requests', requests, requestsRule);
  checkFields('createMessenger', dependencies, {
    clock: is.optional(is.clock),
    logger: is.optional(is.logger),
    admits: is.optional(is.function),
  });
  return new TransportMessenger(transport, requests, dependencies);
}

class TransportMessenger implements Messenger {
  readonly #transport: MessengerTransport;
  readonly #requests: ReadonlySet<AnyRequest>;
  readonly #oneWayChannels: ReadonlySet<AnyChannel>;
  readonly #handlers = new Map<AnyRequest, MessengerHandler<unknown, unknown>>();
  /** An entry lasts until the transport removes its node, or for one call if the transport does not have it. */
  readonly #peers = new Map<NodeId, PeerRoutes>();
  readonly #peerDependencies: PeerRoutesDependencies;
  #isStopped = false;

  constructor(transport: MessengerTransport, channels: readonly AnyChannel[], dependencies: MessengerDependencies) {
    const { clock = nodeClock, logger = silentLogger, admits } = dependencies;
    this.#transport = transport;
    this.#requests = new Set(channels.filter(isRequest));
    this.#oneWayChannels = new Set(channels.filter((channel) => !isRequest(channel)));
    this.#peerDependencies = {
      deadlines: new Deadlines(clock),
      logger,
      handlers: this.#handlers,
      admits: (from) => from === transport.nodeId || admits === undefined || isAdmitted(admits, from, logger),
      isStopped: () => this.#isStopped,
      trySend: (to, channel, message, chunks) => this.#trySend(to, channel, message, chunks),
    };
    this.#registerChannels();
    // The registrations outlive `stop`, so that peers get a failure instead of a timeout.
    transport.subscribe({
      onPeerUp: ({ id }) => this.#peers.get(id)?.onConnected(),
      onRoom: (id, channel) => this.#peers.get(id)?.onRoom(channel),
      onPeerDown: (id) => this.#peers.get(id)?.onDisconnected(),
      onConnectFailed: (id, { failure, detail }) => {
        this.#knownPeer(id).connectFailures.set(failure, detail);
      },
      onPeerRemoved: (id) => this.#remove(id),
      onStop: () => this.stop(),
    });
  }

  handle<Request, Response>(
    definition: RequestDefinition<Request, Response>,
    handler: MessengerHandler<Request, Response>,
  ): () => void {
    const own = this.#ownRequest(definition);
    checkArgument('handler', handler, is.function);
    if (this.#handlers.has(own))
      throw new TransportError('TRANSPORT_STATE', `request '${definition.name}' has a handler already`);
    this.#handlers.set(own, handler as MessengerHandler<unknown, unknown>);
    return () => {
      if (this.#handlers.get(own) === handler) this.#handlers.delete(own);
    };
  }

  async request<Request, Response>(
    to: NodeId,
    definition: RequestDefinition<Request, Response>,
    request: Request,
    options: CallOptions = noOptions,
  ): Promise<Response> {
    const own = this.#ownRequest(definition);
    const payload = this.#prepare('request', to, own, own.request, request, options);
    try {
      return (await this.#peer(to).exchange(own).requester.request(payload, options)) as Response;
    } catch (thrown) {
      this.#forgetIfUnknown(to);
      throw thrown;
    }
  }

  async write<Message>(
    to: NodeId,
    channel: Channel<Message>,
    message: Message,
    options: CallOptions = noOptions,
  ): Promise<void> {
    checkArgument('channel', channel, oneWayChannelRule);
    const payload = this.#prepare('message', to, channel, channel.codec, message, options);
    if (to === this.#transport.nodeId) {
      const reason = 'that is this node; write reaches only peers, while request may address its own node';
      throw toMessengerError(subjectOf('message', channel, to), { code: 'MESSENGER_UNKNOWN_PEER', reason }, false);
    }
    // The copies of a channel share one writer, and so its order and limits.
    const original = this.#oneWayChannels.has(channel) ? channel : findOriginal(this.#oneWayChannels, channel);
    try {
      await this.#peer(to)
        .writer(original ?? channel)
        .write(message, payload, options);
    } catch (thrown) {
      this.#forgetIfUnknown(to);
      if (!(thrown instanceof TransportError && thrown.code === 'TRANSPORT_INVALID_OPTION')) throw thrown;
      const reason = "it is not among the channels of this node's transport";
      throw toMessengerError(subjectOf('message', channel, to), { code: 'MESSENGER_UNKNOWN_REQUEST', reason }, false);
    }
  }

  receive<Message>(channel: Channel<Message>, handler: MessageHandler<Message>): () => void {
    checkArgument('channel', channel, oneWayChannelRule);
    checkArgument('handler', handler, is.function);
    const remove: unknown = this.#transport.receive(channel, (from, message) =>
      this.#peerDependencies.admits(from) ? handler(from, message) : undefined,
    );
    return () => void (typeof remove === 'function' && remove());
  }

  stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    for (const peer of this.#peers.values()) peer.close(sendFailures.stopped);
  }

  /** Registers all requests with the transport, or none. */
  #registerChannels(): void {
    const removals: unknown[] = [];
    try {
      for (const definition of this.#requests) {
        const onEnvelope = (from: NodeId, envelope: Envelope): void => this.#onEnvelope(from, definition, envelope);
        removals.push(this.#transport.receive(definition, onEnvelope));
      }
    } catch (thrown) {
      for (const remove of removals) if (typeof remove === 'function') remove();
      throw thrown;
    }
  }

  #ownRequest(definition: AnyRequest): AnyRequest {
    if (this.#requests.has(definition)) return definition;
    checkArgument('definition', definition, requestRule);
    const original = findOriginal(this.#requests, definition);
    if (original !== undefined) return original;
    const names = [...this.#requests].map(({ name }) => name);
    const advice = names.includes(definition.name)
      ? 'it has another definition with this name; pass the same object'
      : `it has [${names.join(', ')}]`;
    const message = `request '${definition.name}' was not given to this messenger: ${advice}`;
    throw new MessengerError('MESSENGER_UNKNOWN_REQUEST', message);
  }

  /** Checks a call and encodes its value, so that later changes to the value have no effect. */
  #prepare<Value>(
    kind: 'request' | 'message',
    to: NodeId,
    channel: AnyChannel,
    codec: Codec<Value>,
    value: Value,
    options: CallOptions,
  ): Payload {
    checkNodeId('to', to);
    if (options !== noOptions) checkCallOptions(kind === 'request' ? 'request' : 'write', options);
    const refuse = (failure: Failure): Error => toMessengerError(subjectOf(kind, channel, to), failure, false);
    if (this.#isStopped) throw refuse(sendFailures.stopped);
    if (options.signal?.aborted) throw refuse(abortedBy(options.signal));
    let payload: Payload;
    try {
      payload = encodePayload(codec, value);
    } catch (cause) {
      throw refuse({ code: 'MESSENGER_INVALID_MESSAGE', reason: toError(cause).message, cause });
    }
    const { maxMessageBytes = Number.POSITIVE_INFINITY } = this.#transport;
    if (payload.length <= maxMessageBytes) return payload;
    const reason = `it has ${payload.length} bytes; maxMessageBytes is ${maxMessageBytes}`;
    throw refuse({ code: 'MESSENGER_TOO_LARGE', reason });
  }

  #onEnvelope(from: NodeId, definition: AnyRequest, { kind, id, chunks }: Envelope): void {
    const { requester, responder } = this.#knownPeer(from).exchange(definition);
    const body = chunks[0] as Uint8Array;
    if (kind === 'request') responder.onRequest(id, body);
    else if (kind === 'cancel') responder.onCancel(id);
    else requester.onResponse(kind, id, body);
  }

  #trySend(to: NodeId, channel: AnyChannel, message: unknown, chunks: readonly Uint8Array[]): SendResult {
    const transport = this.#transport;
    if (to === transport.nodeId && isRequest(channel)) return this.#sendToSelf(channel, Buffer.concat(chunks));
    return transport.trySend?.(to, channel, chunks) ?? transport.send(to, channel, message);
  }

  /** The size limit applies as for a peer, so that a call does not work only while this node is the leader. */
  #sendToSelf(definition: AnyRequest, bytes: Uint8Array): SendResult {
    const { nodeId, maxMessageBytes = Number.POSITIVE_INFINITY } = this.#transport;
    if (bytes.length > maxMessageBytes) return 'too-large';
    queueMicrotask(() => this.#onEnvelope(nodeId, definition, envelopeCodec.decode(bytes)));
    return 'queued';
  }

  #peer(id: NodeId): PeerRoutes {
    let peer = this.#peers.get(id);
    if (peer === undefined) {
      peer = new PeerRoutes(id, this.#peerDependencies);
      this.#peers.set(id, peer);
    }
    return peer;
  }

  #knownPeer(id: NodeId): PeerRoutes {
    const peer = this.#peer(id);
    peer.isKnown = true;
    return peer;
  }

  /** Calls to a node that the transport does not have fail at once, and no event would ever remove its routes. */
  #forgetIfUnknown(id: NodeId): void {
    if (this.#peers.get(id)?.isKnown === false) this.#peers.delete(id);
  }

  #remove(id: NodeId): void {
    const peer = this.#peers.get(id);
    this.#peers.delete(id);
    peer?.close(sendFailures['unknown-peer']);
  }
}

function isAdmitted(admits: (from: NodeId) => boolean, from: NodeId, logger: Logger): boolean {
  try {
    return checkResult('admits', admits(from), is.boolean);
  } catch (thrown) {
    logger.error({ peer: from, err: toError(thrown) }, 'admits failed: the peer is not admitted');
    return false;
  }
}

/** @throws TypeError */
function checkCallOptions(call: string, options: CallOptions): void {
  // A signal has none of the options, so it would be accepted and ignored.
  if (conforms(options, is.signal)) throw new TypeError(`the options of ${call} are an AbortSignal; pass { signal }`);
  checkFields(call, options, callOptionRules);
}
