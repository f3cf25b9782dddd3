import { type Deferred, type Logger, type Outcome, reportIfProgrammingError } from '@streambus/runtime';
import {
  type AnyChannel,
  type Codec,
  createMessenger,
  defineRequest,
  type Messenger,
  MessengerError,
  type MessengerTransport,
  type RequestDefinition,
} from '@streambus/transport';
import { BrokerError } from '../errors.ts';
import { PeerStreams } from './peer-streams.ts';

/** An encoded Kafka request or response. A received one has exactly one chunk. */
type Chunks = readonly Uint8Array[];

const codec: Codec<Chunks> = {
  encode: (chunks) => Buffer.concat(chunks),
  encodeChunks: (chunks) => chunks,
  decode: (bytes) => [bytes],
};

/** Handles a request of another broker. The signal is aborted when the other broker no longer waits for the response. */
export type PeerRequestHandler = (
  from: number,
  request: Uint8Array,
  signal: AbortSignal,
) => Promise<readonly Uint8Array[]>;

/** Requests, responses and record streams between brokers, over the one connection of each pair. When the connection is lost, open requests fail on both sides. */
export class PeerRpc {
  /** Channel for the options of the transport. */
  readonly channel: RequestDefinition<Chunks, Chunks> = defineRequest({
    name: 'broker.requests',
    request: codec,
    response: codec,
    maxOpenRequests: 64,
    // The number of requests and the transport's limit for one message bound the bytes.
    maxOpenBytes: Number.MAX_SAFE_INTEGER,
    // Callers have their own retries, and may choose another broker for them.
    failFast: true,
    // An error of a call may reach a client, which must not learn the internals of another broker.
    exposesErrors: false,
  });
  readonly streams: PeerStreams;
  readonly #logger: Logger;
  #messenger: Messenger | undefined;
  #ownId: number | undefined;
  #handler: PeerRequestHandler | undefined;
  #removeHandler: (() => void) | undefined;
  #unsubscribe: () => void = () => {};
  readonly #upListeners = new Set<(id: number) => void>();
  /** The responses that other brokers wait for. */
  readonly #open = new Set<Deferred<Chunks>>();

  constructor(logger: Logger) {
    this.#logger = logger;
    this.streams = new PeerStreams(logger);
  }

  /** All channels, for the options of the transport. */
  get channels(): readonly AnyChannel[] {
    return [this.channel, this.streams.channel];
  }

  /** Connects this object to the transport. Call it before the transport starts, or the first requests are lost. */
  attach(transport: MessengerTransport): void {
    // Attach the streams first, so that a follower can use them as soon as it is told of a new connection.
    this.streams.attach(transport);
    this.#unsubscribe = transport.subscribe({
      onPeerUp: ({ id }) => {
        for (const listener of this.#upListeners) listener(id);
      },
    });
    this.#ownId = transport.nodeId;
    this.#messenger = createMessenger(transport, [this.channel], { logger: this.#logger });
    if (this.#handler !== undefined) this.serve(this.#handler);
  }

  /**
   * Calls the listener when a connection to another broker is established. @returns a function that removes the
   * listener
   */
  onUp(listener: (id: number) => void): () => void {
    this.#upListeners.add(listener);
    return () => this.#upListeners.delete(listener);
  }

  /** Starts to handle requests of other brokers. */
  serve(handler: PeerRequestHandler): void {
    this.#handler = handler;
    this.#removeHandler?.();
    this.#removeHandler = this.#messenger?.handle(this.channel, async (from, [request], { signal }) => {
      const response = Promise.withResolvers<Chunks>();
      this.#open.add(response);
      try {
        handler(from, request as Uint8Array, signal).then(response.resolve, response.reject);
        return await response.promise;
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        throw thrown;
      } finally {
        this.#open.delete(response);
      }
    });
  }

  /** Fails the requests of other brokers that are being handled, so that they retry elsewhere. The handlers continue. */
  failOpenRequests(): void {
    const details = { retriable: true, outcome: 'unknown' } as const;
    for (const response of this.#open)
      response.reject(
        new BrokerError('BROKER_PEER_UNREACHABLE', 'this broker is cut off from the controller', details),
      );
  }

  /** Fails all open requests. */
  stop(): void {
    this.#unsubscribe();
    this.streams.stop();
    this.#messenger?.stop();
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param signal - cancels the request on both sides
   * @throws BrokerError `BROKER_PEER_UNREACHABLE`; the signal's reason
   */
  async call(to: number, chunks: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> {
    signal.throwIfAborted();
    if (this.#messenger === undefined) throw unreachable(to, 'this broker has no connections to others', 'rejected');
    // A caller with outdated metadata would otherwise forward a request to itself again and again.
    if (to === this.#ownId) throw unreachable(to, 'that is this broker', 'rejected');
    try {
      const [response] = await this.#messenger.request(to, this.channel, chunks, { signal });
      return response as Uint8Array;
    } catch (thrown) {
      if (!(thrown instanceof MessengerError)) throw thrown;
      if (thrown.code === 'MESSENGER_ABORTED') throw signal.reason;
      throw unreachable(to, thrown.reason, thrown.outcome);
    }
  }
}

/** @param outcome - `rejected`: the request was not sent */
function unreachable(to: number, why: string, outcome: Outcome): BrokerError {
  const message = `the request to broker ${to} failed: ${why}`;
  return new BrokerError('BROKER_PEER_UNREACHABLE', message, { retriable: true, outcome });
}
