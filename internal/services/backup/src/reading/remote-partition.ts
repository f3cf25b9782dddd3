import {
  batchBytes,
  batchHeaderBytes,
  batchLastOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchRecordCount,
  type Compression,
  createRecordProcessor,
  type EndedTransaction,
} from '@streambus/kafka';
import type { ObjectStore } from '@streambus/object-store';
import type {
  AbortedTransaction,
  RemoteBatches,
  RemoteRead,
  RemoteRetention,
  RetainedSegment,
  TimestampedOffset,
  UndecidedTransaction,
} from '@streambus/replication';
import { BackupError } from '../format/backup-error.ts';
import { partitionPrefix } from '../format/keys.ts';
import { listSegments, type OffsetRange } from '../format/listing.ts';
import type { StoredSegment } from '../format/needed-segments.ts';
import type { MarkerCache } from './marker-cache.ts';
import { type Piece, pieceIndexAt, piecesOf } from './pieces.ts';
import { findBatchByTime, readSegment } from './read-segment.ts';
import type { SegmentCache } from './segment-cache.ts';
import { DamagedSegmentError, endOfBatch, isIntactBatch, type SegmentIndex } from './segment-index.ts';

export interface RemotePartitionDependencies {
  readonly store: ObjectStore;
  readonly cache: SegmentCache;
  readonly markers: MarkerCache;
  readonly compression: Compression;
  /** The present leader epoch, as far as this broker knows. */
  readonly leaderEpoch: () => number;
  /** Called when the listing lacks an offset that the partition should have. */
  readonly onMissing: () => void;
}

/** The number of bytes read from the start of a segment to get its first batch. Most batches are smaller. */
const headBytes = 64 * 1024;

/** The segments of one partition in the backup, as a log. */
export class RemotePartition {
  readonly #prefix: string;
  readonly #dependencies: RemotePartitionDependencies;
  #pieces: readonly Piece[] = [];
  /** The records in {@link #pieces} below this offset no longer change. */
  #validOffset = 0;
  /** The leader epoch in which the pieces were listed. */
  #validEpoch = -1;
  #listing: Promise<void> | undefined;
  /** By key, for segments of the last listing that a search by time has read. */
  #maxTimestamps = new Map<string, number>();

  constructor(clusterId: string, topicId: string, partition: number, dependencies: RemotePartitionDependencies) {
    this.#prefix = partitionPrefix(clusterId, topicId, partition);
    this.#dependencies = dependencies;
  }

  /**
   * Reads batches with records.
   *
   * @param localOffset - the replicas have all records from here on, and the store those before
   * @returns no batches and `localOffset` or more as the next offset if the store has no records from the first offset
   * on
   */
  async read(request: RemoteRead, localOffset: number): Promise<RemoteBatches> {
    const { cache } = this.#dependencies;
    const pieces = await this.#list(localOffset);
    let { fromOffset } = request;
    for (let at = pieceIndexAt(pieces, fromOffset); fromOffset < localOffset; at++) {
      const piece = pieces[at];
      if (piece === undefined || piece.fromOffset > fromOffset) throw this.#missing(fromOffset);
      const ownEnd = Math.min(localOffset, piece.toOffset);
      const found = await cache.use(piece.segment, async (segment) => {
        const batches = await readSegment(segment, { ...request, fromOffset, localOffset: ownEnd });
        return batches && { ...batches, index: segment.index };
      });
      const next = pieces[at + 1];
      if (next !== undefined && next.fromOffset < localOffset) cache.prepare(next.segment);
      if (found === undefined) {
        // Compaction has removed the rest of its records.
        fromOffset = piece.toOffset;
        continue;
      }
      const { bytes, nextOffset, index } = found;
      const range = { fromOffset, toOffset: nextOffset, localOffset, at };
      const transactions =
        request.isolation === 'committed' ? await this.#transactionsIn(pieces, index, range) : noTransactions;
      return { chunks: bytes.length === 0 ? [] : [bytes], sizeBytes: bytes.length, nextOffset, ...transactions };
    }
    return { chunks: [], sizeBytes: 0, nextOffset: fromOffset, ...noTransactions };
  }

  /**
   * Returns the first record between two offsets with a timestamp at or after `timestampMs`, if no segment's
   * latest timestamp is earlier than that of its predecessor.
   */
  async findTimestamp(
    timestampMs: number,
    fromOffset: number,
    endOffset: number,
  ): Promise<TimestampedOffset | undefined> {
    const pieces = await this.#list(endOffset);
    const first = pieceIndexAt(pieces, fromOffset);
    let [low, high] = [first, pieceIndexAt(pieces, endOffset)];
    // The last segment that begins before the time may have the record, and so may the next ones.
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      const piece = pieces[middle];
      if (piece !== undefined && (await this.#beginsBefore(piece.segment, timestampMs))) low = middle;
      else high = middle - 1;
    }
    // Timestamps of concurrent producers interleave, so earlier segments may have the record too. So may a missing one.
    const from = (await this.#lastEndingBefore(pieces.slice(first, low), timestampMs))?.toOffset ?? fromOffset;
    for (const piece of this.#consecutive(pieces, from, endOffset)) {
      const found = await this.#findIn(piece, timestampMs);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /**
   * Returns the first record with the latest timestamp between two offsets. Objects have no index, so the first call
   * fetches all segments.
   */
  async latestTimestamp(fromOffset: number, endOffset: number): Promise<TimestampedOffset | undefined> {
    let latest: { readonly piece: Piece; readonly timestampMs: number } | undefined;
    for (const piece of this.#consecutive(await this.#list(endOffset), fromOffset, endOffset)) {
      const timestampMs = await this.#maxTimestamp(piece);
      if (timestampMs > (latest?.timestampMs ?? -1)) latest = { piece, timestampMs };
    }
    return latest && this.#findIn(latest.piece, latest.timestampMs);
  }

  /**
   * The first offset that retention keeps. A segment's records count as being as old as the segment.
   *
   * Only a listed, expired segment moves the start, since everything before it has expired too. A missing segment
   * proves nothing.
   *
   * @throws BackupError if the first offset is in no segment, and no later segment has expired
   */
  async firstRetained(fromOffset: number, retention: RemoteRetention): Promise<number> {
    const { nowMs, retentionMs = Number.POSITIVE_INFINITY, retentionBytes, endOffset } = retention;
    const pieces = await this.#list(endOffset);
    const later = pieces.slice(pieceIndexAt(pieces, fromOffset));
    // The caller has counted the records that are still on the disks.
    const remoteBytes = (piece: Piece): number =>
      piece.fromOffset < endOffset ? sizeOf({ ...piece, toOffset: Math.min(piece.toOffset, endOffset) }) : 0;
    let remainingBytes = later.reduce((sum, piece) => sum + remoteBytes(piece), 0);
    let startOffset = fromOffset;
    for (const piece of later) {
      remainingBytes = Math.max(0, remainingBytes - remoteBytes(piece));
      const isOld = nowMs - piece.segment.name.savedMs > retentionMs;
      const isMuch = retentionBytes !== undefined && remainingBytes >= retentionBytes;
      if (!isOld && !isMuch) break;
      startOffset = piece.toOffset;
    }
    const isListed = (later[0]?.fromOffset ?? endOffset) <= fromOffset;
    if (startOffset === fromOffset && !isListed) throw this.#missing(fromOffset);
    return Math.min(startOffset, endOffset);
  }

  /** Describes the pieces between two offsets as {@link firstRetained} counts them. */
  async listSegments(fromOffset: number, endOffset: number): Promise<readonly RetainedSegment[]> {
    const pieces = await this.#list(endOffset);
    const wanted = pieces.slice(pieceIndexAt(pieces, fromOffset)).filter((piece) => piece.fromOffset < endOffset);
    return wanted.map((piece) => {
      const toOffset = Math.min(piece.toOffset, endOffset);
      const { savedMs } = piece.segment.name;
      const sizeBytes = sizeOf({ ...piece, toOffset });
      return { endOffset: toOffset, sizeBytes, lastAppendMs: savedMs, retainedFromMs: savedMs };
    });
  }

  /** The pieces of a range, clipped to it. @throws BackupError when the iteration reaches a gap */
  *#consecutive(pieces: readonly Piece[], fromOffset: number, endOffset: number): Generator<Piece> {
    for (let at = pieceIndexAt(pieces, fromOffset), offset = fromOffset; offset < endOffset; at++) {
      const piece = pieces[at];
      if (piece === undefined || piece.fromOffset > offset) throw this.#missing(offset);
      yield { segment: piece.segment, fromOffset: offset, toOffset: Math.min(piece.toOffset, endOffset) };
      offset = piece.toOffset;
    }
  }

  /** The first record of a piece with a timestamp at or after `timestampMs`. */
  async #findIn({ segment, fromOffset, toOffset }: Piece, timestampMs: number): Promise<TimestampedOffset | undefined> {
    const { cache, compression } = this.#dependencies;
    for (let offset = fromOffset; offset < toOffset;) {
      const batch = await cache.use(segment, (cached) => findBatchByTime(cached, timestampMs, offset));
      if (batch === undefined) break;
      const found = await createRecordProcessor(compression).findTimestamp(batch, {
        timestamp: timestampMs,
        fromOffset,
      });
      if (found !== undefined && found.offset < toOffset) {
        return { offset: found.offset, timestampMs: found.timestamp, leaderEpoch: batchPartitionLeaderEpoch(batch) };
      }
      offset = batchLastOffset(batch) + 1;
    }
    return undefined;
  }

  /**
   * The last piece whose segment has only timestamps before `timestampMs`. Each probe fetches a whole segment, and the
   * last piece is nearly always the result, so the search gallops backwards from there.
   */
  async #lastEndingBefore(pieces: readonly Piece[], timestampMs: number): Promise<Piece | undefined> {
    let [low, high] = [0, pieces.length];
    for (let step = 1; low < high; step *= 2) {
      const probe = Math.max(high - step, (low + high) >>> 1);
      const piece = pieces[probe];
      if (piece !== undefined && (await this.#segmentMaxTimestamp(piece.segment)) < timestampMs) low = probe + 1;
      else high = probe;
    }
    return pieces[low - 1];
  }

  /** -1 without records. */
  async #segmentMaxTimestamp(segment: StoredSegment): Promise<number> {
    const maxMs =
      this.#maxTimestamps.get(segment.key) ??
      (await this.#dependencies.cache.use(segment, async ({ index }) => index.maxTimestampMs));
    this.#maxTimestamps.set(segment.key, maxMs);
    return maxMs;
  }

  /** -1 without records. */
  async #maxTimestamp(piece: Piece): Promise<number> {
    const { name } = piece.segment;
    let high = await this.#segmentMaxTimestamp(piece.segment);
    if (piece.fromOffset === name.fromOffset && piece.toOffset === name.toOffset) return high;
    // The segment's latest record may lie outside of the piece, so search for the latest time that still has a record.
    let low = -1;
    for (let probe = high; low < high; probe = low + Math.ceil((high - low) / 2)) {
      const found = await this.#findIn(piece, probe);
      if (found === undefined) high = probe - 1;
      else low = found.timestampMs;
    }
    return low;
  }

  /**
   * Lists the objects again if local records were removed since the last listing, because a leader may have saved them
   * again first. After an unclean election, a later leader saves different records at the listed offsets.
   */
  async #list(localOffset: number): Promise<readonly Piece[]> {
    while (this.#validOffset < localOffset || this.#validEpoch < this.#dependencies.leaderEpoch()) {
      this.#listing ??= this.#listAll(localOffset).finally(() => {
        this.#listing = undefined;
      });
      await this.#listing;
    }
    return this.#pieces;
  }

  async #listAll(localOffset: number): Promise<void> {
    const leaderEpoch = this.#dependencies.leaderEpoch();
    const segments = await listSegments(this.#dependencies.store, this.#prefix);
    const keys = new Set(segments.map(({ key }) => key));
    this.#maxTimestamps = new Map([...this.#maxTimestamps].filter(([key]) => keys.has(key)));
    this.#pieces = piecesOf(segments);
    this.#validOffset = localOffset;
    this.#validEpoch = leaderEpoch;
  }

  /** Invalidates the listing after objects were removed or found missing. */
  forget(): void {
    this.#validOffset = 0;
  }

  /** False also if the first batch is damaged or empty: the search then starts earlier, and skips nothing. */
  async #beginsBefore({ key, sizeBytes }: StoredSegment, timestampMs: number): Promise<boolean> {
    const { cache } = this.#dependencies;
    let { bytes } = await cache.get(key, { from: 0, to: headBytes });
    if (bytes.length < batchHeaderBytes) return false;
    const firstBytes = batchBytes(bytes);
    if (firstBytes > bytes.length && firstBytes <= sizeBytes)
      ({ bytes } = await cache.get(key, { from: 0, to: firstBytes }));
    const batch = bytes.subarray(0, endOfBatch(bytes, 0) ?? 0);
    return isIntactBatch(batch) && batchRecordCount(batch) > 0 && batchMaxTimestamp(batch) < timestampMs;
  }

  /** The transactions in a range of records that are aborted, or whose marker is at or above `localOffset`. */
  async #transactionsIn(
    pieces: readonly Piece[],
    { ended, open }: SegmentIndex,
    { fromOffset, toOffset, localOffset, at }: OffsetRange & { readonly localOffset: number; readonly at: number },
  ): Promise<Pick<RemoteBatches, 'aborted' | 'undecided'>> {
    const aborted: AbortedTransaction[] = [];
    const undecided = new Map<number, UndecidedTransaction>();
    // A later leader may have replaced the rest of the segment, with its markers.
    const pieceEnd = pieces[at]?.toOffset ?? toOffset;
    for (const { producerId, firstOffset, markerOffset, committed } of ended) {
      // A marker with no earlier records of its producer in this segment does not affect the segment.
      if (firstOffset === undefined || firstOffset >= toOffset || markerOffset < fromOffset) continue;
      if (markerOffset >= pieceEnd) undecided.set(producerId, { producerId, firstOffset });
      else if (!committed) aborted.push({ producerId, firstOffset, lastOffset: markerOffset });
    }
    for (const { producerId, firstOffset } of open) {
      if (firstOffset < toOffset) undecided.set(producerId, { producerId, firstOffset });
    }
    if (undecided.size === 0) return { aborted, undecided: [] };
    for (const piece of this.#consecutive(pieces, pieceEnd, localOffset)) {
      const { markers, damage } = await this.#markersOf(piece);
      for (const { producerId, markerOffset, committed } of markers) {
        const begun = undecided.get(producerId);
        if (begun === undefined) continue;
        undecided.delete(producerId);
        if (!committed) aborted.push({ ...begun, lastOffset: markerOffset });
      }
      if (undecided.size === 0) break;
      if (damage !== undefined) throw damage;
    }
    return { aborted, undecided: [...undecided.values()] };
  }

  /** The first marker of each producer in a piece; with `damage`, the markers before the damage. */
  async #markersOf({
    segment,
    fromOffset,
    toOffset,
  }: Piece): Promise<{ readonly markers: readonly EndedTransaction[]; readonly damage?: DamagedSegmentError }> {
    try {
      return { markers: await this.#dependencies.markers.firstMarkers({ segment, fromOffset, toOffset }) };
    } catch (thrown) {
      // The offsets in a damaged segment cannot show which markers belong to which part of it.
      const { name } = segment;
      const own = this.#pieces[pieceIndexAt(this.#pieces, fromOffset)];
      const isWhole = fromOffset === name.fromOffset && own?.toOffset === name.toOffset;
      if (!(thrown instanceof DamagedSegmentError && isWhole)) throw thrown;
      return {
        markers: thrown.ended.map((marker) => ({ ...marker, markerOffset: name.toOffset - 1 })),
        damage: thrown,
      };
    }
  }

  #missing(offset: number): BackupError {
    // The listing may have been incomplete, or the share not mounted.
    this.forget();
    this.#dependencies.onMissing();
    const message = `${this.#dependencies.store.location} has no object with offset ${offset} below ${this.#prefix}`;
    return new BackupError('BACKUP_DAMAGED', message);
  }
}

const noTransactions: Pick<RemoteBatches, 'aborted' | 'undecided'> = { aborted: [], undecided: [] };

/** Estimates the size of a piece, assuming that all records of its segment have the same size. */
function sizeOf({ fromOffset, toOffset, segment }: Piece): number {
  const { name, sizeBytes } = segment;
  return (sizeBytes * (toOffset - fromOffset)) / (name.toOffset - name.fromOffset);
}
