import { ClientError, type ClusterLink, type OutgoingRecord, type SentRecord } from '@streambus/client/parts';
import { convertError } from '../errors/convert-error.ts';
import type { FailedMessage, KafkaJSError } from '../errors/errors.ts';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import { partitionMetadataOf } from '../topics/partition-metadata.ts';
import type { Logger } from '../types/logger.ts';
import type { Message } from '../types/messages.ts';
import type { ICustomPartitioner, ProducerBatch, RecordMetadata, TopicMessages } from '../types/producer.ts';
import type { SendWindow } from './send-window.ts';

/** The estimated memory use of a message in addition to its key and value. */
const overheadBytes = 512;

export interface MessageSenderParts {
  readonly link: ClusterLink;
  readonly logger: Logger;
  readonly partitioner: ReturnType<ICustomPartitioner>;
  readonly window: SendWindow;
  readonly mayCreateTopics: boolean;
  send(topic: string, record: OutgoingRecord): Promise<SentRecord>;
}

/** A message in flight. */
interface PendingSend {
  readonly topic: string;
  readonly message: Message;
  readonly result: Promise<SentRecord>;
}

/** Partitions and sends the messages of one call, and waits for all results. */
export class MessageSender {
  readonly #parts: MessageSenderParts;
  /** Pending metadata lookups by topic. Calls share one lookup, so that they resume in their original order. */
  readonly #lookups = new Map<string, Promise<void>>();

  constructor(parts: MessageSenderParts) {
    this.#parts = parts;
  }

  async send({ topicMessages = [], acks }: ProducerBatch): Promise<RecordMetadata[]> {
    const sends: PendingSend[] = [];
    for (const batch of topicMessages) await this.#startSends(batch, sends);
    if (acks !== 0) return this.#collectResults(sends);
    this.#collectResults(sends).catch(({ message }) =>
      this.#parts.logger.error(`Messages without acknowledgement were not written: ${message}`),
    );
    return [];
  }

  async #startSends({ topic, messages }: TopicMessages, sends: PendingSend[]): Promise<void> {
    const { link, window } = this.#parts;
    if (link.view.topic(topic) === undefined || this.#lookups.has(topic)) await this.#lookUpTopic(topic);
    for (const message of messages) {
      const bytes = sizeOf(message);
      if (!window.take(bytes)) await window.wait(bytes);
      const result = this.#sendOne(topic, message);
      const free = (): void => window.free(bytes);
      result.then(free, free);
      sends.push({ topic, message, result });
    }
  }

  #lookUpTopic(topic: string): Promise<void> {
    const begun = this.#lookups.get(topic);
    if (begun !== undefined) return begun;
    const lookup = this.#parts.link
      .topic(topic, { mayCreate: this.#parts.mayCreateTopics })
      .then(
        () => {},
        (thrown) => Promise.reject(convertError(thrown)),
      )
      .finally(() => this.#lookups.delete(topic));
    this.#lookups.set(topic, lookup);
    return lookup;
  }

  async #sendOne(topic: string, message: Message): Promise<SentRecord> {
    const { link, partitioner, send } = this.#parts;
    const partitionMetadata = partitionMetadataOf(link, topic);
    const chosen: unknown = partitioner({ topic, partitionMetadata, message });
    const partition = Number(chosen);
    if (!Number.isInteger(partition) || partition < 0)
      throw new KafkaJSNonRetriableError(
        `the partition of a message for ${topic} is ${String(chosen)}; it must be an integer from 0`,
      );
    const { key = null, value, headers, timestamp } = message;
    return send(topic, {
      key,
      value,
      partition,
      ...(headers && { headers: headersOf(headers) }),
      ...(timestamp !== undefined && timestamp !== null && { timestamp: Number(timestamp) }),
    });
  }

  async #collectResults(sends: readonly PendingSend[]): Promise<RecordMetadata[]> {
    const results = await Promise.allSettled(sends.map(({ result }) => result));
    const written = new Map<string, RecordMetadata>();
    const failed: FailedMessage<Message>[] = [];
    let failure: unknown;
    for (const [at, result] of results.entries()) {
      const { topic, message } = sends[at] as PendingSend;
      if (result.status === 'fulfilled') note(written, result.value);
      else {
        failure ??= result.reason;
        const outcome = result.reason instanceof ClientError ? result.reason.outcome : 'rejected';
        failed.push({ topic, message, outcome });
      }
    }
    if (failed.length === 0) return [...written.values()];
    const error = convertError(failure) as KafkaJSError;
    this.#parts.logger.error(`Failed to send messages: ${error.message}`, {
      failed: failed.length,
      written: results.length - failed.length,
    });
    throw Object.assign(error, { failedMessages: failed });
  }
}

function note(written: Map<string, RecordMetadata>, { topic, partition, offset }: SentRecord): void {
  const name = `${partition} ${topic}`;
  // The first message of a partition has the lowest offset.
  if (written.has(name)) return;
  written.set(name, {
    topicName: topic,
    partition,
    errorCode: 0,
    baseOffset: String(offset),
    logAppendTime: '-1',
  });
}

function headersOf(headers: NonNullable<Message['headers']>): NonNullable<OutgoingRecord['headers']> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, value ?? null]));
}

function sizeOf({ key, value }: Message): number {
  // A UTF-16 code unit takes up to three bytes in UTF-8.
  const bytesOf = (content: Buffer | string | null | undefined): number =>
    typeof content === 'string' ? 3 * content.length : (content?.length ?? 0);
  return bytesOf(key) + bytesOf(value) + overheadBytes;
}
