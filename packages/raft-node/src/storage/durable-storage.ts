import { encodeChecksummedFrame, type Log, LogError } from '@streambus/log';
import {
  type Entry,
  emptyBytes,
  type HardState,
  type LogIndex,
  type MemoryStorage,
  noNode,
  type SnapshotMetadata,
} from '@streambus/raft';
import {
  assert,
  type Clock,
  type Disk,
  type DiskLock,
  type Logger,
  reportIfProgrammingError,
  StreamBusError,
  type Timer,
} from '@streambus/runtime';
import type { RaftNodeError } from '../errors/errors.ts';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import type { AcknowledgedEnd } from './acknowledged-end.ts';
import { compactLog } from './compact-log.ts';
import type { FileSnapshotStore, StagedSnapshot } from './file-snapshot-store.ts';
import type { LogExtent } from './log-extent.ts';
import { encodeLogRecord } from './log-record.ts';
import { findLostSegment } from './lost-segment.ts';
import type { OwnDirectory } from './own-directory.ts';
import type { LogKeep, ReplicaStorage, StorageBatch, StorageObserver } from './replica-storage.ts';
import { toStorageError } from './storage-errors.ts';

/** Waiting batches are joined into one record up to this size. */
const maxRecordBytes = 4 * 1024 * 1024;

/** Time between two attempts to write to a full disk. */
const retryIntervalMs = 500;

/** A snapshot from the leader that replaces the log. */
interface Installation {
  readonly metadata: SnapshotMetadata;
  readonly staged: StagedSnapshot;
  /** Whether the snapshot file is installed, so that the log may be marked as starting after it. */
  inPlace: boolean;
}

/** A batch that is not durable yet. */
interface PendingBatch {
  /** Applies before the entries. */
  readonly installation: Installation | undefined;
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
  readonly sizeBytes: number;
  /** Called when the batch is durable. */
  readonly onDurable: (() => void)[];
}

/** The record that is being written. */
interface RecordInFlight {
  readonly batches: readonly PendingBatch[];
  /** Whether this record restarts the log, so that earlier records are ignored. */
  readonly resetsLog: boolean;
  readonly offset: number;
  readonly lastIndex: LogIndex;
  readonly sizeBytes: number;
}

export interface DurableStorageDependencies {
  readonly log: Log;
  readonly view: MemoryStorage;
  readonly extent: LogExtent;
  readonly acknowledgedEnd: AcknowledgedEnd;
  readonly snapshots: FileSnapshotStore;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly observer: StorageObserver;
  /** The lock of the directory, released by `close`. */
  readonly lock: DiskLock;
  readonly disk: Disk;
  readonly ownDirectory: OwnDirectory;
  /** Writes the small files of the directory again if they are missing or damaged. */
  readonly repairSmallFiles: (onRewritten: (file: string) => void) => Promise<void>;
}

/**
 * The log on disk. At most one record is being written; batches that arrive meanwhile are joined into the next one. So
 * each record takes one sequential write and one sync, and a power failure leaves either a complete record or an
 * incomplete one at the end, never a valid record after an invalid one.
 *
 * Replaced entries are not truncated: later records override them. A hard state in which only `commit` has changed is
 * written with the next record or by `saveCommit`, because the commit index can be learned again.
 *
 * A snapshot from the leader is installed when everything before it is durable. Then a record marks that the log starts
 * after it. If the power fails in between, the next start finds a snapshot that does not fit the log, and writes that
 * record.
 *
 * Invariant: batches are reported durable in order.
 */
export class DurableStorage implements ReplicaStorage {
  readonly view: MemoryStorage;
  readonly snapshots: FileSnapshotStore;
  readonly #parts: DurableStorageDependencies;
  /** The snapshot index when the storage was opened. */
  readonly #firstSnapshotIndex: LogIndex;
  #hardState: HardState;
  /** The last index of the entries in durable records. */
  #durableIndex: LogIndex;
  /** The commit index of the newest batch that is written, or will be. */
  #savedCommit: LogIndex;
  /** Callers of {@link saveCommit}. */
  readonly #commitWaiters = new Set<() => void>();
  #inFlight: RecordInFlight | undefined;
  #waiting: PendingBatch[] = [];
  /** Callbacks of batches with nothing to write. They run in the next turn, or before those of the next record. */
  readonly #untold: (() => void)[] = [];
  /** Resolves when no snapshot is being installed. */
  #installing: Promise<void> | undefined;
  #full = false;
  #ended = false;
  #retry: Timer | undefined;

  constructor(parts: DurableStorageDependencies) {
    this.#parts = parts;
    this.view = parts.view;
    this.snapshots = parts.snapshots;
    this.#firstSnapshotIndex = parts.view.snapshot().metadata.index;
    this.#hardState = parts.view.initialState().hardState;
    this.#savedCommit = this.#hardState.commit;
    this.#durableIndex = parts.view.lastIndex();
  }

  get disk(): Disk {
    return this.#parts.disk;
  }

  get logBytes(): number {
    return this.#parts.extent.uncoveredBytes;
  }

  get snapshotIndex(): number {
    return this.snapshots.current?.metadata.index ?? this.#firstSnapshotIndex;
  }

  append({ entries, hardState = this.#hardState, snapshot }: StorageBatch, onDurable: () => void): void {
    const { term, vote } = this.#hardState;
    assert(hardState.term >= term, 'the stored term decreases');
    assert(hardState.term > term || vote === noNode || hardState.vote === vote, 'a vote changes within its term');
    const installation = snapshot && this.#stage(snapshot);
    this.#hardState = hardState;
    this.view.setHardState(hardState);
    this.view.append(entries);
    const votes = hardState.term !== term || hardState.vote !== vote;
    if (installation !== undefined || entries.length > 0 || votes) {
      const sizeBytes = entries.reduce((sum, entry) => sum + entry.data.length, 0);
      this.#waiting.push({ installation, entries, hardState, sizeBytes, onDurable: [onDurable] });
      this.#savedCommit = hardState.commit;
    } else {
      this.#afterLast(onDurable);
    }
    if (!this.#full && !this.#ended) this.#handOver();
  }

  async saveCommit(): Promise<void> {
    if (this.#full || this.#ended) return;
    const hardState = this.#hardState;
    if (hardState.commit > this.#savedCommit) {
      this.#waiting.push({ installation: undefined, entries: [], hardState, sizeBytes: 0, onDurable: [] });
      this.#savedCommit = hardState.commit;
    }
    const last = this.#waiting.at(-1);
    if (last === undefined) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    last.onDurable.push(resolve);
    this.#commitWaiters.add(resolve);
    this.#handOver();
    await promise;
    this.#commitWaiters.delete(resolve);
  }

  async saveSnapshot(
    metadata: SnapshotMetadata,
    snapshot: SessionedSnapshot,
    keep: () => LogKeep,
  ): Promise<number | undefined> {
    const saved = await this.snapshots.save(metadata, snapshot);
    // A newer snapshot may have arrived from the leader in the meantime.
    if (saved === undefined || this.view.snapshot().metadata.index >= metadata.index) return undefined;
    const { extent, log } = this.#parts;
    const offset = compactLog(this.view, extent, metadata, keep());
    try {
      if (offset !== undefined) await log.truncatePrefix(offset);
    } catch (thrown) {
      throw toStorageError(thrown, `compact the log up to ${metadata.index}`);
    }
    return saved.sizeBytes;
  }

  async checkFiles(onRewritten: (file: string) => void): Promise<RaftNodeError | undefined> {
    const { log, disk, ownDirectory, repairSmallFiles } = this.#parts;
    const lost = (await ownDirectory.findLoss()) ?? (await findLostSegment(log, disk));
    if (lost !== undefined) return lost;
    await this.snapshots.checkSize();
    await repairSmallFiles(onRewritten);
    return undefined;
  }

  async saveLastSnapshot(metadata: SnapshotMetadata, snapshot: SessionedSnapshot): Promise<string> {
    const { ownDirectory, clock } = this.#parts;
    if ((await ownDirectory.findLoss()) !== undefined) return await ownDirectory.rescue(metadata, snapshot, clock);
    await this.snapshots.checkSize();
    await this.snapshots.save(metadata, snapshot);
    return this.snapshots.path;
  }

  async close(): Promise<void> {
    this.#ended = true;
    this.#retry?.cancel();
    const { log, lock, logger, acknowledgedEnd } = this.#parts;
    await this.#installing;
    try {
      await acknowledgedEnd.close();
      await this.snapshots.close();
      await log.close().finally(() => lock.release());
    } catch (thrown) {
      // No acknowledged data is lost: the next start recovers it.
      const err = toStorageError(thrown, 'close the log');
      logger.warn({ err, directory: log.directory }, 'the log was not closed cleanly');
    }
  }

  /** The log has written or synced data. */
  onAdvanced(): void {
    const record = this.#inFlight;
    if (this.#ended || record === undefined || this.#parts.log.durableEndOffset <= record.offset) return;
    assert(this.#parts.log.endOffset === record.offset + 1, 'the log has an unknown record');
    this.#inFlight = undefined;
    this.#durableIndex = record.lastIndex;
    if (record.resetsLog) this.#resetTo(record.offset);
    this.#parts.extent.add(record.offset, record.lastIndex, record.sizeBytes);
    this.#handOver();
    if (this.#full && this.#inFlight === undefined) this.#setFull(false);
    // Runs after the next write has started, so that the disk works while this thread runs the callbacks.
    const onDurable = record.batches.flatMap((batch) => batch.onDurable);
    this.#parts.acknowledgedEnd.note(record.offset + 1, () => this.#runCallbacks(onDurable));
  }

  /** The log could not store a record. */
  onRejected(error: LogError): void {
    if (this.#ended) return;
    if (error.retriable) this.#takeBack(error);
    else this.#fail(error);
  }

  /** Completes a batch that has nothing to write, after the last pending write. */
  #afterLast(onDurable: () => void): void {
    const last = this.#waiting.at(-1) ?? this.#inFlight?.batches.at(-1);
    if (last !== undefined) {
      last.onDurable.push(onDurable);
      return;
    }
    const { acknowledgedEnd } = this.#parts;
    if (acknowledgedEnd.isWriting) {
      acknowledgedEnd.afterLast(() => this.#runCallbacks([onDurable]));
      return;
    }
    if (this.#untold.length === 0) this.#parts.clock.nextTurn(() => this.#runCallbacks([]));
    this.#untold.push(onDurable);
  }

  /** Runs the callbacks of earlier batches first, because the disk may be faster than a turn of the event loop. */
  #runCallbacks(callbacks: readonly (() => void)[]): void {
    for (const callback of [...this.#untold.splice(0), ...callbacks]) callback();
  }

  #handOver(): void {
    const [next] = this.#waiting;
    if (this.#inFlight !== undefined || this.#installing !== undefined || next === undefined) return;
    if (next.installation === undefined || next.installation.inPlace) this.#appendRecord(this.#takeJoinable());
    else this.#installing = this.#putInPlace(next.installation);
  }

  #appendRecord(batches: readonly PendingBatch[]): void {
    const { log } = this.#parts;
    const entries = batches.flatMap((batch) => batch.entries);
    const beginsAfter = batches[0]?.installation?.metadata;
    const lastIndex = entries.at(-1)?.index ?? beginsAfter?.index ?? this.#durableIndex;
    const firstIndex = entries[0]?.index ?? lastIndex + 1;
    assert(this.#inFlight === undefined, 'two records are written at once');
    assert(firstIndex + entries.length === lastIndex + 1, 'the entries of a record are not contiguous');
    assert(firstIndex <= (beginsAfter?.index ?? this.#durableIndex) + 1, 'a record leaves a gap in the log');
    assert(batches[0]?.installation?.inPlace !== false, 'the log is reset before its snapshot is durable');
    const { hardState } = batches.at(-1) as PendingBatch;
    // After a power failure, entries beyond this record would be missing, so the stored commit index must not exceed
    // it.
    const commit = Math.min(hardState.commit, lastIndex) as LogIndex;
    const payload = encodeLogRecord({ hardState: { ...hardState, commit }, entries, beginsAfter });
    const offset = log.endOffset;
    this.#inFlight = { batches, resetsLog: beginsAfter !== undefined, offset, lastIndex, sizeBytes: payload.length };
    try {
      log.append(encodeChecksummedFrame({ firstOffset: offset, payload: [payload] }));
      // The record has everything from this turn, so there is no reason to wait for more.
      log.startWriting();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (thrown instanceof LogError && thrown.retriable) this.#takeBack(thrown);
      else this.#fail(thrown);
    }
  }

  /** Replaces the in-memory log immediately. The log on disk is replaced later. */
  #stage(metadata: SnapshotMetadata): Installation {
    const staged = this.snapshots.stage(metadata);
    this.view.applySnapshot({ data: emptyBytes, metadata });
    return { metadata, staged, inPlace: false };
  }

  async #putInPlace(installation: Installation): Promise<void> {
    assert(this.#inFlight === undefined, 'a snapshot overtakes a record');
    try {
      await installation.staged.install();
      installation.inPlace = true;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (this.#ended) return;
      if (thrown instanceof StreamBusError && thrown.retriable) this.#takeBack(thrown);
      else this.#fail(thrown);
    } finally {
      this.#installing = undefined;
    }
    if (installation.inPlace && !this.#ended) this.#handOver();
  }

  /** The record at this offset marks the new start of the log. Earlier records are deleted. */
  #resetTo(offset: number): void {
    const { extent, log, logger } = this.#parts;
    extent.clear();
    log.truncatePrefix(offset).catch((thrown: unknown) => {
      // Remaining records are ignored at the next start, and deleted with the next snapshot.
      const err = toStorageError(thrown, 'remove what a snapshot has replaced');
      logger.warn({ err, directory: log.directory }, 'cannot delete log entries that a snapshot covers');
    });
  }

  /** Takes the waiting batches that fit into one record. Their entries must be contiguous. */
  #takeJoinable(): readonly PendingBatch[] {
    let sizeBytes = 0;
    let nextIndex: number | undefined;
    const end = this.#waiting.findIndex((batch, at) => {
      const [first] = batch.entries;
      const continues = first === undefined || nextIndex === undefined || first.index === nextIndex;
      const follows = continues && batch.installation === undefined;
      sizeBytes += batch.sizeBytes;
      if (batch.installation !== undefined) nextIndex = batch.installation.metadata.index + 1;
      if (first !== undefined) nextIndex = first.index + batch.entries.length;
      return at > 0 && (!follows || sizeBytes > maxRecordBytes);
    });
    return this.#waiting.splice(0, end < 0 ? this.#waiting.length : end);
  }

  /** The record was not stored. Tries again later, when the disk may have space. */
  #takeBack(error: StreamBusError): void {
    if (this.#inFlight !== undefined) this.#waiting.unshift(...this.#inFlight.batches);
    this.#inFlight = undefined;
    this.#setFull(true, error);
    for (const resolve of this.#commitWaiters) resolve();
    this.#retry?.cancel();
    this.#retry = this.#parts.clock.setTimer(retryIntervalMs, () => {
      this.#retry = undefined;
      if (!this.#ended) this.#handOver();
    });
  }

  #setFull(full: boolean, err?: StreamBusError): void {
    if (this.#full === full) return;
    this.#full = full;
    const { log, logger, observer } = this.#parts;
    if (full)
      logger.error(
        { directory: log.directory, err },
        'cannot write to the log: new entries are rejected until the disk accepts writes',
      );
    else logger.info({ directory: log.directory }, 'the log accepts writes again');
    observer.onFull(full);
  }

  #fail(thrown: unknown): void {
    assert(!this.#ended, 'a storage that has ended fails');
    this.#ended = true;
    for (const resolve of this.#commitWaiters) resolve();
    const error: RaftNodeError = toStorageError(thrown, 'append to the log');
    this.#parts.observer.onFailed(error);
  }
}
