import type { CompletedLimits } from './delivery/queue-settings.ts';
import type { QueueLog } from './log/queue-log.ts';
import { changeTypes } from './log/state-batch.ts';
import type { JobTable } from './table/job-table.ts';
import type { RowHeap } from './table/row-heap.ts';

const maxJobsPerWrite = 5000;
/** Above this ratio to completed jobs, cancelled ones are evicted first, so that a cancelled backlog leaves the results. */
const maxCancelledRatio = 0.1;

/** Deletes the jobs that failed at or before a time. @throws PartitionError */
export function expireFailedJobs(log: QueueLog, untilMs: number): Promise<void> {
  const { failed } = log.state.table;
  return deleteFirst(
    log,
    () => failed,
    () => failed.firstTimeMs <= untilMs,
  );
}

/** Deletes the completed jobs whose `keepMs` has ended. @throws PartitionError */
export async function expireCompletedJobs(log: QueueLog, nowMs: number): Promise<void> {
  for (const heap of log.state.table.expiring)
    await deleteFirst(
      log,
      () => heap,
      () => heap.firstTimeMs <= nowMs,
    );
}

export function exceedsLimits(table: JobTable, { jobs, bytes }: CompletedLimits): boolean {
  return table.evictableJobs > jobs || table.completedBytes > bytes;
}

/** Deletes the completed jobs nearest their expiry until the others fit. @returns their number @throws PartitionError */
export async function evictCompletedJobs(log: QueueLog, limits: CompletedLimits): Promise<number> {
  const { table } = log.state;
  const excessJobs = table.evictableJobs - limits.jobs;
  let excessBytes = table.completedBytes - limits.bytes;
  let count = 0;
  const { completed, cancelled } = table;
  const next = () =>
    cancelled.size > maxCancelledRatio * completed.size || cancelled.firstTimeMs < completed.firstTimeMs
      ? cancelled
      : completed;
  await deleteFirst(log, next, (row) => {
    if (count >= excessJobs && excessBytes <= 0) return false;
    count++;
    excessBytes -= table.get(row, 'sizeBytes');
    return true;
  });
  return count;
}

/** Deletes the first job of a heap for as long as `shouldDelete` agrees. */
async function deleteFirst(log: QueueLog, heap: () => RowHeap, shouldDelete: (row: number) => boolean): Promise<void> {
  const { table } = log.state;
  let count = 0;
  for (let row = heap().first; row !== undefined && shouldDelete(row); row = heap().first) {
    table.reserve(row);
    log.change(table.offsetOf(row), { type: changeTypes.finished });
    if (++count % maxJobsPerWrite === 0) await log.whenWritten();
  }
  if (count > 0) await log.whenWritten();
}
