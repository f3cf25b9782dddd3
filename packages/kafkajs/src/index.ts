/**
 * A drop-in replacement for kafkajs, built on `@streambus/client`.
 *
 * @packageDocumentation
 */

export type * from './admin/admin-types.ts';
export { CompressionCodecs } from './compression/codecs.ts';
export {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  CompressionTypes,
  ConfigResourceTypes,
  ConfigSource,
  logLevel,
  ResourcePatternTypes,
} from './constants/constants.ts';
export { AssignerProtocol } from './consumer/assigner-protocol.ts';
export { PartitionAssigners } from './consumer/partition-assigners.ts';
export * from './errors/errors.ts';
export * from './errors/state-errors.ts';
export { Kafka } from './kafka.ts';
export { Partitioners } from './producer/partitioners.ts';
export type * from './types/cluster.ts';
export type * from './types/connection.ts';
export type * from './types/consumer.ts';
export type {
  ConnectEvent,
  DisconnectEvent,
  InstrumentationEvent,
  RemoveInstrumentationEventListener,
  RequestEvent,
  RequestQueueSizeEvent,
  RequestTimeoutEvent,
} from './types/events.ts';
export type * from './types/logger.ts';
export type { IHeaders, KafkaMessage, Message } from './types/messages.ts';
export type * from './types/producer.ts';
export type * from './types/topics.ts';
