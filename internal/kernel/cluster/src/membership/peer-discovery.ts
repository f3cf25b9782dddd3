import { BrokerError } from '@streambus/broker-api';
import type { BrokerEndpoint, MetadataStore } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import {
  type Clock,
  type Logger,
  reportIfProgrammingError,
  type SocketAddress,
  StreamBusError,
  type Timer,
  toError,
} from '@streambus/runtime';
import { formatSocketAddress, type PeerAddress } from '@streambus/settings';
import type { Transport } from '@streambus/transport';
import type { DataDirectory, DirectoryIdentity } from '../data-directory/data-directory.ts';
import type { JoinResponse, SendJoinRequest } from './join-protocol.ts';
import { memberAddresses } from './members.ts';

export interface PeerDiscoveryDependencies {
  readonly dataDirectory: Pick<DataDirectory, 'identity' | 'savePeers'>;
  /** Addresses from the configuration. Registered addresses override them. */
  readonly configured: readonly PeerAddress[];
  /** Addresses of this broker. */
  readonly endpoints: readonly BrokerEndpoint[];
  readonly send: SendJoinRequest;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called when this broker is not a member of its cluster. */
  readonly onNotMember: (error: Error) => void;
}

/** Interval of the checks whether this broker has a connection to the leader. */
const checkIntervalMs = 1_000;

type DiscoveryTransport = Pick<Transport, 'setPeers' | 'connectedPeers'>;

/**
 * Keeps the transport's list of peers up to date. The addresses come from the metadata. A broker that was down for long may know only old addresses,
 * and the current leader may not know this broker's. It then asks the brokers that it can reach for the members.
 */
export class PeerDiscovery {
  readonly #dependencies: PeerDiscoveryDependencies;
  readonly #ending = new AbortController();
  readonly #subscriptions: (() => void)[] = [];
  #known: ReadonlyMap<number, SocketAddress>;
  #transport: DiscoveryTransport | undefined;
  #timer: Timer | undefined;
  #asked = 0;

  constructor(dependencies: PeerDiscoveryDependencies) {
    this.#dependencies = dependencies;
    const { dataDirectory, configured } = dependencies;
    this.#known = new Map([...dataDirectory.identity.peers, ...configured].map(({ id, address }) => [id, address]));
  }

  /** Sorted by id. */
  get peers(): readonly PeerAddress[] {
    return Array.from(this.#known, ([id, address]) => ({ id, address })).sort((one, other) => one.id - other.id);
  }

  addressOf(id: number): SocketAddress | undefined {
    return this.#known.get(id);
  }

  /** Asks other brokers for the members whenever this broker has no connection to the leader. */
  start(transport: DiscoveryTransport, node: Pick<RaftNode, 'status'>): void {
    this.#transport = transport;
    this.#checkLater(() => !isConnectedToLeader(transport, node));
  }

  /** Follows the metadata. Call it when the metadata is up to date: an older state would remove current peers. */
  follow(store: Pick<MetadataStore, 'state' | 'subscribe'>, node: Pick<RaftNode, 'status' | 'subscribe'>): void {
    const update = (): void => this.#replace(memberAddresses(store.state, node, (id) => this.addressOf(id)));
    this.#subscriptions.push(
      store.subscribe(({ brokersChanged, brokersRemoved }) => {
        if (brokersChanged.length + brokersRemoved.length > 0) this.#runSoon(update);
      }),
      node.subscribe((event) => {
        if (event.type === 'membership') this.#runSoon(update);
      }),
    );
  }

  stop(): void {
    this.#ending.abort(new BrokerError('BROKER_STOPPING', 'the broker is shutting down'));
    this.#timer?.cancel();
    for (const end of this.#subscriptions) end();
  }

  /** Runs work after the current change of the metadata has been applied. */
  #runSoon(work: () => void): void {
    this.#dependencies.clock.nextTurn(() => {
      if (!this.#ending.signal.aborted) work();
    });
  }

  #replace(next: ReadonlyMap<number, SocketAddress>): void {
    if (isSame(this.#known, next)) return;
    this.#known = next;
    const { dataDirectory, logger } = this.#dependencies;
    this.#transport?.setPeers(this.peers);
    dataDirectory.savePeers(this.peers).catch((err: unknown) => {
      reportIfProgrammingError(err);
      logger.warn({ err }, 'cannot save the addresses of the brokers: after a restart this broker may not find them');
    });
  }

  /** Acts only after two failed checks in a row, because short interruptions and elections are normal. */
  #checkLater(isLost: () => boolean, wasLost = false): void {
    this.#timer = this.#dependencies.clock.setTimer(checkIntervalMs, () => {
      const lost = isLost();
      const looked = lost && wasLost ? this.#requestMembers() : Promise.resolve();
      void looked.then(() => {
        if (!this.#ending.signal.aborted) this.#checkLater(isLost, lost);
      });
    });
  }

  /** Asks the next known broker for the members of the cluster. */
  async #requestMembers(): Promise<void> {
    const { dataDirectory, endpoints, send, logger, onNotMember } = this.#dependencies;
    const { nodeId, incarnations = [] } = dataDirectory.identity;
    const others = this.peers.filter(({ id }) => id !== nodeId);
    const contact = others[this.#asked++ % others.length];
    if (contact === undefined) return;
    const { signal } = this.#ending;
    try {
      const presence = incarnations.length === 0 ? {} : { incarnations, endpoints };
      const response = await send(contact.address, { type: 'members', nodeId, ...presence }, signal);
      if (signal.aborted || response.type !== 'members') return;
      const reason = whyNotMember(dataDirectory.identity, response, contact);
      if (reason !== undefined) {
        this.stop();
        onNotMember(new BrokerError('BROKER_REPLACED', reason));
        return;
      }
      // Another cluster may use the address by now.
      if (response.clusterId !== dataDirectory.identity.clusterId) return;
      const told = response.members.map(({ id, address }) => [id, address] as const);
      this.#replace(new Map([...this.#known, ...told]));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (signal.aborted) return;
      const error = toError(thrown);
      // Expected while no leader is elected.
      const level = error instanceof StreamBusError && error.retriable ? 'debug' : 'warn';
      logger[level]({ err: error, peer: contact.id }, 'cannot read the members of the cluster from another broker');
    }
  }
}

/** Why another broker does not count this one as a member of its cluster; undefined if it does. */
function whyNotMember(
  { nodeId, clusterId, formed }: DirectoryIdentity,
  response: Extract<JoinResponse, { readonly type: 'members' }>,
  { id, address }: PeerAddress,
): string | undefined {
  if (response.clusterId !== clusterId) {
    if (formed) return undefined;
    return `broker ${nodeId} forms cluster ${clusterId}, but broker ${id} at ${formatSocketAddress(address)} belongs to cluster ${response.clusterId}; to join that cluster, start it with --join instead of --peers and with an empty data.dir`;
  }
  if (response.isMember) return undefined;
  return `broker ${nodeId} was removed from cluster ${clusterId}, according to broker ${id}; to add it again, start it with --join and an empty data.dir`;
}

/** Whether this broker is a member and has a connection to the leader. */
function isConnectedToLeader(transport: DiscoveryTransport, node: Pick<RaftNode, 'status'>): boolean {
  const { nodeId, leader, members } = node.status();
  if (leader === nodeId) return true;
  const isMember = [...members.voters, ...members.learners].includes(nodeId);
  return isMember && transport.connectedPeers().some(({ id }) => id === leader);
}

function isSame(one: ReadonlyMap<number, SocketAddress>, other: ReadonlyMap<number, SocketAddress>): boolean {
  return (
    one.size === other.size &&
    [...one].every(([id, { host, port }]) => other.get(id)?.host === host && other.get(id)?.port === port)
  );
}
