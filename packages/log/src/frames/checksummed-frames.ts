import { assert, assertSafeCount, checkArgument, is, requireBytes } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import type { AppendFrame, UnnumberedFrame } from './append-frame.ts';
import { readInt64, readUint32, writeInt64, writeUint32 } from './big-endian.ts';
import type { FrameFormat, FrameHeader } from './frame-format.ts';

/*
 * Layout, big-endian:
 *   0  uint32  CRC32C of everything after it
 *   4  uint32  mark
 *   8  uint32  size of the whole frame, in bytes
 *  12  uint32  count of offsets
 *  16  int64   first offset
 *  24  int64   latest timestamp, Unix time in milliseconds; -1 for none
 *  32          payload
 */
const headerBytes = 32;
const mark = 0x53424631;
const checksummedFrom = 4;
const maxSizeBytes = 2 ** 31 - 1;
const isTimestamp = is.integer(-1);
const isCount = is.integer(1, 2 ** 32 - 1);

/** The built-in frame format: length, CRC32C (RFC 3720), first offset, count, timestamp, payload. */
export const checksummedFrames: FrameFormat = {
  name: 'checksummed-1',
  headerBytes,
  readHeader(bytes: Uint8Array, position: number, into: FrameHeader): boolean {
    if (readUint32(bytes, position + 4) !== mark) return false;
    into.sizeBytes = readUint32(bytes, position + 8);
    into.firstOffset = readInt64(bytes, position + 16);
    into.nextOffset = into.firstOffset + readUint32(bytes, position + 12);
    into.maxTimestampMs = readInt64(bytes, position + 24);
    return into.sizeBytes >= headerBytes && into.firstOffset >= 0 && into.nextOffset > into.firstOffset;
  },
  verify(bytes: Uint8Array, position: number, sizeBytes: number): boolean {
    return crc32c(bytes.subarray(position + checksummedFrom, position + sizeBytes)) === readUint32(bytes, position);
  },
  verifyResized(bytes: Uint8Array): boolean {
    const header = Uint8Array.from(bytes.subarray(0, headerBytes));
    writeUint32(header, 8, bytes.length);
    return crc32c(bytes.subarray(headerBytes), crc32c(header.subarray(checksummedFrom))) === readUint32(bytes, 0);
  },
  isSendable: () => true,
  encode: encodeChecksummedFrame,
};

/** Contents of a {@link checksummedFrames} frame. The payload is referenced and not copied. */
export interface ChecksummedFrame extends UnnumberedFrame {
  /** The first offset of the frame. */
  readonly firstOffset: number;
}

/** Encodes a frame that is ready to be appended. */
export function encodeChecksummedFrame(frame: ChecksummedFrame): AppendFrame {
  checkArgument('frame', frame, is.object);
  const { firstOffset, count = 1, timestampMs = -1, payload } = frame;
  assertSafeCount(firstOffset, 'firstOffset');
  checkArgument('count', count, isCount);
  assertSafeCount(firstOffset + count, 'firstOffset + count');
  checkArgument('timestampMs', timestampMs, isTimestamp);
  checkArgument('payload', payload, is.array);
  for (const chunk of payload) requireBytes(chunk, 'a piece of the payload');
  const sizeBytes = payload.reduce((total, chunk) => total + chunk.length, headerBytes);
  assert(sizeBytes <= maxSizeBytes, () => `a frame of ${sizeBytes} bytes; at most ${maxSizeBytes} are allowed`);
  const header = new Uint8Array(headerBytes);
  writeUint32(header, 4, mark);
  writeUint32(header, 8, sizeBytes);
  writeUint32(header, 12, count);
  writeInt64(header, 16, firstOffset);
  writeInt64(header, 24, timestampMs);
  let checksum = crc32c(header.subarray(checksummedFrom));
  for (const chunk of payload) checksum = crc32c(chunk, checksum);
  writeUint32(header, 0, checksum);
  return { chunks: [header, ...payload], firstOffset, nextOffset: firstOffset + count, maxTimestampMs: timestampMs };
}

/** Returns the payload of a whole {@link checksummedFrames} frame as a view. */
export function checksummedFramePayload(frame: Uint8Array): Uint8Array {
  requireBytes(frame, 'frame');
  return frame.subarray(headerBytes);
}
