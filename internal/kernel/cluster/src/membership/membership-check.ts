import { BrokerError } from '@streambus/broker-api';
import type { BrokerEndpoint } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import {
  type Clock,
  type Logger,
  reportIfProgrammingError,
  StreamBusError,
  type Timer,
  toError,
} from '@streambus/runtime';
import { formatSocketAddress, type PeerAddress } from '@streambus/settings';
import type { Transport } from '@streambus/transport';
import type { DataDirectory, DirectoryIdentity } from '../data-directory/data-directory.ts';
import type { BrokerAddresses } from './broker-addresses.ts';
import type { JoinResponse, SendJoinRequest } from './join-protocol.ts';

export interface MembershipCheckDependencies {
  readonly dataDirectory: Pick<DataDirectory, 'identity'>;
  readonly addresses: Pick<BrokerAddresses, 'add' | 'peers'>;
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

/**
 * While this broker has no connection to the leader, it asks the others whether it is still a member. The request and
 * its response carry addresses too, because brokers of version 0.1.0 neither announce theirs nor read announcements.
 */
export class MembershipCheck {
  readonly #dependencies: MembershipCheckDependencies;
  readonly #ending = new AbortController();
  #timer: Timer | undefined;
  #asked = 0;

  constructor(dependencies: MembershipCheckDependencies) {
    this.#dependencies = dependencies;
  }

  start(transport: Pick<Transport, 'connectedPeers'>, node: Pick<RaftNode, 'status'>): void {
    this.#checkLater(() => !isConnectedToLeader(transport, node));
  }

  stop(): void {
    this.#ending.abort(new BrokerError('BROKER_STOPPING', 'the broker is shutting down'));
    this.#timer?.cancel();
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
    const { dataDirectory, addresses, endpoints, send, logger, onNotMember } = this.#dependencies;
    const { nodeId, incarnations = [] } = dataDirectory.identity;
    const others = addresses.peers.filter(({ id }) => id !== nodeId);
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
      addresses.add(response.members);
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
function isConnectedToLeader(transport: Pick<Transport, 'connectedPeers'>, node: Pick<RaftNode, 'status'>): boolean {
  const { nodeId, leader, members } = node.status();
  if (leader === nodeId) return true;
  const isMember = [...members.voters, ...members.learners].includes(nodeId);
  return isMember && transport.connectedPeers().some(({ id }) => id === leader);
}
