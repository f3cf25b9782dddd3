import type { RefusedRecords } from '@streambus/coordinator';
import {
  batchCompression,
  batchLastOffset,
  type Compression,
  createCompression,
  decodeRecords,
  KafkaError,
  type KafkaRecord,
  nextBatch,
} from '@streambus/kafka';
import { type Partition, PartitionError } from '@streambus/replication';
import { Backoff, delay } from '@streambus/runtime';
import type { BrokerServices } from '../../services/services.ts';
import { DeadLetterQueues, type DeadLetterQueuesServices } from './dead-letter-queues.ts';
import type { DeadLetter, DeadLetterSource } from './dead-letter-record.ts';

/** Limit on records per dead-letter batch. Its size is limited as in the source, but it has at least one record. */
const maxBatchRecords = 500;
const maxBatchBytes = 512 * 1024;

const retryBackoff = { minMs: 50, maxMs: 1000 };
const logEveryMs = 60_000;

type Services = DeadLetterQueuesServices & Pick<BrokerServices, 'groupSettings' | 'logger' | 'random'>;

/** The cancellation signal and the delay callback of a dead-letter write. */
interface DeadLetterCall {
  readonly signal: AbortSignal;
  /** Called when the queue cannot take records now, and it is tried again. */
  readonly onLate: () => void;
}

/** The result of one read of refused records. */
interface Copies {
  readonly records: readonly KafkaRecord[];
  /** The last offset that the read covers. Later ones need another read. */
  readonly lastOffset: number;
}

/** Writes records that no member of a share group could process to the group's dead-letter queue (KIP-1191). */
export class DeadLetters {
  readonly #services: Services;
  readonly #queues: DeadLetterQueues;
  readonly #compression: Compression = createCompression();

  constructor(services: Services) {
    this.#services = services;
    this.#queues = new DeadLetterQueues(services);
  }

  /**
   * Resolves when the queue has the records, however long that takes, or when the group no longer has a queue. A record
   * may be written twice after a failover.
   */
  async write(
    source: DeadLetterSource,
    partition: Partition,
    refused: readonly RefusedRecords[],
    call: DeadLetterCall,
  ): Promise<void> {
    const { deadLetterTopic: queue, deadLetterCopies } = this.#services.groupSettings(source.groupId).share;
    if (queue === '') return;
    for (const range of refused) {
      for (let offset = range.firstOffset; offset <= range.lastOffset;) {
        const copies = deadLetterCopies ? await this.#read(source, partition, offset, range.lastOffset) : undefined;
        const letters = lettersOf(offset, range, copies);
        await this.#writeUntilTaken(source, letters, call);
        offset += letters.length;
      }
    }
  }

  async #writeUntilTaken(
    source: DeadLetterSource,
    all: readonly DeadLetter[],
    { signal, onLate }: DeadLetterCall,
  ): Promise<void> {
    const { clock, logger, random, groupSettings } = this.#services;
    const backoff = new Backoff(retryBackoff, random);
    let logAtMs = clock.monotonicMs() + logEveryMs;
    for (let letters = all; ; await delay(clock, backoff.next(), signal)) {
      // An operator may have changed or removed the queue since the last attempt.
      const queue = groupSettings(source.groupId).share.deadLetterTopic;
      if (queue === '') return;
      const unwritten = await this.#queues.write(queue, source, letters, { signal, failures: backoff.failures });
      if (unwritten === undefined) return;
      letters = unwritten.letters;
      onLate();
      if (clock.monotonicMs() < logAtMs) continue;
      logAtMs = clock.monotonicMs() + logEveryMs;
      const waiting = { records: letters.length, firstOffset: letters[0]?.offset, reason: unwritten.reason };
      logger.error({ ...source, queue, ...waiting }, 'cannot write records to a dead-letter queue');
    }
  }

  /** Reads the refused records from `firstOffset` on, as far as one read goes. */
  async #read(
    source: DeadLetterSource,
    partition: Partition,
    firstOffset: number,
    lastOffset: number,
  ): Promise<Copies> {
    const found: KafkaRecord[] = [];
    // Retention may have deleted the first ones.
    const fromOffset = Math.max(firstOffset, partition.earliestOffset);
    if (fromOffset > lastOffset) return { records: found, lastOffset };
    let readTo = lastOffset;
    try {
      const { chunks } = await partition.read({ fromOffset, maxBytes: maxBatchBytes, minOneBatch: true });
      for (const chunk of chunks) {
        for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) {
          readTo = Math.min(lastOffset, batchLastOffset(chunk, at));
          const codec = await this.#compression.load(batchCompression(chunk, at) ?? 'none');
          for (const record of decodeRecords(chunk, at, { codec })) {
            if (record.offset >= firstOffset && record.offset <= lastOffset) found.push(record);
          }
        }
      }
    } catch (thrown) {
      // If the record cannot be read, still write a dead letter with its position.
      if (!(thrown instanceof PartitionError || thrown instanceof KafkaError)) throw thrown;
      // Otherwise the next read begins at the unreadable batch.
      if (found.length === 0) {
        const fields = { ...source, firstOffset, lastOffset: readTo, err: thrown };
        this.#services.logger.warn(fields, 'cannot read failed records; their dead letters have only their positions');
      }
    }
    return { records: found, lastOffset: found.at(-1)?.offset ?? readTo };
  }
}

/** Returns the first letters for a batch of the queue, one for each offset from `firstOffset` on. */
function lettersOf(firstOffset: number, range: RefusedRecords, copies: Copies | undefined): readonly DeadLetter[] {
  const byOffset = new Map(copies?.records.map((record) => [record.offset, record]));
  // Offsets after the last one read go into the next batch.
  const readTo = copies?.lastOffset ?? range.lastOffset;
  const lastOffset = Math.min(range.lastOffset, firstOffset + maxBatchRecords - 1, Math.max(firstOffset, readTo));
  const letters: DeadLetter[] = [];
  let bytes = 0;
  for (let offset = firstOffset; offset <= lastOffset; offset++) {
    const copied = byOffset.get(offset);
    bytes += (copied?.key?.length ?? 0) + (copied?.value?.length ?? 0);
    if (letters.length > 0 && bytes > maxBatchBytes) break;
    letters.push({ ...range, offset, copied });
  }
  return letters;
}
