import { Buffer } from '../bytes/buffer.ts';
import { notCompressed } from './limits.ts';
import { flags, magic, storedBit } from './lz4-size.ts';
import { copyMatch, findMatches, minMatchBytes } from './matches.ts';

const prime1 = 0x9e3779b1;
const prime2 = 0x85ebca77;
const prime3 = 0xc2b2ae3d;
const prime4 = 0x27d4eb2f;
const prime5 = 0x165667b1;

const blockBytes = 64 * 1024;
/** The second descriptor byte, which announces {@link blockBytes}. */
const blockSizeCode = 0x40;
const headerBytes = 7;

/** A length of this value in a token is continued in the following bytes. */
const continued = 15;

/** A block ends with literals, and its last match begins early (LZ4 block format, "End of block conditions"). */
const lastLiteralBytes = 5;
const lastMatchFromEnd = 12;

const descriptorChecksum = (descriptor: Uint8Array): number => (xxhash32(descriptor) >>> 8) & 0xff;

/** Writes an LZ4 frame with independent blocks in JavaScript, for machines without the native library. */
export function compressLz4Frame(bytes: Uint8Array): Uint8Array {
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32LE(magic);
  header.set([flags.version | flags.independentBlocks, blockSizeCode], 4);
  header[6] = descriptorChecksum(header.subarray(4, 6));
  const pieces: Uint8Array[] = [header];
  for (let at = 0; at < bytes.length; at += blockBytes) {
    const plain = bytes.subarray(at, at + blockBytes);
    const block = compressBlock(plain);
    const isStored = block.length >= plain.length;
    const size = Buffer.alloc(4);
    size.writeUInt32LE(isStored ? plain.length + storedBit : block.length);
    pieces.push(size, isStored ? plain : block);
  }
  return Buffer.concat([...pieces, Buffer.alloc(4)]);
}

function compressBlock(bytes: Uint8Array): Uint8Array {
  const output = Buffer.allocUnsafe(16 + bytes.length + Math.ceil(bytes.length / 255));
  let size = 0;
  let done = 0;
  const continueLength = (length: number): void => {
    for (let left = length - continued; left >= 0; left -= 255) output[size++] = Math.min(left, 255);
  };
  const writeTokenAndLiterals = (end: number, matchLength: number): void => {
    output[size++] = (Math.min(end - done, continued) << 4) | Math.min(matchLength, continued);
    continueLength(end - done);
    output.set(bytes.subarray(done, end), size);
    size += end - done;
  };
  findMatches(bytes, bytes.length - lastMatchFromEnd, bytes.length - lastLiteralBytes, (at, distance, length) => {
    writeTokenAndLiterals(at, length - minMatchBytes);
    size = output.writeUInt16LE(distance, size);
    continueLength(length - minMatchBytes);
    done = at + length;
  });
  writeTokenAndLiterals(bytes.length, 0);
  return output.subarray(0, size);
}

/**
 * Reads an LZ4 frame in JavaScript, and verifies its checksums.
 *
 * @param sizeBytes - from `lz4DecompressedBytes`, which has checked that the frame contains its blocks and its end mark
 */
export function decompressLz4Frame(frame: Buffer, sizeBytes: number): Uint8Array {
  const { descriptor, maxBlockBytes, end } = readHeader(frame, sizeBytes);
  const output = Buffer.alloc(sizeBytes);
  let at = end;
  let size = 0;
  const verify = (bytes: Uint8Array): void => {
    if (at + 4 > frame.length || frame.readUInt32LE(at) !== xxhash32(bytes))
      notCompressed('lz4', 'a checksum is wrong');
    at += 4;
  };
  for (let word = frame.readUInt32LE(at); word !== 0; word = frame.readUInt32LE(at)) {
    const block = frame.subarray(at + 4, at + 4 + (word & ~storedBit));
    at += 4 + block.length;
    if (descriptor & flags.blockChecksum) verify(block);
    const start = size;
    if (word & storedBit) {
      output.set(block, start);
      size += block.length;
    } else size = decompressBlock(block, output, start, descriptor & flags.independentBlocks ? start : 0);
    if (Math.max(block.length, size - start) > maxBlockBytes) notCompressed('lz4', 'a block is too large');
  }
  at += 4;
  if (descriptor & flags.contentChecksum) verify(output);
  return output;
}

function readHeader(frame: Buffer, sizeBytes: number): { descriptor: number; maxBlockBytes: number; end: number } {
  const descriptor = frame.readUInt8(4);
  const sizeCode = frame.readUInt8(5);
  // Reserved bits are zero, and Kafka uses no dictionary.
  if ((descriptor & 0xc3) !== flags.version || (sizeCode & 0xcf) !== blockSizeCode)
    notCompressed('lz4', 'the frame descriptor is not supported');
  const hasSize = (descriptor & flags.contentSize) !== 0;
  const end = headerBytes + (hasSize ? 8 : 0);
  if (frame[end - 1] !== descriptorChecksum(frame.subarray(4, end - 1))) notCompressed('lz4', 'a checksum is wrong');
  if (hasSize && frame.readBigUInt64LE(6) !== BigInt(sizeBytes)) notCompressed('lz4', 'the content size is wrong');
  return { descriptor, maxBlockBytes: blockBytes * 4 ** ((sizeCode >>> 4) & 3), end };
}

/**
 * @param windowStart - the first byte of the output to which a match may refer
 * @returns the end of the block in the output
 */
function decompressBlock(block: Uint8Array, output: Uint8Array, start: number, windowStart: number): number {
  let at = 0;
  let size = start;
  const readByte = (): number => block[at++] ?? notCompressed('lz4', 'a sequence is cut off');
  const readLength = (inToken: number): number => {
    let length = inToken;
    for (let more = inToken === continued ? 255 : 0; more === 255; length += more) more = readByte();
    return length;
  };
  for (;;) {
    const token = readByte();
    const literals = readLength(token >>> 4);
    if (literals > block.length - at) notCompressed('lz4', 'a sequence is cut off');
    output.set(block.subarray(at, at + literals), size);
    at += literals;
    size += literals;
    if (at === block.length) return size;
    const distance = readByte() | (readByte() << 8);
    const length = minMatchBytes + readLength(token & continued);
    if (distance === 0 || distance > size - windowStart) notCompressed('lz4', 'a match lies outside of the block');
    copyMatch(output, size, distance, length);
    size += length;
  }
}

const rotate = (value: number, bits: number): number => (value << bits) | (value >>> (32 - bits));

/** XXH32 with seed 0, the checksum of LZ4 frames (xxHash specification, "XXH32 Algorithm Description"). */
function xxhash32(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const mix = (lane: number, from: number): number =>
    Math.imul(rotate(lane + Math.imul(view.getInt32(from, true), prime2), 13), prime1);
  let at = 0;
  let hash = prime5;
  if (bytes.length >= 16) {
    let [first, second, third, fourth] = [prime1 + prime2, prime2, 0, -prime1];
    for (; at + 16 <= bytes.length; at += 16) {
      first = mix(first, at);
      second = mix(second, at + 4);
      third = mix(third, at + 8);
      fourth = mix(fourth, at + 12);
    }
    hash = rotate(first, 1) + rotate(second, 7) + rotate(third, 12) + rotate(fourth, 18);
  }
  hash += bytes.length;
  for (; at + 4 <= bytes.length; at += 4)
    hash = Math.imul(rotate(hash + Math.imul(view.getInt32(at, true), prime3), 17), prime4);
  for (; at < bytes.length; at++) hash = Math.imul(rotate(hash + Math.imul(view.getUint8(at), prime5), 11), prime1);
  hash = Math.imul(hash ^ (hash >>> 15), prime2);
  hash = Math.imul(hash ^ (hash >>> 13), prime3);
  return (hash ^ (hash >>> 16)) >>> 0;
}
