import { BrokerError } from '@streambus/broker-api';
import type { BrokerEndpoint } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import {
  alignedDelayMs,
  type Clock,
  type Logger,
  manualPage,
  reportIfProgrammingError,
  type SocketAddress,
  StreamBusError,
  type Timer,
  toError,
  withDeadline,
} from '@streambus/runtime';
import { formatSocketAddress, type PeerAddress } from '@streambus/settings';
import type { ConnectFailure, Transport } from '@streambus/transport';
import type { DataDirectory, DirectoryIdentity } from '../data-directory/data-directory.ts';
import { supersedes } from '../data-directory/recoveries.ts';
import { describeRival } from '../session/rival.ts';
import type { BrokerAddresses } from './broker-addresses.ts';
import type { JoinResponse, SendJoinRequest } from './join-protocol.ts';
import { describeRemoval } from './removal.ts';

export interface MembershipCheckDependencies {
  readonly dataDirectory: Pick<DataDirectory, 'identity'>;
  readonly addresses: Pick<BrokerAddresses, 'add' | 'addressOf' | 'outdated' | 'peers'>;
  /** The setting `join`, which may have the only current address of another broker. */
  readonly join: SocketAddress | undefined;
  /** Addresses of this broker. */
  readonly endpoints: readonly BrokerEndpoint[];
  readonly send: SendJoinRequest;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called when this broker is not a member of its cluster. */
  readonly onNotMember: (error: Error) => void;
}

export type CheckedTransport = Pick<Transport, 'connectedPeers' | 'metrics' | 'subscribe'>;

/** The longest delay of a start by peers that do not respond. */
const heardWithinMs = 1_000;

/** An address to ask. The id is unknown for `join` and for an outdated address. */
interface Contact {
  readonly id?: number | undefined;
  readonly address: SocketAddress;
}

/** Interval of the checks whether this broker has a connection to the leader. */
const checkIntervalMs = 1_000;

/**
 * While this broker has no connection to the leader, it asks the others whether it is still a member. The request and
 * its response carry addresses too, because brokers of version 0.1.0 neither announce theirs nor read announcements.
 *
 * It also asks each peer that claims another cluster, even with a leader: the brokers that a recovery has given up may
 * be a majority of their old quorum.
 */
export class MembershipCheck {
  readonly #dependencies: MembershipCheckDependencies;
  readonly #ending = new AbortController();
  /** Peers that claim another cluster, until they have responded. */
  readonly #strangers = new Map<number, Contact>();
  /** Peers of which it is not known yet whether they have replaced this broker's quorum. */
  readonly #unheard = new Set<number>();
  readonly #allHeard = Promise.withResolvers<void>();
  #unsubscribe: (() => void) | undefined;
  #timer: Timer | undefined;
  #asked = 0;

  constructor(dependencies: MembershipCheckDependencies) {
    this.#dependencies = dependencies;
  }

  start(transport: CheckedTransport, node: Pick<RaftNode, 'status'>): void {
    this.#unsubscribe = transport.subscribe({
      onPeerUp: ({ id }) => this.#onAttempt(id, undefined),
      onConnectFailed: (id, { failure }) => this.#onAttempt(id, failure),
    });
    // The transport has been dialing since before the node started.
    const { peers } = transport.metrics();
    for (const { id } of peers) this.#unheard.add(id);
    for (const { id, connected, lastFailure } of peers) {
      if (connected) this.#onAttempt(id, undefined);
      else if (lastFailure !== undefined) this.#onAttempt(id, lastFailure.failure);
    }
    this.#checkLater(() => !isConnectedToLeader(transport, node));
  }

  /**
   * Resolves when each peer has connected, is unreachable, or has said which cluster it is in. Await it before serving
   * clients: an old majority elects a leader sooner than it hears of a recovery.
   *
   * @throws BrokerError if this broker has to shut down
   */
  async heardFromPeers(): Promise<void> {
    if (this.#unheard.size > 0) {
      await withDeadline(this.#allHeard.promise, { clock: this.#dependencies.clock, timeoutMs: heardWithinMs });
      this.#allHeard.resolve();
    }
    this.#ending.signal.throwIfAborted();
  }

  /** @param failure - undefined if the peer has connected */
  #onAttempt(id: number, failure: ConnectFailure | undefined): void {
    // The address of a failure may be the one from which the peer has dialed.
    const address = this.#dependencies.addresses.addressOf(id);
    if (failure !== 'wrong-cluster' || address === undefined) {
      this.#markHeard(id);
    } else if (!this.#strangers.has(id)) {
      this.#strangers.set(id, { id, address });
      void this.#ask({ id, address });
    }
  }

  #markHeard(id: number): void {
    this.#strangers.delete(id);
    if (this.#unheard.delete(id) && this.#unheard.size === 0) this.#allHeard.resolve();
  }

  stop(): void {
    this.#allHeard.resolve();
    this.#ending.abort(new BrokerError('BROKER_STOPPING', 'the broker is shutting down'));
    this.#unsubscribe?.();
    this.#timer?.cancel();
  }

  /** Acts only after two failed checks in a row, because short interruptions and elections are normal. */
  #checkLater(isLost: () => boolean, wasLost = false): void {
    const { clock } = this.#dependencies;
    this.#timer = clock.setTimer(alignedDelayMs(clock, checkIntervalMs), () => {
      const lost = isLost();
      const asked = [...this.#strangers.values(), ...(lost && wasLost ? this.#nextContacts() : [])];
      void Promise.all(asked.map((contact) => this.#ask(contact))).then(() => {
        if (!this.#ending.signal.aborted) this.#checkLater(isLost, lost);
      });
    });
  }

  /** The next known or outdated address, and `join` if that is a new address. */
  #nextContacts(): readonly Contact[] {
    const { dataDirectory, addresses, join } = this.#dependencies;
    const others = addresses.peers.filter(({ id }) => id !== dataDirectory.identity.nodeId);
    const contacts = [...others, ...addresses.outdated.map(({ address }) => ({ address }))];
    const next = contacts[this.#asked++ % contacts.length];
    const isNew =
      join !== undefined && !others.some(({ address }) => formatSocketAddress(address) === formatSocketAddress(join));
    return [...(next === undefined ? [] : [next]), ...(isNew ? [{ address: join }] : [])];
  }

  /** Asks a broker for the members of the cluster. */
  async #ask(contact: Contact): Promise<void> {
    const { dataDirectory, endpoints, send, logger } = this.#dependencies;
    const { nodeId, recoveries, incarnations = [] } = dataDirectory.identity;
    const { signal } = this.#ending;
    try {
      const presence = incarnations.length === 0 ? {} : { incarnations, endpoints };
      const request = { type: 'members', nodeId, recovery: recoveries.at(-1), ...presence } as const;
      const response = await send(contact.address, request, signal);
      // A registration since the request would look like that of another data directory.
      if (signal.aborted || dataDirectory.identity.incarnations?.at(-1) !== incarnations.at(-1)) return;
      if (response.type === 'members' || response.type === 'later') this.#handleResponse(contact, response);
      if (contact.id !== undefined) this.#markHeard(contact.id);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (signal.aborted) return;
      const error = toError(thrown);
      // Expected while no leader is elected.
      const level = error instanceof StreamBusError && error.retriable ? 'debug' : 'warn';
      logger[level]({ err: error, peer: contact.id }, 'cannot read the members of the cluster from another broker');
    }
  }

  #handleResponse({ id, address }: Contact, response: Extract<JoinResponse, { type: 'members' | 'later' }>): void {
    const { dataDirectory, addresses } = this.#dependencies;
    const { identity } = dataDirectory;
    const { responder } = response;
    const recoveries = responder?.recoveries ?? [];
    const isSameCluster = responder?.clusterId === identity.clusterId;
    if (isSameCluster && supersedes(recoveries, identity.recoveries)) {
      this.#leave(describeRecovery(identity, { id: responder.nodeId, address }));
      return;
    }
    // A broker from before this one's recovery knows nothing about the present members.
    if (identity.recoveries.length > 0 && recoveries.at(-1) !== identity.recoveries.at(-1)) return;
    if (response.type === 'later') {
      // When all addresses have changed there is no quorum to ask. Once connected, brokers exchange the others.
      const isMoved = isSameCluster && id === undefined && responder.nodeId !== identity.nodeId;
      if (isMoved) addresses.add([{ id: responder.nodeId, address }]);
      return;
    }
    const reason = whyNotMember(identity, response, { id: responder?.nodeId ?? id, address });
    if (reason !== undefined) this.#leave(reason);
    // Another cluster may use the address by now.
    else if (response.clusterId === identity.clusterId) addresses.add(response.members);
  }

  #leave(reason: string): void {
    const error = new BrokerError('BROKER_REPLACED', reason);
    this.#ending.abort(error);
    this.stop();
    this.#dependencies.onNotMember(error);
  }
}

function describeRecovery({ nodeId, clusterId }: DirectoryIdentity, { id, address }: PeerAddress): string {
  const at = formatSocketAddress(address);
  return (
    `cluster ${clusterId} was recovered without broker ${nodeId} by "streambus cluster recover", according to broker ${id} at ${at}. ` +
    `Keep this data directory unless it is new: it may have records that the cluster lacks. To add the broker again, start it with an empty data.dir and --join ${at} instead of --peers (on an installed machine: "streambus cluster install --join"); ` +
    `see ${manualPage('guides/lost-majority')}`
  );
}

/** Why another broker does not count this one as a member of its cluster; undefined if it does. */
function whyNotMember(
  { nodeId, clusterId, formed }: DirectoryIdentity,
  response: Extract<JoinResponse, { readonly type: 'members' }>,
  { id, address }: Contact,
): string | undefined {
  const other = id === undefined ? 'the broker' : `broker ${id}`;
  if (response.clusterId !== clusterId) {
    if (formed) return undefined;
    return `broker ${nodeId} forms cluster ${clusterId}, but ${other} at ${formatSocketAddress(address)} belongs to cluster ${response.clusterId}; to join that cluster, start it with --join instead of --peers and with an empty data.dir (on an installed machine: "streambus cluster install --join")`;
  }
  if (response.isSuperseded) return describeRival(nodeId, other);
  if (response.isMember) return undefined;
  return describeRemoval({ nodeId, clusterId }, other);
}

/** Whether this broker is a member and has a connection to the leader. */
function isConnectedToLeader(transport: Pick<Transport, 'connectedPeers'>, node: Pick<RaftNode, 'status'>): boolean {
  const { nodeId, leader, members, isRemoved } = node.status();
  // Its log may lack the removal, and a leader that has it in `peers` stays connected.
  if (isRemoved) return false;
  if (leader === nodeId) return true;
  const isMember = [...members.voters, ...members.learners].includes(nodeId);
  return isMember && transport.connectedPeers().some(({ id }) => id === leader);
}
