const gzipTrailerBytes = 8;
const zstdMagic = 0xfd2fb528;

/** The maximum compression ratio of Deflate. A size field that implies more is wrong. */
const maxDeflateGrowth = 1032;

/** The default of `node:zlib`, used without a hint. */
const unknownChunkBytes = 16 * 1024;

/** The smallest chunk size that `node:zlib` accepts. */
const minChunkBytes = 64;

/** A result that is assembled from pieces takes twice its size, and the allocator keeps the memory of small pieces. */
const maxAssembledBytes = 16 * 1024 * 1024;

/** The buffer for a larger result of unknown size. Only the pages that are written take memory. */
const largeChunkBytes = 128 * 1024 * 1024;

/**
 * Calls a function of `node:zlib`, and calls it again with one large buffer if the result far exceeds the hint.
 *
 * @param chunkSize - the hint
 */
export function decompressWithHint(
  run: (bytes: Uint8Array, options: { maxOutputLength: number; chunkSize: number }) => Uint8Array,
  bytes: Uint8Array,
  chunkSize: number,
  maxBytes: number,
): Uint8Array {
  const maxOutputLength = Math.min(maxBytes, Math.max(chunkSize, maxAssembledBytes));
  try {
    return run(bytes, { maxOutputLength, chunkSize });
  } catch (thrown) {
    if (maxOutputLength === maxBytes || !isOutputTooLarge(thrown)) throw thrown;
    return run(bytes, { maxOutputLength: maxBytes, chunkSize: chunkFor(largeChunkBytes, maxBytes) });
  }
}

/** Whether this is Node's error for a result above `maxOutputLength`. */
export function isOutputTooLarge(thrown: unknown): boolean {
  return (thrown as NodeJS.ErrnoException | undefined)?.code === 'ERR_BUFFER_TOO_LARGE';
}

/**
 * The size of the output buffer for decompression, so that the result is not assembled from many small pieces. The
 * size in the compressed bytes may be wrong; then there are several pieces, or the buffer is too large, by at most
 * `maxBytes`.
 *
 * @param bytes - gzip (RFC 1952): the last member ends with its size
 */
export function gzipChunkBytes(bytes: Uint8Array, maxBytes: number): number {
  if (bytes.length < gzipTrailerBytes) return unknownChunkBytes;
  const claimed = viewOf(bytes).getUint32(bytes.length - 4, true);
  return chunkFor(Math.min(claimed, bytes.length * maxDeflateGrowth), maxBytes);
}

/** The same for zstd (RFC 8878, "Frame_Header"), where the size is optional. */
export function zstdChunkBytes(bytes: Uint8Array, maxBytes: number): number {
  // Magic number, descriptor and the longest possible rest of the header.
  if (bytes.length < 18) return unknownChunkBytes;
  const view = viewOf(bytes);
  const descriptor = view.getUint8(4);
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const at = 5 + (isSingleSegment ? 0 : 1) + ([0, 1, 2, 4][descriptor & 3] ?? 0);
  if (view.getUint32(0, true) !== zstdMagic) return unknownChunkBytes;
  switch (descriptor >>> 6) {
    case 0:
      return isSingleSegment ? chunkFor(view.getUint8(at), maxBytes) : unknownChunkBytes;
    case 1:
      return chunkFor(view.getUint16(at, true) + 256, maxBytes);
    case 2:
      return chunkFor(view.getUint32(at, true), maxBytes);
    default:
      return chunkFor(Number(view.getBigUint64(at, true)), maxBytes);
  }
}

/** Adds one byte to the declared size, because zlib allocates another buffer when one is exactly full. */
function chunkFor(claimedBytes: number, maxBytes: number): number {
  return Math.min(claimedBytes, maxBytes) + minChunkBytes;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
