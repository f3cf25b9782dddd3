import type { PartitionMetadata } from '../types/topics.ts';

/** A message that was not written, or whose outcome is unknown. */
export interface FailedMessage<Message = unknown> {
  readonly topic: string;
  /** The message object that was passed to `send`. */
  readonly message: Message;
  /** `rejected`: definitely not written. `unknown`: possibly written, because the broker did not respond. */
  readonly outcome: 'rejected' | 'unknown';
}

export interface KafkaJSErrorMetadata {
  retriable?: boolean;
  topic?: string;
  partitionId?: number;
  metadata?: PartitionMetadata;
}

/** The base class of all errors of this package. */
export class KafkaJSError extends Error {
  override readonly message: Error['message'];
  override readonly name: string = 'KafkaJSError';
  /** Whether the same call may succeed later. */
  readonly retriable: boolean;
  readonly helpUrl?: string;
  declare readonly cause?: Error;
  /** For `send` and `sendBatch`: the messages that were not written, or may not have been. All others were written. */
  declare readonly failedMessages?: readonly FailedMessage[];

  constructor(e: Error | string = '', { retriable = true, cause }: KafkaJSErrorMetadata & { cause?: unknown } = {}) {
    super(textOf(e), cause === undefined ? undefined : { cause });
    Error.captureStackTrace(this, this.constructor);
    this.message = textOf(e);
    this.retriable = retriable;
  }
}

export class KafkaJSNonRetriableError extends KafkaJSError {
  override readonly name: string = 'KafkaJSNonRetriableError';

  constructor(e: Error | string = '', { cause }: { retriable?: boolean; cause?: unknown } = {}) {
    super(e, { retriable: false, cause });
  }
}

/** An error returned by a broker. `type` is the error's name and `code` its number. */
export class KafkaJSProtocolError extends KafkaJSError {
  override readonly name: string = 'KafkaJSProtocolError';
  readonly code: number;
  readonly type: string;

  constructor(e: Error | string, options: { retriable?: boolean; cause?: unknown } = {}) {
    const { retriable = false, type = 'UNKNOWN', code = -1 } = e as Partial<KafkaJSProtocolError>;
    super(e, { retriable, ...options });
    this.type = type;
    this.code = code;
  }
}

export interface KafkaJSOffsetOutOfRangeMetadata {
  topic: string;
  partition: number;
}

export class KafkaJSOffsetOutOfRange extends KafkaJSProtocolError {
  override readonly name: string = 'KafkaJSOffsetOutOfRange';
  readonly topic: string;
  readonly partition: number;

  constructor(e: Error | string, { topic, partition }: KafkaJSOffsetOutOfRangeMetadata = { topic: '', partition: -1 }) {
    super(e);
    this.topic = topic;
    this.partition = partition;
  }
}

export class KafkaJSMemberIdRequired extends KafkaJSProtocolError {
  override readonly name: string = 'KafkaJSMemberIdRequired';
  readonly memberId: string;

  constructor(e: Error | string, { memberId }: { memberId: string }) {
    super(e);
    this.memberId = memberId;
  }
}

export class KafkaJSCreateTopicError extends KafkaJSProtocolError {
  override readonly name: string = 'KafkaJSCreateTopicError';
  readonly topic: string;

  constructor(e: Error | string, topicName: string) {
    super(e);
    this.topic = topicName;
  }
}

export class KafkaJSAlterPartitionReassignmentsError extends KafkaJSProtocolError {
  override readonly name: string = 'KafkaJSAlterPartitionReassignmentsError';
  declare readonly topic?: string;
  declare readonly partition?: number;

  constructor(e: Error | string, topic?: string, partition?: number) {
    super(e);
    if (topic !== undefined) this.topic = topic;
    if (partition !== undefined) this.partition = partition;
  }
}

export interface KafkaJSNumberOfRetriesExceededMetadata {
  retryCount: number;
  retryTime: number;
}

/** Every attempt has failed. `cause` is the last error. */
export class KafkaJSNumberOfRetriesExceeded extends KafkaJSNonRetriableError {
  override readonly name: string = 'KafkaJSNumberOfRetriesExceeded';
  override readonly stack: string;
  readonly retryCount: number;
  readonly retryTime: number;

  constructor(
    e: Error | string,
    { retryCount, retryTime }: KafkaJSNumberOfRetriesExceededMetadata = { retryCount: 0, retryTime: 0 },
  ) {
    super(e, { cause: e });
    const cause = typeof e === 'string' ? e : (e.stack ?? e.message);
    this.stack = `KafkaJSNumberOfRetriesExceeded\n  Caused by: ${cause}`;
    this.retryCount = retryCount;
    this.retryTime = retryTime;
  }
}

export interface KafkaJSConnectionErrorMetadata {
  broker?: string;
  code?: string;
}

/** No broker is reachable, or the required broker is not. */
export class KafkaJSConnectionError extends KafkaJSError {
  override readonly name: string = 'KafkaJSConnectionError';
  readonly broker: string;
  declare readonly code?: string;

  constructor(e: Error | string, { broker = '', code }: KafkaJSConnectionErrorMetadata = {}, cause?: unknown) {
    super(e, { cause });
    this.broker = broker;
    if (code !== undefined) this.code = code;
  }
}

export class KafkaJSConnectionClosedError extends KafkaJSConnectionError {
  override readonly name: string = 'KafkaJSConnectionClosedError';
  declare readonly host?: string;
  declare readonly port?: number;

  constructor(e: Error | string, { host, port }: { host?: string; port?: number } = {}) {
    super(e, { broker: `${host}:${port}` });
    if (host !== undefined) this.host = host;
    if (port !== undefined) this.port = port;
  }
}

export interface KafkaJSRequestTimeoutErrorMetadata {
  broker: string;
  clientId: string;
  correlationId: number;
  createdAt: number;
  sentAt: number;
  pendingDuration: number;
}

export class KafkaJSRequestTimeoutError extends KafkaJSError {
  override readonly name: string = 'KafkaJSRequestTimeoutError';
  readonly broker: string;
  readonly correlationId: number;
  readonly createdAt: number;
  readonly sentAt: number;
  readonly pendingDuration: number;

  constructor(e: Error | string, metadata: Partial<KafkaJSRequestTimeoutErrorMetadata> = {}) {
    super(e);
    this.broker = metadata.broker ?? '';
    this.correlationId = metadata.correlationId ?? -1;
    this.createdAt = metadata.createdAt ?? 0;
    this.sentAt = metadata.sentAt ?? 0;
    this.pendingDuration = metadata.pendingDuration ?? 0;
  }
}

function textOf(e: Error | string): string {
  return typeof e === 'string' ? e : e.message;
}
