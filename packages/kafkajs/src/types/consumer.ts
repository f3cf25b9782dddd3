import type { Broker, PartitionAssigner } from './cluster.ts';
import type { RetryOptions } from './connection.ts';
import type { consumerEvents, EventNames } from './event-names.ts';
import type {
  AnyEvent,
  ConnectEvent,
  DisconnectEvent,
  InstrumentationEvent,
  Listen,
  RequestEvent,
  RequestQueueSizeEvent,
  RequestTimeoutEvent,
} from './events.ts';
import type { Logger } from './logger.ts';
import type { KafkaMessage } from './messages.ts';
import type {
  Offsets,
  TopicOffsets,
  TopicPartitionOffset,
  TopicPartitionOffsetAndMetadata,
  TopicPartitions,
} from './topics.ts';

/** Times are in milliseconds. */
export interface ConsumerConfig {
  groupId: string;
  partitionAssigners?: PartitionAssigner[];
  /** How often to refresh metadata to discover new partitions. Default 300,000. */
  metadataMaxAge?: number;
  /** How long the group waits for a heartbeat before it reassigns this member's partitions. Default 30,000. */
  sessionTimeout?: number;
  /** How long a handler may delay a rebalance, or run without calling `heartbeat`. Default 60,000. */
  rebalanceTimeout?: number;
  /** Default 3000. */
  heartbeatInterval?: number;
  /** The target size of a batch for `eachBatch`. A larger record batch is delivered whole. Default 1 MiB. */
  maxBytesPerPartition?: number;
  /** Holds messages back until this many bytes are fetched, for at most `maxWaitTimeInMs`. Default 1. */
  minBytes?: number;
  /** The maximum total size of prefetched messages. Default 10 MiB. */
  maxBytes?: number;
  /** The longest wait for `minBytes`, and the interval of fetch events without a partition. Default 5000. */
  maxWaitTimeInMs?: number;
  retry?: RetryOptions & { restartOnFailure?: (err: Error) => Promise<boolean> };
  /** Default true. */
  allowAutoTopicCreation?: boolean;
  /** Has no effect. */
  maxInFlightRequests?: number;
  /** Set to true to also receive messages of open and aborted transactions. */
  readUncommitted?: boolean;
  /** Not in kafkajs: verifies the checksum of each batch. Default true. */
  checkCrcs?: boolean;
  /** The rack of this application, for fetching from the closest replica. */
  rackId?: string;
}

/** Messages of one partition. */
export type Batch = {
  topic: string;
  partition: number;
  /** The offset after the last message that can be read. */
  highWatermark: string;
  messages: KafkaMessage[];
  isEmpty(): boolean;
  firstOffset(): string | null;
  lastOffset(): string;
  /** The number of messages after the last one of this batch. */
  offsetLag(): string;
  /** The number of messages after the first one of this batch. */
  offsetLagLow(): string;
};

/** The argument of `eachMessage`. */
export interface EachMessagePayload {
  topic: string;
  partition: number;
  message: KafkaMessage;
  /** Throws if the group is rebalancing. */
  heartbeat(): Promise<void>;
  /** Pauses the partition and returns a function that resumes it. */
  pause(): () => void;
}

/** The argument of `eachBatch`. */
export interface EachBatchPayload {
  batch: Batch;
  /** Marks all messages up to and including this offset as processed. */
  resolveOffset(offset: string): void;
  heartbeat(): Promise<void>;
  pause(): () => void;
  commitOffsetsIfNecessary(offsets?: Offsets): Promise<void>;
  uncommittedOffsets(): OffsetsByTopicPartition;
  isRunning(): boolean;
  /** Whether the batch is outdated, for example by a `seek`. If so, do not process the rest of it. */
  isStale(): boolean;
}

export interface OffsetsByTopicPartition {
  topics: TopicOffsets[];
}

export type ConsumerEachMessagePayload = EachMessagePayload;
export type ConsumerEachBatchPayload = EachBatchPayload;
export type EachBatchHandler = (payload: EachBatchPayload) => Promise<void>;
export type EachMessageHandler = (payload: EachMessagePayload) => Promise<void>;

export type ConsumerRunConfig = {
  autoCommit?: boolean;
  /** Also commit in the middle of a batch, after this many milliseconds. */
  autoCommitInterval?: number | null;
  /** Also commit in the middle of a batch, after this many messages. */
  autoCommitThreshold?: number | null;
  /** Whether the whole batch is marked as processed when `eachBatch` resolves. Default true. */
  eachBatchAutoResolve?: boolean;
  partitionsConsumedConcurrently?: number;
  eachBatch?: EachBatchHandler;
  eachMessage?: EachMessageHandler;
};

/** @deprecated use {@link ConsumerSubscribeTopics} */
export type ConsumerSubscribeTopic = { topic: string | RegExp; fromBeginning?: boolean };
export type ConsumerSubscribeTopics = { topics: (string | RegExp)[]; fromBeginning?: boolean };

/** A consumer's membership in its group. */
export type ConsumerGroup = { groupId: string; generationId: number; memberId: string; coordinator: Broker };

export type MemberDescription = {
  clientHost: string;
  clientId: string;
  memberId: string;
  memberAssignment: Buffer;
  memberMetadata: Buffer;
};

export type ConsumerGroupState = 'Unknown' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead' | 'Empty';

export type GroupDescription = {
  groupId: string;
  members: MemberDescription[];
  protocol: string;
  protocolType: string;
  state: ConsumerGroupState;
};

export type ConsumerEvents = EventNames<typeof consumerEvents>;

interface InGroup {
  groupId: string;
  memberId: string;
}

export interface IMemberAssignment {
  [key: string]: number[];
}

export type ConsumerHeartbeatEvent = InstrumentationEvent<InGroup & { groupGenerationId: number }>;
export type ConsumerCommitOffsetsEvent = InstrumentationEvent<
  InGroup & { groupGenerationId: number; topics: TopicOffsets[] }
>;
export type ConsumerGroupJoinEvent = InstrumentationEvent<
  InGroup & {
    duration: number;
    isLeader: boolean;
    leaderId: string;
    groupProtocol: string;
    memberAssignment: IMemberAssignment;
  }
>;
export type ConsumerFetchStartEvent = InstrumentationEvent<{ nodeId: number }>;
export type ConsumerFetchEvent = InstrumentationEvent<{ numberOfBatches: number; duration: number; nodeId: number }>;

interface BatchProcess {
  topic: string;
  partition: number;
  highWatermark: string;
  offsetLag: string;
  offsetLagLow: string;
  batchSize: number;
  firstOffset: string;
  lastOffset: string;
}

export type ConsumerStartBatchProcessEvent = InstrumentationEvent<BatchProcess>;
export type ConsumerEndBatchProcessEvent = InstrumentationEvent<BatchProcess & { duration: number }>;
export type ConsumerCrashEvent = InstrumentationEvent<{ error: Error; groupId: string; restart: boolean }>;
export type ConsumerRebalancingEvent = InstrumentationEvent<InGroup>;
export type ConsumerReceivedUnsubcribedTopicsEvent = InstrumentationEvent<
  InGroup & {
    generationId: number;
    assignedTopics: string[];
    topicsSubscribed: string[];
    topicsNotSubscribed: string[];
  }
>;

export type Consumer = {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  subscribe(subscription: ConsumerSubscribeTopics | ConsumerSubscribeTopic): Promise<void>;
  stop(): Promise<void>;
  run(config?: ConsumerRunConfig): Promise<void>;
  commitOffsets(topicPartitions: Array<TopicPartitionOffsetAndMetadata>): Promise<void>;
  seek(topicPartitionOffset: TopicPartitionOffset): void;
  describeGroup(): Promise<GroupDescription>;
  pause(topics: Array<{ topic: string; partitions?: number[] }>): void;
  paused(): TopicPartitions[];
  resume(topics: Array<{ topic: string; partitions?: number[] }>): void;
  on: Listen<ConsumerEvents['HEARTBEAT'], ConsumerHeartbeatEvent> &
    Listen<ConsumerEvents['COMMIT_OFFSETS'], ConsumerCommitOffsetsEvent> &
    Listen<ConsumerEvents['GROUP_JOIN'], ConsumerGroupJoinEvent> &
    Listen<ConsumerEvents['FETCH_START'], ConsumerFetchStartEvent> &
    Listen<ConsumerEvents['FETCH'], ConsumerFetchEvent> &
    Listen<ConsumerEvents['START_BATCH_PROCESS'], ConsumerStartBatchProcessEvent> &
    Listen<ConsumerEvents['END_BATCH_PROCESS'], ConsumerEndBatchProcessEvent> &
    Listen<ConsumerEvents['CONNECT'], ConnectEvent> &
    Listen<ConsumerEvents['DISCONNECT'], DisconnectEvent> &
    Listen<ConsumerEvents['STOP'], InstrumentationEvent<null>> &
    Listen<ConsumerEvents['CRASH'], ConsumerCrashEvent> &
    Listen<ConsumerEvents['REBALANCING'], ConsumerRebalancingEvent> &
    Listen<ConsumerEvents['RECEIVED_UNSUBSCRIBED_TOPICS'], ConsumerReceivedUnsubcribedTopicsEvent> &
    Listen<ConsumerEvents['REQUEST'], RequestEvent> &
    Listen<ConsumerEvents['REQUEST_TIMEOUT'], RequestTimeoutEvent> &
    Listen<ConsumerEvents['REQUEST_QUEUE_SIZE'], RequestQueueSizeEvent> &
    Listen<ConsumerEvents[keyof ConsumerEvents], AnyEvent>;
  logger(): Logger;
  readonly events: ConsumerEvents;
};
