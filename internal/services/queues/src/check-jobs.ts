import type { BudgetRefusal } from '@streambus/handlers';
import { maxRecordErrors } from '@streambus/handlers';
import { createRecordCursor, headersOf, jobHeaders, maxRejectedRecords, queueSettings } from '@streambus/kafka';
import { jobFeaturesFromLevel } from '@streambus/metadata';
import type { Partition, RecordError, RefusedBatch } from '@streambus/replication';
import { type Clock, createTurns } from '@streambus/runtime';
import type { QueueSettings } from './delivery/queue-settings.ts';
import { type JobOptions, readJobOptions } from './log/job-options.ts';
import { memoryOf } from './table/job-memory.ts';
import type { JobTable } from './table/job-table.ts';

const recordsPerClockRead = 256;
/** Each header becomes an object when its job is read, and millions of empty ones fit into a job. */
const maxHeaders = 1000;
/** A response between brokers has this much room in addition to `socket.request.max.bytes`. */
const alwaysAllowedJobBytes = 16 * 1024 * 1024;
const needsUpgrade = `the headers ${jobHeaders.keepMs}, ${jobHeaders.key} and ${jobHeaders.priority} need metadata level ${jobFeaturesFromLevel}; finish the upgrade of the cluster first`;

/**
 * The limit for a job without compression. Single jobs are listed, moved and sent to workers in that form, so one that
 * fits into `max.message.bytes` only when compressed may exceed what clients and followers can receive.
 */
export function maxJobBytesOf({ settings }: Partition): number {
  return Math.max(alwaysAllowedJobBytes, settings.maxMessageBytes);
}

/** Validates the sizes and headers of a producer's records. @param section - without compression @throws KafkaError */
export async function checkJobs(
  section: Uint8Array,
  { maxDelayMs, rateLimit: { partitionCount } }: QueueSettings,
  { maxJobBytes, hasJobFeatures }: { readonly maxJobBytes: number; readonly hasJobFeatures: boolean },
  clock: Clock,
): Promise<RefusedBatch | { readonly kind: 'valid'; readonly hasIds: boolean; readonly hasKeys: boolean }> {
  const nowMs = clock.wallTimeMs();
  const turns = createTurns(clock, undefined, recordsPerClockRead);
  const recordErrors: RecordError[] = [];
  let hasIds = false;
  let hasKeys = false;
  const cursor = createRecordCursor(section);
  for (let index = 0; recordErrors.length < maxRejectedRecords && cursor.next(); index++) {
    const sizeBytes = cursor.end - cursor.start;
    if (sizeBytes > maxJobBytes) {
      const message = `the job has ${sizeBytes} bytes without compression; the limit is ${maxJobBytes}, unless max.message.bytes is raised`;
      return { kind: 'refused', code: 'MESSAGE_TOO_LARGE', message };
    }
    if (cursor.headerCount === 0) continue;
    if (cursor.headerCount > maxHeaders) {
      recordErrors.push({ index, message: `the job has ${cursor.headerCount} headers; the limit is ${maxHeaders}` });
      continue;
    }
    if (turns.isOver()) await turns.next();
    const { id, dueMs, features, problem } = readJobOptions(headersOf(section, cursor), nowMs);
    hasIds ||= id !== undefined;
    hasKeys ||= features?.key !== undefined;
    if (problem !== undefined) recordErrors.push({ index, message: problem });
    else if (features !== undefined && !hasJobFeatures) recordErrors.push({ index, message: needsUpgrade });
    else if (features?.key !== undefined && partitionCount > 1) {
      const message = `the header ${jobHeaders.key} needs a queue with one partition; this one has ${partitionCount}`;
      recordErrors.push({ index, message });
    } else if (dueMs - nowMs > maxDelayMs) {
      const message = `the job is due in ${dueMs - nowMs} ms; streambus.delay.max.ms of the topic allows ${maxDelayMs}`;
      recordErrors.push({ index, message });
    } else if (id !== undefined && cursor.keyBytes < 0 && partitionCount > 1)
      recordErrors.push({
        index,
        message: `a record with the header ${jobHeaders.id} needs a key, because the queue has several partitions`,
      });
  }
  const [first] = recordErrors;
  if (first === undefined) return { kind: 'valid', hasIds, hasKeys };
  return { kind: 'refused', code: 'INVALID_RECORD', message: first.message, recordErrors };
}

interface Limits extends Pick<QueueSettings, 'maxJobs' | 'maxBytes'> {
  /** How many more jobs the broker can hold. */
  readonly brokerRoom: number;
  /** The broker's memory for jobs. */
  readonly brokerBytes: number;
  /** The queue that takes the most of it. */
  largestQueue(): string | undefined;
}

/** Whether this many more jobs and bytes fit. Batches that are being replicated are not counted yet. */
export function hasCapacity(table: JobTable, jobs: number, bytes: number, limits: Limits): boolean {
  const room = Math.min(limits.maxJobs - table.size, limits.brokerRoom);
  return (jobs === 0 || jobs <= room) && (bytes === 0 || table.bytes + bytes <= limits.maxBytes);
}

/**
 * Names the records that do not fit, so that the producer can send the others again. It names as many as a response
 * can hold, because each further list costs a round trip. A duplicate needs no room, and a replacement only the
 * difference in size.
 *
 * @returns the number of further jobs, if all fit
 */
export async function checkCapacity(
  name: string,
  section: Uint8Array,
  table: JobTable,
  limits: Limits,
  clock: Clock,
): Promise<RefusedBatch | BudgetRefusal | number> {
  const turns = createTurns(clock, undefined, recordsPerClockRead);
  const added = { jobs: 0, bytes: 0 };
  const recordErrors: RecordError[] = [];
  let reason: Reason | undefined;
  const cursor = createRecordCursor(section);
  for (let index = 0; recordErrors.length < maxRecordErrors && cursor.next(); index++) {
    if (turns.isOver()) await turns.next();
    const sizeBytes = cursor.end - cursor.start;
    if (sizeBytes > limits.maxBytes && limits.maxBytes > 0) return neverFits(name, index, sizeBytes, limits);
    const { jobs, bytes } = growthBy(readJobOptions(headersOf(section, cursor), 0), sizeBytes, table);
    if (hasCapacity(table, jobs && added.jobs + jobs, bytes && added.bytes + bytes, limits)) {
      added.jobs += jobs;
      added.bytes += bytes;
    } else {
      reason ??= explainFull(name, table, added, jobs > 0, limits);
      recordErrors.push({ index, message: 'the queue is full' });
    }
  }
  return reason === undefined ? added.jobs : { kind: 'refused', code: 'POLICY_VIOLATION', ...reason, recordErrors };
}

function growthBy({ id, replaces }: JobOptions, sizeBytes: number, table: JobTable): { jobs: number; bytes: number } {
  const [holder] = id === undefined ? [] : table.unfinishedWith(id);
  if (holder === undefined) return { jobs: 1, bytes: sizeBytes };
  return { jobs: 0, bytes: replaces ? Math.max(0, sizeBytes - table.get(holder, 'sizeBytes')) : 0 };
}

type Reason = Pick<RefusedBatch, 'message'> | Pick<BudgetRefusal, 'message' | 'largestTopic'>;

function explainFull(
  name: string,
  table: JobTable,
  added: { readonly jobs: number; readonly bytes: number },
  isNewJob: boolean,
  { maxJobs, maxBytes, brokerRoom, brokerBytes, largestQueue }: Limits,
): Reason {
  if (isNewJob && table.size + added.jobs >= maxJobs)
    return describeFull(name, `${table.size + added.jobs}`, queueSettings.maxJobs, maxJobs);
  if (isNewJob && added.jobs >= brokerRoom) {
    const message = `the queue ${name} is full: the unfinished and failed jobs of all queues of its broker take ${Math.floor(brokerBytes)} bytes of memory, which is their part of memory.max.bytes or job.index.bytes; raise job.index.bytes, or remove jobs. This partition takes ${Math.round(memoryOf(table).bytes)} bytes`;
    return { message, largestTopic: largestQueue() };
  }
  return describeFull(name, `${table.bytes + added.bytes} bytes of`, queueSettings.maxBytes, maxBytes);
}

function describeFull(name: string, amount: string, setting: string, limit: number): Reason {
  return {
    message: `the queue ${name} is full: it has ${amount} unfinished and failed jobs, and ${setting} allows ${limit}`,
  };
}

/** The producer of such a job must not wait for room. */
function neverFits(name: string, index: number, sizeBytes: number, { maxBytes }: Limits): RefusedBatch {
  const message = `the job has ${sizeBytes} bytes, and ${queueSettings.maxBytes} allows ${maxBytes} for the queue ${name}`;
  return { kind: 'refused', code: 'INVALID_RECORD', message, recordErrors: [{ index, message }] };
}
