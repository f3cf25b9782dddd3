import type { KeyedPartition, LoggedRecord } from './logged-records.ts';
import type { QueueLog } from './queue-log.ts';
import { findEnded } from './scan.ts';

/** A record that waits, with its place in the internal topic. */
export type WaitingInLog = Extract<LoggedRecord, { readonly kind: 'waiting' }>;

export interface FindNextOptions {
  readonly signal: AbortSignal;
  readonly limit: number;
  /** Whether to include the records of a delivery that their partition has not acknowledged. */
  readonly includesSent: boolean;
  isWanted(source: KeyedPartition, loggedAt: number, place: number): boolean;
  /** Called for each wanted record, also beyond the limit. */
  onFound?(): void;
}

/** Finds the wanted records that are due first. Reads the log twice. @throws PartitionError, KafkaError */
export async function findNext(
  log: Pick<QueueLog, 'endOffset' | 'read' | 'visit'>,
  { signal, limit, includesSent, isWanted, onFound }: FindNextOptions,
): Promise<readonly WaitingInLog[]> {
  const { endOffset } = log;
  const ended = await findEnded(log, endOffset, signal);
  let found: { readonly dueMs: number; readonly loggedAt: number }[] = [];
  const cut = (): void => {
    found = found.sort((one, other) => one.dueMs - other.dueMs).slice(0, limit);
  };
  const onWaiting = (source: KeyedPartition, place: number, loggedAt: number, dueMs: number | undefined): void => {
    if (dueMs === undefined || !isWanted(source, loggedAt, place)) return;
    if (includesSent ? ended.hasTombstone(source, place, loggedAt) : ended.has(source, place, loggedAt)) return;
    onFound?.();
    found.push({ dueMs, loggedAt });
    if (found.length > 2 * limit + 1000) cut();
  };
  await log.visit(endOffset, { onWaiting }, signal);
  cut();
  const records = await log.read(found.map(({ loggedAt }) => loggedAt));
  return found.flatMap(({ loggedAt }) => {
    const record = records.get(loggedAt);
    return record?.kind === 'waiting' && record.record !== null ? [record] : [];
  });
}
