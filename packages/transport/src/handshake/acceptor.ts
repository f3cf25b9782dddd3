import {
  type Clock,
  type Connection,
  isUint8Array,
  type Listener,
  type Network,
  NetworkError,
  reportIfProgrammingError,
  rethrowProgrammingError,
  type SocketAddress,
  TlsError,
  type TlsPeer,
  toError,
} from '@streambus/runtime';
import { TransportError } from '../api/errors.ts';
import type { RefusalReason } from '../api/reasons.ts';
import type { Link } from '../connection/link.ts';
import type { OpenLinks } from '../connection/open-links.ts';
import { encodeContent, type Handshake, type Hello, type Refusal } from '../wire/hello.ts';
import { ProtocolViolation } from '../wire/protocol-violation.ts';
import { HandshakeLost, readHandshake, waitForResponse, writeHello, writeRefusal } from './handshake-link.ts';
import { describeTlsError, type LinkSecurity, type SecureLink, secureLink } from './secure-link.ts';
import { checkPeerCertificate } from './verify-certificate.ts';

export interface AcceptorOptions {
  readonly handshakeTimeoutMs: number;
  readonly maxHandshakes: number;
  readonly maxHandshakesPerAddress: number;
}

/** The decision about a valid hello: accept it with this node's hello, or reject it. */
export type Admission =
  { readonly type: 'answer'; readonly hello: Hello } | { readonly type: 'refuse'; readonly refusal: Refusal };

export interface AcceptorDependencies {
  readonly clock: Clock;
  readonly network: Network;
  readonly security: LinkSecurity | undefined;
  readonly links: OpenLinks;
  /** Handles or rejects a one-off request. */
  answer(request: Uint8Array, from: SocketAddress, certificate: TlsPeer | undefined): Promise<Uint8Array | Refusal>;
  admit(hello: Hello, certificate: TlsPeer | undefined): Admission;
  /** The peer has received this node's hello. The callee now owns the link, and uses or closes it. */
  established(link: Link, hello: Hello): void;
  /** This node has refused a handshake. */
  onRefused(refusal: Refusal, from: SocketAddress, hello: Hello | undefined): void;
  /** The dialler has refused this node. There is no hello if it did so because of the certificate. */
  onRefusedByDialler(
    refusal: Refusal,
    from: SocketAddress,
    hello: Hello | undefined,
    certificate: TlsPeer | undefined,
  ): void;
}

/** A one-off request (see `ask`) or its response. */
type Content = Extract<Handshake, { readonly content: Uint8Array }>;

/** A connection whose handshake is not complete, or that was refused and is not closed yet. */
interface Pending {
  readonly connection: Connection;
  /** The reason if this node has ended it. */
  ended: RefusalReason | undefined;
  done: Promise<void> | undefined;
}

/** Listens for connections and performs their handshakes, within limits for memory and time. */
export class Acceptor {
  readonly #options: AcceptorOptions;
  readonly #dependencies: AcceptorDependencies;
  /** Oldest first. */
  readonly #pending = new Set<Pending>();
  #listener: Listener | undefined;
  #listening: Promise<void> | undefined;
  #closed = false;
  acceptedConnections = 0;

  constructor(options: AcceptorOptions, dependencies: AcceptorDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
  }

  get handshakesInProgress(): number {
    return this.#pending.size;
  }

  get address(): SocketAddress | undefined {
    return this.#listener?.address;
  }

  /** @throws TransportError `TRANSPORT_LISTEN` */
  listen(address: SocketAddress): Promise<void> {
    this.#listening = this.#listen(address);
    return this.#listening;
  }

  /** Stops listening, even if `listen` has not finished, and ends all handshakes. */
  async close(): Promise<void> {
    this.#closed = true;
    // The caller of `listen` gets the error.
    await this.#listening?.catch(() => {});
    await this.#listener?.close();
    const pending = [...this.#pending];
    for (const one of pending) this.#end(one, 'stopping');
    await Promise.all(pending.map(({ done }) => done));
  }

  async #listen(address: SocketAddress): Promise<void> {
    try {
      this.#listener = await this.#dependencies.network.listen(address, (connection) => this.#accept(connection));
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      const cause = toError(thrown);
      throw new TransportError('TRANSPORT_LISTEN', cause.message, { cause, retriable: thrown instanceof NetworkError });
    }
  }

  #accept(connection: Connection): void {
    // The connection arrived while the acceptor was closing.
    if (this.#closed) {
      connection.destroy();
      return;
    }
    this.acceptedConnections++;
    const { host } = connection.remoteAddress;
    const sameAddress = [...this.#pending].filter((other) => other.connection.remoteAddress.host === host);
    if (sameAddress.length >= this.#options.maxHandshakesPerAddress) this.#evict(sameAddress[0]);
    else if (this.#pending.size >= this.#options.maxHandshakes) this.#evict(this.#pending.values().next().value);
    const pending: Pending = { connection, ended: undefined, done: undefined };
    this.#pending.add(pending);
    const timer = this.#dependencies.clock.setTimer(this.#options.handshakeTimeoutMs, () =>
      this.#end(pending, 'timeout'),
    );
    pending.done = this.#handshake(pending).finally(() => {
      timer.cancel();
      this.#pending.delete(pending);
    });
  }

  #evict(oldest: Pending | undefined): void {
    if (oldest === undefined) return;
    this.#end(oldest, 'too-many');
    this.#pending.delete(oldest);
  }

  #end(pending: Pending, reason: RefusalReason): void {
    pending.ended ??= reason;
    pending.connection.destroy();
  }

  async #handshake(pending: Pending): Promise<void> {
    const { security, links } = this.#dependencies;
    let hello: Hello | undefined;
    let link: Link | undefined;
    try {
      const options = { role: 'server', security, timeoutMs: this.#options.handshakeTimeoutMs } as const;
      const secured = await secureLink(pending.connection, links, options);
      link = secured.link;
      const distrusted = secured.peer && checkPeerCertificate(secured.peer);
      if (distrusted !== undefined) {
        await this.#refuse(pending, link, distrusted, undefined);
        return;
      }
      const handshake = await readHandshake(link);
      if (handshake.type === 'refusal') {
        this.#refusedByDialler(secured, handshake.refusal, undefined);
        return;
      }
      if (handshake.type !== 'hello') {
        await this.#respond(pending, secured, handshake);
        return;
      }
      hello = handshake.hello;
      const admission = this.#dependencies.admit(hello, secured.peer);
      if (admission.type === 'refuse') {
        await this.#refuse(pending, link, admission.refusal, hello);
        return;
      }
      writeHello(link, admission.hello);
      const refusal = await waitForResponse(link);
      if (refusal === undefined) this.#dependencies.established(link, hello);
      else this.#refusedByDialler(secured, refusal, hello);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      await this.#failed(pending, link, hello, toError(thrown));
    }
  }

  /** Handles a one-off request. The connection ends afterwards. */
  async #respond(pending: Pending, { link, peer }: SecureLink, { type, content }: Content): Promise<void> {
    const response =
      type === 'question'
        ? // Whoever answers may take for ever; a connection does not.
          await Promise.race([this.#dependencies.answer(content, link.remoteAddress, peer), link.untilClosed()])
        : ({ reason: 'malformed', detail: 'a response without a request' } as const);
    if (response === undefined) return;
    if (!isUint8Array(response)) {
      await this.#refuse(pending, link, response, undefined);
      return;
    }
    link.write([encodeContent('answer', response)]);
    this.#dependencies.links.end(link);
    await link.untilClosed();
  }

  #refusedByDialler({ link, peer }: SecureLink, refusal: Refusal, hello: Hello | undefined): void {
    link.destroy();
    this.#dependencies.onRefusedByDialler(refusal, link.remoteAddress, hello, peer);
  }

  async #failed(pending: Pending, link: Link | undefined, hello: Hello | undefined, error: Error): Promise<void> {
    if (error instanceof ProtocolViolation && link !== undefined) {
      await this.#refuse(pending, link, { reason: 'malformed', detail: error.message }, hello);
      return;
    }
    pending.connection.destroy();
    // Other errors are bugs of this node, or come from a message handler. Do not hide them.
    if (!(error instanceof HandshakeLost || error instanceof TlsError)) throw error;
    const reason = pending.ended ?? reasonOf(error);
    if (reason === undefined) return;
    this.#dependencies.onRefused({ reason, detail: detailOf(reason, error) }, pending.connection.remoteAddress, hello);
  }

  /** The connection counts as pending until it is closed, so that refused connections are limited too. */
  async #refuse(pending: Pending, link: Link, refusal: Refusal, hello: Hello | undefined): Promise<void> {
    writeRefusal(link, refusal);
    this.#dependencies.links.end(link);
    this.#dependencies.onRefused(refusal, pending.connection.remoteAddress, hello);
    await link.untilClosed();
  }
}

/** @returns undefined for a connection that was closed without a handshake, such as a port check */
function reasonOf(error: HandshakeLost | TlsError): RefusalReason | undefined {
  if (error instanceof HandshakeLost || error.code === 'TLS_CLOSED') return undefined;
  return error.code === 'TLS_TIMEOUT' ? 'timeout' : 'malformed';
}

function detailOf(reason: RefusalReason, error: Error): string {
  if (reason === 'timeout') return 'the handshake was not complete in time';
  if (reason === 'too-many') return 'a newer handshake took its place';
  if (reason === 'stopping') return 'this node stops';
  return error instanceof TlsError ? describeTlsError(error) : error.message;
}
