import {
  batchBaseOffset,
  batchCompression,
  batchCrc,
  batchHeaderBytes,
  batchIsControl,
  batchLastOffset,
  type Compression,
  computeBatchCrc,
  decodeRecords,
  KafkaError,
  type KafkaRecord,
  nextBatch,
} from '@streambus/kafka';
import { isCutOff } from '../fetch/core/readable-batches.ts';

/** Consecutive offsets, both inclusive. */
export interface OffsetRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

/** Offsets that a broker has locked for this consumer. */
export interface AcquiredRange extends OffsetRange {
  readonly deliveryCount: number;
  /** The number of earlier leases that have ended without a result. Default 0. */
  readonly crashes?: number;
  /** Whether the records were in repeated crashes; see `Isolation` and `LegacySuspects`. */
  readonly isSuspect?: boolean;
  /** Whether the jobs have saved progress. */
  readonly hasProgress?: boolean;
}

/** Receives the contents of {@link AcquiredRange}s. */
export interface AcquiredHandlers {
  onRecord(record: KafkaRecord, range: AcquiredRange): void;
  /** Offsets without a record: compacted ones, and markers of transactions. They have to be acknowledged as well. */
  onGap(gap: OffsetRange): void;
  /** Offsets after the last received batch. */
  onMissing(missing: OffsetRange): void;
  /**
   * Called for a batch with a wrong checksum, or with the error of decoding it. Its offsets stay locked, so that the
   * broker redelivers them after the lock timeout instead of using up their delivery attempts at once.
   */
  onCorrupt(baseOffset: number, cause?: KafkaError): void;
  /** The acquired offsets of a corrupt batch. */
  onUnreadable?(unreadable: OffsetRange): void;
}

interface ReadOptions {
  readonly compression: Compression;
  readonly checkCrcs?: boolean | undefined;
  /** The handler of a job cannot change its headers, so jobs can share them. */
  readonly isQueue?: boolean;
}

/**
 * Finds the acquired records among those of a response, which contains whole batches and may end with part of one.
 *
 * @param ranges - with ascending offsets
 * @throws KafkaError if the response is shorter than the header of a batch
 */
export async function readAcquiredRecords(
  bytes: Uint8Array,
  ranges: readonly AcquiredRange[],
  { compression, checkCrcs = true, isQueue = false }: ReadOptions,
  handlers: AcquiredHandlers,
): Promise<void> {
  const walk = new RangeWalk(ranges);
  let coveredOffset = -1;
  const skipBatch = (place: number, next: number, cause?: KafkaError): void => {
    handlers.onCorrupt(batchBaseOffset(bytes, place), cause);
    walk.skipTo(coveredOffset + 1, handlers.onGap);
    // The batch's own last offset may be the corrupt part.
    walk.skipTo(isCutOff(bytes, next) ? Number.MAX_SAFE_INTEGER : batchBaseOffset(bytes, next), (range) =>
      handlers.onUnreadable?.(range),
    );
  };
  for (let place = 0, next = 0; !isCutOff(bytes, place); place = next) {
    // If the length of the batch is invalid, the rest of the response cannot be found.
    next = bytes.length;
    let records: readonly KafkaRecord[];
    try {
      next = nextBatch(bytes, place);
      if (checkCrcs && computeBatchCrc(bytes, place) !== batchCrc(bytes, place)) {
        skipBatch(place, next);
        continue;
      }
      const type = batchCompression(bytes, place) ?? 'none';
      const codec = type === 'none' ? undefined : (compression.loaded(type) ?? (await compression.load(type)));
      records = batchIsControl(bytes, place)
        ? []
        : [...decodeRecords(bytes, place, { sharesHeaders: isQueue, ...(codec && { codec }) })];
    } catch (thrown) {
      if (!(thrown instanceof KafkaError) || bytes.length - place < batchHeaderBytes) throw thrown;
      skipBatch(place, next, thrown);
      continue;
    }
    coveredOffset = batchLastOffset(bytes, place);
    for (const record of records) {
      walk.skipTo(record.offset, handlers.onGap);
      const range = walk.take(record.offset);
      if (range !== undefined) handlers.onRecord(record, range);
    }
  }
  walk.skipTo(coveredOffset + 1, handlers.onGap);
  walk.skipTo(Number.MAX_SAFE_INTEGER, handlers.onMissing);
}

/** A position in ranges of offsets. */
class RangeWalk {
  readonly #ranges: readonly AcquiredRange[];
  #index = 0;
  /** The next offset, unless it is before the range at `#index`. */
  #offset = 0;

  constructor(ranges: readonly AcquiredRange[]) {
    this.#ranges = ranges;
  }

  /** Advances to `offset`, and reports each part of a range that lies before it. */
  skipTo(offset: number, onSkipped: (range: OffsetRange) => void): void {
    for (;;) {
      const range = this.#ranges[this.#index];
      if (range === undefined) return;
      const firstOffset = Math.max(this.#offset, range.firstOffset);
      if (firstOffset >= offset) return;
      const lastOffset = Math.min(range.lastOffset, offset - 1);
      onSkipped({ firstOffset, lastOffset });
      this.#advance(range, lastOffset);
    }
  }

  /** Advances past `offset`. @returns the range that contains it, if any */
  take(offset: number): AcquiredRange | undefined {
    const range = this.#ranges[this.#index];
    if (range === undefined || offset < range.firstOffset || offset < this.#offset) return undefined;
    this.#advance(range, offset);
    return range;
  }

  #advance(range: AcquiredRange, offset: number): void {
    this.#offset = offset + 1;
    if (offset >= range.lastOffset) this.#index++;
  }
}
