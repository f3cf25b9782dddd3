import type { Connection, ConnectionHandlers, NetworkError, SendablePiece, SocketAddress } from '@streambus/runtime';
import type { Principal } from '@streambus/security';
import type { LoginService } from './authentication/login-service.ts';

/** A client that speaks HTTP on a listener for Kafka clients. */
export interface HttpClient {
  /** The connection's data starts with the bytes that identified the protocol. */
  readonly connection: Connection;
  /** The principal from its TLS certificate; `anonymous` without one. */
  readonly principal: Principal;
  /** Authenticates requests; undefined if {@link principal} already identifies the client. */
  readonly login: LoginService | undefined;
  /** Call when the client has authenticated, so that its connection may stay open. */
  onLogin(): void;
}

/**
 * Serves the HTTP requests of one client. @returns a function that completes the requests in progress and closes the
 * connection
 */
export type ServeHttp = (client: HttpClient) => () => void;

/** Requests for the admin listener, which a scraper or a probe sends to the wrong port. */
const firstLine = /^(?:GET|HEAD|POST|PUT|DELETE|OPTIONS) (?!\/metrics|\/health)/;
const firstLineBytes = 16;

/**
 * Whether a connection begins with an HTTP request. This is unambiguous: read as a Kafka frame length, the first four
 * bytes of an HTTP method would exceed a gigabyte.
 */
export function isHttpRequest(firstBytes: Uint8Array): boolean {
  const first = firstBytes[0] ?? 0;
  // Kafka requests begin with 0 nearly always.
  if (first < 0x40) return false;
  return firstLine.test(Buffer.from(firstBytes.subarray(0, firstLineBytes)).toString('latin1'));
}

/**
 * A connection that is handed to the HTTP server after its first bytes were read. Events arrive via {@link handlers}.
 */
export class HandedConnection implements Connection {
  readonly #connection: Connection;
  readonly #onWrite: () => void;
  readonly #early: Uint8Array[];
  #to: ConnectionHandlers | undefined;
  #hasEnded = false;
  #closed: { readonly error: NetworkError | undefined } | undefined;

  /**
   * @param firstBytes - that have been read
   * @param onWrite - called before each write
   */
  constructor(connection: Connection, firstBytes: Uint8Array, onWrite: () => void) {
    this.#connection = connection;
    this.#onWrite = onWrite;
    this.#early = [Buffer.from(firstBytes)];
    // Stay paused until the HTTP server is loaded and starts to read.
    connection.pause();
  }

  /** The owner of the underlying connection forwards its events to these handlers. */
  readonly handlers: Required<Omit<ConnectionHandlers, 'borrowsData' | 'nextMemory'>> = {
    onData: (chunk) => {
      const owned = Buffer.from(chunk);
      if (this.#to === undefined) this.#early.push(owned);
      else this.#to.onData(owned);
    },
    onDrain: () => this.#to?.onDrain?.(),
    onEnd: () => {
      this.#hasEnded = true;
      this.#to?.onEnd?.();
    },
    onClose: (error?: NetworkError) => {
      this.#closed = { error };
      this.#to?.onClose(error);
    },
  };

  get localAddress(): SocketAddress {
    return this.#connection.localAddress;
  }

  get remoteAddress(): SocketAddress {
    return this.#connection.remoteAddress;
  }

  get queuedBytes(): number {
    return this.#connection.queuedBytes;
  }

  start(handlers: ConnectionHandlers): void {
    this.#to = handlers;
    for (const chunk of this.#early.splice(0)) handlers.onData(chunk);
    if (this.#hasEnded) handlers.onEnd?.();
    if (this.#closed !== undefined) handlers.onClose(this.#closed.error);
    else this.#connection.resume();
  }

  write(chunks: readonly SendablePiece[], onSent?: () => void): boolean {
    this.#onWrite();
    return this.#connection.write(chunks, onSent);
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  end(): void {
    this.#connection.end();
  }

  destroy(): void {
    this.#connection.destroy();
  }
}
