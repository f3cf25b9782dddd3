import { VarintReader } from '../bytes/varint.ts';
import { FieldReader, FieldWriter } from './fields.ts';
import type { KeyRange, Reads, Write } from './rows.ts';

/** One attempt to commit a transaction. The format is in docs/internals/formats/store.md. */
export interface StoreEntry {
  /** The node that ran the transaction. */
  readonly origin: number;
  /** The origin's number for the transaction, the same in all attempts. It serves fairness only, never safety. */
  readonly id: number;
  /** How many earlier attempts have conflicted. It serves fairness only, too. */
  readonly conflicts: number;
  readonly reads: Reads;
  /** The writes are applied if the reads still have this digest. */
  readonly digest: string;
  readonly writes: readonly Write[];
}

/** Its first byte begins no UTF-8 text, so that the log of another state machine is unlikely to be misread. */
const marker = 0xb5;
const version = 1;

export function encodeEntry({ origin, id, conflicts, reads, digest, writes }: StoreEntry): Uint8Array {
  const fields = new FieldWriter();
  for (const number of [marker, version, origin, id, conflicts]) fields.varint(number);
  fields.varint(reads.keys.length);
  for (const { table, key } of reads.keys) {
    fields.text(table);
    fields.text(key);
  }
  fields.varint(reads.ranges.length);
  for (const { table, prefix, from, before } of reads.ranges) {
    fields.text(table);
    fields.text(prefix);
    fields.text(from);
    fields.varint(before === undefined ? 0 : 1);
    if (before !== undefined) fields.text(before);
  }
  fields.value(digest);
  fields.varint(writes.length);
  for (const { table, key, value } of writes) {
    fields.text(table);
    fields.text(key);
    fields.value(value);
  }
  return fields.bytes;
}

/** Whether a store of any version has written the entry. */
export function isTransaction(bytes: Uint8Array): boolean {
  return new FieldReader(bytes).varint() === marker;
}

/** Whether the first key is the marker of an index lookup. It is much faster than decoding the entry. */
export function hasLookups(bytes: Uint8Array): boolean {
  const fields = new VarintReader(bytes, 0);
  if (fields.varint() !== marker || fields.varint() !== version) return false;
  // These are the origin, the id and the conflicts.
  for (let skipped = 0; skipped < 3; skipped++) fields.varint();
  const keys = fields.varint();
  return keys > 0 && fields.varint() === 0;
}

/** @throws Error for any other format. A replica that skipped the entry would diverge, so this stops the node */
export function decodeEntry(bytes: Uint8Array): StoreEntry {
  const fields = new FieldReader(bytes);
  if (fields.varint() !== marker) {
    throw new Error('the entry is not a transaction of a store; the cluster has run another state machine');
  }
  const found = fields.varint();
  if (found !== version) {
    throw new Error(`the transaction has format ${found}, and this node reads format ${version}; upgrade the node`);
  }
  const origin = fields.varint();
  const id = fields.varint();
  const conflicts = fields.varint();
  const keys = fields.array(() => ({ table: fields.text(), key: fields.text() }));
  const ranges = fields.array(() => readRange(fields));
  const digest = fields.value() ?? '';
  const writes = fields.array(() => ({ table: fields.text(), key: fields.text(), value: fields.value() }));
  if (fields.broken || !fields.atEnd) throw new Error(`the transaction of ${bytes.length} bytes is malformed`);
  return { origin, id, conflicts, reads: { keys, ranges }, digest, writes };
}

function readRange(fields: FieldReader): KeyRange {
  return {
    table: fields.text(),
    prefix: fields.text(),
    from: fields.text(),
    before: fields.varint() === 0 ? undefined : fields.text(),
  };
}
