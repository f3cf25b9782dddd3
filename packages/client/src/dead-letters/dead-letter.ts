import { deadLetterPrefix, type Resolution } from '../admin/operations/dead-letters.ts';
import type { ReceivedRecord } from '../consumer/read/received-record.ts';
import type { TopicPartition } from '../records/topic-partition.ts';

/** A record of a `deadLetterTopic`, with what its headers say. A field is undefined if its header is missing. */
export interface DeadLetter<Item = ReceivedRecord> {
  /** The record as it stands in the dead-letter topic. */
  readonly record: Item;
  /** Where the record that failed is, or was. */
  readonly source: (TopicPartition & { readonly offset: number }) | undefined;
  /** The group in which it failed. */
  readonly group: string | undefined;
  readonly attempts: number | undefined;
  /** The message of the last error. */
  readonly message: string | undefined;
  /**
   * The last error as `Name [CODE]: message`, and a line `Caused by: …` for each of up to eight causes and aggregated
   * errors. It equals `message` if the dead letter has only that, as one that a broker wrote.
   */
  readonly cause?: string | undefined;
  /** Whether it was sent back, by a program, the command or the console. If it fails again, that makes a new dead letter. */
  readonly isReplayed: boolean;
  /** Whether it was dismissed, and never replayed. The client always sets it. */
  readonly isDismissed?: boolean;
  /** Present if `record` lacks these parts of the failed record, which was too large or not copied. A filter cannot test them. */
  readonly omitted?: readonly ('key' | 'value' | 'headers')[];
}

/** A record with any codecs. */
export type AnyRecord = ReceivedRecord<unknown, unknown>;

export function readDeadLetter(record: AnyRecord, resolution: Resolution | undefined): DeadLetter<AnyRecord> {
  const text = (name: string): string | undefined => record.header(`${deadLetterPrefix}${name}`);
  const number = (name: string): number | undefined =>
    /^\d{1,15}$/.test(text(name) ?? '') ? Number(text(name)) : undefined;
  const [topic, partition, offset] = [text('topic'), number('partition'), number('offset')];
  const hasSource = topic !== undefined && partition !== undefined && offset !== undefined;
  const letter = {
    record,
    source: hasSource ? { topic, partition, offset } : undefined,
    group: text('group'),
    attempts: number('delivery.count'),
    message: text('message'),
    cause: text('cause') ?? text('message'),
    isReplayed: resolution === 'replayed',
    isDismissed: resolution === 'dismissed',
  };
  // Only the client writes a timestamp, and it says what it omits.
  if (isComplete(letter) || (text('omitted') === undefined && text('timestamp') !== undefined)) return letter;
  return { ...letter, omitted: text('omitted') === 'value' ? ['value'] : ['key', 'value', 'headers'] };
}

/**
 * Whether a dead letter has all of its record. One without a value may stand for a tombstone, for a record that was too
 * large, or for any record of a share group that copies only positions, whose key is missing or made of the position.
 * Replaying these as they are could delete a key.
 */
export function isComplete({ record, source, group }: DeadLetter<AnyRecord>): boolean {
  const { key, value } = record.encoded;
  if (record.header(`${deadLetterPrefix}omitted`) !== undefined) return false;
  return (
    value !== null ||
    (key !== null && String(key) !== `${group}/${source?.topic}-${source?.partition}@${source?.offset}`)
  );
}
