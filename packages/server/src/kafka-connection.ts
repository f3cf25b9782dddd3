import { apis, createFrameCutter, type FrameCutter, KafkaError } from '@streambus/kafka';
import {
  type Connection,
  checkResult,
  InvariantError,
  is,
  type NetworkError,
  reportIfProgrammingError,
  type SocketAddress,
  toError,
} from '@streambus/runtime';
import type { BufferHolder } from './buffered-memory.ts';
import { ClientIdentity } from './client-identity.ts';
import type { ConnectionOptions, IdentifiedConnection, SharedDependencies } from './connection-options.ts';
import { RequestError } from './errors.ts';
import { explainForeignProtocol } from './foreign-protocol.ts';
import { HandedConnection, isHttpRequest } from './http-client.ts';
import { apiKeyOf, RequestPipeline } from './request-pipeline.ts';
import type { RequestRouter } from './request-router.ts';
import type { ConnectionRefusal } from './server-metrics.ts';

export interface ConnectionDependencies extends SharedDependencies {
  onClosed(connection: KafkaConnection): void;
}

/** One error for all connections, as thousands may close at once. */
const connectionClosed = new Error('the client has closed its connection');

/**
 * One client connection, from its first byte until it closes. It passes the received bytes to one of three:
 *
 * - the HTTP server, for good, if the first bytes are an HTTP request;
 * - the authenticator of {@link ClientIdentity}, until the client has authenticated;
 * - the {@link RequestPipeline}, as whole requests.
 */
export class KafkaConnection implements BufferHolder {
  readonly #connection: Connection;
  readonly #options: ConnectionOptions;
  readonly #dependencies: ConnectionDependencies;
  readonly #cutter: FrameCutter;
  readonly #closed = new AbortController();
  readonly #identity: ClientIdentity;
  readonly #pipeline: RequestPipeline;
  /** Whether a whole request has been read. */
  #speaksKafka = false;
  /** Whether the client has sent more than its handshake. */
  #isInUse = false;
  #hasReceived = false;
  /** Set for a client that speaks HTTP. */
  #http: { readonly connection: HandedConnection; readonly finish: () => void } | undefined;
  /** The server has closed it; responses in progress are only awaited. */
  #refused = false;
  /** See {@link expire}. */
  #expiry: { readonly exemptKeys: readonly number[]; hadPeriod: boolean } | undefined;

  constructor(
    { connection, principal }: IdentifiedConnection,
    options: ConnectionOptions,
    dependencies: ConnectionDependencies,
  ) {
    this.#connection = connection;
    this.#options = options;
    this.#dependencies = dependencies;
    this.#cutter = createFrameCutter({ maxFrameBytes: options.maxFrameBytes, copies: true });
    const { signal } = this.#closed;
    this.#pipeline = new RequestPipeline(connection, options, dependencies, {
      signal,
      principal: () => this.#identity.principal,
      routes: () => this.#identity.routes,
      fail: (thrown) => this.#protocolError(thrown),
    });
    this.#identity = new ClientIdentity(principal, options, dependencies, {
      signal,
      pipeline: this.#pipeline,
      remoteAddress: () => this.remoteAddress,
      receive: (bytes) => this.#onData(bytes),
      drain: () => this.drain(),
      expire: () => this.refuse('session_expired'),
      fail: (thrown, explanation) => this.#protocolError(thrown, explanation),
    });
  }

  get remoteAddress(): SocketAddress {
    return this.#connection.remoteAddress;
  }

  /**
   * Time of the last received or sent byte, by the monotonic clock; a connection with a request in progress is active.
   */
  get lastActiveMs(): number {
    return this.isLoggingIn ? this.#dependencies.clock.monotonicMs() : this.#pipeline.lastActiveMs;
  }

  /** Whether the client is waiting for a response during authentication. */
  get isLoggingIn(): boolean {
    return this.#identity.authenticator?.isResponding === true;
  }

  /** Bytes that the client has not read. */
  get queuedBytes(): number {
    return this.#connection.queuedBytes;
  }

  /** Bytes that this connection makes the server buffer: parts of requests, queued requests, unread responses. */
  get bufferedBytes(): number {
    if (this.#refused) return 0;
    const authenticatingBytes = this.#identity.authenticator?.bufferedBytes ?? 0;
    return this.#cutter.pendingBytes + this.#connection.queuedBytes + authenticatingBytes + this.#pipeline.backlogBytes;
  }

  /** Starts reading; requests go to this router. */
  start(router: RequestRouter): void {
    this.#identity.start(router);
    this.#connection.start({
      borrowsData: true,
      onData: (chunk) => this.#onData(chunk),
      onDrain: () => {
        if (this.#http === undefined) this.#pipeline.onWritable();
        else this.#http.connection.handlers.onDrain();
      },
      onEnd: () => {
        if (this.#http === undefined) this.#pipeline.onPeerEnded();
        else this.#http.connection.handlers.onEnd();
      },
      onClose: (error) => {
        this.#http?.connection.handlers.onClose(error);
        this.#onClose(error);
      },
    });
  }

  /** Finishes the requests in progress, then closes. */
  drain(): void {
    if (this.#http === undefined) this.#pipeline.drain();
    else this.#http.finish();
  }

  /**
   * Called periodically once the connection is beyond the server's age limit. Open requests get one period to finish. An idle
   * connection is closed by its next request, because clients reconnect to the same server unless a request fails.
   *
   * @param exemptKeys - APIs whose requests are still handled
   */
  expire(exemptKeys: readonly number[]): void {
    // However slow its handshake, every client gets one request handled.
    if (!this.#isInUse && this.#http === undefined) return;
    const hadPeriod = this.#expiry?.hadPeriod === true;
    this.#expiry = { exemptKeys, hadPeriod: true };
    if (!hadPeriod) {
      if (this.#http === undefined) this.#pipeline.endLongPolls();
      else this.#http.finish();
    } else if (this.queuedBytes === 0 && (this.#http !== undefined || this.#pipeline.hasOpenRequests)) this.destroy();
  }

  cancelExpiry(): void {
    this.#expiry = undefined;
  }

  /** Closes at once, and counts the reason. */
  refuse(reason: ConnectionRefusal): void {
    this.#refused = true;
    this.#dependencies.onRefused(reason);
    this.#connection.destroy();
  }

  /** Closes the connection immediately, because it buffers more than any other while memory is short. */
  evict(): void {
    const { host, port } = this.remoteAddress;
    const fields = { client: `${host}:${port}`, bufferedBytes: this.bufferedBytes };
    this.#dependencies.logger.warn(fields, 'closed a connection: it holds most of memory.max.buffered.bytes');
    this.refuse('memory');
  }

  /** Closes at once. */
  destroy(): void {
    this.#connection.destroy();
  }

  #onData(chunk: Uint8Array): void {
    this.#pipeline.markActive();
    if (this.#pipeline.isDraining || this.#refused || this.#closed.signal.aborted) return;
    if (this.#maybeServeHttp(chunk)) return;
    const { authenticator } = this.#identity;
    if (authenticator === undefined) {
      this.#receiveRequests(chunk);
      return;
    }
    authenticator.receive(chunk);
    this.#dependencies.buffered.add(chunk.length);
  }

  #receiveRequests(chunk: Uint8Array): void {
    const pendingBytes = this.#cutter.pendingBytes;
    let frames: Uint8Array[];
    try {
      frames = this.#cutter.push(chunk);
      this.#pipeline.pauseIfThrottled();
      // The frame buffer may grow by more than the received bytes.
      this.#dependencies.buffered.add(Math.max(chunk.length, this.#cutter.pendingBytes - pendingBytes));
    } catch (thrown) {
      this.#protocolError(thrown, this.#speaksKafka ? undefined : explainForeignProtocol(chunk));
      return;
    }
    if (frames.length === 0 || this.#refused) return;
    this.#speaksKafka = true;
    this.#isInUse ||= frames.some((frame) => apiKeyOf(frame) !== apis.apiVersions.key);
    const expiry = this.#expiry;
    if (expiry !== undefined) {
      if (!frames.every((frame) => expiry.exemptKeys.includes(apiKeyOf(frame)))) {
        this.#pipeline.drain();
        return;
      }
      expiry.hadPeriod &&= this.#pipeline.hasOpenRequests;
    }
    this.#pipeline.enqueue(frames);
  }

  /** @returns false for a client that speaks Kafka's protocol */
  #maybeServeHttp(chunk: Uint8Array): boolean {
    if (this.#http !== undefined) {
      this.#http.connection.handlers.onData(chunk);
      return true;
    }
    if (this.#hasReceived) return false;
    this.#hasReceived = true;
    const { serveHttp, login } = this.#options;
    if (serveHttp === undefined || !isHttpRequest(chunk)) return false;
    const connection = new HandedConnection(this.#connection, chunk, () => this.#pipeline.markActive());
    const onLogin = (): void => this.#dependencies.onHttpAuthenticated();
    try {
      const finish = serveHttp({ connection, principal: this.#identity.principal, login, onLogin });
      this.#http = { connection, finish: checkResult('serveHttp', finish, is.function) };
      this.#identity.cancelAuthentication();
    } catch (thrown) {
      this.#protocolError(thrown);
    }
    return true;
  }

  /** @param explanation - more helpful than the message of the error */
  #protocolError(thrown: unknown, explanation?: string): void {
    reportIfProgrammingError(thrown);
    const { logger, onFatal } = this.#dependencies;
    const error = toError(thrown);
    if (error instanceof InvariantError) {
      onFatal(error);
      return;
    }
    const expected = error instanceof KafkaError || error instanceof RequestError;
    const { host, port } = this.#connection.remoteAddress;
    const client = `${host}:${port}`;
    // A client that sends garbage could fill the log with stack traces.
    if (expected) logger.warn({ client, code: error.code }, `closed a connection: ${explanation ?? error.message}`);
    else logger.error({ err: error, client }, 'closed a connection: internal error while handling a request');
    this.refuse(
      error instanceof KafkaError && error.code === 'KAFKA_FRAME_TOO_LARGE' ? 'request_too_large' : 'bad_request',
    );
  }

  #onClose(error: NetworkError | undefined): void {
    const { logger, onClosed } = this.#dependencies;
    if (error !== undefined) logger.debug({ err: error }, 'lost a client connection');
    this.#closed.abort(connectionClosed);
    this.#pipeline.close();
    this.#identity.close();
    onClosed(this);
  }
}
