import { createHash, type Hash, hash } from 'node:crypto';
import { FieldWriter } from './fields.ts';
import type { Reads, Rows } from './rows.ts';

export const digestBytes = 16;

/** A large range is hashed in pieces of this size, so that it is never copied as a whole. */
const pieceBytes = 64 * 1024;

/**
 * The conflict check: a digest of what these reads find in a state, as a Latin-1 string. If it is equal for two states,
 * a function that has run on one could have run on the other.
 *
 * It covers content and not versions, so that a transaction can depend on writes that have no log index yet.
 */
export function digestOf({ keys, ranges }: Reads, rows: Rows): string {
  if (keys.length === 0 && ranges.length === 0) return '';
  // Most reads fit into one piece, for which a single call is several times faster.
  let stream: Hash | undefined;
  const fields = new FieldWriter();
  const hashIfFull = (): void => {
    if (fields.length < pieceBytes) return;
    stream = (stream ?? createHash('sha256')).update(fields.bytes);
    fields.clear();
  };
  for (const { table, key } of keys) {
    fields.value(rows.get(table, key));
    hashIfFull();
  }
  for (const range of ranges) {
    for (const [key, value] of rows.scan(range, false)) {
      fields.value(value);
      fields.text(key);
      hashIfFull();
    }
    fields.value(undefined);
  }
  const digest = stream?.update(fields.bytes).digest('binary') ?? hash('sha256', fields.bytes, 'binary');
  return digest.slice(0, digestBytes);
}

/** A digest of another length cannot match, which spares the scan of the ranges. */
export function hasDigest(reads: Reads, rows: Rows, digest: string): boolean {
  if (digest.length === digestBytes) return digestOf(reads, rows) === digest;
  return digest === '' && reads.keys.length === 0 && reads.ranges.length === 0;
}
