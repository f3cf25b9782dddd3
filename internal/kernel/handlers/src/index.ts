/**
 * The request handlers of a broker: one for each API of the Kafka protocol.
 *
 * @packageDocumentation
 */

export { findLostDeliveries, loadDelayService } from '@streambus/delays';
export { apiRights, type Right, type RightsOfApi } from './access/api-rights.ts';
export { createBrokerAuthorizer } from './access/broker-authorizer.ts';
export { auditedApis } from './audit/changes.ts';
export { type BackupState, describeBackupHandler } from './cluster/describe-backup.ts';
export { describeKnownBrokersHandler } from './cluster/describe-known-brokers.ts';
export { manageUpgradeHandler } from './cluster/manage-upgrade.ts';
export { checkReassignmentsHandler } from './cluster/reassignments.ts';
export { describeReplicasHandler, electReplicasHandler } from './cluster/unclean-elections.ts';
export { withdrawReplicasHandler } from './cluster/withdraw-replicas.ts';
export { createControllerHandlers, createHandlers } from './create-handlers.ts';
export { startDelays } from './delays/start-delays.ts';
export { type ReadPosition, readPositions } from './groups/read-positions.ts';
export { startMirrors } from './mirrors/start-mirrors.ts';
export { SchemaChecks } from './schema-checks/schema-checks.ts';
export {
  type CoordinatorTopic,
  type CoordinatorTopicDependencies,
  createCoordinatorTopic,
} from './services/coordinator-topic.ts';
export { type DelegationTokens, TokenSecrets } from './services/delegation-tokens.ts';
export { GroupHandover } from './services/group-handover.ts';
export { createGroupSettings } from './services/group-settings.ts';
export { followLostBrokers } from './services/present-brokers.ts';
export type { BrokerServices } from './services/services.ts';
export { startCoordinator } from './services/start-coordinator.ts';
export { shareStatePeerHandler, startShareState } from './services/start-share-state.ts';
export { startTransactions } from './services/start-transactions.ts';
export { ClientSeries } from './services/telemetry/client-series.ts';
export { ClientTelemetry } from './services/telemetry/client-telemetry.ts';
export { createTopicMeters, type TopicMeters } from './services/topic-meters.ts';
export { createTopics } from './services/topics.ts';
export { createTransactionVerifier, type TransactionVerifier } from './services/transaction-verifier.ts';
export { produceForBroker } from './share-fetch/dead-letters/append-batch.ts';
export { metadataHandler } from './topics/metadata.ts';
export { transactionPeerHandlers } from './transactions/transaction-handlers.ts';
