import type { Flush } from '../cluster/plan.ts';

/** Three servers that sync a record before they acknowledge it, unless their options say otherwise. */
export interface ReplicatedSystem extends AsyncDisposable {
  readonly pids: readonly number[];
  /** Creates a topic or stream with three replicas. */
  createTopic(name: string, partitions: number, options?: TopicOptions): Promise<Topic>;
}

export interface TopicOptions {
  /** The topic stays when its clients are closed. */
  readonly isKept?: boolean;
  /** Only for Kafka, whose default is `os`. Default `acked`. */
  readonly flush?: Flush;
  /** Only for NATS: concurrent sends to a stream are joined into atomic batches. */
  readonly isBatched?: boolean;
  /** The number of clients, among which the callers are divided. Default 1. */
  readonly clients?: number;
}

/** Disposal closes the clients and deletes the topic, unless that is kept. */
export interface Topic extends AsyncDisposable {
  /** Resolves when the record is acknowledged. */
  send(value: Uint8Array, caller: number): Promise<unknown>;
}
