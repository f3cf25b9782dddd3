import type { PeerRpc } from '@streambus/broker-api';
import type { ControllerContact } from '@streambus/cluster';
import type { ProducerIdAllocator } from '@streambus/coordinator';
import {
  type BrokerServices,
  createCoordinatorTopic,
  createGroupSettings,
  createTopics,
  createTransactionVerifier,
  GroupHandover,
  startCoordinator,
  startDelays,
  startShareState,
  startTransactions,
  type TopicMeters,
} from '@streambus/handlers';
import { offsetsTopicName, transactionsTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import type { Closers } from '@streambus/runtime';
import type { BrokerConfig, BrokerPorts } from '@streambus/settings';
import type { TransactionMeters } from '../metrics/index.ts';

/** Dependencies of {@link startCoordinators}. */
export interface CoordinatorParts extends BrokerPorts {
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly authorizer: BrokerServices['authorizer'];
  readonly contact: ControllerContact;
  readonly peers: PeerRpc;
  readonly producerIds: ProducerIdAllocator;
  readonly meters: TopicMeters;
  readonly transactionMeters: TransactionMeters;
}

/** The services of topics, consumer groups and transactions. */
type Coordinators = Pick<
  BrokerServices,
  | 'coordinator'
  | 'delays'
  | 'groupHandover'
  | 'groupSettings'
  | 'offsetsTopic'
  | 'partitionMarkers'
  | 'producerIds'
  | 'shareState'
  | 'shareStates'
  | 'shareStateTopic'
  | 'topics'
  | 'transactions'
  | 'transactionsTopic'
  | 'transactionVerifier'
>;

/** Starts the coordinators of groups and transactions, and loads the state that this broker coordinates. */
export async function startCoordinators(
  config: BrokerConfig,
  parts: CoordinatorParts,
  closers: Closers,
): Promise<Coordinators> {
  const { nodeId } = config;
  const { meters, producerIds, transactionMeters } = parts;
  const topics = createTopics({ config, ...parts });
  const groupSettings = createGroupSettings(config, parts.store);
  const share = startShareState(config, { ...parts, topics }, closers);
  const coordinator = startCoordinator(config, { ...parts, ...share, groupSettings }, closers);
  // Any broker can delete a topic, and every broker has metrics and groups of it.
  const stopForgetting = parts.store.subscribe(({ topicsDeleted }) => {
    const names = topicsDeleted.map(({ name }) => name);
    for (const name of names) meters.forget(name);
    if (names.length > 0) void coordinator.forgetTopics(names);
  });
  closers.add(stopForgetting);
  const onCommitLatency = (latencyMs: number): void => transactionMeters.committed(latencyMs);
  const { transactions, partitionMarkers } = startTransactions(
    config,
    { ...parts, coordinator, onCommitLatency },
    closers,
  );
  const shared = { ...parts, topics, nodeId };
  const groupHandover = new GroupHandover({ ...parts, nodeId, coordinator });
  closers.add(() => groupHandover.stop());
  const offsetsTopic = createCoordinatorTopic({ ...shared, topic: offsetsTopicName, coordinator: groupHandover });
  closers.add(() => offsetsTopic.stop());
  const transactionsTopic = createCoordinatorTopic({
    ...shared,
    topic: transactionsTopicName,
    coordinator: transactions,
  });
  closers.add(() => transactionsTopic.stop());
  await Promise.all([offsetsTopic, share.shareStateTopic, transactionsTopic].map((topic) => topic.loadExisting()));
  const transactionVerifier = createTransactionVerifier({
    ...parts,
    coordinatorOf(transactionalId) {
      const leader = transactionsTopic.leaderOf(transactions.partitionFor(transactionalId));
      return leader === nodeId ? transactions : leader;
    },
  });
  const delays = startDelays(config, { ...parts, topics }, closers);
  return {
    ...share,
    coordinator,
    delays,
    groupHandover,
    groupSettings,
    offsetsTopic,
    partitionMarkers,
    producerIds,
    topics,
    transactions,
    transactionsTopic,
    transactionVerifier,
  };
}
