import { Buffer } from '../bytes/buffer.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import type { CompressionType } from './compression-type.ts';
import { assertFits } from './limits.ts';
import { lz4DecompressedBytes } from './lz4-size.ts';
import { decompressWithHint, gzipChunkBytes, isOutputTooLarge, zstdChunkBytes } from './size-hints.ts';
import { type SnappyBlocks, snappyCompress, snappyDecompress } from './snappy-framing.ts';

/** Compresses and decompresses the records of a batch. */
export interface CompressionCodec {
  readonly type: CompressionType;
  /**
   * @param level - the compression level of the library, used by gzip (1 to 9) and zstd (up to 22). Default: that of
   * the library
   * @throws KafkaError `KAFKA_COMPRESSION_FAILED`
   */
  compress(bytes: Uint8Array, level?: number): Uint8Array;
  /**
   * @param maxBytes - maximum size of the result. It is checked before memory is allocated if the format contains the
   * size
   * @throws KafkaError `KAFKA_COMPRESSION_FAILED` or `KAFKA_BATCH_TOO_LARGE`
   */
  decompress(bytes: Uint8Array, maxBytes: number): Uint8Array;
}

/**
 * The codecs of a process. Each one is loaded when it is first needed, so that unused ones do not slow down the
 * start.
 */
export interface Compression {
  /**
   * Loads a codec, unless it is loaded already.
   *
   * @throws KafkaError `KAFKA_COMPRESSION_FAILED` if it cannot be loaded on this machine
   */
  load(type: CompressionType): Promise<CompressionCodec>;
  /** Returns the codec if it is loaded. */
  loaded(type: CompressionType): CompressionCodec | undefined;
}

/** Creates a set of codecs, none of which is loaded. */
export function createCompression(): Compression {
  return new LazyCompression();
}

class LazyCompression implements Compression {
  readonly #loading = new Map<CompressionType, Promise<CompressionCodec>>();
  readonly #loaded = new Map<CompressionType, CompressionCodec>();

  loaded(type: CompressionType): CompressionCodec | undefined {
    return this.#loaded.get(type);
  }

  load(type: CompressionType): Promise<CompressionCodec> {
    if (!Object.hasOwn(loaders, type)) {
      const message = `the compression type is ${String(type)}; it must be one of ${Object.keys(loaders).join(', ')}`;
      return Promise.reject(new KafkaError('KAFKA_COMPRESSION_FAILED', message));
    }
    const started = this.#loading.get(type) ?? this.#start(type);
    this.#loading.set(type, started);
    return started;
  }

  async #start(type: CompressionType): Promise<CompressionCodec> {
    try {
      const codec = await loaders[type]();
      this.#loaded.set(type, codec);
      return codec;
    } catch (cause) {
      this.#loading.delete(type);
      throw new KafkaError('KAFKA_COMPRESSION_FAILED', `the codec for ${type} cannot be loaded`, cause);
    }
  }
}

const loaders: Readonly<Record<CompressionType, () => Promise<CompressionCodec>>> = {
  none: async () => ({ type: 'none', compress: (bytes) => bytes, decompress: (bytes) => bytes }),
  gzip: loadGzip,
  snappy: loadSnappy,
  lz4: loadLz4,
  zstd: loadZstd,
};

async function loadGzip(): Promise<CompressionCodec> {
  const { constants, gunzipSync, gzipSync } = await import('node:zlib');
  return guarded(
    'gzip',
    (bytes, level = constants.Z_DEFAULT_COMPRESSION) => gzipSync(bytes, { level }),
    (bytes, maxBytes) => decompressWithHint(gunzipSync, bytes, gzipChunkBytes(bytes, maxBytes), maxBytes),
  );
}

/** ZSTD_CLEVEL_DEFAULT, which Deno does not export. */
const defaultZstdLevel = 3;

async function loadZstd(): Promise<CompressionCodec> {
  const { constants, zstdCompressSync, zstdDecompressSync } = await import('node:zlib');
  return guarded(
    'zstd',
    (bytes, level = defaultZstdLevel) =>
      zstdCompressSync(bytes, {
        params: { [constants.ZSTD_c_compressionLevel]: level },
        // Without the size, a high level allocates memory for the largest window.
        pledgedSrcSize: bytes.length,
      }),
    (bytes, maxBytes) => decompressWithHint(zstdDecompressSync, bytes, zstdChunkBytes(bytes, maxBytes), maxBytes),
  );
}

/** Resolves with undefined if a native library is not installed, or has no binary that this machine can load. */
const ifAvailable = <Library>(loading: Promise<Library>): Promise<Library | undefined> =>
  loading.catch(() => undefined);

async function loadSnappy(): Promise<CompressionCodec> {
  const native = await ifAvailable(import('snappy'));
  const blocks: SnappyBlocks =
    native === undefined
      ? (await import('./portable-snappy.ts')).portableSnappy
      : {
          compress: (bytes) => native.compressSync(asBuffer(bytes)),
          // The result is copied to memory that V8 accounts for. The library's own memory is freed late, and a batch may
          // have thousands of blocks.
          decompress: (bytes) =>
            asBuffer(native.uncompressSync(asBuffer(bytes), { asBuffer: true, copyOutputData: true })),
        };
  return guarded(
    'snappy',
    (bytes) => snappyCompress(blocks, bytes),
    (bytes, maxBytes) => snappyDecompress(blocks, bytes, maxBytes),
  );
}

async function loadLz4(): Promise<CompressionCodec> {
  const native = await ifAvailable(import('lz4-napi'));
  const { compressLz4Frame, decompressLz4Frame } =
    native === undefined
      ? await import('./portable-lz4.ts')
      : {
          // Frames with independent blocks, because Kafka's decoder accepts no others.
          compressLz4Frame: (bytes: Buffer) => native.compressFrameSync(bytes),
          decompressLz4Frame: (frame: Buffer) => native.decompressFrameSync(frame),
        };
  return guarded(
    'lz4',
    (bytes) => compressLz4Frame(asBuffer(bytes)),
    (bytes, maxBytes) => {
      const sizeBytes = lz4DecompressedBytes(bytes, maxBytes);
      assertFits('lz4', sizeBytes, maxBytes);
      return decompressLz4Frame(asBuffer(bytes), sizeBytes);
    },
  );
}

type Decompress = (bytes: Uint8Array, maxBytes: number) => Uint8Array;

/** Wraps a codec so that it throws only KafkaError. */
function guarded(
  type: CompressionType,
  compress: (bytes: Uint8Array, level?: number) => Uint8Array,
  decompress: Decompress,
): CompressionCodec {
  return {
    type,
    compress: (bytes, level) => guard(type, 'compress', bytes, () => compress(bytes, level)),
    decompress: (bytes, maxBytes) => guard(type, 'decompress', bytes, () => decompress(bytes, maxBytes)),
  };
}

function guard(type: CompressionType, verb: string, bytes: Uint8Array, run: () => Uint8Array): Uint8Array {
  try {
    return run();
  } catch (cause) {
    if (cause instanceof KafkaError) throw cause;
    const tooLarge = isOutputTooLarge(cause);
    const message = `${bytes.length} bytes cannot be ${verb}ed as ${type}${tooLarge ? ' within the limit' : ''}`;
    throw new KafkaError(tooLarge ? 'KAFKA_BATCH_TOO_LARGE' : 'KAFKA_COMPRESSION_FAILED', message, cause);
  }
}

function asBuffer(bytes: Uint8Array | string): Buffer {
  if (typeof bytes === 'string') return Buffer.from(bytes);
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
