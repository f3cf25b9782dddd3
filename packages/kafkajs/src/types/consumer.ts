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
  /** Assigners get the `topics` of all members. Their `cluster` cannot send requests to brokers. */
  partitionAssigners?: PartitionAssigner[];
  /** How long it may take to notice new partitions, in milliseconds. Default 10,000, unlike 300,000 in kafkajs. */
  metadataMaxAge?: number;
  /** How long the group waits for a heartbeat before it reassigns this member's partitions. Default 30,000. */
  sessionTimeout?: number;
  /**
   * How long a handler may delay a rebalance, or run without calling `heartbeat`. Default 60,000.
   *
   * A handler that is silent for this time or `sessionTimeout`, whichever is longer, is stalled. Unless
   * `heartbeatWhileStalled` is true, the consumer then logs the partition and offset.
   */
  rebalanceTimeout?: number;
  /**
   * Not in kafkajs: with true, a handler may take any time while its group does not rebalance. With false, a stalled
   * handler stops `HEARTBEAT` events, and loses its partitions if the group has another member; the consumer rejoins
   * when it returns. Default false.
   */
  heartbeatWhileStalled?: boolean;
  /** Default 3000. */
  heartbeatInterval?: number;
  /** The target size of a batch for `eachBatch`. A larger record batch is delivered whole. Default 1 MiB. */
  maxBytesPerPartition?: number;
  /**
   * Holds messages back until this many bytes are fetched, for at most `maxWaitTimeInMs`. Default 1.
   *
   * The client applies this itself, and keeps fetching. The first message after an idle time does not wait.
   */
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
  /**
   * Not in kafkajs: verifies the checksum of each batch. Default true.
   *
   * A corrupt batch crashes the consumer with its topic, partition and offset.
   */
  checkCrcs?: boolean;
  /** The rack of this application, for fetching from the closest replica. */
  rackId?: string;
}

/** Messages of one partition. Unlike in kafkajs, a batch has only the members that are declared here. */
export type Batch = {
  topic: string;
  partition: number;
  /**
   * The offset after the last message that can be read.
   *
   * Without `readUncommitted`, this and the lags end at the first open transaction.
   */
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
  /** Stops the delivery from this partition until the result is called. */
  pause(): () => void;
}

/** The argument of `eachBatch`. */
export interface EachBatchPayload {
  batch: Batch;
  /**
   * Marks all messages up to and including this offset as processed.
   *
   * It has no effect for a batch from before a `seek` or a rebalance.
   */
  resolveOffset(offset: string): void;
  heartbeat(): Promise<void>;
  pause(): () => void;
  commitOffsetsIfNecessary(offsets?: Offsets): Promise<void>;
  /** Omits offsets that a transaction of the same `Kafka` instance has committed. */
  uncommittedOffsets(): OffsetsByTopicPartition;
  /**
   * Also false when a rebalance starts or the session is about to expire. Messages without `resolveOffset` are then
   * redelivered.
   */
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
  /**
   * Default true. The start position is then committed before `GROUP_JOIN`, without a `COMMIT_OFFSETS` event. Automatic
   * commits store the group's first partition count as their metadata, which `fetchOffsets` of this package reports as
   * null.
   *
   * With false, the start position survives rebalances and restarts after `CRASH`, but a new process does not know it.
   */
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
  /** Stops the consumer as `stop` does, and closes its connections. */
  disconnect(): Promise<void>;
  subscribe(subscription: ConsumerSubscribeTopics | ConsumerSubscribeTopic): Promise<void>;
  /**
   * Commits what was processed, and gives up when commits have failed for 5 seconds. An attempt, and leaving the group,
   * can each take `requestTimeout`. It cancels a restart after a crash. Inside a handler it returns at once.
   */
  stop(): Promise<void>;
  /** A call during a stop starts the consumer again afterwards. */
  run(config?: ConsumerRunConfig): Promise<void>;
  /**
   * Waits for the join, and also works while the consumer stops. `stop` and rebalances overwrite its offset only if the
   * consumer has since processed a message of that partition, or called `seek`.
   *
   * Offsets of a topic that was recreated meanwhile are rejected. Before OffsetCommit version 10, the consumer must
   * have noticed the new topic for that.
   */
  commitOffsets(topicPartitions: Array<TopicPartitionOffsetAndMetadata>): Promise<void>;
  /**
   * -2 goes to the earliest offset and -1 to the latest, whatever `fromBeginning` is. Those two are not committed once
   * a rebalance or `stop` has begun.
   */
  seek(topicPartitionOffset: TopicPartitionOffset): void;
  /**
   * As in kafkajs, the state is `Dead` for a group of the KIP-848 protocol, which a member of `@streambus/client`
   * creates if it joins first.
   */
  describeGroup(): Promise<GroupDescription>;
  /** Also holds back fetched batches. Pausing one partition does not resume the rest of a paused topic. */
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
