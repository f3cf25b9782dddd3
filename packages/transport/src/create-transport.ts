import {
  assert,
  type Clock,
  callListener,
  checkArgument,
  checkResult,
  inputError,
  is,
  type Logger,
  omitNulls,
  reportIfProgrammingError,
  type SocketAddress,
  type TlsCertificate,
  type TlsCredentials,
  type TlsPeer,
  toError,
} from '@streambus/runtime';
import type { AnyChannel } from './api/channel.ts';
import { listedNames } from './api/channel-places.ts';
import { checkNodeId, checkWatcher } from './api/check-calls.ts';
import { type ResolvedDependencies, resolveDependencies, type TransportDependencies } from './api/dependencies.ts';
import { TransportError } from './api/errors.ts';
import { invalidOption } from './api/option-schemas.ts';
import type { NodeId, Peer, TransportOptions } from './api/options.ts';
import type { Asker, RequestHandler } from './api/request.ts';
import { type ResolvedOptions, resolveOptions, resolvePeers } from './api/resolve-options.ts';
import type { BuiltInTransport, MessageHandler, RoundTripWatcher } from './api/transport.ts';
import { OpenLinks } from './connection/open-links.ts';
import type { HandlerTable } from './connection/receivers.ts';
import { Acceptor, type Admission } from './handshake/acceptor.ts';
import { checkCredentials } from './handshake/check-credentials.ts';
import { checkHello } from './handshake/check-hello.ts';
import { type DialResult, dial } from './handshake/dial.ts';
import type { LinkSecurity } from './handshake/secure-link.ts';
import { checkPeerCertificate } from './handshake/verify-certificate.ts';
import { isRequest } from './messenger/define-request.ts';
import { BaseTransport, type HandshakeMetrics } from './peer/base-transport.ts';
import { PeerAddresses } from './peer/peer-addresses.ts';
import { RemotePeer, type RemotePeerDependencies } from './peer/remote-peer.ts';
import { RefusalLog } from './refusal-log.ts';
import { LogLimit } from './tools/log-limit.ts';
import { type Hello, maxBodyBytes, protocolVersion, type Refusal } from './wire/hello.ts';

/**
 * Creates a transport. It does nothing before {@link Transport.start}.
 *
 * @throws TransportError `TRANSPORT_INVALID_OPTION`, `TRANSPORT_PLAINTEXT_REFUSED`, `TRANSPORT_CREDENTIALS`
 */
export function createTransport(options: TransportOptions, dependencies: TransportDependencies = {}): BuiltInTransport {
  const given = omitNulls('createTransport', dependencies, options?.strict);
  const ports = resolveDependencies('createTransport', given);
  return new SocketTransport(
    resolveOptions(omitNulls('createTransport', options, options?.strict), given.logger),
    ports,
  );
}

class SocketTransport extends BaseTransport<RemotePeer> implements BuiltInTransport {
  readonly #options: ResolvedOptions;
  readonly #dependencies: ResolvedDependencies;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #links: OpenLinks;
  readonly #acceptor: Acceptor;
  readonly #refusals: RefusalLog;
  readonly #guests = new Map<NodeId, RemotePeer>();
  /** The numbers of the channels that guests may use. */
  #guestChannels: ReadonlySet<number> = new Set();
  /** The part of `handlers` that gets messages of guests. */
  readonly #guestHandlers: HandlerTable = [];
  /** Removed peers whose connections are not closed yet. */
  readonly #leaving = new Set<Promise<void>>();
  readonly #instance: Uint8Array;
  readonly #tlsFailures: LogLimit<string>;
  #security: LinkSecurity | undefined;
  #credentials: TlsCredentials | undefined;
  /** This node's certificate from the credentials. */
  #certificate: TlsCertificate | undefined;
  #watcher: RoundTripWatcher | undefined;
  #incarnation = 0;
  #phase: 'new' | 'starting' | 'running' | 'stopped' = 'new';
  /** The latest list of peers. */
  #wantedPeers: ReadonlyMap<NodeId, Peer> = new Map();
  #wantedGuests: ReadonlyMap<NodeId, Peer> = new Map();
  #stopping: Promise<void> | undefined;

  constructor(options: ResolvedOptions, dependencies: ResolvedDependencies) {
    const logger = dependencies.logger.child({ component: 'transport', node: options.nodeId });
    super(options, logger);
    this.#options = options;
    this.#dependencies = dependencies;
    this.#clock = dependencies.clock;
    this.#logger = logger;
    this.#instance = dependencies.random.bytes(8);
    this.#links = new OpenLinks(this.#clock);
    this.#tlsFailures = new LogLimit(this.#clock);
    this.#refusals = new RefusalLog(this.#clock, this.#logger);
    if (options.tls !== undefined) this.#secure(options.tls.credentials);
    this.#acceptor = this.#createAcceptor();
  }

  get address(): SocketAddress | undefined {
    return this.#acceptor.address;
  }

  async start(): Promise<void> {
    if (this.#phase !== 'new') throw new TransportError('TRANSPORT_STATE', 'a transport is started once');
    this.#phase = 'starting';
    this.#incarnation = this.#options.incarnation ?? this.#clock.wallTimeMs();
    if (this.#options.listen !== undefined) await this.#listen(this.#options.listen);
    // The transport was stopped in the meantime.
    if (this.#phase !== 'starting') return;
    this.#phase = 'running';
    this.setPeers(this.#options.peers);
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  setPeers(peers: readonly Peer[]): void {
    if (this.#phase !== 'running') throw new TransportError('TRANSPORT_STATE', `setPeers while ${this.#phase}`);
    const wanted = new Map(resolvePeers(peers, this.#options).map((peer) => [peer.id, peer]));
    this.#wantedPeers = wanted;
    const unwanted = [...this.peers.keys()].filter((id) => !wanted.has(id));
    const promoted = [...this.#guests.keys()].filter((id) => wanted.has(id));
    for (const id of [...unwanted, ...promoted]) {
      this.#remove(id);
      // A listener may have set other peers, or stopped this transport.
      if (this.#phase !== 'running' || this.#wantedPeers !== wanted) return;
    }
    for (const [id, peer] of wanted) {
      const known = this.peers.get(id);
      if (known !== undefined) known.addresses.replace(peer);
      else if (id !== this.nodeId) this.#add(peer, this.peers, this.#peerDependencies());
    }
  }

  redial(id: NodeId): void {
    checkNodeId('id', id);
    this.peers.get(id)?.redial();
  }

  watchRoundTrips(watcher: RoundTripWatcher): () => void {
    checkWatcher(watcher);
    if (this.#watcher !== undefined) throw new TransportError('TRANSPORT_STATE', 'round trips have a watcher already');
    const call = (callback: () => void): unknown => callListener('the watcher of round trips', callback, this.#logger);
    const guarded: RoundTripWatcher = {
      intervalMs: watcher.intervalMs,
      onRoundTrip: (id, roundTripMs) => call(() => watcher.onRoundTrip(id, roundTripMs)),
      onOverdue: (id, ageMs) => call(() => watcher.onOverdue(id, ageMs)),
    };
    this.#watcher = guarded;
    return () => {
      if (this.#watcher === guarded) this.#watcher = undefined;
    };
  }

  setGuests(guests: readonly Peer[], channels: readonly AnyChannel[]): void {
    if (this.#phase !== 'running') throw new TransportError('TRANSPORT_STATE', `setGuests while ${this.#phase}`);
    checkArgument('guests', guests, is.arrayOf(is.object));
    checkArgument('channels', channels, is.arrayOf(is.object));
    // A messenger gets no events of guests, so it could send an old response to a guest that has restarted.
    const request = channels.find(isRequest);
    if (request !== undefined)
      throw invalidOption(`guests cannot use the request '${request.name}'; give them channels from defineChannel`);
    const wanted = new Map(resolvePeers(guests, this.#options).map((guest) => [guest.id, guest]));
    this.#guestChannels = new Set(channels.map((channel) => this.numberOf(channel)));
    this.#wantedGuests = wanted;
    for (const [number, handler] of this.handlers.entries()) this.setHandler(number, handler);
    for (const id of this.#guests.keys()) {
      if (!wanted.has(id)) this.#remove(id);
      // A listener may have set other guests, or stopped this transport.
      if (this.#phase !== 'running' || this.#wantedGuests !== wanted) return;
    }
    for (const [id, guest] of wanted) {
      if (id === this.nodeId || this.peers.has(id) || this.#wantedPeers.has(id)) continue;
      const known = this.#guests.get(id);
      if (known !== undefined) known.addresses.replace(guest);
      else this.#add(guest, this.#guests, this.#guestDependencies());
    }
  }

  reloadCredentials(credentials: TlsCredentials): void {
    if (this.#security === undefined) {
      throw new TransportError('TRANSPORT_CREDENTIALS', 'this transport was made without tls');
    }
    this.#secure(credentials);
    this.#logger.info({}, 'credentials reloaded');
  }

  protected get isRunning(): boolean {
    return this.#phase === 'running';
  }

  protected handshakeMetrics(): HandshakeMetrics {
    return {
      acceptedConnections: this.#acceptor.acceptedConnections,
      handshakesInProgress: this.#acceptor.handshakesInProgress,
      refusedHandshakes: this.#refusals.counts,
      certificateValidUntilMs: this.#certificate?.validUntilMs,
    };
  }

  async #listen(address: SocketAddress): Promise<void> {
    try {
      await this.#acceptor.listen(address);
    } catch (thrown) {
      if (this.#phase === 'starting') this.#phase = 'new';
      throw thrown;
    }
  }

  async #stop(): Promise<void> {
    // A listener may call `stop` again before this call has returned.
    if (this.#phase === 'stopped') return Promise.resolve().then(() => this.#stopping);
    this.#phase = 'stopped';
    this.notify((listener) => listener.onStop?.());
    const delivering: Promise<void>[] = [];
    const stopping = [...this.#guests.values()].map((guest) => guest.stop('local-stop'));
    for (const peer of [...this.peers.values()]) {
      if (peer.isAboutToDeliver) delivering.push(peer.deliverAndStop());
      else stopping.push(peer.stop('local-stop'));
    }
    // A peer with a lower id connects to this node's listener.
    if (delivering.length > 0) await Promise.all(delivering);
    await Promise.all([this.#acceptor.close(), ...stopping, ...this.#leaving]);
    assert(this.#acceptor.handshakesInProgress === 0, 'a stopped transport has no handshake');
    await this.#links.untilAllClosed();
  }

  protected override setHandler(channel: number, handler: MessageHandler<unknown> | undefined): void {
    super.setHandler(channel, handler);
    this.#guestHandlers[channel] = this.#guestChannels.has(channel) ? handler : undefined;
  }

  protected override recipient(id: NodeId, channel: number): RemotePeer | undefined {
    return this.peers.get(id) ?? (this.#guestChannels.has(channel) ? this.#guests.get(id) : undefined);
  }

  #peerOrGuest(id: NodeId): RemotePeer | undefined {
    return this.peers.get(id) ?? this.#guests.get(id);
  }

  #add(wanted: Peer, to: Map<NodeId, RemotePeer>, dependencies: RemotePeerDependencies): void {
    const peer = new RemotePeer(wanted.id, new PeerAddresses(wanted), this.#options, dependencies);
    to.set(peer.id, peer);
    peer.start();
  }

  #remove(id: NodeId): void {
    const peer = this.#peerOrGuest(id);
    if (peer === undefined) return;
    const wasPeer = this.peers.delete(id);
    this.#guests.delete(id);
    const left = peer.stop('removed');
    this.#leaving.add(left);
    void left.then(() => this.#leaving.delete(left));
    // A listener of `onPeerDown` may have added the peer again.
    if (wasPeer && !this.peers.has(id)) this.notify((listener) => listener.onPeerRemoved?.(id));
  }

  #peerDependencies(): RemotePeerDependencies {
    return {
      clock: this.#clock,
      random: this.#dependencies.random,
      logger: this.#logger,
      links: this.#links,
      handlers: this.handlers,
      dial: (peer, signal) => this.#dial(peer, signal),
      watcher: () => this.#watcher,
      events: {
        ...this.peerEvents(),
        onHello: (hello) => this.#reportAddress(hello),
        onRefused: (refusal, address) => this.#refusals.note(refusal, address, undefined),
      },
    };
  }

  #guestDependencies(): RemotePeerDependencies {
    const { events, ...common } = this.#peerDependencies();
    const ignore = (): void => {};
    return {
      ...common,
      logger: this.#logger.child({ guest: true }),
      handlers: this.#guestHandlers,
      watcher: () => undefined,
      events: {
        ...events,
        onUp: ({ id }) => this.notify((listener) => listener.onGuestUp?.(id)),
        onDown: (id) => this.notify((listener) => listener.onGuestDown?.(id)),
        onGone: ignore,
        onUnreachable: ignore,
        onConnectFailed: ignore,
        onRoom: ignore,
      },
    };
  }

  #dial(peer: RemotePeer, signal: AbortSignal): Promise<DialResult> {
    const { connectTimeoutMs, handshakeTimeoutMs, certificateNames } = this.#options;
    return dial(
      {
        peerId: peer.id,
        address: peer.address,
        hello: this.#helloTo(peer.id),
        certificateNames: certificateNames(peer.id),
        connectTimeoutMs,
        handshakeTimeoutMs,
        signal,
      },
      { clock: this.#clock, network: this.#dependencies.network, security: this.#security, links: this.#links },
    );
  }

  #createAcceptor(): Acceptor {
    return new Acceptor(this.#options, {
      clock: this.#clock,
      network: this.#dependencies.network,
      security: this.#security,
      links: this.#links,
      answer: (request, address, certificate) =>
        respondToRequest(
          request,
          { address, names: certificate?.verified === true ? certificate.names : [] },
          this.#options.respond,
          this.#logger,
        ),
      admit: (hello, certificate) => this.#admit(hello, certificate),
      established: (link, hello) => {
        const peer = this.#peerOrGuest(hello.nodeId);
        if (peer === undefined) link.destroy();
        else peer.accepted(link, hello);
      },
      onRefused: (refusal, from, hello) => {
        this.#refusals.note(refusal, from, hello?.nodeId);
        if (hello !== undefined) this.peers.get(hello.nodeId)?.refusedHere(refusal, from);
      },
      onRefusedByDialler: (refusal, address, hello, certificate) => {
        const nodeId = hello?.nodeId ?? this.#nodeNamedBy(certificate);
        this.#refusals.noteByDialler(refusal, address, nodeId);
        if (nodeId !== undefined) this.peers.get(nodeId)?.refusedThisNode(refusal);
      },
    });
  }

  /** The peer that the certificate names, for failures before the hello. */
  #nodeNamedBy(certificate: TlsPeer | undefined): NodeId | undefined {
    if (certificate?.verified !== true) return undefined;
    const { certificateNames } = this.#options;
    const isNamed = (id: NodeId): boolean => certificateNames(id).some((name) => certificate.names.includes(name));
    return [...this.peers.keys()].find(isNamed);
  }

  #admit(hello: Hello, certificate: TlsPeer | undefined): Admission {
    const { nodeId } = hello;
    const refusal = checkHello(hello, this.#options);
    if (refusal !== undefined) return { type: 'refuse', refusal };
    // While the peer is connected, the hello may be from a second process with its id.
    const isConnected = this.#peerOrGuest(nodeId)?.connection !== undefined;
    if (!isConnected && this.#isCertified(nodeId, certificate)) this.#reportAddress(hello);
    const peer = this.#peerOrGuest(nodeId);
    if (peer === undefined)
      return refuse('unknown-node', `node ${nodeId} is not among the peers of node ${this.nodeId}`);
    const distrusted = certificate && checkPeerCertificate(certificate, nodeId, this.#options.certificateNames(nodeId));
    if (distrusted !== undefined) return { type: 'refuse', refusal: distrusted };
    if (!peer.admits(hello)) {
      return refuse(
        'duplicate-node',
        `another process of node ${nodeId} is connected; this one has incarnation ${hello.incarnation}`,
      );
    }
    if (nodeId < this.nodeId) return { type: 'answer', hello: this.#helloTo(nodeId) };
    peer.onDialRequested(hello);
    return refuse('other-direction', `node ${this.nodeId} dials node ${nodeId}`);
  }

  #isCertified(id: NodeId, certificate: TlsPeer | undefined): boolean {
    if (certificate === undefined) return true;
    try {
      return checkPeerCertificate(certificate, id, this.#options.certificateNames(id)) === undefined;
    } catch {
      // `tls.certificateName` may throw for a node that it does not know.
      return false;
    }
  }

  #reportAddress({ nodeId: id, address }: Hello): void {
    if (address === undefined || this.#phase !== 'running') return;
    this.notify((listener) => listener.onPeerAddress?.({ id, address }));
  }

  #helloTo(meantNodeId: NodeId): Hello {
    const own = this.#wantedPeers.get(this.nodeId);
    const { clusterId, features, maxMessageBytes, idleTimeoutMs, channels } = this.#options;
    return {
      minVersion: protocolVersion,
      maxVersion: protocolVersion,
      clusterId,
      nodeId: this.nodeId,
      meantNodeId,
      incarnation: this.#incarnation,
      instance: this.#instance,
      features,
      maxMessageBytes,
      idleTimeoutMs,
      channelNames: listedNames(channels),
      canPause: true,
      takesUnlisted: true,
      ...(own !== undefined && { address: own.address }),
    };
  }

  #secure(credentials: TlsCredentials): void {
    const { tls } = this.#dependencies;
    if (tls === undefined) throw new TransportError('TRANSPORT_INVALID_OPTION', "'tls' needs the dependency 'tls'");
    const { nodeId, certificateNames, secure } = this.#options;
    const use = {
      nodeId,
      certificateNames: certificateNames(nodeId),
      nowMs: this.#clock.wallTimeMs(),
      present: this.#credentials,
    };
    this.#certificate = checkCredentials(tls, credentials, use);
    this.#credentials = credentials;
    this.#security ??= {
      tls,
      isOptional: !secure,
      onFailed: (address, detail) => {
        const more = this.#tlsFailures.admit(`${address.host} ${address.port}`);
        if (more === undefined) return;
        this.#logger.warn({ address, detail, ...more }, 'TLS with a peer failed: connecting without it');
      },
      credentials: () => {
        assert(this.#credentials !== undefined, 'a secured transport has credentials');
        return this.#credentials;
      },
    };
  }
}

function refuse(reason: Refusal['reason'], detail: string): Admission {
  return { type: 'refuse', refusal: { reason, detail } };
}

/** Returns the response to a one-off request, or the reason for rejecting it. */
async function respondToRequest(
  request: Uint8Array,
  requester: Asker,
  respond: RequestHandler | undefined,
  logger: Logger,
): Promise<Uint8Array | Refusal> {
  if (respond === undefined) return { reason: 'unknown-node', detail: 'this node accepts no one-off requests' };
  try {
    const content = checkResult('respond (alias answer)', await respond(request, requester), is.bytes);
    if (content.length <= maxBodyBytes) return content;
    throw inputError(new RangeError(`the response has ${content.length} bytes; at most ${maxBodyBytes} are allowed`));
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    logger.warn({ err: toError(thrown), address: requester.address }, 'could not handle a one-off request');
    return { reason: 'stopping', detail: 'this node cannot respond now' };
  }
}
