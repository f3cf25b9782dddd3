import { protocolError } from '@streambus/client/parts';
import { batchBaseOffset, batchHeaderBytes, errorCodes } from '@streambus/kafka';
import { MetadataError } from '@streambus/metadata';
import { type CopyResult, type Partition, PartitionError } from '@streambus/replication';
import { type BackoffBounds, backoffMs, type Clock, type Logger, type Random } from '@streambus/runtime';
import { copyAgainAdvice } from '../ports/advice.ts';
import type { FetchedPartition } from '../source/source-cluster.ts';
import { DivergenceCheck, divergedProblem } from './divergence-check.ts';
import { Inflow } from './inflow.ts';
import { receivedEpochs } from './last-batch.ts';
import { type NotesStore, PartitionNotes } from './partition-notes.ts';
import { planAppend } from './plan-append.ts';
import { TombstoneCheck } from './tombstone-check.ts';

export interface PartitionCopyDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly store: NotesStore;
}

/** Fetching pauses while more than this many bytes are not yet replicated. */
const maxPendingBytes = 8 * 1024 * 1024;
const retryBounds: BackoffBounds = { minMs: 100, maxMs: 10_000 };
/** A source broker with a slow disk may take this long to send records. */
const maxSilenceMs = 10_000;
/** The source responds to an idle copy twice a second. What it said longer ago than this is out of date. */
const staleAfterMs = 5000;

/** The source partition may come back from these errors with another log. */
const outageErrors: ReadonlySet<number> = new Set([
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
]);

/** The next step after a response. */
export type NextStep = 'fetch' | 'find ends' | 'find leader';

/** The copy of one partition that this broker leads. */
export class PartitionCopy {
  readonly partition: Partition;
  /** The leader epoch in which records are appended. */
  readonly leaderEpoch: number;
  /** The id of the topic in the source cluster; empty if unknown. */
  readonly sourceTopicId: string;
  /** The fetch offset, if it is beyond the log end because the source cluster has deleted the records before it. */
  #startOffset = -1;
  #isOpen = false;
  #hasOpenFailed = false;
  /** The source's log start offset, to which this log must be trimmed; -1 if that is done. */
  #trimTo = -1;
  /** The last stable offset of the source, up to which records can be fetched. */
  #stableOffset = -1;
  #sourceEndOffset = -1;
  /** The oldest end offset of the source that the copy has not reached, its stable offset then, and the request's time. */
  #awaited: { readonly endOffset: number; readonly stableOffset: number; readonly askedMs: number } | undefined;
  /** The copy has passed the offsets of the markers of all transactions that begin before this one. */
  #endedBefore = 0;
  #isWritingNotes = false;
  /** The connection of the last response. If it closes between two fetches, no request fails. */
  #connection: FetchedPartition['connection'] | undefined;
  readonly #notes: PartitionNotes;
  readonly #divergence: DivergenceCheck;
  readonly #tombstones: TombstoneCheck;
  readonly #startedMs: number;
  #completeMs: number | undefined;
  /** When {@link sourceEndOffset} was requested. */
  #heardMs: number | undefined;
  #pendingBytes = 0;
  /** Since when the source cluster has returned none of the records that it reports having. */
  #silentSinceMs: number | undefined;
  #failures = 0;
  #retryAtMs = 0;
  #problem = '';
  copiedBytes = 0;
  readonly inflow: Inflow = new Inflow();
  readonly #parts: PartitionCopyDependencies;

  constructor(partition: Partition, sourceTopicId: string, parts: PartitionCopyDependencies) {
    this.partition = partition;
    this.leaderEpoch = partition.leaderEpoch;
    this.sourceTopicId = sourceTopicId;
    this.#parts = parts;
    this.#notes = new PartitionNotes(parts.store, partition);
    this.#divergence = new DivergenceCheck(partition);
    this.#tombstones = new TombstoneCheck(partition, parts.clock);
    this.#tombstones.advance(this.#notes.createdMs, 0);
    this.#startedMs = parts.clock.monotonicMs();
    if (partition.logEndOffset > 0 && this.#notes.isDiverged) this.#failAsOther(-1);
    else void this.#open();
  }

  async #open(): Promise<void> {
    this.#isOpen = false;
    this.#hasOpenFailed = false;
    try {
      await this.#divergence.loadLastBatch();
    } catch (thrown) {
      if (!(thrown instanceof PartitionError)) throw thrown;
      this.#hasOpenFailed = true;
      this.fail(`the last copied batch cannot be compared with the source cluster: ${thrown.message}`);
      return;
    }
    const { lastBatch } = this.#divergence;
    if (lastBatch !== undefined) this.#tombstones.advance(lastBatch.timestampMs, lastBatch.offset + 1);
    this.#isOpen = true;
  }

  /** Compares the last batch again, since the source partition may come back with another log. */
  noteOutage(): void {
    this.#connection = undefined;
    if (this.#divergence.isDiverged) return;
    this.#divergence.noteOutage();
    if (this.#isOpen && this.#divergence.lastBatch === undefined) void this.#open();
  }

  /** Whether {@link sourceEndOffset} is from before an outage of the source partition. */
  get isInterrupted(): boolean {
    // A throttled fetch loop sleeps, and may not have noticed the closed connection yet.
    return this.#divergence.isInterrupted || this.#connection?.isClosed === true;
  }

  /** Whether the last batch was compared in this leader epoch, over a connection that is still alive. */
  async isCompared(): Promise<boolean> {
    const connection = this.#connection;
    if (connection === undefined || !this.#divergence.hasAgreed || !(await connection.isAlive())) return false;
    return this.#divergence.hasAgreed && this.leaderEpoch === this.partition.leaderEpoch;
  }

  get fetchOffset(): number {
    return this.#divergence.lastBatch?.offset ?? Math.max(this.#startOffset, this.partition.logEndOffset);
  }

  /** The leader epoch of the record before {@link fetchOffset}, so that the source cluster can detect divergence. */
  get lastFetchedEpoch(): number {
    return this.fetchOffset === this.partition.logEndOffset ? this.#divergence.sourceEpoch : -1;
  }

  /** The high watermark of the source; -1 until the last batch was compared for the first time. */
  get sourceEndOffset(): number {
    return this.#sourceEndOffset;
  }

  /** The copy has all records that the source had at this time, in monotonic milliseconds. */
  get completeMs(): number | undefined {
    return this.#completeMs;
  }

  /** The age of the source's last confirmation that the copy is complete; 0 while confirmations keep coming. */
  lagMs(nowMs: number): number {
    const ageMs = nowMs - (this.#completeMs ?? this.#startedMs);
    return this.isComplete && !this.isInterrupted && ageMs < staleAfterMs ? 0 : ageMs;
  }

  /** Whether {@link sourceEndOffset} is out of date. */
  isSilent(nowMs: number): boolean {
    return nowMs - (this.#heardMs ?? this.#startedMs) >= staleAfterMs;
  }

  /** Whether nothing can be fetched at the moment. An open transaction in the source may still hold records back. */
  get isCaughtUp(): boolean {
    return this.#stableOffset >= 0 && this.partition.logEndOffset >= this.#stableOffset;
  }

  get isComplete(): boolean {
    return this.#sourceEndOffset >= 0 && this.partition.logEndOffset >= this.#sourceEndOffset;
  }

  /** The reason why this partition is not being copied, or not completely; empty if there is none. */
  get problem(): string {
    if (this.#problem !== '' || this.partition.lastStableOffset >= this.#endedBefore) return this.#problem;
    for (const { openSinceOffset } of this.partition.producers)
      if (openSinceOffset !== undefined && openSinceOffset < this.#endedBefore)
        return this.#lostMarker(openSinceOffset);
    return '';
  }

  #lostMarker(firstOffset: number): string {
    return `the source cluster removed the marker of the transaction at offset ${firstOffset} before it was copied, so read_committed consumers wait there until the mirror is stopped; ${copyAgainAdvice(this.partition.topic)}`;
  }

  /** Also notices a closed connection, and repeats a failed read of the last batch when its backoff has passed. */
  isReady(nowMs: number): boolean {
    if (this.#connection?.isClosed) this.noteOutage();
    if (this.#hasOpenFailed && this.#retryAtMs <= nowMs) void this.#open();
    return this.#isOpen && !this.#isWritingNotes && this.#pendingBytes < maxPendingBytes && this.#retryAtMs <= nowMs;
  }

  /** Whether {@link take} needs the source's current `delete.retention.ms` for a response. */
  needsRetention({ records }: FetchedPartition): boolean {
    if (records === null) return false;
    const fromOffset = Math.max(this.#startOffset, this.partition.logEndOffset);
    return this.#tombstones.hasGap(records, fromOffset);
  }

  /**
   * Appends what was fetched.
   *
   * @param askedMs - when it was requested
   * @param isFirst - whether no earlier partition of the response has records. Only then does a broker send a batch
   *   regardless of the size limits (KIP-74)
   * @param retentionMs - if {@link needsRetention}: the result of `tombstoneRetentionOf` for the source topic, read
   *   after the response. If it is unknown, any skipped offset may have been a tombstone.
   */
  take(response: FetchedPartition, askedMs: number, isFirst: boolean, retentionMs?: number): NextStep {
    const { errorCode, records, lastStableOffset, highWatermark, divergingEpoch } = response;
    // The request is older than an outage, and the last batch is still being read.
    if (!this.#isOpen || !this.#acceptConnection(response)) return 'fetch';
    if (errorCode !== 0) return this.#handleError(errorCode);
    if (divergingEpoch.endOffset >= 0 || this.#divergence.differs(records)) {
      this.#failAsOther(divergingEpoch.endOffset);
      return 'fetch';
    }
    this.#stableOffset = lastStableOffset >= 0 ? lastStableOffset : highWatermark;
    if (!this.#clearDoubt(response, askedMs, isFirst)) return 'fetch';
    this.#sourceEndOffset = Math.max(highWatermark, lastStableOffset);
    this.#heardMs = askedMs;
    this.inflow.noteEnd(this.#stableOffset, askedMs);
    const wasEmpty = this.partition.logEndOffset === 0;
    if (records !== null && records.length > 0) {
      if (!this.#append(records, response, retentionMs)) return 'fetch';
    } else if (this.fetchOffset === 0 && this.#isNew) {
      // The log cannot show that this copy has begun at offset 0, so an empty gap does.
      void this.#writeNotes(() => this.#notes.addRange('gap', { fromOffset: 0, toOffset: 0 }));
      this.#succeed();
    } else if (this.#startOffset > this.partition.logEndOffset && this.#startOffset === this.#stableOffset) {
      // Behind an open transaction the start may lie inside a batch, which has to be appended whole later.
      if (this.#startOffset === this.#sourceEndOffset) this.#skipTo(this.#startOffset);
    } else if (isFirst && !this.isCaughtUp) {
      this.#noteSilence(askedMs);
    } else if (this.isCaughtUp || this.#silentSinceMs === undefined) {
      this.#succeed();
    }
    this.#noteProgress(askedMs);
    const { clock } = this.#parts;
    const askedWallMs = clock.wallTimeMs() - (clock.monotonicMs() - askedMs);
    if (wasEmpty || this.isCaughtUp) this.#tombstones.advance(askedWallMs, wasEmpty ? 0 : this.partition.logEndOffset);
    return 'fetch';
  }

  /** A comparison holds only for the connection over which it was made. @returns whether the response can be used */
  #acceptConnection({ connection }: FetchedPartition): boolean {
    const isReplaced = this.#connection !== undefined && (this.#connection !== connection || connection.isClosed);
    if (isReplaced) this.noteOutage();
    else this.#connection = connection;
    return !isReplaced;
  }

  /** @returns whether the copy can continue; otherwise another fetch is needed first */
  #clearDoubt({ records, highWatermark }: FetchedPartition, askedMs: number, isFirst: boolean): boolean {
    // The last batch may not fit into a response, be late from remote storage, or lie after an open transaction or the
    // high watermark. Its absence then proves no agreement.
    const { logEndOffset } = this.partition;
    const isHeldBack = this.#stableOffset < logEndOffset;
    if (this.#divergence.lastBatch !== undefined && !records?.length && (!isFirst || !this.isCaughtUp || isHeldBack)) {
      // Only an offset beyond the log end is out of range. This is no divergence yet: a new leader's high watermark lags.
      if (highWatermark < logEndOffset)
        this.fail(`the source cluster may have lost records that were copied: it ends at offset ${highWatermark}`);
      else if (isFirst) this.#noteSilence(askedMs);
      return false;
    }
    if (this.#divergence.startEpochCheck(records)) return false;
    if (this.#divergence.isDiverged && this.#notes.isDiverged) {
      void this.#writeNotes(() => this.#notes.setDiverged(false));
      return false;
    }
    this.#divergence.noteAgreement();
    return true;
  }

  #handleError(errorCode: number): NextStep {
    if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      // The source log may end before the copy does.
      this.#divergence.noteOutage();
      return 'find ends';
    }
    const { message } = protocolError(
      `the source cluster sends no records from offset ${this.fetchOffset} on`,
      errorCode,
    );
    this.fail(message);
    if (outageErrors.has(errorCode)) this.noteOutage();
    return 'find leader';
  }

  /** Whether no leader has found out yet where the copy begins. */
  get #isNew(): boolean {
    return this.partition.logEndOffset === 0 && !this.#notes.hasGapNote;
  }

  /** @returns whether records were accepted */
  #append(
    records: Uint8Array,
    { abortedTransactions, highWatermark }: FetchedPartition,
    retentionMs?: number,
  ): boolean {
    const { partition, copiedBytes } = this;
    const fromOffset = Math.max(this.#startOffset, partition.logEndOffset);
    const followsGap = fromOffset > partition.logEndOffset && records.length >= batchHeaderBytes;
    if (followsGap && !this.#endTransactionsBefore(Math.min(fromOffset, batchBaseOffset(records)))) return false;
    const { appendable, missingNotes, contradictedOffset } = planAppend(
      records,
      abortedTransactions,
      partition,
      this.#notes,
    );
    if (!this.#checkTombstones(appendable, fromOffset, retentionMs)) return false;
    if (missingNotes.length > 0) void this.#writeNotes(() => this.#notes.addTransactions(missingNotes));
    if (appendable.length === 0) {
      if (contradictedOffset !== undefined) this.fail(this.#lostMarker(contradictedOffset));
      return false;
    }
    const epochs = receivedEpochs(appendable);
    if (!this.#handleCopyResult(partition.copies.append(appendable, highWatermark >= 0 ? highWatermark : undefined)))
      return false;
    const { logEndOffset } = partition;
    this.inflow.noteCopied(logEndOffset - fromOffset, this.copiedBytes - copiedBytes);
    this.#divergence.noteAppended(epochs.findLast(({ endOffset }) => endOffset <= logEndOffset)?.epoch ?? -1);
    return true;
  }

  /** @returns whether the batches can be appended; otherwise a note is stored first */
  #checkTombstones(batches: Uint8Array, fromOffset: number, retentionMs: number | undefined): boolean {
    const notes = this.#notes;
    const { lowestRetentionMs } = notes;
    if (retentionMs !== undefined && retentionMs < lowestRetentionMs) {
      void this.#writeNotes(() => notes.lowerRetention(retentionMs));
      return false;
    }
    const isUnknown = retentionMs === undefined && this.#tombstones.hasGap(batches, fromOffset);
    const loss = this.#tombstones.findGap(batches, fromOffset, isUnknown ? 0 : lowestRetentionMs);
    if (loss === undefined || loss.toOffset <= (notes.range('compaction')?.toOffset ?? 0)) return true;
    // One note covers the whole backlog, whose next responses would each need another.
    const toOffset = Math.max(loss.toOffset, this.#stableOffset);
    void this.#writeNotes(() => notes.addRange('compaction', { ...loss, toOffset }));
    return false;
  }

  /** The markers of open transactions may be among the offsets that the source has deleted. */
  #endTransactionsBefore(offset: number): boolean {
    const isCommitted = (firstOffset: number): boolean => this.#notes.outcomeOf(firstOffset) === 'committed';
    return this.#handleCopyResult(this.partition.copies.endTransactions(isCommitted, offset));
  }

  /** Nothing is fetched until the metadata has the notes. */
  async #writeNotes(write: () => Promise<void>): Promise<void> {
    this.#isWritingNotes = true;
    try {
      await write();
    } catch (thrown) {
      if (!(thrown instanceof MetadataError)) throw thrown;
      this.fail(`the state of the copy cannot be stored: ${thrown.message}`);
    } finally {
      this.#isWritingNotes = false;
    }
  }

  /** With overlapping transactions the copy never reaches the current end of the source, only earlier end offsets. */
  #noteProgress(askedMs: number): void {
    if (this.isComplete) {
      this.#completeMs = askedMs;
      this.#endedBefore = this.#stableOffset;
      this.#awaited = undefined;
      return;
    }
    if (this.#awaited !== undefined && this.partition.logEndOffset < this.#awaited.endOffset) return;
    this.#completeMs = this.#awaited?.askedMs ?? this.#completeMs;
    this.#endedBefore = this.#awaited?.stableOffset ?? this.#endedBefore;
    this.#awaited = { endOffset: this.#sourceEndOffset, stableOffset: this.#stableOffset, askedMs };
  }

  /** The source log may be corrupt, so that its broker cannot find the next batch. */
  #noteSilence(askedMs: number): void {
    this.#silentSinceMs ??= askedMs;
    if (askedMs - this.#silentSinceMs < maxSilenceMs) return;
    this.fail(
      `the source cluster has records up to offset ${this.#stableOffset - 1}, and sends none from offset ${this.fetchOffset} on`,
    );
  }

  /** Handles an out-of-range fetch offset, given that the source log spans `start` to `end`. */
  limit({ start, end }: { readonly start: number; readonly end: number }): void {
    const { logEndOffset } = this.partition;
    if (logEndOffset > end || this.#divergence.isDiverged) {
      this.#failAsOther(logEndOffset > end ? end : -1);
      return;
    }
    // It may have lost the end of the copy, and received other records since the fetch.
    if (this.#divergence.lastBatch === undefined && logEndOffset > start) void this.#open();
    this.#divergence.noteSourceStart(start);
    if (logEndOffset >= start) return;
    // A new copy begins where the source does. Any other has missed records, which must be noted before it continues.
    if (!this.#isNew && (this.#notes.range('gap')?.toOffset ?? 0) < start) {
      void this.#writeNotes(() => this.#noteGap(logEndOffset, start));
      return;
    }
    // The batch with the first record may begin before it.
    this.#startOffset = start;
    // Trimming any other copy would hide its gap.
    if (this.#isNew) this.#trimTo = start;
  }

  async #noteGap(fromOffset: number, toOffset: number): Promise<void> {
    await this.#notes.addRange('gap', { fromOffset, toOffset });
    const { topic, partition } = this.partition;
    this.#parts.logger.warn(
      { topic, partition, from: fromOffset, to: toOffset },
      'the source cluster deleted records before they were mirrored',
    );
    this.#startOffset = toOffset;
  }

  #skipTo(offset: number): void {
    if (this.#endTransactionsBefore(offset)) this.#handleCopyResult(this.partition.copies.skipTo(offset));
  }

  /** @param endOffset - an upper bound of the offset at which the logs diverge; -1 if unknown */
  #failAsOther(endOffset: number): void {
    const problem = this.#divergence.noteDiverged(endOffset);
    if (!this.#notes.isDiverged) void this.#writeNotes(() => this.#notes.setDiverged(true));
    void this.#open();
    this.fail(problem);
  }

  /** Records a problem and backs off. A divergence stays in the text, because only the operator can resolve it. */
  fail(problem: string): void {
    const isKept = this.#divergence.isDiverged && !problem.startsWith(divergedProblem);
    if (!isKept) this.#problem = problem;
    this.#failures++;
    this.#retryAtMs = this.#parts.clock.monotonicMs() + backoffMs(this.#failures, retryBounds, this.#parts.random);
  }

  #succeed(): void {
    this.#problem = '';
    this.#failures = 0;
    this.#silentSinceMs = undefined;
  }

  #handleCopyResult(result: CopyResult): boolean {
    if (result.kind !== 'copied') {
      this.fail(result.message);
      return false;
    }
    this.#succeed();
    const { endOffset, sizeBytes } = result;
    this.copiedBytes += sizeBytes;
    this.#pendingBytes += sizeBytes;
    void this.#awaitReplication(endOffset, sizeBytes);
    return true;
  }

  async #awaitReplication(endOffset: number, sizeBytes: number): Promise<void> {
    try {
      await this.partition.whenAcknowledged(endOffset);
      const start = this.#trimTo;
      // The outcome of an open transaction is found by its first batch, so the trim waits for its marker.
      if (start < 0 || this.partition.lastStableOffset < start) return;
      this.#trimTo = -1;
      await this.partition.deleteRecordsBefore(start);
    } catch (thrown) {
      // The next leader continues where its log ends.
      if (!(thrown instanceof PartitionError)) throw thrown;
    } finally {
      this.#pendingBytes -= sizeBytes;
    }
  }
}
