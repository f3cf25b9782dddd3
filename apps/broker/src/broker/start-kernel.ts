import { crc32 } from 'node:zlib';
import type { PeerHandler } from '@streambus/broker-api';
import {
  BrokerPresence,
  type BrokerScores,
  ControllerContact,
  type Handovers,
  type OwnHealth,
  type PeerContacts,
  type PeerHealth,
  PendingElections,
  quorumIdOf,
} from '@streambus/cluster';
import { type Coordinators, startCoordinators } from '@streambus/coordination';
import { createProducerIdAllocator, type ProducerIdBlockSource } from '@streambus/coordinator';
import {
  type BrokerServices,
  ClientTelemetry,
  createBrokerAuthorizer,
  followLostBrokers,
  NewLeaderships,
  ProduceLatency,
} from '@streambus/handlers';
import { createCompression } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import {
  createReplicaPositions,
  createReplication,
  createTopicConfigs,
  type PartitionManager,
  type Replication,
} from '@streambus/partitions';
import type { ServiceKernel } from '@streambus/service';
import { createBrokerConfigs, reportSettings } from '@streambus/settings';
import type { Listeners } from './bind-listeners.ts';
import type { Foundation } from './foundation.ts';
import type { Member } from './join-cluster.ts';
import { type PartitionsDependencies, startPartitions } from './start-partitions.ts';
import { version } from './version.ts';
import { watchDisks } from './watch-disks.ts';

const blockLength = 1000;

/** Apache Kafka and older StreamBus versions count producer ids from 0 and never reach this value. */
const counterRange = 2 ** 40;

/** Spreads the first ids of clusters over 2^51 values, so that every id is a safe integer. */
const clusterSpacing = 2 ** 19;

/** Everything that request handlers and services work on. */
export interface Kernel extends BrokerServices, Omit<ServiceKernel, keyof BrokerServices> {
  readonly replication: Replication;
  /** Undefined for a single broker. */
  readonly contacts: PeerContacts | undefined;
  /** These four are undefined for a single broker. */
  readonly plannedMoves: Handovers | undefined;
  readonly ownHealth: OwnHealth | undefined;
  readonly peerHealth: PeerHealth | undefined;
  readonly brokerScores: BrokerScores | undefined;
  /** Handle requests from other brokers to withdraw failing replicas, and to hand over leaderships. */
  readonly replicaHandlers: readonly PeerHandler[];
}

/** Opens the partitions, makes the broker active, and starts the coordinators. */
export async function startKernel(
  foundation: Foundation,
  member: Member,
  listeners: Listeners,
  remote: PartitionsDependencies['remote'],
  isSilenced: (() => boolean) | undefined,
): Promise<Kernel> {
  const { config, live, ports, loggers, metrics, peers, closers } = foundation;
  const { dataDirectory, quorum, session, peerWatch } = member;
  const { store } = quorum;
  const { clock, disk, compression = createCompression() } = ports;
  const replication = replicationOf(foundation, member);
  const elections = new PendingElections({ ...quorum, clock });
  closers.add(() => elections.stop());
  const lostBrokers = followLostBrokers(store, clock);
  closers.add(() => lostBrokers.stop());
  const newLeaderships = new NewLeaderships(config.nodeId, store, clock);
  closers.add(newLeaderships.stop);
  const brokerConfigs = createBrokerConfigs(config, listeners.clients.address, foundation.fileSummary?.nearMisses);
  reportSettings(config, brokerConfigs.effective(store.state, false), ports.logger);
  const topicConfigs = createTopicConfigs(live.config, brokerConfigs.topicDefaults);
  const dataDir = {
    path: config.dataDir,
    freeBytes: () => dataDirectory.freeBytes(),
    totalBytes: async () => disk.totalBytes?.(config.dataDir),
  };
  const disks: Kernel['disks'] = watchDisks(foundation, store, { dataDir, replicas: () => partitions.open() });
  const ownHealth = peerWatch && new peerWatch.OwnHealth(clock, live.config);
  const { partitions, withdrawals } = await startPartitions(
    config,
    {
      ...member,
      replication,
      remote,
      topicConfigs,
      peers,
      ports: { ...ports, clock: member.clusterClock, logger: loggers.replicas },
      ownHealth,
      syncDurationMs: metrics.syncDurationMs,
      reserve: foundation.reserve,
      disks,
    },
    closers,
  );
  const handovers = startHandovers(foundation, member, partitions);
  await disks?.monitor.start();
  await session.activate();
  const { contact, contacts, isolation } = watchContact(foundation, member, elections, isSilenced);
  handovers?.watchContact(contact);
  const coordinators = await startCoordination(foundation, member, partitions, contact);
  // A topic can be deleted through any broker, so each broker watches for deletions to drop the topic's metrics.
  closers.add(
    store.subscribe(({ topicsDeleted }) => {
      for (const { name } of topicsDeleted) metrics.topics.forget(name);
    }),
  );
  const peerHealth =
    peerWatch &&
    ownHealth &&
    new peerWatch.PeerHealth({ ...quorum, config: live.config, peers, own: ownHealth, clock });
  const subscriptions = () => store.state.resourceConfigs.clientMetrics;
  return {
    version,
    ...coordinators,
    config: live.config,
    clusterId: dataDirectory.identity.clusterId,
    clock,
    clusterClock: member.clusterClock,
    random: ports.random,
    compression,
    files: ports.files,
    loggers,
    logger: loggers.requests,
    logLevels: foundation.logLevels,
    audit: loggers.audit,
    quorum,
    store,
    authorizer: createBrokerAuthorizer(config, store),
    delegationTokens: listeners.delegationTokens,
    elections,
    contacts,
    isolation,
    handovers: handovers?.leader,
    lostBrokers,
    newLeaderships,
    remainingDelayMs: followRebalanceDelays(foundation, store),
    topicConfigs,
    brokerConfigs,
    partitions,
    replication,
    plannedMoves: handovers,
    ownHealth,
    peerHealth,
    brokerScores:
      peerWatch && peerHealth && new peerWatch.BrokerScores({ config: live.config, store, health: peerHealth, clock }),
    replicaHandlers: [...(withdrawals?.peerHandlers ?? []), ...(handovers?.peerHandlers ?? [])],
    peers,
    replicaPositions: createReplicaPositions({ nodeId: config.nodeId, store, partitions, peers, clock }),
    produceLatency: new ProduceLatency(clock),
    meters: metrics.topics,
    quotas: foundation.quotas,
    telemetry: new ClientTelemetry({ clock, logger: loggers.requests, compression, subscriptions }),
    stopping: foundation.stopping,
    dataDir,
    disks,
  };
}

function replicationOf(
  { live: { config }, ports, loggers, peers }: Foundation,
  { quorum, session }: Member,
): Replication {
  const isRateOfMoves = (): boolean => config.balanceEnable && config.followerReplicationThrottledRate < 0;
  return createReplication({
    brokerId: config.nodeId,
    brokerEpoch: () => session.epoch,
    throttledRate: () => (isRateOfMoves() ? config.balanceMaxBytesPerSecond : config.followerReplicationThrottledRate),
    isRateOfMoves,
    store: quorum.store,
    peers,
    clock: ports.clock,
    logger: loggers.replicas,
  });
}

/** From here on, each command of this broker that replaces a running leader begins with a handover. */
function startHandovers(
  { config: { nodeId }, ports: { clock }, loggers, peers, closers }: Foundation,
  { quorum, session, peerWatch }: Member,
  partitions: PartitionManager,
) {
  if (peerWatch === undefined) return undefined;
  const { store } = quorum;
  const logger = loggers.replicas;
  const handovers = new peerWatch.Handovers({ nodeId, session, store, partitions, peers, clock, logger });
  closers.add(() => handovers.stop());
  quorum.interceptCommands((command, options, propose) => handovers.submit(command, options, propose));
  return handovers;
}

/** Tracks this broker's contact with the controller and its other peers. */
function watchContact(
  { config, ports: { clock, logger }, peers, server, closers }: Foundation,
  { quorum, peerWatch }: Member,
  elections: PendingElections,
  isSilenced: (() => boolean) | undefined,
) {
  const { node, store, transport } = quorum;
  const contact = new ControllerContact(config.brokerSessionTimeoutMs, { node, transport, clock });
  closers.add(() => contact.stop());
  if (transport === undefined || peerWatch === undefined) return { contact };
  const contacts = new peerWatch.PeerContacts(config.brokerSessionTimeoutMs, { node, store, transport, peers, clock });
  closers.add(() => contacts.stop());
  const dependencies = { node, contact, contacts, elections, server, peers, clock, logger, isSilenced };
  const isolation = new peerWatch.Isolation(dependencies);
  closers.add(() => isolation.stop());
  return { contact, contacts, isolation };
}

function startCoordination(
  { live: { config }, ports, loggers, metrics, peers, closers }: Foundation,
  { dataDirectory, quorum, session, clusterClock }: Member,
  partitions: PartitionManager,
  contact: ControllerContact,
): Promise<Coordinators> {
  const { clock } = ports;
  const { store } = quorum;
  const firstOfCluster = counterRange + crc32(quorumIdOf(dataDirectory.identity)) * clusterSpacing;
  const blockSource = producerIdBlocks(store, session, { firstOfCluster, brokerId: config.nodeId });
  const mayLackEpochs = (producerId: number): boolean =>
    dataDirectory.identity.recoveries.length > 0 &&
    (producerId < firstOfCluster || producerId >= firstOfCluster + (store.state.nextProducerId % counterRange));
  const producerIds = createProducerIdAllocator({ clock, logger: loggers.requests, blockSource });
  closers.add(() => producerIds.close());
  const onCommitLatency = (latencyMs: number): void => metrics.transactions.committed(latencyMs);
  return startCoordinators(
    config,
    {
      ...ports,
      // Offsets and transactional ids are stamped with, and expire by, the time of the majority.
      clock: clusterClock,
      logger: loggers.groups,
      store,
      partitions,
      peers,
      producerIds,
      mayLackEpochs,
      recoveryId: dataDirectory.identity.recoveries.at(-1),
      contact,
      onCommitLatency,
    },
    closers,
  );
}

interface ProducerIdOwner {
  readonly firstOfCluster: number;
  readonly brokerId: number;
}

/**
 * Allocates blocks of producer ids from a range that depends on the quorum id. A producer keeps its id when it fails
 * over to a restored or recovered cluster, or to a mirror. If a new producer got the same id there, the records of one
 * of them would be dropped as duplicates.
 */
function producerIdBlocks(
  store: Pick<MetadataStore, 'allocateProducerIds'>,
  session: { readonly incarnation: string },
  { firstOfCluster, brokerId }: ProducerIdOwner,
): ProducerIdBlockSource {
  return {
    async allocateBlock() {
      const block = await store.allocateProducerIds({ brokerId, count: blockLength, incarnation: session.incarnation });
      // A restore continues the counter after the highest id that was saved.
      return { firstProducerId: firstOfCluster + (block.firstProducerId % counterRange), length: block.count };
    },
  };
}

/** The metadata has no timestamps, so this broker counts from its own start at the earliest. */
function followRebalanceDelays(
  { config, ports, closers }: Foundation,
  store: MetadataStore,
): Kernel['remainingDelayMs'] {
  const delayMs = config.leaderRebalanceDelaySeconds * 1000;
  if (delayMs === 0) return undefined;
  const presence = new BrokerPresence(store, ports.clock);
  closers.add(store.subscribe((delta, state) => presence.follow(delta, state), { isFromNow: true }));
  return (brokerId) => presence.msUntilActiveFor(brokerId, delayMs);
}
