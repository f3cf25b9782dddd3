import type { Fingerprint } from './add-index.ts';
import { rowFlags, rowStates } from './job-rows.ts';
import type { JobTable } from './job-table.ts';

/**
 * Whether a new job is dropped.
 *
 * @param addId - undefined if the job has none, or repeated adds are not dropped yet
 */
export function isDuplicate(
  table: JobTable,
  { id, replaces }: { readonly id: Uint8Array | undefined; readonly replaces: boolean },
  addId: Fingerprint | undefined,
  nowMs: number,
): boolean {
  if (addId !== undefined && isRepeatedAdd(table, addId, replaces ? id : undefined)) return true;
  return id !== undefined && !replaces && isIdTaken(table, id, nowMs);
}

/** Whether a new job with this id is dropped, unless it is a replacement. */
export function isIdTaken(table: JobTable, id: Uint8Array, nowMs: number): boolean {
  if (table.unfinishedWith(id).some((row) => holdsId(table, row))) return true;
  if (!table.hasKeptIds) return false;
  const failures = table.ids.currentFailuresOf(id);
  return isIdOfCompleted(table, id, nowMs) || failures.some((row) => isIdKeptBy(table, row, nowMs));
}

/** Whether a completed job keeps this id. */
export function isIdOfCompleted(table: JobTable, id: Uint8Array, nowMs: number): boolean {
  return table.ids.completedWith(id).some((row) => isIdKeptBy(table, row, nowMs));
}

/** Whether a job has ended, and still keeps its id. A failed job can be stored for longer than its `keepMs`. */
export function isIdKeptBy(table: JobTable, row: number, nowMs: number): boolean {
  const state = table.rows.stateOf(row);
  if (state !== rowStates.completed && state !== rowStates.failed) return false;
  return table.keepsId(row) && !table.has(row, rowFlags.superseded) && table.expiryOf(row) > nowMs;
}

/**
 * Whether an add is dropped, because its job is stored.
 *
 * A relay that repeats "A, then B replaces A" adds A again, which is no longer stored. B must then replace it again, so
 * neither a replaced job counts, nor a failed one whose id another job has by now.
 *
 * @param replacedId - the id of a replacement
 */
function isRepeatedAdd(table: JobTable, addId: Fingerprint, replacedId: Uint8Array | undefined): boolean {
  const stored = table.adds.find(addId).filter((row) => !table.isReplaced(row));
  if (stored.length === 0 || replacedId === undefined) return stored.length > 0;
  return table.unfinishedWith(replacedId).every((row) => stored.includes(row) || !holdsId(table, row));
}

function holdsId(table: JobTable, row: number): boolean {
  return !table.isReplaced(row) && !table.has(row, rowFlags.cancelled);
}
