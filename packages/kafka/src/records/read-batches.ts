import { is, isObject, isUint8Array } from '@streambus/runtime';
import { Buffer } from '../bytes/buffer.ts';
import { checkOptions, checkValue } from '../codec/failures.ts';
import { type Compression, type CompressionCodec, createCompression } from '../compression/compression.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import { batchBytes, batchCompression, batchHeaderBytes, batchMagic, batchPlaces, nextBatch } from './batch-header.ts';

/** A record batch, and what {@link decodeRecords} needs for it. */
export interface ReadBatch {
  /** The whole batch. The functions whose names begin with `batch` read its header. */
  readonly bytes: Uint8Array;
  readonly codec: CompressionCodec;
}

export interface ReadBatchesOptions {
  /** The codecs to use. Default: new ones. */
  readonly compression?: Compression;
  /** Maximum size of a batch in bytes, which limits the memory for a stream. Default 67,108,864 (64 MiB). */
  readonly maxBatchBytes?: number;
}

const defaultMaxBatchBytes = 64 * 1024 * 1024;

/**
 * Iterates over the batches of a fetch response or a segment file, and loads their codecs:
 *
 *     for await (const { bytes, codec } of readBatches(createReadStream(file))) {
 *       for (const record of decodeRecords(bytes, 0, { codec })) console.log(record.offset);
 *     }
 *
 * A batch that is cut off at the end is left out, because fetch responses may end with a part of one.
 *
 * @param source - the bytes, or a stream of them
 * @throws KafkaError for damaged batches, for record formats before v2, and if a codec cannot be loaded
 */
export async function* readBatches(
  source: Uint8Array | AsyncIterable<Uint8Array>,
  options: ReadBatchesOptions = {},
): AsyncGenerator<ReadBatch, void> {
  checkValue('source', source, [isObject, 'bytes, or a stream of bytes']);
  checkOptions('readBatches', options, {
    compression: is.optional(is.withMethods('a Compression', 'load')),
    maxBatchBytes: is.optional(is.number()),
  });
  const { compression = createCompression(), maxBatchBytes = defaultMaxBatchBytes } = options;
  let pieces: Uint8Array[] = [];
  let size = 0;
  let needed = 1;
  for await (const chunk of isUint8Array(source) ? [source] : source) {
    checkValue('a chunk of source', chunk, is.bytes);
    pieces.push(chunk);
    size += chunk.length;
    // A large batch arrives in many chunks, which are put together once.
    if (size < needed) continue;
    const all = pieces.length === 1 ? chunk : Buffer.concat(pieces);
    let at = 0;
    for (needed = neededBytes(all, at, maxBatchBytes); needed <= all.length - at;) {
      const bytes = all.subarray(at, nextBatch(all, at));
      yield { bytes, codec: await codecOf(bytes, compression) };
      at += bytes.length;
      needed = neededBytes(all, at, maxBatchBytes);
    }
    pieces = [all.subarray(at)];
    size = all.length - at;
  }
}

/** How many bytes from `at` on the next step needs: the header of a batch, or all of it. */
function neededBytes(bytes: Uint8Array, at: number, maxBatchBytes: number): number {
  const left = bytes.length - at;
  // Messages of older formats may be shorter than a header. `nextBatch` refuses them.
  if (left > batchPlaces.magic && batchMagic(bytes, at) !== 2) return left;
  if (left < batchHeaderBytes) return batchHeaderBytes;
  const length = batchBytes(bytes, at);
  if (length <= maxBatchBytes) return length;
  throw new KafkaError('KAFKA_BATCH_TOO_LARGE', `a record batch has ${length} bytes; the limit is ${maxBatchBytes}`);
}

function codecOf(bytes: Uint8Array, compression: Compression): Promise<CompressionCodec> {
  const type = batchCompression(bytes);
  if (type !== undefined) return compression.load(type);
  throw new KafkaError(
    'KAFKA_UNKNOWN_COMPRESSION',
    'a record batch has an unknown compression type; it must be 0 to 4',
  );
}
