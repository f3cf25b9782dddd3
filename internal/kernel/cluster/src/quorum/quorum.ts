import { BrokerError, type PeerRpc } from '@streambus/broker-api';
import { createMetadataLogStateMachine, createMetadataProposer } from '@streambus/codec';
import {
  type BrokerEndpoint,
  type CommandInterceptor,
  createMetadataStateMachine,
  createMetadataStore,
  type MetadataStore,
} from '@streambus/metadata';
import {
  createRaftChannels,
  createRaftNode,
  type RaftNode,
  RaftNodeError,
  type RaftNodeListener,
  type RaftNodeObserver,
} from '@streambus/raft-node';
import { allowRest } from '@streambus/raft-node/internal';
import { type Closers, manualPage, toError } from '@streambus/runtime';
import {
  type BrokerConfig,
  type BrokerPorts,
  formatSocketAddress,
  limits,
  type PeerAddress,
} from '@streambus/settings';
import type { Transport } from '@streambus/transport';
import type { DataDirectory, DirectoryIdentity } from '../data-directory/data-directory.ts';
import { quorumIdOf, raftDirectoryOf } from '../data-directory/recoveries.ts';
import type { WaitStatus } from '../diagnostics/wait-status.ts';
import { ClusterMembership, type ClusterMembershipOptions } from '../membership/cluster-membership.ts';
import { endpointsOf, type PeerListener, peerListenerOf } from '../membership/peer-listener.ts';
import { followCredentials, type PeerSecurity } from '../membership/peer-security.ts';
import type { createPeerTransport } from './peer-transport.ts';
import { QuorumWatch } from './quorum-watch.ts';
import { startTransport } from './start-transport.ts';

/** This broker's node in the metadata quorum. */
export interface Quorum {
  readonly node: RaftNode;
  readonly store: MetadataStore;
  /** Connections to other brokers; undefined for a single broker. */
  readonly transport: Transport | undefined;
  readonly membership: ClusterMembership;
  /** Addresses that this broker registers. */
  readonly endpoints: readonly BrokerEndpoint[];
  /** The reason why there is no leader. */
  readonly waitStatus: WaitStatus;
  /** Passes all further commands of the store through this function. */
  interceptCommands(interceptor: CommandInterceptor): void;
}

type QuorumPorts = Pick<BrokerPorts, 'clock' | 'disk' | 'logger' | 'network' | 'random'>;

export interface QuorumOptions {
  readonly config: BrokerConfig;
  readonly dataDirectory: ClusterMembershipOptions['dataDirectory'] &
    Pick<DataDirectory, 'markFormed' | 'raftDirectory'>;
  readonly observer: RaftNodeObserver;
  /** Listens to all events of the node. */
  readonly onEvent: RaftNodeListener;
  /** Requests between brokers, which share the transport. */
  readonly peers: Pick<PeerRpc, 'attach' | 'channels' | 'stop' | 'streams'>;
  /** Addresses for clients. */
  readonly clientEndpoints: readonly BrokerEndpoint[];
  /** TLS with other brokers, if it is configured. */
  readonly security?: PeerSecurity | undefined;
  /** A single broker does not load this code. */
  readonly loadTransport: () => Promise<{ readonly createPeerTransport: typeof createPeerTransport }>;
  readonly signal: AbortSignal;
  /** Receives the reason while startup waits for other brokers. */
  readonly waitStatus: WaitStatus;
  /** Called when the node has failed and the broker must shut down. */
  readonly onFailed: (error: Error) => void;
}

/**
 * Starts the Raft node and the store of the metadata. Resolves when all entries that were committed before have been applied, which takes a majority
 * of the voters.
 */
export async function startQuorum(options: QuorumOptions, ports: QuorumPorts, closers: Closers): Promise<Quorum> {
  const { config, dataDirectory, observer, peers, clientEndpoints, security, signal, waitStatus, onFailed } = options;
  const { disk, clock, random, logger } = ports;
  const { nodeId, formed, joined } = dataDirectory.identity;
  const clusterId = quorumIdOf(dataDirectory.identity);
  const machine = createMetadataStateMachine({ logger });
  const channels = createRaftChannels('metadata');
  const listener = peerListenerOf(config, dataDirectory.identity);
  const endpoints = endpointsOf(clientEndpoints, listener);
  const notMember = Promise.withResolvers<never>();
  notMember.promise.catch(() => {});
  const onNotMember = (error: Error): void => {
    notMember.reject(error);
    onFailed(error);
  };
  const membership = new ClusterMembership(
    { config, dataDirectory, endpoints, security, waitStatus, onNotMember },
    ports,
  );
  const hasNoVote = await membership.join(signal);
  const transport =
    listener &&
    (await options.loadTransport()).createPeerTransport(
      config,
      clusterId,
      { channels: [...channels.all, ...peers.channels], features: peers.streams.features },
      membership,
      { listener, security },
      ports,
    );
  const node = createRaftNode(
    {
      clusterId,
      nodeId,
      storage: {
        directory: dataDirectory.raftDirectory,
        whenEmpty: formed ? 'refuse' : joined ? 'join' : 'bootstrap',
        hasNoVote,
      },
      ...(config.peers !== undefined && { members: config.peers.map(({ id }) => id) }),
      maxQueuedProposalBytes: limits.maxQueuedProposalBytes,
      waitsForOutcome: false,
      // A broker with a slow disk must learn at once that it leads no partitions any more.
      applyBeforeStored: true,
      // The controller decides which broker is slow.
      replacesSlowLeader: false,
      // The log is in memory, so a small state gets a short one. Both thresholds grow with the size of the snapshot.
      snapshotAfterEntries: 500,
      snapshotAfterBytes: 128 * 1024,
      maxLogBytes: 64 * 1024 * 1024,
    },
    {
      disk,
      clock,
      random,
      logger: logger.child({ part: 'raft' }),
      stateMachine: createMetadataLogStateMachine(machine),
      observer,
      ...(transport !== undefined && { network: { transport, channels } }),
    },
  );
  allowRest(node);
  if (transport !== undefined && listener !== undefined) {
    closers.add(() => transport.stop());
    closers.add(() => peers.stop());
    closers.add(followCredentials(transport, security));
    peers.attach(transport);
    await startTransport(transport, { ...listener, clock, waitStatus, signal });
  }
  await Promise.race([
    startNode({ node, transport, membership, listener }, options, ports, closers),
    notMember.promise,
  ]);
  await dataDirectory.markFormed();
  const { maxInflightCommands, maxQueuedCommands } = limits;
  let intercept: CommandInterceptor = (command, call, propose) => propose(command, call);
  const store = createMetadataStore(
    { maxInflightCommands, maxQueuedCommands },
    {
      proposer: createMetadataProposer(node),
      stateMachine: machine,
      clock,
      random,
      logger,
      explainWait: () => waitStatus.text,
      intercept: (command, call, propose) => intercept(command, call, propose),
    },
  );
  closers.add(() => store.close());
  membership.start(node, store);
  const interceptCommands = (interceptor: CommandInterceptor): void => {
    intercept = interceptor;
  };
  return { node, store, transport, membership, endpoints, waitStatus, interceptCommands };
}

/** Starts the Raft node and the search for other brokers. Resolves when all entries that were committed before have been applied. */
async function startNode(
  {
    node,
    transport,
    membership,
    listener,
  }: Pick<Quorum, 'node' | 'transport' | 'membership'> & { readonly listener: PeerListener | undefined },
  { config, dataDirectory, signal, waitStatus, onEvent, onFailed }: QuorumOptions,
  { clock }: Pick<QuorumPorts, 'clock'>,
  closers: Closers,
): Promise<void> {
  closers.add(() => node.stop());
  const explain = (thrown: unknown): Error => {
    return explainLostMetadata(thrown, { config, identity: dataDirectory.identity, peers: membership.peers });
  };
  node.subscribe(onEvent);
  node.subscribe((event) => {
    if (event.type === 'failed') onFailed(explain(event.error));
  });
  try {
    await node.start();
    closers.add(() => membership.stop());
    if (transport !== undefined && listener !== undefined) {
      membership.discoverPeers(transport, node, listener.advertise);
      const watch = new QuorumWatch({ node, transport, clock, waitStatus });
      closers.add(() => watch.stop());
      watch.start();
    }
    await Promise.all([node.readBarrier({ signal }), membership.heardFromPeers()]);
  } catch (thrown) {
    throw explain(thrown);
  }
}

/** The broker whose metadata is lost. */
interface MetadataOwner {
  readonly config: Pick<BrokerConfig, 'dataDir' | 'nodeId'>;
  readonly identity: Pick<DirectoryIdentity, 'clusterId' | 'recoveries'>;
  /** Known addresses of all brokers. */
  readonly peers: readonly PeerAddress[];
}

/**
 * Adds the steps to recover to the error of a node whose metadata is lost, damaged, or older than the state that it acknowledged. Returns other
 * errors unchanged.
 */
function explainLostMetadata(thrown: unknown, { config, identity, peers }: MetadataOwner): Error {
  const error = toError(thrown);
  const isLost = error instanceof RaftNodeError && lostCodes.includes(error.code);
  if (!isLost) return error;
  const { dataDir, nodeId } = config;
  // The node's own advice for restored directories names a function that operators of a broker do not have.
  const [finding, restoreAdvice] = error.message.split('. If all directories were restored');
  const loss = `broker ${nodeId} has lost metadata of cluster ${identity.clusterId} in ${raftDirectoryOf(dataDir, identity.recoveries)}, and must not vote without it: ${finding}`;
  const others = peers.filter(({ id }) => id !== nodeId);
  // A broker that has refused this one runs, while the first of the configured peers may have been removed.
  const other = others.find(({ id }) => finding?.startsWith(`node ${id} `)) ?? others[0];
  const remedy =
    other === undefined
      ? `Restore ${dataDir} from a backup that was made while the broker was stopped, or start a new cluster with an empty data.dir`
      : `To copy everything from the other brokers, run "streambus cluster replace ${nodeId} --bootstrap HOST:PORT" with the Kafka address of a running broker, ` +
        `then start broker ${nodeId} with an empty data.dir and --join ${formatSocketAddress(other.address)} instead of --peers (on an installed machine: "streambus cluster install --join"). That requires a majority of the brokers; without one, see ${manualPage('reference/troubleshooting')}`;
  const restored =
    restoreAdvice === undefined
      ? ''
      : `If all brokers were restored from snapshots, keep their directories: stop them, run "streambus cluster recover --data-dir DIR" on the newest, and let the others join it; see ${manualPage('guides/restore')}. Otherwise: `;
  return new BrokerError('BROKER_METADATA_LOST', `${loss}. ${restored}${remedy}`, { cause: error });
}

const lostCodes: readonly string[] = ['RAFT_NODE_IDENTITY_MISSING', 'RAFT_NODE_STORAGE_DAMAGED'];
