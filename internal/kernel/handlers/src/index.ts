/**
 * The request handlers of a broker: one for each API of the Kafka protocol.
 *
 * @packageDocumentation
 */

export { type ApiPermissions, apiPermissions, type Permission } from './access/api-permissions.ts';
export { createBrokerAuthorizer } from './access/broker-authorizer.ts';
export { type AuditedApi, auditedApis } from './audit/changes.ts';
export { describeKnownBrokersHandler } from './cluster/describe-known-brokers.ts';
export { manageUpgradeHandler } from './cluster/manage-upgrade.ts';
export { withdrawReplicasHandler } from './cluster/withdraw-replicas.ts';
export { alterClientMetrics } from './configs/client-metrics-configs.ts';
export { alterGroupConfigs } from './configs/group-configs.ts';
export { requireRemoteSettings } from './configs/remote-storage.ts';
export { createControllerHandlers, createHandlers, type HandlerExtensions } from './create-handlers.ts';
export { deleteGroup } from './groups/delete-group.ts';
export { type ReadPosition, readPositions } from './groups/read-positions.ts';
export type { BrokerAppendHooks, BudgetRefusal, ProduceHooks, Replacement } from './records/produce-hooks.ts';
export { maxRecordErrors } from './records/request-budget.ts';
export { clusterErrorName } from './responses/cluster-errors.ts';
export { hasRevokingSalt } from './security/revoking-salt.ts';
export { type DelegationTokens, TokenSecrets } from './services/delegation-tokens.ts';
export { NewLeaderships } from './services/new-leaderships.ts';
export { followLostBrokers } from './services/present-brokers.ts';
export { ProduceLatency } from './services/produce-latency.ts';
export type { BrokerServices } from './services/services.ts';
export { ClientSeries } from './services/telemetry/client-series.ts';
export { ClientTelemetry } from './services/telemetry/client-telemetry.ts';
export { createTopicMeters, type TopicMeters } from './services/topic-meters.ts';
export { appendBatch, produceForBroker } from './share-fetch/dead-letters/append-batch.ts';
export { shareFetchHandlers } from './share-fetch/share-handlers.ts';
export type {
  AcquireLimits,
  FoundPartition,
  SharedPartition,
  ShareHooks,
  WaitingFetch,
} from './share-fetch/shared-partition.ts';
export { metadataHandler } from './topics/metadata.ts';
export { transactionPeerHandlers } from './transactions/transaction-handlers.ts';
