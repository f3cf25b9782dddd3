import { crc32c } from '@streambus/runtime/crc32c';
import { readInt64, readUint32, writeInt64, writeUint32 } from '../frames/big-endian.ts';

/*
 * A group, big-endian:
 *   0  uint32  CRC32C of everything after it
 *   4  uint32  mark
 *   8  uint32  size of the group in bytes, header included and padding excluded
 *  12  uint32  number of entries
 *  16  int64   sequence number
 *  24  int64   groups up to this sequence number are released
 *  32          entries, trailer
 *
 * The trailer, which earlier versions neither write nor read:
 *   0  bytes   the secret of the journal
 *  16  uint32  size of the group again, so that an imitated group inside of a real one cannot borrow its trailer
 *
 * An entry:
 *   0  uint32  size of the data
 *   4  uint32  position of the data in the segment
 *   8  int64   base offset of the segment
 *  16  int64   entries of the log up to this sequence number are obsolete
 *  24  uint32  size of the name
 *  28          name of the log, data
 */
const groupHeaderBytes = 32;
const entryHeaderBytes = 28;
const mark = 0x53424a31;
const checksummedFrom = 4;

/** Groups begin at multiples of this, so that a write never touches a block with an earlier group. */
export const journalBlockBytes = 4096;

/** Size of the random secret that ends each group, so that record data cannot be mistaken for a group. */
export const journalSecretBytes = 16;
const trailerBytes = journalSecretBytes + 4;

/** Bytes that were appended to a segment. */
export interface JournalEntry {
  /** Path of the log's directory below the journal's root, in UTF-8. */
  readonly name: Uint8Array;
  /** The base offset of the segment. */
  readonly baseOffset: number;
  readonly position: number;
  /**
   * This log's entries in groups up to this sequence number must not be replayed: they are in its segments, or their
   * frames were removed. The log's checkpoint stores the same number, but that file may be lost.
   */
  readonly obsoleteUpTo: number;
  readonly chunks: readonly Uint8Array[];
  /** The size of all chunks. */
  readonly sizeBytes: number;
}

/** Entries that are written together. */
export interface JournalGroup {
  /** Each group has a higher number than the one before. */
  readonly sequence: number;
  /** The entries of groups up to this sequence number are durable in their segments. */
  readonly releasedUpTo: number;
  readonly entries: readonly JournalEntry[];
}

/** The size of an entry in a group. */
export function journalEntryBytes({ name, sizeBytes }: Pick<JournalEntry, 'name' | 'sizeBytes'>): number {
  return entryHeaderBytes + name.length + sizeBytes;
}

/** The size of a group in a file, with its padding. */
export function journalGroupBytes(entriesBytes: number): number {
  return padded(groupHeaderBytes + entriesBytes + trailerBytes);
}

/**
 * Encodes a group at the beginning of `target`, whose length is {@link journalGroupBytes}.
 *
 * @param secret - default: none, as in the journals of earlier versions
 */
export function encodeJournalGroup(
  { sequence, releasedUpTo, entries }: JournalGroup,
  target: Uint8Array,
  secret?: Uint8Array,
): void {
  let at = groupHeaderBytes;
  for (const { name, baseOffset, position, obsoleteUpTo, chunks, sizeBytes } of entries) {
    writeUint32(target, at, sizeBytes);
    writeUint32(target, at + 4, position);
    writeInt64(target, at + 8, baseOffset);
    writeInt64(target, at + 16, obsoleteUpTo);
    writeUint32(target, at + 24, name.length);
    target.set(name, at + entryHeaderBytes);
    at += entryHeaderBytes + name.length;
    for (const chunk of chunks) {
      target.set(chunk, at);
      at += chunk.length;
    }
  }
  if (secret !== undefined) {
    target.set(secret, at);
    at += trailerBytes;
    writeUint32(target, at - 4, at);
  }
  writeUint32(target, 4, mark);
  writeUint32(target, 8, at);
  writeUint32(target, 12, entries.length);
  writeInt64(target, 16, sequence);
  writeInt64(target, 24, releasedUpTo);
  writeUint32(target, 0, crc32c(target.subarray(checksummedFrom, at)));
  target.fill(0, at);
}

export interface FoundGroup extends JournalGroup {
  readonly position: number;
  /** The size in the file, with padding. */
  readonly paddedBytes: number;
}

/**
 * The groups of a journal file that have a valid checksum, in the order of their positions. Damaged groups are skipped:
 * every entry names its place, so that the others can be used without them.
 *
 * @param isSecret - checks the secret in the trailer. Without it, the result can include records that imitate a group.
 */
export function* journalGroupsIn(file: Uint8Array, isSecret?: (bytes: Uint8Array) => boolean): Generator<FoundGroup> {
  for (let position = 0; position + groupHeaderBytes <= file.length;) {
    const bytes = groupBytesAt(file, position);
    const isCandidate = bytes !== undefined && (isSecret === undefined || hasTrailer(bytes, isSecret));
    const group = isCandidate ? decodeGroup(bytes) : undefined;
    const paddedBytes = bytes === undefined || group === undefined ? journalBlockBytes : padded(bytes.length);
    if (group !== undefined) yield { ...group, position, paddedBytes };
    position += paddedBytes;
  }
}

function hasTrailer(group: Uint8Array, isSecret: (bytes: Uint8Array) => boolean): boolean {
  return readUint32(group, group.length - 4) === group.length && isSecret(group.subarray(-trailerBytes, -4));
}

function padded(sizeBytes: number): number {
  return Math.ceil(sizeBytes / journalBlockBytes) * journalBlockBytes;
}

function groupBytesAt(file: Uint8Array, start: number): Uint8Array | undefined {
  const sizeBytes = readUint32(file, start + 8);
  const fits = sizeBytes >= groupHeaderBytes && start + sizeBytes <= file.length;
  return readUint32(file, start + 4) === mark && fits ? file.subarray(start, start + sizeBytes) : undefined;
}

function decodeGroup(bytes: Uint8Array): JournalGroup | undefined {
  if (crc32c(bytes.subarray(checksummedFrom)) !== readUint32(bytes, 0)) return undefined;
  const entries: JournalEntry[] = [];
  let at = groupHeaderBytes;
  for (let left = readUint32(bytes, 12); left > 0; left--) {
    if (at + entryHeaderBytes > bytes.length) return undefined;
    const dataBytes = readUint32(bytes, at);
    const dataAt = at + entryHeaderBytes + readUint32(bytes, at + 24);
    if (dataAt + dataBytes > bytes.length) return undefined;
    entries.push({
      name: bytes.subarray(at + entryHeaderBytes, dataAt),
      baseOffset: readInt64(bytes, at + 8),
      position: readUint32(bytes, at + 4),
      obsoleteUpTo: readInt64(bytes, at + 16),
      chunks: [bytes.subarray(dataAt, dataAt + dataBytes)],
      sizeBytes: dataBytes,
    });
    at = dataAt + dataBytes;
  }
  return { sequence: readInt64(bytes, 16), releasedUpTo: readInt64(bytes, 24), entries };
}
