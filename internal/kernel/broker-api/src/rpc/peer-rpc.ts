import {
  type Deferred,
  defer,
  inputError,
  type Logger,
  type Outcome,
  reportIfProgrammingError,
  toError,
} from '@streambus/runtime';
import { type AnyChannel, type Channel, type Codec, defineChannel, type Transport } from '@streambus/transport';
import { BrokerError } from '../errors.ts';
import { PeerStreams } from './peer-streams.ts';

/** A message between two brokers. `cancel` ends a request early, and `failure` is the response to a request that failed. */
type PeerMessage =
  | { readonly kind: 'request' | 'response'; readonly id: number; readonly chunks: readonly Uint8Array[] }
  | { readonly kind: 'cancel' | 'failure'; readonly id: number };

const kinds = ['request', 'response', 'cancel', 'failure'] as const;
const headerBytes = 5;

const codec: Codec<PeerMessage> = {
  encode: (message) => Buffer.concat(toChunks(message)),
  encodeChunks: toChunks,
  decode(bytes) {
    const kind = kinds[bytes[0] ?? -1];
    if (kind === undefined || bytes.length < headerBytes)
      throw inputError(new RangeError(`invalid message between brokers: type ${bytes[0]}, ${bytes.length} bytes`));
    const id = new DataView(bytes.buffer, bytes.byteOffset).getUint32(1);
    return kind === 'request' || kind === 'response'
      ? { kind, id, chunks: [bytes.subarray(headerBytes)] }
      : { kind, id };
  },
};

function toChunks(message: PeerMessage): readonly Uint8Array[] {
  const header = new Uint8Array(headerBytes);
  header[0] = kinds.indexOf(message.kind);
  new DataView(header.buffer).setUint32(1, message.id);
  return 'chunks' in message ? [header, ...message.chunks] : [header];
}

/** Handles a request of another broker. The signal is aborted when the other broker no longer waits for the response. */
export type PeerRequestHandler = (
  from: number,
  request: Uint8Array,
  signal: AbortSignal,
) => Promise<readonly Uint8Array[]>;

/** Limit on concurrent requests from one peer. Further requests fail. */
const maxOpenRequests = 64;

/** Requests, responses and record streams between brokers, over the one connection of each pair. When the connection is lost, open requests fail on both sides. */
export class PeerRpc {
  /** Channel for the options of the transport. */
  readonly channel: Channel<PeerMessage> & AnyChannel = defineChannel({
    name: 'broker.requests',
    codec,
    maxQueuedMessages: 2 * maxOpenRequests,
    maxQueuedBytes: 64 * 1024 * 1024,
    whilePeerIsDown: 'drop',
  });
  readonly streams: PeerStreams;
  readonly #logger: Logger;
  /** Requests that this broker sent, by number. */
  readonly #calls = new Map<number, { readonly to: number; readonly response: Deferred<Uint8Array> }>();
  /** Requests that this broker is handling, by peer and the peer's number. */
  readonly #served = new Map<number, Map<number, AbortController>>();
  #transport: Pick<Transport, 'send' | 'receive' | 'subscribe'> | undefined;
  #handler: PeerRequestHandler | undefined;
  #unsubscribe: () => void = () => {};
  readonly #upListeners = new Set<(id: number) => void>();
  #lastId = 0;

  constructor(logger: Logger) {
    this.#logger = logger;
    this.streams = new PeerStreams(logger);
  }

  /** All channels, for the options of the transport. */
  get channels(): readonly AnyChannel[] {
    return [this.channel, this.streams.channel];
  }

  /** Connects this object to the transport. Call it before the transport starts, or the first requests are lost. */
  attach(transport: Pick<Transport, 'send' | 'receive' | 'subscribe'>): void {
    this.#transport = transport;
    // Attach the streams first, so that a follower can use them as soon as it is told of a new connection.
    this.streams.attach(transport);
    transport.receive(this.channel, (from, message) => this.#receive(from, message));
    this.#unsubscribe = transport.subscribe({
      onPeerUp: ({ id }) => {
        for (const listener of this.#upListeners) listener(id);
      },
      onPeerDown: (id) => this.#onDown(id),
    });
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
  }

  /** Fails all open requests. */
  stop(): void {
    this.#unsubscribe();
    this.streams.stop();
    for (const id of new Set([...this.#served.keys(), ...Array.from(this.#calls.values(), ({ to }) => to)])) {
      this.#onDown(id);
    }
    this.#handler = undefined;
    this.#transport = undefined;
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param signal - cancels the request on both sides
   * @throws BrokerError `BROKER_PEER_UNREACHABLE`; the signal's reason
   */
  async call(to: number, chunks: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> {
    signal.throwIfAborted();
    this.#lastId = (this.#lastId + 1) >>> 0;
    const id = this.#lastId;
    const result = this.#transport?.send(to, this.channel, { kind: 'request', id, chunks }) ?? 'stopped';
    if (result !== 'queued') throw unreachable(to, result, 'rejected');
    const response = defer<Uint8Array>();
    this.#calls.set(id, { to, response });
    const onAbort = (): void => {
      this.#transport?.send(to, this.channel, { kind: 'cancel', id });
      response.reject(signal.reason);
    };
    signal.addEventListener('abort', onAbort, { once: true });
    try {
      return await response.promise;
    } finally {
      this.#calls.delete(id);
      signal.removeEventListener('abort', onAbort);
    }
  }

  #receive(from: number, message: PeerMessage): void {
    switch (message.kind) {
      case 'request':
        void this.#respond(from, message.id, message.chunks[0] ?? new Uint8Array(0));
        break;
      case 'cancel':
        this.#served.get(from)?.get(message.id)?.abort();
        break;
      case 'response':
        this.#callOf(from, message.id)?.resolve(message.chunks[0] ?? new Uint8Array(0));
        break;
      case 'failure':
        this.#callOf(from, message.id)?.reject(unreachable(from, 'it reported an error; see its log'));
    }
  }

  #callOf(from: number, id: number): Deferred<Uint8Array> | undefined {
    const call = this.#calls.get(id);
    return call?.to === from ? call.response : undefined;
  }

  async #respond(from: number, id: number, request: Uint8Array): Promise<void> {
    const open = this.#served.get(from) ?? new Map<number, AbortController>();
    this.#served.set(from, open);
    const controller = new AbortController();
    if (this.#handler === undefined || open.size >= maxOpenRequests) {
      this.#transport?.send(from, this.channel, { kind: 'failure', id });
      return;
    }
    open.set(id, controller);
    try {
      const chunks = await this.#handler(from, request, controller.signal);
      if (controller.signal.aborted) return;
      const result = this.#transport?.send(from, this.channel, { kind: 'response', id, chunks });
      if (result !== 'queued') throw inputError(new RangeError(`the response was dropped: ${result}`));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The request failed because the caller cancelled it, for example a browser that left the page.
      if (controller.signal.aborted) return;
      this.#logger.warn({ peer: from, err: toError(thrown) }, 'cannot handle a request of another broker');
      this.#transport?.send(from, this.channel, { kind: 'failure', id });
    } finally {
      open.delete(id);
    }
  }

  #onDown(id: number): void {
    for (const controller of this.#served.get(id)?.values() ?? []) controller.abort();
    this.#served.delete(id);
    for (const { to, response } of this.#calls.values())
      if (to === id) response.reject(unreachable(id, 'connection lost'));
  }
}

/** @param outcome - `rejected`: the request was not sent */
function unreachable(to: number, why: string, outcome: Outcome = 'unknown'): BrokerError {
  const message = `the request to broker ${to} failed: ${why}`;
  return new BrokerError('BROKER_PEER_UNREACHABLE', message, { retriable: true, outcome });
}
