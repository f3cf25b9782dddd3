import type { Bytes, Signal } from '../../support/options/node-types.ts';

export interface ShareRecordHeader {
  readonly key: string;
  readonly value: Bytes | null;
}

export interface RetryOptions {
  /** How long the record waits, in milliseconds. */
  readonly delayMs: number;
}

/** A record that is locked for one consumer of a share group until it is acknowledged. */
export interface ShareRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** Unix time in milliseconds. */
  readonly timestamp: number;
  readonly key: Bytes | null;
  readonly value: Bytes | null;
  readonly headers: readonly ShareRecordHeader[];
  /**
   * The number of this attempt, from 1. Apache Kafka counts every delivery as one. After the last one that the group allows (`share.delivery.count.limit`), a record is
   * archived.
   */
  readonly deliveryCount: number;
  /**
   * Aborted when the record is no longer locked for this consumer, for example because its broker failed: another
   * consumer may receive it now. Also aborted when the consumer stops and the time for its handlers is over.
   */
  readonly signal: Signal;
  /** The value as UTF-8; empty for null. */
  text(): string;
  /** The value as JSON. @throws SyntaxError */
  json(): unknown;
  /** The first header with this name as UTF-8, or undefined. */
  header(name: string): string | undefined;
  /**
   * The work is done: the record is not delivered again. Resolves when the broker has confirmed it.
   *
   * @throws ShareError `SHARE_LOCK_LOST`, `SHARE_UNCONFIRMED`
   */
  accept(): Promise<void>;
  /** Gives the record back, to be delivered again at once. @throws ShareError as {@link accept} */
  release(): Promise<void>;
  /**
   * Releases the record for redelivery after a delay. StreamBus brokers delay it for up to a year. Apache Kafka cannot,
   * so this consumer holds the record and resolves when the delay is over. Counts as a delivery.
   *
   * @throws ShareError as {@link accept}; RangeError for an invalid delay
   */
  retryLater(options: RetryOptions): Promise<void>;
  /** Rejects the record as unprocessable, so that it is not delivered again. @throws ShareError as {@link accept} */
  reject(): Promise<void>;
}
