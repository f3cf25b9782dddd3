import type { StoredFrame } from './synced-data.ts';

/* Reads files as docs/internals/formats describes them, without the product's decoders and without checksums. */

export interface FoundFrames {
  readonly frames: readonly StoredFrame[];
  /** The size of the complete frames. */
  readonly sizeBytes: number;
}

const raftHeaderBytes = 32;
const batchHeaderBytes = 61;
/** The base offset and the length, which the length does not count. */
const batchPrefixBytes = 12;
const groupHeaderBytes = 32;
const entryHeaderBytes = 28;

/** @param bytes - of a segment in this directory, from the start of a frame on */
export function framesOfSegment(directory: string, bytes: Buffer): FoundFrames {
  const isRaft = directory.endsWith('/raft/log');
  const headerBytes = isRaft ? raftHeaderBytes : batchHeaderBytes;
  const replica = directory.split('/').slice(-2).join('/');
  const frames: StoredFrame[] = [];
  let at = 0;
  while (at + headerBytes <= bytes.length) {
    const sizeBytes = bytes.readUint32BE(at + 8) + (isRaft ? 0 : batchPrefixBytes);
    if (sizeBytes < headerBytes || at + sizeBytes > bytes.length) break;
    const frame = bytes.subarray(at, at + sizeBytes);
    frames.push(isRaft ? readRaftRecord(frame) : readBatch(replica, frame));
    at += sizeBytes;
  }
  return { frames, sizeBytes: at };
}

export function framesOfJournalGroup(group: Buffer): readonly StoredFrame[] {
  const frames: StoredFrame[] = [];
  let at = groupHeaderBytes;
  for (let left = group.readUint32BE(12); left > 0; left--) {
    const dataAt = at + entryHeaderBytes + group.readUint32BE(at + 24);
    const directory = group.toString('utf8', at + entryHeaderBytes, dataAt);
    at = dataAt + group.readUint32BE(at);
    frames.push(...framesOfSegment(directory, group.subarray(dataAt, at)).frames);
  }
  return frames;
}

function readBatch(replica: string, batch: Buffer): StoredFrame {
  const lastOffsetDelta = batch.readInt32BE(23);
  return { kind: 'batch', replica, endOffset: Number(batch.readBigInt64BE(0)) + lastOffsetDelta + 1 };
}

function readRaftRecord(frame: Buffer): StoredFrame {
  let at = raftHeaderBytes;
  /** Reads 0 beyond the end. */
  const varint = (): number => {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = frame[at++] ?? 0;
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  };
  const [_version, term, vote, _commit] = [varint(), varint(), varint(), varint()];
  const [count, firstIndex] = [varint(), varint()];
  const entryTerms: number[] = [];
  while (entryTerms.length < count && at < frame.length) {
    const [entryTerm, _type, dataBytes] = [varint(), varint(), varint()];
    entryTerms.push(entryTerm);
    at += dataBytes;
  }
  const [_field, snapshotIndex] = [varint(), varint()];
  return { kind: 'raft', term, vote, firstIndex, entryTerms, snapshotIndex };
}
