/**
 * Consumer groups, committed offsets, transactions and producer ids of a broker that speaks the Kafka protocol.
 *
 * @packageDocumentation
 */

export type { CallOptions } from './api/call-options.ts';
export type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
  ConsumerGroups,
  DescribedConsumerGroup,
} from './api/consumer-groups.ts';
export {
  CoordinatorError,
  type CoordinatorErrorCode,
  coordinatorErrorCodes,
  type GroupErrorName,
  groupErrorNames,
} from './api/errors.ts';
export type { GroupCoordinator, GroupCoordinatorDependencies } from './api/group-coordinator.ts';
export {
  defaultGroupSettings,
  type GroupSettings,
  type GroupTimes,
  type ShareGroupSettings,
  type StreamsGroupSettings,
} from './api/group-settings.ts';
export { type GroupTopic, type GroupTopics, noTopics } from './api/group-topics.ts';
export type { MemberSession } from './api/member-sessions.ts';
export type {
  OffsetsLog,
  OffsetsLogBatch,
  OffsetsMarker,
  OffsetsRecord,
  OffsetsTransaction,
  StoredOffsetsRecord,
} from './api/offsets-log.ts';
export type { GroupCoordinatorOptions } from './api/options.ts';
export * from './api/requests.ts';
export type {
  DescribedShareGroup,
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponse,
  ShareGroups,
  ShareGroupTopic,
  ShareOffset,
  ShareOffsetsOutcome,
} from './api/share-groups.ts';
export type {
  SharePartitionKey,
  ShareState,
  ShareStateBatch,
  ShareStateStore,
  ShareStateSummary,
} from './api/share-state.ts';
export {
  type CommittedOffset,
  type GroupCoordinatorStatistics,
  type RebalanceCause,
  rebalanceCauses,
} from './api/statistics.ts';
export type {
  DescribedStreamsGroup,
  MissingTopic,
  StreamsGroupHeartbeatRequest,
  StreamsGroupHeartbeatResponse,
  StreamsGroups,
  StreamsTopologyDescription,
  TopologyDescriptionUpdate,
  UpdatedTopologyDescription,
} from './api/streams-groups.ts';
export { type Acknowledgement, acknowledgeTypes } from './deliveries/acknowledgements.ts';
export type { AcquiredRecords, AcquireRequest, DeliverySettings, ReadBatch } from './deliveries/acquire-records.ts';
export { crashRule } from './deliveries/crashes.ts';
export { Deliveries, type RefusedRecords } from './deliveries/deliveries.ts';
export { countCrash, isolatedFromCrashes } from './deliveries/legacy.ts';
export { createGroupCoordinator } from './driver/create-group-coordinator.ts';
export {
  createProducerIdAllocator,
  type ProducerIdAllocator,
  type ProducerIdAllocatorDependencies,
  type ProducerIdAllocatorOptions,
  type ProducerIdBlock,
  type ProducerIdBlockSource,
} from './producers/producer-id-allocator.ts';
export { committedBeyond } from './restoring/committed-beyond.ts';
export { sharedBeyond } from './restoring/shared-beyond.ts';
export * from './share-state/index.ts';
export * from './transactions/index.ts';
