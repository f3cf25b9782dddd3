import type { Producer } from '@streambus/client/tools';
import { partitionOfKey } from '@streambus/kafka';
import { type Deferred, toError } from '@streambus/runtime';
import { bytesOf, type RecordContent } from '../records/record.ts';

/** A record to send. */
export interface OutgoingRecord extends RecordContent {
  /** The line of the input on which it begins. */
  readonly line: number;
  /** The name of the input, if there are several. */
  readonly source?: string;
}

/** Sends records in the order of their partitions. */
export interface RecordSender {
  /** Resolves when more records can be added. @throws UndeliveredError after a failure */
  add(record: OutgoingRecord): Promise<void>;
  /**
   * Resolves when all records are sent.
   * @throws UndeliveredError after the other records have been acknowledged or have failed
   */
  finish(): Promise<void>;
}

/** Some records were not sent. */
export class UndeliveredError extends Error {
  override readonly name = 'UndeliveredError';
  /** The first line that was not acknowledged. Its record may be stored nevertheless. */
  readonly line: number;
  readonly source: string | undefined;

  constructor({ line, source }: OutgoingRecord, cause: unknown) {
    super(toError(cause).message, { cause });
    this.line = line;
    this.source = source;
  }
}

const maxWaitingBytes = 4 * 1024 * 1024;

/**
 * @param producer - a producer that sends no further records after one was refused
 * @param countPartitions - returns the number of partitions that the topic has now
 * @param onSent - receives the number of acknowledged records and bytes
 */
export function createRecordSender(
  producer: Pick<Producer, 'send'>,
  topic: string,
  countPartitions: () => number,
  onSent: (records: number, bytes: number) => void,
): RecordSender {
  let waitingBytes = 0;
  let turn = 0;
  let added = 0;
  let failedIndex = Number.POSITIVE_INFINITY;
  let failure: UndeliveredError | undefined;
  let below: { readonly bytes: number; readonly reached: Deferred<void> } | undefined;

  const fail = (index: number, record: OutgoingRecord, thrown: unknown): void => {
    if (index > failedIndex) return;
    failedIndex = index;
    failure = new UndeliveredError(record, thrown);
  };
  const settle = (bytes: number): void => {
    waitingBytes -= bytes;
    if (below === undefined || waitingBytes > below.bytes) return;
    below.reached.resolve();
    below = undefined;
  };
  const wait = async (bytes: number): Promise<void> => {
    if (waitingBytes <= bytes) return;
    below = { bytes, reached: Promise.withResolvers<void>() };
    await below.reached.promise;
  };
  const choosePartition = (key: Uint8Array | null, count: number): number =>
    key === null ? turn++ % count : partitionOfKey(key, count);

  return {
    async add(record) {
      if (failure !== undefined) throw failure;
      const index = added++;
      const { key, value, headers, timestamp, partition } = record;
      const count = countPartitions();
      if (partition !== undefined && partition >= count) {
        fail(index, record, new RangeError(`partition ${partition} does not exist; allowed: 0 to ${count - 1}`));
        return;
      }
      const bytes = bytesOf(record);
      waitingBytes += bytes;
      const content = {
        key,
        value,
        headers: headers.map(([name, of]) => [name.toString(), of] as const),
        ...(timestamp !== undefined && { timestamp: Number(timestamp) }),
        ...(partition !== undefined && { partition }),
      };
      producer.send(topic, content, choosePartition).then(
        () => {
          onSent(1, bytes);
          settle(bytes);
        },
        (thrown) => {
          fail(index, record, thrown);
          settle(bytes);
        },
      );
      if (waitingBytes > maxWaitingBytes) await wait(maxWaitingBytes / 2);
    },
    async finish() {
      await wait(0);
      if (failure !== undefined) throw failure;
    },
  };
}
