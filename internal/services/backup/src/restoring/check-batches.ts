import {
  batchBaseOffset,
  batchBytes,
  batchCrc,
  batchHeaderBytes,
  batchIsControl,
  batchLastOffsetDelta,
  batchLengthPrefixBytes,
  batchPartitionLeaderEpoch,
  batchPlaces,
  computeBatchCrc,
  crc32c,
  KafkaError,
  nextBatch,
  stampBatch,
} from '@streambus/kafka';
import type { Turns } from '@streambus/runtime';

/** The offsets and the epoch that the name or the index of an object declares. */
export interface ExpectedBatches {
  /** The first batch may begin before this offset. */
  readonly fromOffset: number;
  /** Exclusive. */
  readonly toOffset: number;
  /** The leader epoch of the broker that saved them. No batch has a higher one. */
  readonly epoch: number;
}

/** Consecutive intact batches. */
export interface IntactRun {
  readonly bytes: Uint8Array;
  readonly fromOffset: number;
  readonly toOffset: number;
  /** Set if the damaged batches before this run, from that offset on, are known to contain no transaction marker. */
  readonly markerFreeFrom?: number | undefined;
}

export interface CheckedBatches {
  /** The last run ends at the expected offset; it is empty if the last batch is lost or omitted. */
  readonly runs: readonly IntactRun[];
  /** The first fault, if there is one. */
  readonly damage: string | undefined;
}

interface Frame {
  readonly at: number;
  readonly end: number;
  readonly isIntact: boolean;
}

/** The size of a transaction marker as brokers write it. */
const markerBytes = 78;

/**
 * Finds the intact batches of a segment or of a part of a recent object.
 *
 * The CRC of a batch covers neither its base offset nor its leader epoch, so both are compared with those of its
 * neighbors, and corrected in place if these leave no doubt. Offsets between intact batches are not missing: brokers
 * may omit the empty batches that compaction leaves.
 *
 * @param mayEndInGap - whether omitted batches are plausible at the end too; otherwise the object was truncated
 */
export async function checkBatches(
  bytes: Uint8Array,
  expected: ExpectedBatches,
  mayEndInGap: () => boolean,
  turns: Turns,
): Promise<CheckedBatches> {
  const frames = await findFrames(bytes, turns);
  const runs = new RunList(bytes, expected.fromOffset);
  let damage: string | undefined;
  let epoch = 0;
  for (const [index, frame] of frames.entries()) {
    const base = frame.isIntact ? confirmedBase(bytes, frame, runs, expected.toOffset) : undefined;
    if (base === undefined) {
      damage ??= `wrong ${frame.isIntact ? 'base offset' : 'checksum'} at offset ${runs.endOffset}`;
      // With a wrong length, the frame may contain further batches.
      runs.skip(frame, frames[index + 1]?.isIntact === true);
      continue;
    }
    const storedEpoch = batchPartitionLeaderEpoch(bytes, frame.at);
    if (storedEpoch >= epoch && storedEpoch <= expected.epoch) epoch = storedEpoch;
    else damage ??= `wrong leader epoch at offset ${base}`;
    if (base !== batchBaseOffset(bytes, frame.at)) damage ??= `wrong base offset at offset ${base}`;
    if (damage !== undefined) stampBatch(bytes, frame.at, base, epoch);
    runs.add(frame, base);
    if (turns.isOver()) await turns.next();
  }
  const isWhole = runs.endsAt(bytes.length) && (runs.endOffset >= expected.toOffset || mayEndInGap());
  if (!isWhole) damage ??= `no readable batch at offset ${runs.endOffset}`;
  return { runs: runs.finish(expected.toOffset, isWhole), damage };
}

/** Follows the length fields. It never searches for a batch, because the value of a record can look like one. */
async function findFrames(bytes: Uint8Array, turns: Turns): Promise<readonly Frame[]> {
  const frames: Frame[] = [];
  for (let at = 0; at < bytes.length;) {
    let end: number;
    try {
      end = nextBatch(bytes, at);
    } catch (thrown) {
      if (thrown instanceof KafkaError) break;
      throw thrown;
    }
    const isIntact = computeBatchCrc(bytes, at) === batchCrc(bytes, at);
    if (!isIntact && hasFlippedLength(bytes, at)) break;
    frames.push({ at, end, isIntact });
    at = end;
    if (turns.isOver()) await turns.next();
  }
  return frames;
}

/** A length with a flipped bit may point into a record, whose value can contain forged batches. */
function hasFlippedLength(bytes: Uint8Array, at: number): boolean {
  const length = batchBytes(bytes, at) - batchLengthPrefixBytes;
  for (let bit = 0; bit < 31; bit++) {
    const end = at + batchLengthPrefixBytes + (length ^ (1 << bit));
    if (end < at + batchHeaderBytes || end > bytes.length) continue;
    if (crc32c(bytes, at + batchPlaces.attributes, end) === batchCrc(bytes, at)) return true;
  }
  return false;
}

function confirmedBase(bytes: Uint8Array, { at, end }: Frame, runs: RunList, toOffset: number): number | undefined {
  const span = batchLastOffsetDelta(bytes, at) + 1;
  const stored = batchBaseOffset(bytes, at);
  const byPrevious = runs.endsAt(at) ? runs.endOffset : undefined;
  const byNext = (end + 8 <= bytes.length ? batchBaseOffset(bytes, end) : toOffset) - span;
  // If its neighbors leave no gap, a batch has only one possible offset.
  const base = byPrevious === byNext ? byNext : stored === byPrevious || stored <= byNext ? stored : undefined;
  if (base === undefined || base + span > toOffset) return undefined;
  // Only the first batch may begin before the expected offset.
  return (at === 0 ? base + span > runs.endOffset : base >= runs.endOffset) ? base : undefined;
}

class RunList {
  readonly #bytes: Uint8Array;
  readonly #runs: { at: number; end: number; fromOffset: number; toOffset: number; markerFreeFrom?: number }[] = [];
  /** The offset after the last intact batch. */
  endOffset: number;
  /** Whether a transaction marker may be lost since that batch. */
  #mayLackMarker = false;

  constructor(bytes: Uint8Array, fromOffset: number) {
    this.#bytes = bytes;
    this.endOffset = fromOffset;
  }

  endsAt(position: number): boolean {
    return (this.#runs.at(-1)?.end ?? 0) === position;
  }

  skip({ at, end }: Frame, isOneBatch: boolean): void {
    this.#mayLackMarker ||= !isOneBatch || end - at === markerBytes || batchIsControl(this.#bytes, at);
  }

  add({ at, end }: Frame, base: number): void {
    const toOffset = base + batchLastOffsetDelta(this.#bytes, at) + 1;
    const last = this.#runs.at(-1);
    if (last?.end === at) Object.assign(last, { end, toOffset });
    else {
      const isMarkerFree = at > 0 && !this.#mayLackMarker;
      const fromOffset = at === 0 ? this.endOffset : base;
      this.#runs.push({ at, end, fromOffset, toOffset, ...(isMarkerFree && { markerFreeFrom: this.endOffset }) });
    }
    this.endOffset = toOffset;
    this.#mayLackMarker = false;
  }

  finish(toOffset: number, isWhole: boolean): readonly IntactRun[] {
    const runs = this.#runs.map(({ at, end, ...run }): IntactRun => ({ ...run, bytes: this.#bytes.subarray(at, end) }));
    if (runs.length > 0 && this.endOffset >= toOffset) return runs;
    return [...runs, { bytes: new Uint8Array(0), fromOffset: isWhole ? this.endOffset : toOffset, toOffset }];
  }
}
