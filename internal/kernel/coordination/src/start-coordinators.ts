import type { PeerRpc } from '@streambus/broker-api';
import type { ControllerContact } from '@streambus/cluster';
import type {
  GroupCoordinator,
  GroupSettings,
  ProducerIdAllocator,
  TransactionCoordinator,
} from '@streambus/coordinator';
import { budgetOf } from '@streambus/coordinator/internal';
import { offsetsTopicName, transactionsTopicName } from '@streambus/kafka';
import { type MetadataStore, metadataLevel, transactionsFromLevel } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import { type Closers, fallbackTo } from '@streambus/runtime';
import type { BrokerConfig, BrokerPorts } from '@streambus/settings';
import { roomInBudget } from '@streambus/settings';
import { GroupHandover } from './groups/group-handover.ts';
import { createGroupSettings } from './groups/group-settings.ts';
import { startCoordinator } from './groups/start-coordinator.ts';
import { type ShareStateServices, startShareState } from './share-state/start-share-state.ts';
import { type CoordinatorTopic, createCoordinatorTopic } from './state-topics/coordinator-topic.ts';
import { createTopics, type Topics } from './topics/topics.ts';
import type { PartitionMarkers } from './transactions/partition-markers.ts';
import { startTransactions } from './transactions/start-transactions.ts';
import { createTransactionVerifier, type TransactionVerifier } from './transactions/transaction-verifier.ts';

export interface CoordinatorsDependencies extends BrokerPorts {
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly contact: ControllerContact;
  readonly peers: PeerRpc;
  readonly producerIds: ProducerIdAllocator;
  /** Whether a producer id is from before a recovery, which may have lost its latest epochs. */
  readonly mayLackEpochs: (producerId: number) => boolean;
  /** The id of the latest recovery from a lost majority. */
  readonly recoveryId: string | undefined;
  /** Called with the time from each request to commit until `read_committed` consumers can read the records. */
  readonly onCommitLatency: (latencyMs: number) => void;
}

/** The coordinators of one broker, and their internal topics. */
export interface Coordinators extends ShareStateServices {
  readonly topics: Topics;
  readonly coordinator: GroupCoordinator;
  readonly offsetsTopic: CoordinatorTopic;
  /** Passes the sessions of group members on when another broker becomes their coordinator. */
  readonly groupHandover: Pick<GroupHandover, 'peerHandler'>;
  /** The settings in force for a group. */
  readonly groupSettings: (groupId: string) => GroupSettings;
  readonly producerIds: ProducerIdAllocator;
  /** Coordinates the transactional ids whose partitions this broker leads. */
  readonly transactions: TransactionCoordinator;
  readonly transactionsTopic: CoordinatorTopic;
  readonly partitionMarkers: PartitionMarkers;
  /** Asked before the first batch of a transaction is written to a partition. */
  readonly transactionVerifier: TransactionVerifier;
}

/** Starts the coordinators of groups and transactions, and loads the state that this broker coordinates. */
export async function startCoordinators(
  config: BrokerConfig,
  dependencies: CoordinatorsDependencies,
  closers: Closers,
): Promise<Coordinators> {
  const { nodeId } = config;
  const { producerIds, recoveryId } = dependencies;
  const beforeLoad =
    recoveryId === undefined
      ? undefined
      : await (await import('./state-topics/rewind-groups.ts')).openGroupRewind(
          config.dataDir,
          recoveryId,
          dependencies,
        );
  const topics = createTopics({ config, ...dependencies });
  const groupSettings = createGroupSettings(config, dependencies.store);
  const share = startShareState(config, { ...dependencies, topics, beforeLoad }, closers);
  const coordinator = startCoordinator(config, { ...dependencies, ...share, groupSettings, beforeLoad }, closers);
  // Any broker can delete a topic, and every broker has groups that read it.
  const stopForgetting = dependencies.store.subscribe(({ topicsDeleted }) => {
    const names = topicsDeleted.map(({ name }) => name);
    if (names.length > 0) void coordinator.forgetTopics(names);
  });
  closers.add(stopForgetting);
  const { transactions, partitionMarkers } = startTransactions(config, { ...dependencies, coordinator }, closers);
  for (const each of [coordinator, transactions]) budgetOf(each).roomRule = roomInBudget;
  const shared = { ...dependencies, topics, nodeId };
  const groupHandover = new GroupHandover({ ...dependencies, nodeId, coordinator });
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
    ...dependencies,
    coordinatorOf(transactionalId) {
      const { state } = dependencies.store;
      // A producer from before the cluster was replaced never asks for a coordinator, and would be told to retry forever.
      if (!state.topics.has(transactionsTopicName) && metadataLevel(state) >= transactionsFromLevel)
        transactionsTopic.ensure().catch(fallbackTo(undefined));
      const leader = transactionsTopic.leaderOf(transactions.partitionFor(transactionalId));
      return leader === nodeId ? transactions : leader;
    },
  });
  return {
    ...share,
    coordinator,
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
