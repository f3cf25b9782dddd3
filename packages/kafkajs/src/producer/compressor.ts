import type { BatchCodec } from '@streambus/client/parts';
import { codecToSend } from '../compression/codecs.ts';
import type { ProducerBatch } from '../types/producer.ts';
import { detachMessages } from './copy-batch.ts';

/** Loads the compression codec of each send, without changing their order. */
export class Compressor {
  #type = 0;
  #codec: BatchCodec | undefined;
  /** Settles when the last call that waits for a codec has started. */
  #queued: Promise<void> | undefined;

  /** Calls `send` with the codec of the batch, after all earlier calls. */
  withCodec<T>(
    batch: ProducerBatch,
    send: (batch: ProducerBatch, codec: BatchCodec | undefined) => Promise<T>,
  ): Promise<T> {
    const type = batch.compression ?? 0;
    if (this.#queued === undefined && type === this.#type) return send(batch, this.#codec);
    const detached = { ...batch, topicMessages: detachMessages(batch.topicMessages ?? []) };
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const queued = this.#switchTo(type)
      .then(() => resolve(send(detached, this.#codec)))
      .catch(reject)
      .finally(() => {
        if (this.#queued === queued) this.#queued = undefined;
      });
    this.#queued = queued;
    return promise;
  }

  /** Resolves when all earlier calls have started. */
  async drain(): Promise<void> {
    await this.#queued;
  }

  async #switchTo(type: number): Promise<void> {
    await this.#queued;
    if (type === this.#type) return;
    this.#codec = await codecToSend(type);
    this.#type = type;
  }
}
