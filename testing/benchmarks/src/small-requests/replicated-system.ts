import type { Flush } from '../cluster/plan.ts';

/** Three servers that sync a record before they acknowledge it. */
export interface ReplicatedSystem extends AsyncDisposable {
  readonly pids: readonly number[];
  /** Creates a topic or stream with three replicas. */
  createTopic(name: string, partitions: number, options?: TopicOptions): Promise<Topic>;
}

export interface TopicOptions {
  /** The topic stays when its clients are closed. */
  readonly isKept?: boolean;
  /** Only for Kafka's warm-up. Default `acked`. */
  readonly flush?: Flush;
}

/** Disposal closes the clients and deletes the topic, unless that is kept. */
export interface Topic extends AsyncDisposable {
  /** Resolves when the record is acknowledged. */
  send(value: Uint8Array): Promise<unknown>;
}
