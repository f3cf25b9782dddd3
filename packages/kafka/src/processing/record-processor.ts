import { availableParallelism } from 'node:os';
import { type Clock, is, type Logger, silentLogger } from '@streambus/runtime';
import { checkOptions, checkValue } from '../codec/failures.ts';
import { type Compression, type CompressionCodec, createCompression } from '../compression/compression.ts';
import type { CompressionType } from '../compression/compression-type.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import type { RecordLimits, RecordSummary } from '../records/inspect-records.ts';
import type { TimestampedOffset } from '../records/records.ts';
import { maxUnpackedBytes } from '../records/size-limit.ts';
import { RecordThreads } from './record-threads.ts';
import {
  compressionOf,
  loadCodecs,
  loadedCodecs,
  perform,
  performLoaded,
  type RecompressedBatch,
  type TargetCompression,
  type Task,
  type TaskCodecs,
  type TaskResults,
  type TimestampSearch,
} from './tasks.ts';

const isCompression = is.withMethods('a Compression', 'load');

/**
 * Codecs and operations on the records of whole batches. Small batches are processed at once, so the result may not
 * be a promise.
 *
 * Decompressed records may have at most {@link maxUnpackedBytes}. All methods throw or reject with a KafkaError.
 */
export interface RecordProcessor extends Compression {
  /** Validates records before they are appended, and summarizes them: {@link inspectRecords}. */
  inspect(batch: Uint8Array, limits?: RecordLimits): RecordSummary | Promise<RecordSummary>;
  /**
   * Validates a batch like {@link inspect} and compresses it again. The result is a new batch with its own checksum.
   */
  recompress(
    batch: Uint8Array,
    target: TargetCompression,
    limits?: RecordLimits,
  ): RecompressedBatch | Promise<RecompressedBatch>;
  /** Finds a record by its timestamp: {@link findTimestamp}. */
  findTimestamp(
    batch: Uint8Array,
    search: TimestampSearch,
  ): TimestampedOffset | undefined | Promise<TimestampedOffset | undefined>;
  /**
   * Returns the decompressed records of a batch as bytes: {@link recordSection}.
   *
   * @param released - must resolve when the caller is done with them. If they are large, other large batches wait until
   * then, so the caller must not wait for one meanwhile. It may call {@link compress}.
   */
  decompress(batch: Uint8Array, released?: Promise<void>): Uint8Array | Promise<Uint8Array>;
  /** Compresses records for a batch. */
  compress(type: CompressionType, records: Uint8Array): Uint8Array | Promise<Uint8Array>;
  /**
   * Calls the function `check` that a module exports, a {@link RecordCheck}, with the records of a batch and `input`.
   * Always in a thread.
   *
   * @param module - a URL, or the path of a CommonJS module for a bundle of such modules
   */
  check(batch: Uint8Array, module: string, input: unknown): Promise<unknown>;
  /** Ends the threads. Running operations may never settle. */
  close(): Promise<void>;
}

/**
 * Creates a processor that does everything at once, on the event loop. Returns `compression` if it is a processor
 * already.
 */
export function createRecordProcessor(compression: Compression = createCompression()): RecordProcessor {
  checkValue('compression', compression, isCompression);
  return isProcessor(compression) ? compression : new Processor(compression);
}

function isProcessor(compression: Compression): compression is RecordProcessor {
  return 'inspect' in compression;
}

export interface ThreadedProcessorDependencies {
  readonly clock: Clock;
  /** Default: no log output. */
  readonly logger?: Logger;
  /** The codecs of this thread; worker threads have their own. Default: new ones. */
  readonly compression?: Compression;
}

export interface ThreadedProcessorOptions {
  /** Number of threads. Default: the number of processors, from 2 to 4. */
  readonly threads?: number;
  /**
   * Maximum size of the batches that wait for a thread, in bytes. Beyond it, calls fail with `KAFKA_OVERLOADED`.
   * Default 268,435,456 (256 MiB).
   */
  readonly maxQueuedBytes?: number;
}

const defaultMaxQueuedBytes = 256 * 1024 * 1024;

/**
 * Creates a processor that uses worker threads for work that would block the event loop. The threads are started when
 * they are first needed and end with the process. If none can be started, everything is done on the event loop.
 */
export function createThreadedRecordProcessor(
  dependencies: ThreadedProcessorDependencies,
  options: ThreadedProcessorOptions = {},
): RecordProcessor {
  const what = 'createThreadedRecordProcessor';
  checkOptions(what, dependencies, {
    clock: is.clock,
    logger: is.optional(is.logger),
    compression: is.optional(isCompression),
  });
  checkOptions(what, options, { threads: is.optional(is.integer()), maxQueuedBytes: is.optional(is.number()) });
  const { clock, logger = silentLogger, compression = createCompression() } = dependencies;
  const { threads = defaultThreads(), maxQueuedBytes = defaultMaxQueuedBytes } = options;
  return new Processor(compression, new RecordThreads({ threads, maxQueuedBytes }, clock), logger);
}

function defaultThreads(): number {
  return Math.min(Math.max(availableParallelism(), 2), 4);
}

/** Compressed batches up to this size are decompressed on the event loop, which is cheaper than a thread round trip. */
const quickCompressedBytes = 4096;
/** The limit for their size after decompression. */
const quickUnpackedBytes = 64 * 1024;
/** Uncompressed batches up to this size are validated on the event loop, in a millisecond or two. */
const quickPlainBytes = 1024 * 1024 + 4096;
/** The size limits, before and after decompression, for work on the event loop. */
function quickLimits(task: Task): { readonly maxBytes: number; readonly maxUnpacked: number } {
  // Compressing even a small batch blocks the event loop longer than a round trip to a thread.
  if (task.kind === 'recompress') return { maxBytes: 0, maxUnpacked: 0 };
  const maxBytes = compressionOf(task) === 'none' ? quickPlainBytes : quickCompressedBytes;
  return { maxBytes, maxUnpacked: quickUnpackedBytes };
}

class Processor implements RecordProcessor {
  readonly #compression: Compression;
  readonly #threads: RecordThreads | undefined;
  readonly #logger: Logger;
  #hasWarned = false;

  constructor(compression: Compression, threads?: RecordThreads, logger: Logger = silentLogger) {
    this.#compression = compression;
    this.#threads = threads;
    this.#logger = logger;
  }

  load(type: CompressionType): Promise<CompressionCodec> {
    return this.#compression.load(type);
  }

  loaded(type: CompressionType): CompressionCodec | undefined {
    return this.#compression.loaded(type);
  }

  inspect(batch: Uint8Array, limits: RecordLimits = {}): RecordSummary | Promise<RecordSummary> {
    return this.#run<'inspect'>({ kind: 'inspect', bytes: batch, limits });
  }

  recompress(
    batch: Uint8Array,
    target: TargetCompression,
    limits: RecordLimits = {},
  ): RecompressedBatch | Promise<RecompressedBatch> {
    return this.#run<'recompress'>({ kind: 'recompress', bytes: batch, target, limits });
  }

  findTimestamp(
    batch: Uint8Array,
    search: TimestampSearch,
  ): TimestampedOffset | undefined | Promise<TimestampedOffset | undefined> {
    return this.#run<'find'>({ kind: 'find', bytes: batch, search });
  }

  decompress(batch: Uint8Array, released?: Promise<void>): Uint8Array | Promise<Uint8Array> {
    return this.#start({ kind: 'decompress', bytes: batch }, released) as Uint8Array | Promise<Uint8Array>;
  }

  compress(type: CompressionType, records: Uint8Array): Uint8Array | Promise<Uint8Array> {
    return this.#run<'compress'>({ kind: 'compress', bytes: records, type });
  }

  async check(batch: Uint8Array, module: string, input: unknown): Promise<unknown> {
    const task: Task = { kind: 'check', bytes: batch, module, input };
    const threads = this.#threads?.failure === undefined ? this.#threads : undefined;
    const result =
      threads === undefined
        ? performLoaded(task, this.#compression, maxUnpackedBytes(batch.length))
        : this.#runIn(threads, task);
    return ((await result) as TaskResults['check']).output;
  }

  async close(): Promise<void> {
    await this.#threads?.close();
  }

  #run<Kind extends Task['kind']>(
    task: Task & { readonly kind: Kind },
  ): TaskResults[Kind] | Promise<TaskResults[Kind]> {
    return this.#start(task) as TaskResults[Kind] | Promise<TaskResults[Kind]>;
  }

  #start(task: Task, released?: Promise<void>): TaskResults[Task['kind']] | Promise<TaskResults[Task['kind']]> {
    const { length } = task.bytes;
    const threads = this.#threads?.failure === undefined ? this.#threads : undefined;
    const { maxBytes, maxUnpacked } = quickLimits(task);
    if (threads !== undefined && length > maxBytes) return this.#runIn(threads, task, released);
    const codecs = compressionOf(task) === 'none' && task.kind !== 'recompress' ? plain : loadedCodecs(task, this);
    if (codecs === undefined) return loadCodecs(task, this).then(() => this.#start(task, released));
    if (threads === undefined || codecs === plain) return perform(task, codecs, maxUnpackedBytes(length));
    try {
      return perform(task, codecs, maxUnpacked);
    } catch (thrown) {
      const isTooLarge = thrown instanceof KafkaError && thrown.code === 'KAFKA_BATCH_TOO_LARGE';
      if (!isTooLarge) throw thrown;
      return this.#runIn(threads, task, released);
    }
  }

  async #runIn(threads: RecordThreads, task: Task, released?: Promise<void>): Promise<TaskResults[Task['kind']]> {
    const maxBytes = maxUnpackedBytes(task.bytes.length);
    try {
      return await threads.run(task, maxBytes, released);
    } catch (thrown) {
      const { failure } = threads;
      if (failure === undefined) throw thrown;
      if (!this.#hasWarned)
        this.#logger.warn({ err: failure }, 'cannot start a thread: records are decompressed on the event loop');
      this.#hasWarned = true;
      return performLoaded(task, this.#compression, maxBytes);
    }
  }
}

const plain: TaskCodecs = {
  codec: { type: 'none', compress: (bytes) => bytes, decompress: (bytes) => bytes },
};
