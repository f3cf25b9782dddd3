import {
  checkArgument,
  checkResult,
  defineOptions,
  formatAddress,
  is,
  type Logger,
  type OptionsReader,
  type Rule,
  type SocketAddress,
  silentLogger,
  toError,
} from '@streambus/runtime';
import type { Peer, Transport } from '@streambus/transport';
import * as z from 'zod/mini';
import type { UnknownNode } from '../api/membership.ts';
import type { RaftNode } from '../api/raft-node.ts';
import { invalidOptions } from '../errors/errors.ts';
import { type AddressExchange, addressExchangeOf, isPeer } from './address-exchange.ts';

/** A node at one address. */
export type PeerAddress = Pick<Peer, 'id' | 'address'>;

export interface PeerDiscoveryOptions {
  /** Addresses from the configuration. They are never forgotten. This node's own is announced to its peers. */
  readonly peers?: readonly PeerAddress[];
  /** The first argument for {@link PeerDiscovery.setMembers}. */
  readonly members?: readonly PeerAddress[];
  /** Whether a node that is in neither list may connect at this moment. Default: always. */
  readonly admitsUnknown?: (node: UnknownNode) => boolean;
  /** Gets an error when an address cannot be used. Default: silent. */
  readonly logger?: Logger;
}

/** Maintains the peers of a transport. */
export interface PeerDiscovery {
  /** Replaces the members and their recorded addresses. Former members are disconnected. */
  setMembers(members: readonly PeerAddress[]): void;
  /** The peers stay as they are. */
  stop(): void;
}

/** Without `subscribe` nothing is learned from other nodes. Without `setGuests` a node is either admitted or refused. */
export type DiscoveryTransport = Pick<Transport, 'setPeers'> &
  Partial<Pick<Transport, 'subscribe' | 'connectedPeers' | 'setGuests' | 'redial'>>;

export const peerList: Rule = is.arrayOf([isPeer, '{ id, address: { host, port } }']);

const readOptions: OptionsReader<PeerDiscoveryOptions, Required<PeerDiscoveryOptions>> = defineOptions(
  'discoverPeers',
  () =>
    z.object({
      peers: z._default(z.custom<readonly PeerAddress[]>(...peerList), []),
      members: z._default(z.custom<readonly PeerAddress[]>(...peerList), []),
      admitsUnknown: z._default(z.custom<(node: UnknownNode) => boolean>(...is.function), () => () => true),
      logger: z._default(z.custom<Logger>(...is.logger), () => silentLogger),
    }),
  invalidOptions,
);

/**
 * Connects a node with its cluster, for programs that record the members' addresses themselves; others use
 * {@link connectMembers}. Call it when the node and the transport run.
 *
 * Every node announces its own address when it dials, and passes on those of its connected peers. So two nodes connect
 * if one of them knows where the other is, or if both are connected with a third. All known addresses of a peer are
 * tried in turn.
 */
export function discoverPeers(
  node: Pick<RaftNode, 'status'>,
  transport: DiscoveryTransport,
  options?: PeerDiscoveryOptions,
): PeerDiscovery {
  checkArgument('node', node, is.withMethods('a RaftNode', 'status'));
  checkArgument('transport', transport, is.withMethods('a Transport', 'setPeers'));
  return new Discovery(node, transport, readOptions(options));
}

/** Where an address comes from, the most reliable first. */
const sources = ['announced', 'recorded', 'told', 'configured'] as const;

type Source = (typeof sources)[number];
type Addresses = { readonly [Name in Source]?: SocketAddress | undefined };
type AddressBook = ReadonlyMap<number, Addresses>;

/** Limits the peers that are neither configured nor members. */
const maxUnknownPeers = 64;

class Discovery implements PeerDiscovery {
  readonly #self: number;
  readonly #transport: DiscoveryTransport;
  readonly #options: Required<PeerDiscoveryOptions>;
  readonly #exchange: AddressExchange;
  readonly #unsubscribe: (() => void) | undefined;
  /** Connected peers whose address is known. */
  readonly #connected = new Map<number, SocketAddress>();
  readonly #up = new Set<number>();
  /** The last unusable address of each source, so that repeated announcements are logged once. */
  readonly #refused = new Map<Source, string>();
  #book: AddressBook;
  #isStopped = false;

  constructor(node: Pick<RaftNode, 'status'>, transport: DiscoveryTransport, options: Required<PeerDiscoveryOptions>) {
    this.#self = node.status().nodeId;
    this.#transport = transport;
    this.#options = options;
    this.#book = new Map(options.peers.map(({ id, address }) => [id, { configured: address }]));
    this.#exchange = addressExchangeOf(node);
    this.#exchange.onTold = (peers) => {
      for (const peer of peers) this.#learn('told', peer);
    };
    this.#exchange.onStrangers = (ids) => {
      this.#use(new Map([...this.#book].filter(([id, addresses]) => !ids.includes(id) || !isUnknown(addresses))));
      this.#publish();
    };
    this.#unsubscribe = transport.subscribe?.({
      onPeerUp: ({ id }) => this.#up.add(id),
      onPeerAddress: (peer) => {
        this.#learn('announced', peer);
        if (!this.#up.has(peer.id)) return;
        this.#connected.set(peer.id, peer.address);
        this.#publish();
      },
      onPeerDown: (id) => {
        this.#up.delete(id);
        if (this.#connected.delete(id)) this.#publish();
      },
    });
    if (options.peers.length + options.members.length > 0) this.setMembers(options.members);
    // These have announced their addresses before the subscription.
    for (const { id } of transport.connectedPeers?.() ?? []) {
      this.#up.add(id);
      const recorded = this.#book.get(id)?.recorded;
      if (recorded !== undefined) this.#connected.set(id, recorded);
    }
    if (this.#connected.size > 0) this.#publish();
  }

  setMembers(members: readonly PeerAddress[]): void {
    checkArgument('members', members, peerList);
    if (this.#isStopped) return;
    const ids = new Set(members.map(({ id }) => id));
    const kept = new Map(this.#book);
    for (const [id, addresses] of kept) {
      // An unknown node may be the leader, whose entries will show that it is a member.
      const isNeeded = ids.has(id) || (isUnknown(addresses) && this.#up.has(id));
      if (isNeeded) continue;
      if (addresses.configured === undefined) kept.delete(id);
      else kept.set(id, { ...addresses, recorded: undefined });
    }
    const all = new Map(kept);
    for (const { id, address } of members) all.set(id, { ...all.get(id), recorded: address });
    if (this.#use(all) === undefined) return;
    // One unusable address must not keep the other members from connecting.
    this.#use(kept);
    for (const member of members) this.#set('recorded', member);
  }

  stop(): void {
    this.#isStopped = true;
    this.#unsubscribe?.();
    this.#exchange.onTold = undefined;
    this.#exchange.onStrangers = undefined;
    this.#exchange.connected = [];
  }

  #learn(source: Source, peer: Peer): void {
    if (peer.id === this.#self) return;
    if (this.#book.has(peer.id) || this.#hasRoom(peer.id, source === 'told')) this.#set(source, peer);
    else if (source === 'announced') this.#exchange.onNotAdmitted?.(peer);
    this.#exchange.provisional.retain(this.#book);
  }

  /** Whether an unknown node is admitted. It replaces the oldest one that is not connected, if there are too many. */
  #hasRoom(id: number, isReferred: boolean): boolean {
    try {
      if (!checkResult('admitsUnknown', this.#options.admitsUnknown({ id, isReferred }), is.boolean)) return false;
    } catch (thrown) {
      this.#options.logger.error({ err: toError(thrown), peer: id }, 'admitsUnknown failed: the node is not admitted');
      return false;
    }
    const unknown = [...this.#book].filter(([, addresses]) => isUnknown(addresses));
    if (unknown.length < maxUnknownPeers) return true;
    const [oldest] = unknown.find(([other]) => !this.#up.has(other)) ?? [];
    this.#book = new Map([...this.#book].filter(([other]) => other !== oldest));
    return oldest !== undefined;
  }

  #set(source: Source, { id, address }: Peer): void {
    const known = this.#book.get(id);
    const text = formatAddress(address);
    if (known?.[source] !== undefined && formatAddress(known[source]) === text) return;
    const err = this.#use(new Map(this.#book).set(id, { ...known, [source]: address }));
    if (err === undefined || this.#refused.get(source) === text) return;
    this.#refused.set(source, text);
    this.#options.logger.error({ err, member: id }, unusableAddress);
  }

  /** @returns the transport's error, in which case nothing has changed */
  #use(book: AddressBook): Error | undefined {
    const before = this.#book;
    this.#book = book;
    try {
      this.#transport.setPeers([...book].flatMap(([id, addresses]) => this.#toPeer(id, addresses)));
      return undefined;
    } catch (thrown) {
      this.#book = before;
      return toError(thrown);
    }
  }

  #toPeer(id: number, addresses: Addresses): Peer[] {
    // This node's configuration is newer than its recorded address.
    const order: readonly Source[] = id === this.#self ? ['configured', 'recorded'] : sources;
    const listed = order.flatMap((source) => addresses[source] ?? []);
    const [address, ...fallbackAddresses] = new Map(listed.map((each) => [formatAddress(each), each])).values();
    if (address === undefined) return [];
    return [{ id, address, ...(fallbackAddresses.length > 0 && { fallbackAddresses }) }];
  }

  #publish(): void {
    this.#exchange.connected = Array.from(this.#connected, ([id, address]) => ({ id, address }));
  }
}

export const unusableAddress =
  "cannot use the address of a node: correct its configuration, or call changeMembership([{ type: 'update', id, address }])";

function isUnknown({ recorded, configured }: Addresses): boolean {
  return recorded === undefined && configured === undefined;
}
