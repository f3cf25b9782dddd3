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
  /** Unlike in kafkajs, leaving it out logs no warning. */
  createPartitioner?: ICustomPartitioner;
  /** Determines the delivery timeout of a message. Default: two minutes. */
  retry?: RetryOptions;
  /** How long it may take to notice new partitions, in milliseconds. Default 10,000, unlike 300,000 in kafkajs. */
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
  /**
   * Not in kafkajs: with true, a message that is too large, or whose header, timestamp or partition is invalid, fails
   * alone, and the others of its call are written. With false, the call writes nothing. Either way it rejects with
   * `failedMessages`. Default false.
   */
  partialSends?: boolean;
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
  /**
   * An invalid message fails the call before anything is written. A number as a value or header is a
   * `KafkaJSNonRetriableError`, not a `TypeError`. A header whose value is `undefined` is written as null.
   *
   * A call with several messages, of which one may exceed 1 KB, is checked against the topic's `max.message.bytes`.
   * Reading that needs the DescribeConfigs permission. Without it, or after the limit was lowered, the broker refuses
   * the oversized message and the others are written.
   */
  send(record: ProducerRecord): Promise<RecordMetadata[]>;
  sendBatch(batch: ProducerBatch): Promise<RecordMetadata[]>;
};

export type ProducerEvents = EventNames<typeof producerEvents>;

export type Producer = Sender & {
  connect(): Promise<void>;
  /**
   * Waits for pending sends, and aborts an open transaction or waits for its commit. It gives up on those two after
   * `requestTimeout`; `commit` then rejects, although it may have succeeded.
   */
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
  /**
   * Commits a consumer group's offsets as part of the transaction.
   *
   * It rejects offsets of a recreated topic as the consumer's `commitOffsets` does, and those of revoked partitions if
   * the consumer comes from the same `Kafka` instance. It stores -2 as -1.
   */
  sendOffsets(offsets: Offsets & { consumerGroupId: string }): Promise<void>;
  /**
   * Waits for the transaction's pending sends. It aborts and rejects if one of them fails, if a broker did not take a
   * message, or if `sendOffsets` has failed.
   *
   * After `transactionTimeout`, it rejects with `KafkaJSNumberOfRetriesExceeded` instead of `INVALID_PRODUCER_EPOCH`,
   * and the producer stays usable. A `send` then rejects as in kafkajs; `abort` and begin again.
   */
  commit(): Promise<void>;
  /** Resolves after a failed `commit`, unless the transaction may have been committed. */
  abort(): Promise<void>;
  isActive(): boolean;
};
