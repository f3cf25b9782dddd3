import { constants } from 'node:crypto';
import type * as net from 'node:net';
import type * as tls from 'node:tls';
import { loadTls } from './load-net.ts';

export interface HandshakeHandlers {
  onSecure(socket: tls.TLSSocket): void;
  onError(error: Error): void;
}

/**
 * The server role of the handshake. Only a TLS server of Node reports why a client's certificate is invalid, so this
 * is a server that does not listen and is given its sockets.
 */
export class TlsAcceptor {
  readonly #server: tls.Server;
  /** Keyed by the connection's two addresses, because the server's events identify their socket by nothing else. */
  readonly #waiting = new Map<string, HandshakeHandlers>();

  constructor(options: tls.TlsOptions) {
    this.#server = loadTls().createServer({
      requestCert: true,
      ...options,
      rejectUnauthorized: false,
      // With this option a ticket contains only the id of a session that is not stored, so no session is resumed and
      // every connection presents its certificate.
      secureOptions: constants.SSL_OP_NO_TICKET,
      // The caller has its own timeout; Node's default is two minutes.
      handshakeTimeout: 2 ** 31 - 1,
    });
    this.#server.on('secureConnection', (socket) => this.#take(socket)?.onSecure(socket));
    this.#server.on('tlsClientError', (error, socket) => this.#take(socket)?.onError(error));
  }

  accept(socket: net.Socket, handlers: HandshakeHandlers): void {
    const key = keyOf(socket);
    this.#waiting.set(key, handlers);
    socket.once('close', () => {
      if (this.#waiting.get(key) === handlers) this.#waiting.delete(key);
    });
    this.#server.emit('connection', socket);
  }

  #take(socket: tls.TLSSocket): HandshakeHandlers | undefined {
    const key = keyOf(socket);
    const handlers = this.#waiting.get(key);
    this.#waiting.delete(key);
    return handlers;
  }
}

function keyOf(socket: net.Socket): string {
  return `${socket.localAddress} ${socket.localPort} ${socket.remoteAddress} ${socket.remotePort}`;
}
