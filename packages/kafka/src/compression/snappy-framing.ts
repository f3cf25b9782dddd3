import { Buffer } from '../bytes/buffer.ts';
import { readInt32, writeInt32 } from '../bytes/integers.ts';
import { assertFits, notCompressed } from './limits.ts';

/** Snappy's block format, which the framing contains. */
export interface SnappyBlocks {
  compress(bytes: Uint8Array): Uint8Array;
  decompress(bytes: Uint8Array): Uint8Array;
}

/** The header of a snappy-java (xerial) stream: magic, version and oldest compatible version (int32 each). */
const header = Uint8Array.of(0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0, 0, 0, 0, 1, 0, 0, 0, 1);

/** The part of the header that identifies the format; versions may differ. */
const magicBytes = 8;

/** Size of a block before compression, the default of snappy-java. */
const blockBytes = 32 * 1024;

/**
 * Compresses into the framing of snappy-java, which every Kafka client reads: a header, then blocks with their
 * lengths (int32).
 */
export function snappyCompress(blocks: SnappyBlocks, bytes: Uint8Array): Uint8Array {
  const pieces: Uint8Array[] = [header];
  for (let at = 0; at < bytes.length; at += blockBytes) {
    const block = blocks.compress(bytes.subarray(at, at + blockBytes));
    const length = new Uint8Array(4);
    writeInt32(length, 0, block.length);
    pieces.push(length, block);
  }
  return Buffer.concat(pieces);
}

/** Decompresses the framing of snappy-java, or a single block, which some clients write. */
export function snappyDecompress(blocks: SnappyBlocks, bytes: Uint8Array, maxBytes: number): Uint8Array {
  if (!isFramed(bytes)) {
    assertFits('snappy', blockDecompressedBytes(bytes), maxBytes);
    return blocks.decompress(bytes);
  }
  const found: Uint8Array[] = [];
  let total = 0;
  for (const block of blocksIn(bytes)) {
    total += blockDecompressedBytes(block);
    assertFits('snappy', total, maxBytes);
    found.push(block);
  }
  const [only] = found;
  if (found.length === 1 && only !== undefined) return blocks.decompress(only);
  // Each block is copied to its place at once. Keeping all blocks would need twice the memory.
  const decompressed = Buffer.allocUnsafe(total);
  let at = 0;
  for (const block of found) {
    const piece = blocks.decompress(block);
    decompressed.set(piece, at);
    at += piece.length;
  }
  return decompressed;
}

function* blocksIn(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = header.length; at < bytes.length;) {
    if (bytes.length - at < 4) notCompressed('snappy', 'the length of a block is cut off');
    const length = readInt32(bytes, at);
    at += 4;
    if (length < 0 || length > bytes.length - at) {
      notCompressed('snappy', `a block has ${length} bytes of ${bytes.length - at}`);
    }
    yield bytes.subarray(at, at + length);
    at += length;
  }
}

function isFramed(bytes: Uint8Array): boolean {
  return bytes.length >= header.length && header.subarray(0, magicBytes).every((byte, index) => bytes[index] === byte);
}

/** The decompressed size at the start of a block, an unsigned varint of 32 bits. */
export function blockDecompressedBytes(block: Uint8Array): number {
  let value = 0;
  for (let index = 0; index < 5; index++) {
    const byte = block[index];
    if (byte === undefined) break;
    value += (byte & 127) * 128 ** index;
    if (byte < 128) return value;
  }
  return notCompressed('snappy', 'a block does not begin with its length');
}
