import {
  createReceiptTopic,
  encodeReceipt,
  type LetterPosition,
  type Resolution,
  Resolutions,
  receiptTopicOf,
} from '../admin/operations/dead-letters.ts';
import { readMetadata } from '../admin/operations/metadata.ts';
import { valueAt } from '../admin/operations/results.ts';
import { withRetries } from '../admin/with-retries.ts';
import { linkOf } from '../cluster/link-of.ts';
import type { Cluster } from '../cluster.ts';
import { ClientError, isTopicMissing } from '../support/errors/client-error.ts';
import { readUnlessAborted } from './abort.ts';

/** Reads and writes the receipts of one dead-letter topic. */
export class Receipts {
  readonly #cluster: Cluster;
  readonly #deadLetterTopic: string;
  readonly #topic: string;

  constructor(cluster: Cluster, deadLetterTopic: string) {
    this.#cluster = cluster;
    this.#deadLetterTopic = deadLetterTopic;
    this.#topic = receiptTopicOf(deadLetterTopic);
  }

  async load(signal: AbortSignal | undefined): Promise<Resolutions> {
    const resolutions = new Resolutions(this.#topic);
    try {
      // Until the first receipt the topic is missing, and `read` would wait seconds for it to appear.
      await linkOf(this.#cluster).topic(this.#topic, { newTopicMs: 0, signal });
      for await (const receipt of readUnlessAborted(signal, this.#cluster.read(this.#topic, { until: 'end' })))
        resolutions.add(receipt.encoded.value, receipt.offset);
    } catch (thrown) {
      if (!isTopicMissing(thrown)) throw this.#explain(thrown);
    }
    return resolutions;
  }

  /** Creates the topic and writes an empty receipt, so that a missing permission shows before anything is replayed. */
  async prepare(): Promise<void> {
    const name = this.#deadLetterTopic;
    const { partitions } = await withRetries(
      linkOf(this.#cluster),
      `find the replicas of ${name}`,
      async (transport) => {
        const { topics: values, errors } = await readMetadata(transport, [name]);
        return valueAt({ values, errors }, name);
      },
    );
    try {
      await createReceiptTopic(partitions, (options) =>
        this.#cluster.admin.createTopic(this.#topic, { ...options, ifNotExists: true }),
      );
      await this.add([], 'replayed');
    } catch (thrown) {
      throw this.#explain(thrown);
    }
  }

  async add(letters: readonly LetterPosition[], resolution: Resolution): Promise<void> {
    await this.#cluster.send(this.#topic, { value: encodeReceipt(letters, resolution) });
  }

  #explain(thrown: unknown): unknown {
    if (!(thrown instanceof ClientError) || thrown.code !== 'CLIENT_DENIED') return thrown;
    const hint = `${this.#topic} lists the replayed dead letters: listing needs Read on it, and replaying or dismissing also Create and Write`;
    return new ClientError(thrown.code, `${thrown.message}; ${hint}`, { cause: thrown });
  }
}
