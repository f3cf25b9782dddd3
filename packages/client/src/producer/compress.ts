import { type CompressionCodec, type CompressionType, createCompression } from '@streambus/kafka';
import { type Clock, inputError, toError } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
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

/** @throws ClientError `CLIENT_INVALID` if this runtime lacks the codec */
export async function loadCodec(type: CompressionType): Promise<CompressionCodec> {
  try {
    return await createCompression().load(type);
  } catch (cause) {
    const [reason] = toError(toError(cause).cause ?? cause).message.split('\n');
    throw new ClientError('CLIENT_INVALID', `compression ${type} cannot be loaded: ${reason}`, { cause });
  }
}

/** The codecs that Node runs in its thread pool. The others are fast enough for the main thread. */
const inThreads: { readonly [Type in CompressionType]?: 'gzip' | 'zstdCompress' } = {
  gzip: 'gzip',
  zstd: 'zstdCompress',
};

function compressInThread(method: 'gzip' | 'zstdCompress', records: Uint8Array): Promise<Uint8Array> {
  const zlib = process.getBuiltinModule('node:zlib');
  return new Promise((resolve, reject) =>
    zlib[method](records, (error, done) => (error ? reject(error) : resolve(done))),
  );
}

/** Compresses a large batch in the thread pool, and returns a codec that yields the precomputed result. */
export async function compressAhead<Receipt>(
  batch: Batch<Receipt>,
  codec: BatchCodec | undefined,
  link: Pick<ClusterLink, 'awaitCallback'>,
): Promise<CompressionCodec | undefined> {
  if (codec === undefined || batch.isEncoded) return codec;
  const { type, compressAhead: own } = codec;
  const method = inThreads[type];
  let compressed: Uint8Array;
  if (own !== undefined) compressed = await link.awaitCallback(`the ${type} codec`, callCodec(own, batch.records));
  else if (method !== undefined && batch.byteLength >= threadFromBytes)
    compressed = await compressInThread(method, batch.records);
  else return codec;
  return { ...codec, compress: () => compressed };
}

/** Calls an application's codec, whose errors must not be treated as client bugs. */
async function callCodec(compress: Compress, records: Uint8Array): Promise<Uint8Array> {
  try {
    return await compress(records);
  } catch (thrown) {
    throw inputError(thrown);
  }
}

/** Lets other work run between large batches. */
export class EncodingTurns {
  readonly #clock: Clock;
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @returns undefined if there is no need to pause */
  pauseAfter(bytes: number): Promise<void> | undefined {
    this.#bytes += bytes;
    if (this.#bytes < turnBytes) return undefined;
    this.#bytes = 0;
    return new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
  }
}
