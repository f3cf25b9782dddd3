import { describeConfig, withRetries } from '@streambus/client/admin';
import {
  type BatchCodec,
  ClientError,
  type ClusterLink,
  type OutgoingRecord,
  toRecordInput,
} from '@streambus/client/parts';
import { batchHeaderBytes, createRecordBatchBuilder, errorCodes } from '@streambus/kafka';
import { protocolErrorOf } from '../errors/convert-error.ts';

const setting = 'max.message.bytes';
/** Every topic is assumed to take this much, so that a producer of small messages never asks for a limit. */
const assumedBytes = 1500;

/** The `max.message.bytes` of topics, so that a call with an oversized message can fail before it writes the others. */
export class SizeLimits {
  readonly #limits = new Map<string, number>();

  /** @param bytes - at least the size of the message in a batch of its own */
  isKnownToFit(topic: string, bytes: number): boolean {
    return bytes <= (this.#limits.get(topic) ?? assumedBytes);
  }

  /** Call it when a broker has refused a message, because the limit may have been lowered. */
  forget(topic: string): void {
    this.#limits.delete(topic);
  }

  /** @throws KafkaJSProtocolError `MESSAGE_TOO_LARGE`; ClientError if the cluster does not respond */
  async check(link: ClusterLink, topic: string, record: OutgoingRecord, codec: BatchCodec | undefined): Promise<void> {
    const batch = createRecordBatchBuilder();
    batch.add(toRecordInput(record, 0));
    const known = this.#limits.get(topic) ?? 0;
    let bytes = batch.byteLength;
    if (codec !== undefined && bytes > known) {
      const compressing = Promise.resolve(codec.compressAhead?.(batch.records) ?? codec.compress(batch.records));
      bytes = batchHeaderBytes + (await link.awaitCallback(`the ${codec.type} codec`, compressing)).length;
    }
    if (bytes <= known) return;
    // A limit is read again before it refuses a message, because it may have been raised.
    const limit = await readLimit(link, topic);
    this.#limits.set(topic, limit);
    if (bytes <= limit) return;
    const message = `a message for ${topic} has ${bytes} bytes; the topic's ${setting} is ${limit}`;
    throw protocolErrorOf(errorCodes.MESSAGE_TOO_LARGE, message);
  }
}

/** @returns Infinity if the user lacks the DescribeConfigs permission, so that the broker decides */
async function readLimit(link: ClusterLink, topic: string): Promise<number> {
  const entries = await withRetries(link, `read ${setting} of ${topic}`, (transport) =>
    describeConfig(transport, 'topic', topic, { keys: [setting] }),
  ).catch((thrown) => {
    if (thrown instanceof ClientError && !thrown.retriable) return [];
    throw thrown;
  });
  return Number(entries.find(({ name }) => name === setting)?.value ?? Number.POSITIVE_INFINITY);
}
