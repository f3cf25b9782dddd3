import { digestBytes } from './digest.ts';
import type { StoreEntry } from './entry.ts';
import { FieldReader, FieldWriter } from './fields.ts';
import type { Reads, RowKey } from './rows.ts';

/*
 * How an entry of format 1 expresses index lookups (docs/internals/formats/store.md). A condition follows the digest in
 * its field, so the entry conflicts on replicas of every version unless a leader has checked and removed the condition.
 */

/** Identifies an attempt within a session. */
export type AttemptId = Pick<StoreEntry, 'id' | 'conflicts'>;

/** No entry after the log index `after` writes to a table of the lookups, except these attempts of the same session. */
export interface Condition {
  readonly after: number;
  readonly except: readonly AttemptId[];
}

/** The read that stands for a lookup. No table has an empty name, so the row is always absent. */
export function lookupMarker(table: string): RowKey {
  return { table: '', key: table };
}

/** The tables in which a transaction has used an index. Their markers are the first keys. */
export function lookedUpTables({ keys }: Reads): string[] {
  const tables: string[] = [];
  for (const { table, key } of keys) {
    if (table !== '') break;
    tables.push(key);
  }
  return tables;
}

/** Reads that cover the lookups without a condition, but take linear time to check. */
export function withWholeTables(reads: Reads): Reads {
  const whole = lookedUpTables(reads).map((table) => ({ table, prefix: '', from: '', before: undefined }));
  return { keys: reads.keys, ranges: [...reads.ranges, ...whole] };
}

export function withCondition(entry: StoreEntry, { after, except }: Condition): StoreEntry {
  const fields = new FieldWriter();
  fields.varint(after);
  fields.varint(except.length);
  for (const { id, conflicts } of except) {
    fields.varint(id);
    fields.varint(conflicts);
  }
  return { ...entry, digest: entry.digest + fields.bytes.toString('latin1') };
}

export function hasCondition({ digest }: StoreEntry): boolean {
  return digest.length > digestBytes;
}

/** @returns undefined if it has none, or one of an unknown form */
export function conditionOf(entry: StoreEntry): Condition | undefined {
  if (!hasCondition(entry)) return undefined;
  const fields = new FieldReader(Buffer.from(entry.digest, 'latin1'), digestBytes);
  const after = fields.varint();
  const except = fields.array(() => ({ id: fields.varint(), conflicts: fields.varint() }));
  return fields.broken || !fields.atEnd ? undefined : { after, except };
}

export function withoutCondition(entry: StoreEntry): StoreEntry {
  return { ...entry, digest: entry.digest.slice(0, digestBytes) };
}
