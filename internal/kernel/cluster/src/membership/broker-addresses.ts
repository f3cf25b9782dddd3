import type { MetadataStore } from '@streambus/metadata';
import { discoverPeers, type PeerDiscovery, type RaftNode } from '@streambus/raft-node';
import { reportIfProgrammingError, type SocketAddress } from '@streambus/runtime';
import { type BrokerPorts, formatPeerAddress, type PeerAddress } from '@streambus/settings';
import type { Transport } from '@streambus/transport';
import type { DataDirectory } from '../data-directory/data-directory.ts';
import { memberAddresses } from './members.ts';

export interface BrokerAddressesDependencies extends Pick<BrokerPorts, 'clock' | 'logger'> {
  readonly dataDirectory: Pick<DataDirectory, 'identity' | 'savePeers'>;
  /** Addresses from the configuration. Registered addresses override them, and so do saved ones that are newer. */
  readonly configured: readonly PeerAddress[];
}

/** The registered addresses of the brokers. They are saved for the next start, and given to Raft's peer discovery. */
export class BrokerAddresses {
  readonly #dependencies: BrokerAddressesDependencies;
  readonly #subscriptions: (() => void)[] = [];
  #known: ReadonlyMap<number, SocketAddress>;
  #discovery: PeerDiscovery | undefined;
  #isStopped = false;

  constructor(dependencies: BrokerAddressesDependencies) {
    this.#dependencies = dependencies;
    const { dataDirectory, configured } = dependencies;
    const { peers: saved, outdatedPeers = [] } = dataDirectory.identity;
    // Any other entry that differs from the saved address was edited since, so it is the newer one.
    const outdated = new Set(outdatedPeers.map(formatPeerAddress));
    const current = configured.filter((peer) => !outdated.has(formatPeerAddress(peer)));
    this.#known = new Map([...configured, ...saved, ...current].map(({ id, address }) => [id, address]));
  }

  /** The configured addresses of other brokers that have moved since. They may have moved back. */
  get outdated(): readonly PeerAddress[] {
    const { dataDirectory, configured } = this.#dependencies;
    return configured.filter((peer) => {
      const { id } = peer;
      const address = this.#known.get(id);
      if (id === dataDirectory.identity.nodeId || address === undefined) return false;
      return formatPeerAddress({ id, address }) !== formatPeerAddress(peer);
    });
  }

  /** Sorted by id. */
  get peers(): readonly PeerAddress[] {
    return Array.from(this.#known, ([id, address]) => ({ id, address })).sort((one, other) => one.id - other.id);
  }

  addressOf(id: number): SocketAddress | undefined {
    return this.#known.get(id);
  }

  /** @param self - this broker at its advertised address */
  start(transport: Pick<Transport, 'setPeers' | 'subscribe'>, node: Pick<RaftNode, 'status'>, self: PeerAddress): void {
    this.#discovery = discoverPeers(node, transport, {
      peers: [self],
      members: this.peers,
      // A broker with a leader learns of every member from the metadata, and keeps removed brokers out.
      admitsUnknown: () => node.status().leader === 0,
      logger: this.#dependencies.logger,
    });
  }

  /** Follows the metadata. Call it when the metadata is up to date: an older state would remove current peers. */
  follow(store: Pick<MetadataStore, 'state' | 'subscribe'>, node: Pick<RaftNode, 'status' | 'subscribe'>): void {
    // Runs after the current change of the metadata has been applied.
    const update = (): void =>
      this.#dependencies.clock.nextTurn(() => {
        if (!this.#isStopped) this.#replace(memberAddresses(store.state, node, (id) => this.addressOf(id)));
      });
    this.#subscriptions.push(
      store.subscribe(({ brokersChanged, brokersRemoved }) => {
        if (brokersChanged.length + brokersRemoved.length > 0) update();
      }),
      node.subscribe((event) => {
        if (event.type === 'membership') update();
      }),
    );
  }

  /** Adds addresses from the metadata of another broker. */
  add(members: readonly PeerAddress[]): void {
    this.#replace(new Map([...this.#known, ...members.map(({ id, address }) => [id, address] as const)]));
  }

  stop(): void {
    this.#isStopped = true;
    this.#discovery?.stop();
    for (const end of this.#subscriptions) end();
  }

  #replace(next: ReadonlyMap<number, SocketAddress>): void {
    const before = this.peers.map(formatPeerAddress).join();
    this.#known = next;
    const { peers } = this;
    if (peers.map(formatPeerAddress).join() === before) return;
    const { dataDirectory, logger } = this.#dependencies;
    this.#discovery?.setMembers(peers);
    dataDirectory.savePeers(peers, this.outdated).catch((err: unknown) => {
      reportIfProgrammingError(err);
      logger.warn({ err }, 'cannot save the addresses of the brokers: after a restart this broker may not find them');
    });
  }
}
