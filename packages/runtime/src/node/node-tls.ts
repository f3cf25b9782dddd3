import type * as net from 'node:net';
import type * as tls from 'node:tls';
import { assert } from '../base/assert.ts';
import { toError } from '../base/errors.ts';
import { type Connection, formatAddress } from '../ports/network.ts';
import {
  type SecuredConnection,
  type Tls,
  type TlsCertificate,
  type TlsCredentials,
  TlsError,
  type TlsErrorCode,
  type TlsSecureOptions,
} from '../ports/tls.ts';
import { type CertificateChain, describeCertificate, readCredentials } from '../ports/tls-certificates.ts';
import { loadTls } from './load-net.ts';
import { nodeClock } from './node-clock.ts';
import { NodeConnection } from './node-connection.ts';
import { isOfOpenSsl, reasonOf } from './node-errors.ts';
import { peerOf } from './node-tls-peer.ts';
import { type HandshakeHandlers, TlsAcceptor } from './tls-acceptor.ts';
import { TrustAnchors } from './trust-anchors.ts';

/** Creates a {@link Tls} with OpenSSL for connections of `createNodeNetwork`. */
export function createNodeTls(): Tls {
  return new NodeTls();
}

const ownConnections = 'createNodeTls secures connections of createNodeNetwork alone';

/** The first byte of a TLS connection: the content type of its first record (RFC 8446 section 5.1). */
const handshakeRecord = 0x16;

class NodeTls implements Tls {
  /** Parsing credentials takes about a millisecond. A reload passes a new object. */
  readonly #prepared = new WeakMap<TlsCredentials, () => PreparedCredentials>();

  checkCredentials(credentials: TlsCredentials): TlsCertificate {
    return this.#prepare(credentials).certificate;
  }

  async isRequested(connection: Connection): Promise<boolean> {
    assert(connection instanceof NodeConnection, ownConnections);
    const firstByte = await connection.firstByte();
    if (firstByte !== undefined) return firstByte === handshakeRecord;
    connection.destroy();
    const message = `${formatAddress(connection.remoteAddress)} closed the connection before it sent anything`;
    throw new TlsError('TLS_CLOSED', message, { retriable: true });
  }

  async secure(connection: Connection, options: TlsSecureOptions): Promise<SecuredConnection> {
    assert(connection instanceof NodeConnection, ownConnections);
    const socket = connection.giveAway();
    try {
      return await handshake(
        socket,
        this.#prepare(options.credentials),
        options,
        formatAddress(connection.remoteAddress),
      );
    } catch (error) {
      socket.destroy();
      throw error;
    }
  }

  #prepare(credentials: TlsCredentials): PreparedCredentials {
    let prepared = this.#prepared.get(credentials);
    if (prepared === undefined) {
      prepared = prepareCredentials(credentials);
      this.#prepared.set(credentials, prepared);
    }
    return prepared();
  }
}

const earlyEnd = 'the connection was closed before the handshake was complete';

function handshake(
  socket: net.Socket,
  { context, acceptor }: PreparedCredentials,
  { role, timeoutMs }: TlsSecureOptions,
  remote: string,
): Promise<SecuredConnection> {
  return new Promise((resolve, reject) => {
    const settle = (): void => {
      timer.cancel();
      socket.off('close', onClose);
    };
    const fail = (code: TlsErrorCode, why: string, cause?: Error): void => {
      settle();
      const retriable = code !== 'TLS_HANDSHAKE';
      reject(new TlsError(code, `TLS handshake with ${remote}: ${why}`, { retriable, cause }));
    };
    const onClose = (): void => fail('TLS_CLOSED', earlyEnd);
    const timer = nodeClock.setTimer(timeoutMs, () => fail('TLS_TIMEOUT', `not complete within ${timeoutMs} ms`));
    const handlers: HandshakeHandlers = {
      onSecure(secured) {
        settle();
        secured.allowHalfOpen = true;
        // Created here and not after the promise resolves, so that no event of the socket is missed.
        const connection = new NodeConnection(secured);
        try {
          resolve({ connection, peer: peerOf(secured, role), protocol: secured.getProtocol() ?? '' });
        } catch (error) {
          // The certificate comes from the peer and may be malformed.
          fail('TLS_HANDSHAKE', 'the certificate of the peer cannot be parsed', toError(error));
        }
      },
      onError(error) {
        if (isOfOpenSsl(error)) fail('TLS_HANDSHAKE', reasonOf(error), error);
        else fail('TLS_CLOSED', earlyEnd, error);
      },
    };
    socket.once('close', onClose);
    // A peer that ends the stream during the handshake has aborted it.
    socket.allowHalfOpen = false;
    if (socket.destroyed) onClose();
    else if (role === 'server') acceptor.accept(socket, handlers);
    else connect(socket, context, handlers);
  });
}

/** The client role. The caller decides which host it trusts, so no host name is sent or verified. */
function connect(socket: net.Socket, secureContext: tls.SecureContext, handlers: HandshakeHandlers): void {
  const secured = loadTls().connect({
    socket,
    secureContext,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
  secured.on('error', handlers.onError);
  secured.once('secureConnect', () => {
    handlers.onSecure(secured);
    secured.off('error', handlers.onError);
  });
}

/** Credentials as OpenSSL contexts, created once and used for every connection. */
interface PreparedCredentials {
  readonly certificate: TlsCertificate;
  /** For the client role. */
  readonly context: tls.SecureContext;
  /** For the server role. */
  readonly acceptor: TlsAcceptor;
}

/** @throws TlsError `TLS_CREDENTIALS` */
function prepareCredentials(credentials: TlsCredentials): () => PreparedCredentials {
  const { chain, authorities } = readCredentials(credentials);
  return new TrustAnchors(authorities.map(String)).follow((ca) => createContexts(chain, credentials.privateKey, ca));
}

function createContexts(chain: CertificateChain, key: string, ca: string[]): PreparedCredentials {
  const options: tls.SecureContextOptions = {
    cert: chain.map(String).join(''),
    key,
    // With an empty list, Node would trust the system's certificate authorities.
    ca,
    minVersion: 'TLSv1.3',
  };
  try {
    const context = loadTls().createSecureContext(options);
    return { certificate: describeCertificate(chain[0]), context, acceptor: new TlsAcceptor(options) };
  } catch (error) {
    const cause = toError(error);
    throw new TlsError('TLS_CREDENTIALS', `TLS credentials: ${reasonOf(cause)}`, { cause });
  }
}
