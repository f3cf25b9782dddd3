import type { RetryOptions } from './connection.ts';
import type { CompressionTypes } from './enums.ts';
import type { EventNames, producerEvents } from './event-names.ts';
import type {
  AnyEvent,
  ConnectEvent,
  DisconnectEvent,
  Listen,
  RequestEvent,
  RequestQueueSizeEvent,
  RequestTimeoutEvent,
} from './events.ts';
import type { Logger } from './logger.ts';
import type { Message } from './messages.ts';
import type { Offsets, PartitionMetadata } from './topics.ts';

/** The input of a partitioner. */
export interface PartitionerArgs {
  topic: string;
  partitionMetadata: PartitionMetadata[];
  message: Message;
}

/** Creates a function that chooses the partition of a message. */
export type ICustomPartitioner = () => (args: PartitionerArgs) => number;
export type DefaultPartitioner = ICustomPartitioner;
export type LegacyPartitioner = ICustomPartitioner;

export interface ProducerConfig {
  createPartitioner?: ICustomPartitioner;
  /** Determines the delivery timeout of a message. Default: two minutes. */
  retry?: RetryOptions;
  /** Has no effect: the client detects stale metadata automatically. */
  metadataMaxAge?: number;
  /** Default true. */
  allowAutoTopicCreation?: boolean;
  /** Producers are always idempotent. Setting this to true only rejects `acks` other than -1. */
  idempotent?: boolean;
  transactionalId?: string;
  /** The time in milliseconds after which the cluster aborts an open transaction. Default 60,000. */
  transactionTimeout?: number;
  /** Has no effect: order within a partition is always preserved. */
  maxInFlightRequests?: number;
}

/** Messages for one topic. */
export interface ProducerRecord {
  topic: string;
  messages: Message[];
  /**
   * 0 does not wait for a response. With any other value, `send` resolves when all in-sync replicas have the
   * messages.
   */
  acks?: number;
  /** Has no effect. */
  timeout?: number;
  compression?: CompressionTypes;
}

export interface TopicMessages {
  topic: string;
  messages: Message[];
}

/** Messages for several topics. */
export interface ProducerBatch {
  acks?: number;
  timeout?: number;
  compression?: CompressionTypes;
  topicMessages?: TopicMessages[];
}

/** The result of a send for one partition. */
export type RecordMetadata = {
  topicName: string;
  partition: number;
  errorCode: number;
  offset?: string;
  timestamp?: string;
  baseOffset?: string;
  logAppendTime?: string;
  logStartOffset?: string;
};

type Sender = {
  send(record: ProducerRecord): Promise<RecordMetadata[]>;
  sendBatch(batch: ProducerBatch): Promise<RecordMetadata[]>;
};

export type ProducerEvents = EventNames<typeof producerEvents>;

export type Producer = Sender & {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  isIdempotent(): boolean;
  readonly events: ProducerEvents;
  on: Listen<ProducerEvents['CONNECT'], ConnectEvent> &
    Listen<ProducerEvents['DISCONNECT'], DisconnectEvent> &
    Listen<ProducerEvents['REQUEST'], RequestEvent> &
    Listen<ProducerEvents['REQUEST_QUEUE_SIZE'], RequestQueueSizeEvent> &
    Listen<ProducerEvents['REQUEST_TIMEOUT'], RequestTimeoutEvent> &
    Listen<ProducerEvents[keyof ProducerEvents], AnyEvent>;
  transaction(): Promise<Transaction>;
  logger(): Logger;
};

/** Consumers see all messages of a transaction, or none. */
export type Transaction = Sender & {
  /** Commits a consumer group's offsets as part of the transaction. */
  sendOffsets(offsets: Offsets & { consumerGroupId: string }): Promise<void>;
  commit(): Promise<void>;
  abort(): Promise<void>;
  isActive(): boolean;
};
