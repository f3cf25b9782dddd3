import {
  type Entry,
  EntryType,
  type HardState,
  type LogIndex,
  logIndex,
  nodeId,
  type Term,
  term,
} from '@streambus/raft';
import { assert, uvarintBytes, writeUvarint } from '@streambus/runtime';
import { VarintReader } from '../bytes/varint.ts';

/** The last entry that a snapshot covers. */
export interface LogBeginning {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * One frame of the log on disk: the hard state at that time, and the entries written with it. Each record has the full
 * hard state, so only the last one counts, and everything before the first needed entry can be deleted.
 *
 * Invariants:
 * 1. The indexes of the entries are contiguous.
 * 2. With `beginsAfter`, they start after that entry, and a snapshot of it or a later one is durable.
 */
export interface LogRecord {
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
  /** Set when a snapshot from the leader has replaced the log: entries of earlier records do not count. */
  readonly beginsAfter?: LogBeginning | undefined;
}

/*
 * Layout, numbers as varints: version 1 (one byte), term, vote, commit, number of entries, index of the first one; then
 * for each entry: term, type, data length, data; then, only with `beginsAfter`: 1 (the field number), its index, its
 * term.
 */
const version = 1;
const beginsAfterField = 1;

/**
 * Encodes a record into one buffer, which is faster to write and to checksum than one buffer per entry. This is a hot
 * path and a private format, so it does not use protobuf, which takes four times as long for the same entries.
 */
export function encodeLogRecord({ hardState, entries, beginsAfter }: LogRecord): Uint8Array {
  const first = entries[0]?.index ?? 0;
  const head = [hardState.term, hardState.vote, hardState.commit, entries.length, first];
  const tail = beginsAfter === undefined ? [] : [beginsAfterField, beginsAfter.index, beginsAfter.term];
  const bytes = new Uint8Array(recordBytes(head, entries, tail));
  bytes[0] = version;
  let position = 1;
  for (const value of head) position = writeUvarint(bytes, position, value);
  for (const entry of entries) {
    position = writeUvarint(bytes, position, entry.term);
    position = writeUvarint(bytes, position, entry.type);
    position = writeUvarint(bytes, position, entry.data.length);
    bytes.set(entry.data, position);
    position += entry.data.length;
  }
  for (const value of tail) position = writeUvarint(bytes, position, value);
  assert(position === bytes.length, 'a log record has another length than computed');
  return bytes;
}

/**
 * Decodes a record. The data of its entries are views.
 * @returns undefined when the bytes are not a record of this version
 */
export function decodeLogRecord(bytes: Uint8Array): LogRecord | undefined {
  if (bytes[0] !== version) return undefined;
  const reader = new VarintReader(bytes, 1);
  const hardState = { term: term(reader.varint()), vote: nodeId(reader.varint()), commit: logIndex(reader.varint()) };
  const count = reader.varint();
  const first = reader.varint();
  const entries: Entry[] = [];
  while (entries.length < count && !reader.broken) entries.push(readEntry(reader, first + entries.length));
  const beginsAfter = reader.atEnd ? undefined : readBeginning(reader);
  const whole = !reader.broken && reader.atEnd && entries.every((entry) => isEntryType(entry.type));
  return whole ? { hardState, entries, beginsAfter } : undefined;
}

function readBeginning(reader: VarintReader): LogBeginning | undefined {
  if (reader.varint() !== beginsAfterField) reader.broken = true;
  return { index: logIndex(reader.varint()), term: term(reader.varint()) };
}

function readEntry(reader: VarintReader, index: number): Entry {
  const entryTerm = term(reader.varint());
  const type = reader.varint() as EntryType;
  return { term: entryTerm, index: logIndex(index), type, data: reader.take(reader.varint()) };
}

function isEntryType(value: number): value is EntryType {
  return value === EntryType.normal || value === EntryType.confChange || value === EntryType.confChangeV2;
}

function recordBytes(head: readonly number[], entries: readonly Entry[], tail: readonly number[]): number {
  let bytes = 1;
  for (const value of head) bytes += uvarintBytes(value);
  for (const value of tail) bytes += uvarintBytes(value);
  for (const { term: entryTerm, data } of entries) {
    bytes += uvarintBytes(entryTerm) + 1 + uvarintBytes(data.length) + data.length;
  }
  return bytes;
}
