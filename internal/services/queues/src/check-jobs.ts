import { createRecordCursor, headersOf, jobHeaders, queueSettings } from '@streambus/kafka';
import type { RecordError, RefusedBatch } from '@streambus/replication';
import { type Clock, createTurns } from '@streambus/runtime';
import type { QueueSettings } from './delivery/queue-settings.ts';
import { readJobOptions } from './log/job-options.ts';
import type { JobTable } from './table/job-table.ts';

const recordsPerClockRead = 256;

/** Validates the headers of a producer's records. @param section - without compression @throws KafkaError */
export async function checkJobs(
  section: Uint8Array,
  { maxDelayMs, rateLimit: { partitionCount } }: QueueSettings,
  clock: Clock,
): Promise<RefusedBatch | { readonly kind: 'valid'; readonly hasIds: boolean }> {
  const nowMs = clock.wallTimeMs();
  const turns = createTurns(clock, undefined, recordsPerClockRead);
  const recordErrors: RecordError[] = [];
  let hasIds = false;
  for (let index = 0, cursor = createRecordCursor(section); cursor.next(); index++) {
    if (cursor.headerCount === 0) continue;
    if (turns.isOver()) await turns.next();
    const { id, dueMs, problem } = readJobOptions(headersOf(section, cursor), nowMs);
    hasIds ||= id !== undefined;
    if (problem !== undefined) recordErrors.push({ index, message: problem });
    else if (dueMs - nowMs > maxDelayMs) {
      const message = `the job is due in ${dueMs - nowMs} ms; streambus.delay.max.ms of the topic allows ${maxDelayMs}`;
      recordErrors.push({ index, message });
    } else if (id !== undefined && cursor.keyBytes < 0 && partitionCount > 1)
      recordErrors.push({
        index,
        message: `a record with the header ${jobHeaders.id} needs a key, because the queue has several partitions`,
      });
  }
  const [first] = recordErrors;
  if (first === undefined) return { kind: 'valid', hasIds };
  return { kind: 'refused', code: 'INVALID_RECORD', message: first.message, recordErrors };
}

/** Refuses jobs that do not fit. Batches that are being replicated are not counted yet. */
export function checkRoom(
  name: string,
  table: Pick<JobTable, 'size' | 'bytes'>,
  added: { readonly jobs: number; readonly bytes: number },
  { maxJobs, maxBytes }: QueueSettings,
): RefusedBatch | undefined {
  const full = (amount: string, setting: string, limit: number): RefusedBatch => ({
    kind: 'refused',
    code: 'POLICY_VIOLATION',
    message: `the queue ${name} is full: it has ${amount} unfinished and failed jobs, and ${setting} allows ${limit}`,
  });
  if (table.size + added.jobs > maxJobs) return full(String(table.size), queueSettings.maxJobs, maxJobs);
  if (table.bytes + added.bytes > maxBytes) return full(`${table.bytes} bytes of`, queueSettings.maxBytes, maxBytes);
  return undefined;
}
