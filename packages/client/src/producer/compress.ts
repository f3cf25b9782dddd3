import type { CompressionCodec, CompressionType } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import type { Batch } from './core/batch.ts';

/** Compressing a smaller batch takes less time than handing it to a thread. */
const threadFromBytes = 32 * 1024;
/** Each event-loop turn encodes about this many bytes, which takes a few milliseconds. */
const turnBytes = 1024 * 1024;

type Compress = (records: Uint8Array) => Promise<Uint8Array>;

/** A codec that may compress the records of a batch before the batch is encoded. */
export interface BatchCodec extends CompressionCodec {
  /** Set for slow codecs. */
  readonly compressAhead?: Compress;
}

/** The codecs that Node runs in its thread pool. The others are fast enough for the main thread. */
const inThreads: { readonly [Type in CompressionType]?: () => Promise<Compress> } = {
  gzip: async () => {
    const { gzip } = await import('node:zlib');
    return (records) =>
      new Promise((resolve, reject) => gzip(records, (error, done) => (error ? reject(error) : resolve(done))));
  },
  zstd: async () => {
    const { zstdCompress } = await import('node:zlib');
    return (records) =>
      new Promise((resolve, reject) => zstdCompress(records, (error, done) => (error ? reject(error) : resolve(done))));
  },
};

/**
 * Returns a codec that has compressed the records of this batch already, if that takes long enough to be worth a
 * thread.
 */
export async function compressAhead<Receipt>(
  batch: Batch<Receipt>,
  codec: BatchCodec | undefined,
): Promise<CompressionCodec | undefined> {
  if (codec === undefined || batch.isEncoded) return codec;
  const load = inThreads[codec.type];
  if (codec.compressAhead === undefined && (load === undefined || batch.byteLength < threadFromBytes)) return codec;
  const compress = codec.compressAhead ?? (await load?.());
  if (compress === undefined) return codec;
  const compressed = await compress(batch.records);
  return { ...codec, compress: () => compressed };
}

/** Lets other work run between large batches. */
export class EncodingTurns {
  readonly #clock: Clock;
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async pauseAfter(bytes: number): Promise<void> {
    this.#bytes += bytes;
    if (this.#bytes < turnBytes) return;
    this.#bytes = 0;
    await new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
  }
}
