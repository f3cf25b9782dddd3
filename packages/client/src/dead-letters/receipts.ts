import { isObject } from '@streambus/runtime';
import { linkOf } from '../cluster/link-of.ts';
import type { Cluster } from '../cluster.ts';
import { receiptTopicOf } from '../records/topics/subscription.ts';
import { ClientError, isTopicMissing } from '../support/errors/client-error.ts';
import type { AnyRecord } from './dead-letter.ts';

type Position = Pick<AnyRecord, 'partition' | 'offset' | 'timestamp'>;

/** The timestamp tells a dead letter from one that has its offset in a recreated or restored topic. */
const nameOf = ({ partition, offset, timestamp }: Position): string => `${partition}-${offset}@${timestamp}`;

/**
 * Which dead letters were replayed. A filter selects any of them, which a committed offset cannot express, and markers
 * among the dead letters would reach their other readers. So a topic of its own has records such as
 * `{"replayed":["0-17@1774944000000"]}`.
 */
export class Receipts {
  readonly #cluster: Cluster;
  readonly #topic: string;

  constructor(cluster: Cluster, deadLetterTopic: string) {
    this.#cluster = cluster;
    this.#topic = receiptTopicOf(deadLetterTopic);
  }

  /** @returns a function that tells whether a dead letter was replayed */
  async load(signal: AbortSignal | undefined): Promise<(letter: Position) => boolean> {
    const names = new Set<string>();
    try {
      // Until the first replay the topic is missing, and `read` would wait seconds for it to appear.
      await linkOf(this.#cluster).topic(this.#topic, { newTopicMs: 0, signal });
      for await (const receipt of this.#cluster.read(this.#topic, { until: 'end', signal }))
        for (const name of this.#parse(receipt)) names.add(name);
    } catch (thrown) {
      if (!isTopicMissing(thrown)) throw this.#explain(thrown);
    }
    signal?.throwIfAborted();
    return (letter) => names.size > 0 && names.has(nameOf(letter));
  }

  /** Creates the topic and writes an empty receipt, so that a missing permission shows before anything is replayed. */
  async prepare(): Promise<void> {
    try {
      await this.#cluster.admin.createTopic(this.#topic, {
        partitions: 1,
        ifNotExists: true,
        config: { 'cleanup.policy': 'delete', 'retention.ms': -1, 'retention.bytes': -1 },
      });
      await this.add([]);
    } catch (thrown) {
      throw this.#explain(thrown);
    }
  }

  async add(letters: readonly Position[]): Promise<void> {
    await this.#cluster.send(this.#topic, { value: JSON.stringify({ replayed: letters.map(nameOf) }) });
  }

  #parse({ encoded, offset }: AnyRecord): readonly string[] {
    let cause: unknown;
    try {
      const receipt: unknown = JSON.parse(String(encoded.value));
      if (isObject(receipt) && 'replayed' in receipt && Array.isArray(receipt.replayed)) return receipt.replayed;
    } catch (thrown) {
      cause = thrown;
    }
    const message = `${this.#topic} lists the replayed dead letters, but its record at offset ${offset} is no such list`;
    throw new ClientError('CLIENT_SCHEMA', message, { cause });
  }

  #explain(thrown: unknown): unknown {
    if (!(thrown instanceof ClientError) || thrown.code !== 'CLIENT_DENIED') return thrown;
    const hint = `${this.#topic} lists the replayed dead letters: listing needs Read on it, and replaying also Create and Write`;
    return new ClientError(thrown.code, `${thrown.message}; ${hint}`, { cause: thrown });
  }
}
