import type * as tls from 'node:tls';
import { checkFields } from '../arguments/check-argument.ts';
import { conforms, is, type Rule } from '../arguments/rules.ts';
import { assert } from '../base/assert.ts';
import { toError } from '../base/errors.ts';
import { type Connection, formatAddress } from '../ports/network.ts';
import { TlsError, type TlsErrorCode } from '../ports/tls.ts';
import {
  type SecuredClient,
  type TlsServer,
  type TlsServerCredentials,
  type TlsServerOptions,
  tlsProtocols,
} from '../ports/tls-server.ts';
import { HandshakeQueue, type QueuedHandshake } from './handshake-queue.ts';
import { nodeClock } from './node-clock.ts';
import { NodeConnection } from './node-connection.ts';
import { isOfOpenSsl, reasonOf } from './node-errors.ts';
import { peerOf } from './node-tls-peer.ts';
import { TlsAcceptor } from './tls-acceptor.ts';
import { TrustAnchors } from './trust-anchors.ts';

/** The first byte of a TLS connection: the content type of its first record (RFC 8446 section 5.1). */
const handshakeRecord = 0x16;

const pem: Rule = [(value) => typeof value === 'string' || conforms(value, is.bytes), 'a string in PEM format'];

/**
 * Creates a {@link TlsServer} with OpenSSL for connections of `createNodeNetwork`.
 *
 * @throws TlsError `TLS_CREDENTIALS`
 */
export function createNodeTlsServer(options: TlsServerOptions): TlsServer {
  checkFields('createNodeTlsServer', options, {
    credentials: is.object,
    clientCertificates: is.oneOf('none', 'requested', 'required'),
    protocols: is.arrayOf(is.oneOf(...tlsProtocols)),
    handshakeTimeoutMs: is.number(),
    maxHandshakes: is.number(1),
  });
  return new NodeTlsServer(options);
}

class NodeTlsServer implements TlsServer {
  readonly #options: TlsServerOptions;
  readonly #queue: HandshakeQueue;
  #acceptor: () => TlsAcceptor;

  constructor(options: TlsServerOptions) {
    this.#options = options;
    this.#queue = new HandshakeQueue(options.maxHandshakes, nodeClock);
    this.#acceptor = createAcceptor(options, options.credentials);
  }

  renew(credentials: TlsServerCredentials): void {
    this.#acceptor = createAcceptor(this.#options, credentials);
  }

  async secure(connection: Connection): Promise<SecuredClient> {
    assert(connection instanceof NodeConnection, 'a TLS server of Node secures connections of createNodeNetwork alone');
    const handshake = new Handshake(connection, this.#options, () => this.#acceptor());
    try {
      // Wait for the first byte, so that a silent client costs only a socket and no TLS state.
      const firstByte = await Promise.race([connection.firstByte(), handshake.result]);
      if (firstByte === handshakeRecord) this.#queue.add(handshake);
      else if (firstByte === undefined) handshake.fail('TLS_CLOSED', 'the client closed the connection');
      else handshake.fail('TLS_HANDSHAKE', 'the client does not use TLS');
      return await handshake.result;
    } finally {
      this.#queue.remove(handshake);
    }
  }
}

function createAcceptor(options: TlsServerOptions, credentials: TlsServerCredentials): () => TlsAcceptor {
  // Node would take a missing certificate for none, and missing CAs for those of the system.
  checkFields(
    'credentials',
    credentials,
    { certificate: pem, privateKey: pem, authorities: is.optional(pem) },
    undefined,
    (message) => new TlsError('TLS_CREDENTIALS', message),
  );
  const { certificate, privateKey, authorities } = credentials;
  const create = (ca: string | string[]): TlsAcceptor =>
    acceptorOf(options, { cert: certificate, key: privateKey, ca });
  if (authorities !== undefined) return new TrustAnchors([authorities]).follow(create);
  // With an empty list, Node would trust the system's CAs. The server's own intermediate CAs must not become anchors.
  const acceptor = create(certificate);
  return () => acceptor;
}

function acceptorOf(
  { clientCertificates, protocols }: TlsServerOptions,
  stores: tls.SecureContextOptions,
): TlsAcceptor {
  const versions = [...protocols].sort();
  try {
    return new TlsAcceptor({
      ...stores,
      minVersion: versions[0] ?? 'TLSv1.3',
      maxVersion: versions.at(-1) ?? 'TLSv1.3',
      requestCert: clientCertificates !== 'none',
    });
  } catch (thrown) {
    const cause = toError(thrown);
    throw new TlsError('TLS_CREDENTIALS', `TLS credentials: ${reasonOf(cause)}`, { cause });
  }
}

/** One handshake, whose result is settled once. */
class Handshake implements QueuedHandshake {
  readonly result: Promise<SecuredClient>;
  readonly #connection: NodeConnection;
  readonly #options: TlsServerOptions;
  readonly #acceptor: () => TlsAcceptor;
  readonly #settled = Promise.withResolvers<SecuredClient>();
  #isOver = false;

  constructor(connection: NodeConnection, options: TlsServerOptions, acceptor: () => TlsAcceptor) {
    this.#connection = connection;
    this.#options = options;
    this.#acceptor = acceptor;
    const { handshakeTimeoutMs } = options;
    const timer = nodeClock.setTimer(handshakeTimeoutMs, () =>
      this.fail('TLS_TIMEOUT', `not complete within ${handshakeTimeoutMs} ms`),
    );
    this.result = this.#settled.promise.finally(() => timer.cancel());
    this.result.catch(() => {});
  }

  get host(): string {
    return this.#connection.remoteAddress.host;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  begin(): void {
    const socket = this.#connection.giveAway();
    const onClose = (): void => this.fail('TLS_CLOSED', 'the client closed the connection');
    // A client that ends the stream during the handshake has aborted it.
    socket.allowHalfOpen = false;
    socket.once('close', onClose);
    if (socket.destroyed) {
      onClose();
      return;
    }
    this.#acceptor().accept(socket, {
      onSecure: (secured) => this.#finish(secured),
      onError: (error) => {
        if (isOfOpenSsl(error)) this.fail('TLS_HANDSHAKE', reasonOf(error), error);
        else this.fail('TLS_CLOSED', 'the client closed the connection', error);
      },
    });
  }

  giveWay(): void {
    this.fail('TLS_TIMEOUT', `the client did not respond, and ${this.#options.maxHandshakes} newer ones wait`);
  }

  fail(code: TlsErrorCode, why: string, cause?: Error): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#connection.destroy();
    const remote = formatAddress(this.#connection.remoteAddress);
    this.#settled.reject(new TlsError(code, `TLS handshake with ${remote}: ${why}`, { cause }));
  }

  #finish(secured: tls.TLSSocket): void {
    if (this.#isOver) return;
    const problem = this.#problemOf(secured);
    if (problem !== undefined) {
      this.fail('TLS_HANDSHAKE', problem);
      return;
    }
    this.#isOver = true;
    secured.allowHalfOpen = true;
    this.#settled.resolve({
      // Created here and not after the promise resolves, so that no event of the socket is missed.
      connection: new NodeConnection(secured),
      certificate: secured.getPeerX509Certificate()?.raw,
      protocol: secured.getProtocol() ?? '',
    });
  }

  /** Why the client's certificate is refused. */
  #problemOf(secured: tls.TLSSocket): string | undefined {
    const { clientCertificates } = this.#options;
    if (clientCertificates === 'none') return undefined;
    if (clientCertificates === 'requested' && secured.getPeerX509Certificate() === undefined) return undefined;
    const peer = peerOf(secured, 'server');
    return peer.verified ? undefined : peer.problem;
  }
}
