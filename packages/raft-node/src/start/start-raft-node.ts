import type { ConfState } from '@streambus/raft';
import { Closers, fallbackTo, formatAddress } from '@streambus/runtime';
import {
  type AnyChannel,
  createMessenger,
  createTransport,
  type Messenger,
  type Transport,
} from '@streambus/transport';
import type { MembershipChange } from '../api/membership.ts';
import type {
  RaftNodeWithMessenger,
  StartedRaftNode,
  StartRaftNodeDependencies,
  StartRaftNodeOptions,
} from '../api/start-options.ts';
import type { ReplicaDependencies } from '../driver/dependencies.ts';
import { Replica } from '../driver/replica.ts';
import { type RaftNodeSettings, toSettings } from '../driver/settings.ts';
import type { StartGate } from '../driver/start-gate.ts';
import { Enrollment } from '../enrollment/enrollment.ts';
import { invalidOptions } from '../errors/errors.ts';
import { checkChanges } from '../membership/membership-changes.ts';
import { createRaftChannels } from '../messages/raft-channels.ts';
import { addressExchangeOf } from '../peers/address-exchange.ts';
import { addressRule } from '../peers/address-rules.ts';
import { connectMembers } from '../peers/connect-members.ts';
import { parseAddress } from '../peers/parse-address.ts';
import { readStartDependencies, readStartOptions, type StartEnvironment, type StartSettings } from './options.ts';
import { readPeers } from './read-peers.ts';
import { recordAddress } from './record-address.ts';

/** Holds the largest proposal of any node, whatever its `maxProposalBytes`. */
const maxMessageBytes = 40 * 1024 * 1024;

/** A cluster has few nodes, so frequent attempts cost little, and it recovers soon after a long outage. */
const maxBackoffMs = 1000;

/** Starts a node whose `messenger` carries the application's `channels` on the node's own connections. */
export function startRaftNode(
  options: StartRaftNodeOptions & { readonly channels: readonly AnyChannel[] },
  dependencies?: StartRaftNodeDependencies,
): Promise<RaftNodeWithMessenger>;
/**
 * Starts a node with its storage, its transport and the discovery of its peers. Resolves when it listens, without
 * waiting for other nodes: {@link RaftNode.readBarrier} waits for a leader.
 *
 * @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID`, and as {@link RaftNode.start}
 * @throws TransportError `TRANSPORT_LISTEN`, `TRANSPORT_PLAINTEXT_REFUSED`, `TRANSPORT_CREDENTIALS`
 */
export function startRaftNode(
  options: StartRaftNodeOptions,
  dependencies?: StartRaftNodeDependencies,
): Promise<StartedRaftNode>;
export async function startRaftNode(
  options: StartRaftNodeOptions,
  dependencies?: StartRaftNodeDependencies,
): Promise<StartedRaftNode> {
  return startNode('startRaftNode', readStartOptions(options), readStartDependencies(dependencies));
}

/** @param what - the public function, for error messages */
export async function startNode(
  what: string,
  given: StartSettings,
  environment: StartEnvironment,
): Promise<StartedRaftNode> {
  const {
    directory,
    whenEmpty,
    peers: addresses,
    listen,
    tls,
    admitsUnknown = () => true,
    plaintext,
    stateMachine,
    logger,
    observer,
    channels: ownChannels,
    ...common
  } = given;
  const { clock, random, disk, network, tls: secure } = environment;
  const { clusterId, nodeId } = common;
  const { members, ownAddress } = readPeers(what, addresses, nodeId);
  if (whenEmpty === 'enroll' && members.length < 2) {
    const why = 'a node alone cannot tell its first start from the loss of its directory';
    throw invalidOptions(`peers of ${what} has only this node; whenEmpty 'enroll' needs at least two, because ${why}`);
  }
  const hasPort = parseAddress(ownAddress).port !== 0;
  const settings = toSettings({
    ...common,
    members: members.map((member) => (hasPort || member.id !== nodeId ? member : nodeId)),
    storage: { directory, whenEmpty: whenEmpty === 'enroll' ? 'bootstrap' : whenEmpty },
    bootstrapQuorum: 'all',
  });
  const configured = members.map(({ id, address }) => ({ id, address: parseAddress(address) }));
  const ports = {
    clock,
    random,
    logger,
    ...(network !== undefined && { network }),
    ...(secure !== undefined && { tls: secure }),
  };
  const enrollment =
    whenEmpty === 'enroll'
      ? new Enrollment({ ...settings, directory, peers: addresses, tls, plaintext, admitsUnknown }, { ...ports, disk })
      : undefined;
  const channels = createRaftChannels();
  const transport = createTransport(
    {
      clusterId,
      nodeId,
      listen: parseAddress(listen ?? ownAddress),
      peers: configured.filter(({ address }) => address.port !== 0),
      channels: [...channels.all, ...(ownChannels ?? [])],
      plaintext,
      maxMessageBytes,
      maxBackoffMs,
      ...(tls !== undefined && { tls }),
      ...(enrollment !== undefined && { respond: enrollment.respond.bind(enrollment) }),
    },
    ports,
  );
  if (enrollment !== undefined) shareReloadedCredentials(transport, enrollment);
  const parts = { clock, random, disk, logger, stateMachine, observer, network: { transport, channels } };
  const admits = (from: number): boolean => !addressExchangeOf(node).isExcluded(from);
  const messenger = ownChannels && createMessenger(transport, ownChannels, { clock, logger, admits });
  const node: NodeWithTransport = new NodeWithTransport(settings, parts, { transport, messenger, gate: enrollment });
  const connect = (address: string): void => {
    const peers = configured.map((peer) => (peer.id === nodeId ? { ...peer, address: parseAddress(address) } : peer));
    // Cancels the first attempts to dial lost members, before any of them is connected.
    transport.setPeers(peers.filter(({ id }) => !addressExchangeOf(node).wasLost(id)));
    node.tasks.add(connectMembers(node, transport, { peers, logger, admitsUnknown }));
    node.tasks.add(recordAddress(node, address, clock, logger));
    const promotion = enrollment?.promote(node);
    node.tasks.add(() => promotion);
  };
  try {
    // The directory's lock comes first: a second process must not disturb the peers of the first.
    const started = node.start();
    await (enrollment === undefined ? started : Promise.race([started, enrollment.foundEmpty]));
    await transport.start();
    const address = hasPort
      ? ownAddress
      : formatAddress({ ...parseAddress(ownAddress), port: transport.address?.port ?? 0 });
    enrollment?.onListening(node, transport, address);
    if (node.status().phase === 'starting') {
      // Until this node is admitted, its id may belong to another that runs.
      transport.setPeers([]);
      // The node itself reports a start that fails from now on.
      started.then(() => connect(address)).catch(fallbackTo(undefined));
    } else {
      connect(address);
    }
  } catch (thrown) {
    await node.stop();
    throw thrown;
  }
  return node;
}

/** One-off requests do not go through the transport, which never hands out its private key. */
function shareReloadedCredentials(transport: Transport, enrollment: Enrollment): void {
  const reload = transport.reloadCredentials.bind(transport);
  transport.reloadCredentials = (credentials) => {
    reload(credentials);
    enrollment.onCredentialsReloaded(credentials);
  };
}

class NodeWithTransport extends Replica implements StartedRaftNode {
  readonly transport: Transport;
  /** Only with the option `channels`. */
  readonly messenger: Messenger | undefined;
  /** Stopped with the node. */
  readonly tasks: Closers = new Closers();
  #stopping: Promise<void> | undefined;

  constructor(
    settings: RaftNodeSettings,
    dependencies: ReplicaDependencies,
    {
      transport,
      messenger,
      gate,
    }: { transport: Transport; messenger: Messenger | undefined; gate: StartGate | undefined },
  ) {
    super(settings, dependencies, gate);
    this.transport = transport;
    this.messenger = messenger;
  }

  /** Peers dial a replicated address, so it must have the same form as those in `peers`. */
  override async changeMembership(
    changes: readonly MembershipChange[],
    options?: { readonly signal?: AbortSignal },
  ): Promise<ConfState> {
    checkChanges(changes, addressRule);
    return super.changeMembership(changes, options);
  }

  override stop(): Promise<void> {
    this.#stopping ??= Promise.all([super.stop(), this.tasks.close()])
      .then(() => {})
      .finally(() => this.transport.stop());
    return this.#stopping;
  }
}
