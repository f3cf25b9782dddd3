/** Message headers. A repeated header name has an array of values. */
export interface IHeaders {
  [key: string]: Buffer | string | (Buffer | string)[] | undefined;
}

/** A message to send. */
export interface Message {
  /** Messages with the same key keep their order. */
  key?: Buffer | string | null;
  /** Null is a tombstone: it deletes the key from a compacted topic. */
  value: Buffer | string | null;
  partition?: number;
  headers?: IHeaders;
  /** Unix time in milliseconds. Default: now. */
  timestamp?: string;
}

/** The fields that all received messages have. */
interface ReceivedMessage {
  key: Buffer | null;
  value: Buffer | null;
  timestamp: string;
  attributes: number;
  offset: string;
}

/** A message in the format before Kafka 0.11. */
interface MessageSetEntry extends ReceivedMessage {
  size: number;
  headers?: never;
}

interface RecordBatchEntry extends ReceivedMessage {
  headers: IHeaders;
  size?: never;
}

/** A message that was received. */
export type KafkaMessage = MessageSetEntry | RecordBatchEntry;
