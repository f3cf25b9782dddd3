/**
 * Runs the coordinators of `@streambus/coordinator` on the partitions of one broker.
 *
 * @packageDocumentation
 */
export { shareStatePeerHandler } from './share-state/start-share-state.ts';
export { type Coordinators, startCoordinators } from './start-coordinators.ts';
export type { LoadedCoordinator } from './state-topics/coordinator-loader.ts';
export { type CoordinatorTopic, createCoordinatorTopic } from './state-topics/coordinator-topic.ts';
export { defaultPlacement, type TopicToCreate } from './topics/topics.ts';
export type { PartitionMarkers } from './transactions/partition-markers.ts';
export { partitionKey, refuseAll, type TransactionCheck } from './transactions/transaction-check.ts';
