import {
  type BatchCodec,
  ClientError,
  type ClusterLink,
  type OutgoingRecord,
  type SentRecord,
} from '@streambus/client/parts';
import { toError } from '@streambus/runtime';
import { invalid } from '../arguments/check.ts';
import { codecToSend } from '../compression/codecs.ts';
import { convertError, converting } from '../errors/convert-error.ts';
import type { FailedMessage, KafkaJSError } from '../errors/errors.ts';
import { KafkaJSNonRetriableError, KafkaJSNumberOfRetriesExceeded, KafkaJSProtocolError } from '../errors/errors.ts';
import { partitionMetadataOf } from '../topics/partition-metadata.ts';
import type { Logger } from '../types/logger.ts';
import type { Message } from '../types/messages.ts';
import type { ICustomPartitioner, ProducerBatch, RecordMetadata, TopicMessages } from '../types/producer.ts';
import { copyBatch, detachMessages, originalOf } from './copy-batch.ts';
import type { PartitionLogs } from './partition-logs.ts';
import { refuseCall } from './refuse-call.ts';
import { maxWindowBytes, type SendWindow } from './send-window.ts';
import type { SizeLimits } from './size-limits.ts';

/** The estimated memory use of a message in addition to its key, value and headers. */
const overheadBytes = 512;
/** The two lengths of an encoded header. */
const headerOverheadBytes = 10;

export interface MessageSenderDependencies {
  readonly link: ClusterLink;
  readonly logger: Logger;
  readonly partitioner: ReturnType<ICustomPartitioner>;
  readonly window: SendWindow;
  readonly logs: PartitionLogs;
  readonly limits: SizeLimits;
  readonly partialSends?: boolean | undefined;
  send(topic: string, record: OutgoingRecord, codec: BatchCodec | undefined): Promise<SentRecord>;
}

interface Planned {
  readonly topic: string;
  readonly partition: number;
  readonly message: Message;
  readonly bytes: number;
  /** Set if the message has no partition, and fails alone. */
  readonly failure?: Error;
}

type PendingSend = Pick<Planned, 'topic' | 'message'> & { readonly result: Promise<SentRecord> };

/** Partitions and sends the messages of one call, and waits for all results. */
export class MessageSender {
  readonly #parts: MessageSenderDependencies;
  /** For each topic, the last call that still waits for metadata, a codec or memory. Later calls queue behind it. */
  readonly #queued = new Map<string, Promise<unknown>>();
  /** The loaded codecs, by compression type. */
  readonly #codecs = new Map<number, BatchCodec | undefined>([[0, undefined]]);

  constructor(parts: MessageSenderDependencies) {
    this.#parts = parts;
  }

  async send({ topicMessages = [], acks, compression }: ProducerBatch): Promise<RecordMetadata[]> {
    const type = compression ?? 0;
    const sends = this.#startNow(topicMessages, type) ?? (await this.#enqueue(detachMessages(topicMessages), type));
    if (acks !== 0) return this.#collectResults(sends);
    this.#collectResults(sends).catch(({ message }) =>
      this.#parts.logger.error(`Messages without acknowledgement were not written: ${message}`),
    );
    return [];
  }

  /** Resolves when all earlier calls have passed their messages to the client, or have failed. */
  async drain(): Promise<void> {
    await Promise.all(this.#queued.values());
  }

  /** @returns undefined if the call has to wait */
  #startNow(batches: readonly TopicMessages[], type: number): PendingSend[] | undefined {
    const { link, window, limits, partialSends } = this.#parts;
    if (!this.#codecs.has(type) || this.#needsMetadata(batches)) return undefined;
    if (batches.some(({ topic }) => this.#queued.has(topic) || link.view.topic(topic) === undefined)) return undefined;
    let [bytes, count, mayBeRefused] = [0, 0, false];
    for (const { topic, messages } of batches) {
      for (const size of messages.map(sizeOf)) {
        bytes += size;
        mayBeRefused ||= !limits.isKnownToFit(topic, size);
      }
      count += messages.length;
    }
    if ((mayBeRefused && count > 1 && !partialSends) || bytes > maxWindowBytes || !window.fits(bytes)) return undefined;
    const planned = this.#partition(batches);
    if (!partialSends && planned.some((one) => this.#isUnknown(one))) return undefined;
    window.take(bytes);
    return planned.map((one) => this.#start(one, this.#codecs.get(type)));
  }

  /** A topic may have grown while the producer was idle, which moves keys to other partitions. */
  #needsMetadata(batches: readonly TopicMessages[]): boolean {
    const { link } = this.#parts;
    const hasKeys = ({ topic, messages }: TopicMessages): boolean =>
      link.view.topic(topic) !== undefined && messages.some(({ key = null }) => key !== null);
    return batches.some(hasKeys) && link.metadataAge.isExpired();
  }

  #enqueue(batches: readonly TopicMessages[], type: number): Promise<PendingSend[]> {
    const topics = batches.map(({ topic }) => topic);
    const started = this.#startAfter(Promise.all(topics.map((topic) => this.#queued.get(topic))), batches, type);
    const dequeue = (): void => {
      for (const topic of topics) if (this.#queued.get(topic) === done) this.#queued.delete(topic);
    };
    const done = started.then(dequeue, dequeue);
    for (const topic of topics) this.#queued.set(topic, done);
    return started;
  }

  /** Nothing is sent unless all topics of the call exist. */
  async #startAfter(
    earlier: Promise<unknown>,
    batches: readonly TopicMessages[],
    type: number,
  ): Promise<PendingSend[]> {
    const { link, window, partialSends } = this.#parts;
    try {
      if (!this.#codecs.has(type)) this.#codecs.set(type, await codecToSend(type));
      if (this.#needsMetadata(batches)) await link.metadataAge.renew();
      await Promise.all(batches.map(({ topic }) => link.topic(topic, { mayCreate: true })));
    } catch (thrown) {
      throw lookupError(convertError(thrown));
    } finally {
      await earlier;
    }
    const planned = this.#partition(batches);
    const codec = this.#codecs.get(type);
    if (!partialSends)
      await this.#checkAll(planned, codec).catch((thrown) => refuseCall(thrown, batches, partialSends));
    const sends: PendingSend[] = [];
    for (const one of planned) {
      if (window.fits(one.bytes)) window.take(one.bytes);
      else await window.wait(one.bytes);
      sends.push(this.#start(one, codec));
    }
    return sends;
  }

  /** @throws a kafkajs error unless all partitions exist, and all messages fit */
  async #checkAll(planned: readonly Planned[], codec: BatchCodec | undefined): Promise<void> {
    const { link, limits } = this.#parts;
    for (const one of planned) {
      if (this.#isUnknown(one)) await converting(() => link.topic(one.topic, { partition: one.partition }));
      // A single message leaves no gap if the broker refuses it.
      if (planned.length > 1 && !limits.isKnownToFit(one.topic, one.bytes))
        await converting(() => limits.check(link, one.topic, recordOf(one), codec));
    }
  }

  /** Chooses all partitions before anything is sent, so that a failure leaves no gap. */
  #partition(batches: readonly TopicMessages[]): Planned[] {
    const { partialSends } = this.#parts;
    return batches.flatMap(({ topic, messages }) =>
      messages.map((message) => {
        const bytes = sizeOf(message);
        try {
          return { topic, partition: this.#choosePartition(topic, message), message, bytes };
        } catch (thrown) {
          if (!partialSends) refuseCall(thrown, batches, partialSends);
          return { topic, partition: -1, message, bytes, failure: toError(thrown) };
        }
      }),
    );
  }

  #choosePartition(topic: string, message: Message): number {
    const { link, partitioner } = this.#parts;
    const chosen: unknown = partitioner({ topic, partitionMetadata: partitionMetadataOf(link, topic), message });
    const partition = Number(chosen);
    if (Number.isInteger(partition) && partition >= 0) return partition;
    throw invalid(`the partition of a message for ${topic}`, chosen, 'an integer from 0');
  }

  #isUnknown({ topic, partition }: Planned): boolean {
    return this.#parts.link.view.topic(topic)?.partitions[partition] === undefined;
  }

  /** The caller has reserved the size of the message in the window. */
  #start(planned: Planned, codec: BatchCodec | undefined): PendingSend {
    const { topic, message, bytes } = planned;
    const result = this.#sendOne(planned, codec);
    const free = (): void => this.#parts.window.free(bytes);
    result.then(free, free);
    return { topic, message, result };
  }

  async #sendOne(planned: Planned, codec: BatchCodec | undefined): Promise<SentRecord> {
    if (planned.failure !== undefined) throw planned.failure;
    return this.#parts.send(planned.topic, recordOf(planned), codec);
  }

  async #collectResults(sends: readonly PendingSend[]): Promise<RecordMetadata[]> {
    const results = await Promise.allSettled(sends.map(({ result }) => result));
    const written: SentRecord[] = [];
    const failed: FailedMessage<Message>[] = [];
    let failure: unknown;
    for (const [at, result] of results.entries()) {
      const { topic, message } = sends[at] as PendingSend;
      if (result.status === 'fulfilled') written.push(result.value);
      else {
        failure ??= result.reason;
        this.#parts.limits.forget(topic);
        const outcome = result.reason instanceof ClientError ? result.reason.outcome : 'rejected';
        failed.push({ topic, message: originalOf(message), outcome });
      }
    }
    if (failed.length === 0) return firstOfEach(written).map((first) => this.#parts.logs.metadataOf(first));
    const error = convertError(failure) as KafkaJSError;
    this.#parts.logger.error(`Messages were not written: ${error.message}`, {
      failed: failed.length,
      written: results.length - failed.length,
    });
    throw Object.assign(error, { failedMessages: failed });
  }
}

/**
 * Runs a `send` call on a copy of its argument. If it fails before any message was passed to the client, all of them
 * become `failedMessages`.
 */
export async function reportingFailures<T>(
  argument: ProducerBatch,
  send: (batch: ProducerBatch) => Promise<T>,
): Promise<T> {
  const batch = copyBatch(argument);
  try {
    return await send(batch);
  } catch (thrown) {
    const error = toError(thrown);
    if ('failedMessages' in error) throw error;
    // The arguments may be malformed, because that may be what caused the error.
    const batches = Array.isArray(batch?.topicMessages) ? batch.topicMessages : [];
    const failedMessages = batches.flatMap((one): FailedMessage<Message>[] =>
      Array.isArray(one?.messages)
        ? one.messages.map((message) => ({ topic: one.topic, message, outcome: 'rejected' }))
        : [],
    );
    throw Object.assign(error, { failedMessages });
  }
}

/** When kafkajs cannot use a topic, `send` rejects with a wrapper whose cause is the broker's error. */
function lookupError(error: Error): Error {
  if (!(error instanceof KafkaJSProtocolError)) return error;
  return error.retriable
    ? new KafkaJSNumberOfRetriesExceeded(error)
    : new KafkaJSNonRetriableError(error, { cause: error });
}

/** The first record of each partition, which has the lowest offset. They are grouped by topic, and sorted by partition. */
function firstOfEach(written: readonly SentRecord[]): SentRecord[] {
  return [...Map.groupBy(written, ({ topic }) => topic).values()].flatMap((records) =>
    records
      .sort((one, other) => one.partition - other.partition)
      .filter(({ partition }, at, sorted) => partition !== sorted[at - 1]?.partition),
  );
}

function recordOf({ partition, message: { key = null, value, headers, timestamp } }: Planned): OutgoingRecord {
  return {
    key,
    value,
    partition,
    ...(headers && { headers: headersOf(headers) }),
    // As in kafkajs, the number 0 means now. Retention would delete a message from 1970 at once.
    timestamp: timestamp ? Number(timestamp) : undefined,
  };
}

function headersOf(headers: NonNullable<Message['headers']>): NonNullable<OutgoingRecord['headers']> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, value ?? null]));
}

function sizeOf({ key, value, headers }: Message): number {
  // A UTF-16 code unit takes up to three bytes in UTF-8.
  const bytesOf = (content: Buffer | string | null | undefined): number =>
    typeof content === 'string' ? 3 * content.length : (content?.length ?? 0);
  let bytes = bytesOf(key) + bytesOf(value) + overheadBytes;
  if (!headers) return bytes;
  for (const [name, content] of Object.entries(headers))
    for (const each of Array.isArray(content) ? content : [content])
      bytes += bytesOf(name) + bytesOf(each) + headerOverheadBytes;
  return bytes;
}
