import { createRecordCursor, headersOf, type RecordCursor } from '@streambus/kafka';
import { findDelayMistake, readDueTime } from '@streambus/kafka/broker';
import type { RecordError } from '@streambus/replication';
import { type Clock, createTurns } from '@streambus/runtime';
import { deduplicateHeader, deduplicationOf, deliveryHeaders } from './deduplication.ts';

/** The internal topic accepts batches of 16 MiB. */
export const maxWaitingBytes: number = 15 * 1024 * 1024;

/** The longest event-loop turn, and the number of records between two clock reads. */
const maxTurnMs = 5;
const recordsPerClockRead = 256;

/** The bytes that delivery can add to a record: its own batch header, and the header with its due time. */
const deliveryBytes = 128;

/** The limits of a topic for delayed records. */
export interface DelayRules {
  readonly clock: Clock;
  /** `streambus.delay.max.ms`. */
  readonly maxDelayMs: number;
  /** Deduplication is per partition, so the same key must map to the same partition. */
  readonly partitionCount: number;
  /** The maximum uncompressed size of a record. A larger one could not be delivered. */
  readonly maxRecordBytes: number;
  /** The search ends after this many records for which the batch is refused. */
  readonly maxProblems: number;
  /** Receives the reason why a record that is accepted is not delayed as its sender expects. */
  readonly onMistake?: ((mistake: string) => void) | undefined;
}

/** A record for which the batch is refused. */
export interface DelayProblem extends RecordError {
  readonly isTooLarge: boolean;
}

/** No limits, for records that were already accepted. */
export const noRules: Omit<DelayRules, 'clock'> = {
  maxDelayMs: Number.POSITIVE_INFINITY,
  partitionCount: 1,
  maxRecordBytes: Number.POSITIVE_INFINITY,
  maxProblems: Number.POSITIVE_INFINITY,
};

/**
 * Finds the records that are due later, or may be duplicates.
 *
 * @param section - the records of the batch without compression
 * @param receivedMs - the start of relative delays
 * @param onDelayed - receives the position in the batch and the due time of each such record
 * @returns the first records for which the batch must be refused
 * @throws KafkaError
 */
export async function findDelayed(
  section: Uint8Array,
  receivedMs: number,
  rules: DelayRules,
  onDelayed: (index: number, dueMs: number, hasId: boolean) => void,
): Promise<readonly DelayProblem[]> {
  const recordErrors: DelayProblem[] = [];
  const turns = createTurns(rules.clock, maxTurnMs, recordsPerClockRead);
  const cursor = createRecordCursor(section);
  for (let index = 0; recordErrors.length < rules.maxProblems && cursor.next(); index++) {
    if (turns.isOver()) await turns.next();
    const found = cursor.headerCount === 0 ? undefined : dueTimeIn(section, cursor, receivedMs, rules);
    if (found === undefined) continue;
    if ('dueMs' in found) onDelayed(index, found.dueMs, found.hasId);
    else recordErrors.push({ index, message: found.problem, isTooLarge: found.isTooLarge === true });
  }
  return recordErrors;
}

function dueTimeIn(
  section: Uint8Array,
  cursor: RecordCursor,
  receivedMs: number,
  { maxDelayMs, partitionCount, maxRecordBytes, onMistake }: DelayRules,
):
  | { readonly dueMs: number; readonly hasId: boolean }
  | { readonly problem: string; readonly isTooLarge?: true }
  | undefined {
  const headers = headersOf(section, cursor);
  const mistake = onMistake && findDelayMistake(headers, deliveryHeaders);
  if (mistake !== undefined) onMistake?.(mistake);
  const due = readDueTime(headers, receivedMs, maxDelayMs) ?? { dueMs: receivedMs };
  if ('problem' in due) return due;
  const same = deduplicationOf(headers, maxDelayMs);
  if (same === undefined && due.dueMs <= receivedMs) return undefined;
  if (same !== undefined && 'problem' in same) return same;
  if (same !== undefined && cursor.keyBytes < 0 && partitionCount > 1)
    return { problem: `a record with the header ${deduplicateHeader} needs a key` };
  const bytes = cursor.end - cursor.start + deliveryBytes;
  if (bytes > maxRecordBytes) {
    const limit = maxRecordBytes < maxWaitingBytes ? 'max.message.bytes' : 'the queue of delayed records';
    const problem = `a delayed record has ${bytes} bytes without compression; ${limit} allows ${maxRecordBytes}`;
    return { problem, isTooLarge: true };
  }
  return { dueMs: Math.max(due.dueMs, receivedMs), hasId: same !== undefined };
}
