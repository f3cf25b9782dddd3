import type { LogIndex, SnapshotMetadata } from '@streambus/raft';
import {
  type Clock,
  type Deferred,
  fallbackTo,
  reportIfProgrammingError,
  StreamBusError,
  toError,
} from '@streambus/runtime';
import type { RaftNodeObserver } from '../api/observer.ts';
import { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import type { LogKeep, ReplicaStorage } from '../storage/replica-storage.ts';

/** When a snapshot is taken. */
interface SnapshotThresholds {
  readonly snapshotAfterEntries: number;
  readonly snapshotAfterBytes: number;
  readonly maxLogBytes: number;
}

interface CapturedSnapshot {
  readonly metadata: SnapshotMetadata;
  readonly snapshot: SessionedSnapshot;
}

/** Reports which parts of this node's snapshot and log its followers still need. */
export interface SnapshotFollowers {
  /** Whether the newest snapshot is being sent, or a follower is expected to resume its transfer. */
  areReceiving(): boolean;
  /** Whether a follower is missing from the newest snapshot's membership, so that the snapshot cannot be sent to it. */
  areUnnamed(): boolean;
  /** The highest index that all active followers have. They may need every entry after it. */
  lackAfter(): number;
}

export interface SnapshotterDependencies {
  readonly thresholds: SnapshotThresholds;
  readonly storage: ReplicaStorage;
  readonly followers: SnapshotFollowers;
  readonly clock: Clock;
  readonly report: ReportProblem;
  /** Whether a state machine that cannot give a snapshot fails the node. */
  readonly isStrict: boolean;
  readonly observer: RaftNodeObserver;
  /** Captures the state machine, which must be at the position that the core knows. */
  readonly capture: () => CapturedSnapshot;
  /** See `ApplyGate.untilStored`. Absent if only stored entries are applied. */
  readonly untilStored?: (index: LogIndex) => Promise<boolean> | undefined;
  readonly onDurable: (index: LogIndex, sizeBytes: number) => void;
  /** A failure after which the node cannot continue. */
  readonly onBroken: (error: Error) => void;
}

/** Time after a failed snapshot until the next attempt. */
const retryAfterMs = 5_000;

/**
 * The log may grow to this fraction of the snapshot's size before the next one, so that a large state is not written
 * too often.
 */
const logToSnapshot = 1 / 4;

/** The fraction of the snapshot threshold that stays in the log. */
const tailToThreshold = 1 / 4;

/** Takes snapshots, one at a time. A failed snapshot is retried later. */
export class Snapshotter {
  readonly #parts: SnapshotterDependencies;
  #underWay: Promise<void> | undefined;
  #wanted: Deferred<LogIndex> | undefined;
  #notBeforeMs = 0;
  #verifying: Promise<void> | undefined;
  #failure: Error | undefined;

  constructor(parts: SnapshotterDependencies) {
    this.#parts = parts;
  }

  /** Requests a snapshot. It is taken at the next {@link onApplied}. */
  request(): Promise<LogIndex> {
    this.#wanted ??= Promise.withResolvers();
    return this.#wanted.promise;
  }

  /** Call this whenever no batch is partly applied. */
  onApplied(applied: LogIndex): void {
    if (this.#underWay !== undefined || !this.#isDue(applied)) return;
    const wanted = this.#wanted;
    this.#wanted = undefined;
    if (!this.#isNeeded(applied)) {
      wanted?.resolve(applied);
      return;
    }
    this.#underWay = this.#save(applied, wanted).finally(() => {
      this.#underWay = undefined;
    });
  }

  /** Why the last attempt failed; undefined after a success. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** The snapshot could not be sent. If its file is the cause, it is written again, whether or not entries follow it. */
  onUnusable(): void {
    // A state machine that cannot give a snapshot is not asked again for each attempt of a follower.
    if (this.#parts.clock.monotonicMs() >= this.#notBeforeMs) this.request().catch(fallbackTo(undefined));
    this.#verifying ??= this.#parts.storage.snapshots
      .verify?.()
      .catch(fallbackTo(undefined))
      .finally(() => {
        this.#verifying = undefined;
      });
  }

  /** Rejects requests whose snapshot has not begun. */
  refuse(error: Error): void {
    this.#wanted?.reject(error);
    this.#wanted = undefined;
  }

  /** Resolves when no snapshot is being taken. */
  async idle(): Promise<void> {
    await Promise.all([this.#underWay, this.#verifying]);
  }

  #isNeeded(applied: LogIndex): boolean {
    const { snapshotIndex, snapshots } = this.#parts.storage;
    return applied > snapshotIndex || (applied === snapshotIndex && snapshots.isLost === true);
  }

  #isDue(applied: LogIndex): boolean {
    if (this.#wanted !== undefined) return true;
    const { storage, thresholds, followers, clock } = this.#parts;
    const entries = applied - storage.snapshotIndex;
    if (!this.#isNeeded(applied) || clock.monotonicMs() < this.#notBeforeMs) return false;
    if (storage.snapshots.isLost === true || followers.areUnnamed()) return true;
    const { logBytes } = storage;
    const { entries: dueEntries, bytes: dueBytes } = this.#dueAfter();
    if (entries < dueEntries && logBytes < dueBytes) return false;
    // A newer snapshot would force an interrupted follower to start again.
    return logBytes > thresholds.maxLogBytes / 2 || !followers.areReceiving();
  }

  /** The size of the log that triggers a snapshot. It grows with the size of the last one, within the memory limit. */
  #dueAfter(): { readonly entries: number; readonly bytes: number } {
    const { storage, thresholds } = this.#parts;
    const { snapshotAfterEntries, snapshotAfterBytes, maxLogBytes } = thresholds;
    const snapshotBytes = storage.snapshots.current?.sizeBytes ?? 0;
    const scale = Math.max(1, (snapshotBytes * logToSnapshot) / snapshotAfterBytes);
    return {
      entries: snapshotAfterEntries * scale,
      bytes: Math.min(snapshotAfterBytes * scale, Math.max(snapshotAfterBytes, maxLogBytes / 2)),
    };
  }

  #keep(): LogKeep {
    const { followers, thresholds } = this.#parts;
    return {
      neededAfter: followers.lackAfter(),
      maxBytes: thresholds.maxLogBytes / 2,
      tailEntries: Math.floor(thresholds.snapshotAfterEntries * tailToThreshold),
      tailBytes: thresholds.snapshotAfterBytes * tailToThreshold,
    };
  }

  async #save(index: LogIndex, wanted: Deferred<LogIndex> | undefined): Promise<void> {
    const { clock, storage, observer, report, isStrict } = this.#parts;
    const startMs = clock.monotonicMs();
    try {
      const { metadata, snapshot } = this.#parts.capture();
      const isStored = this.#parts.untilStored?.(index);
      if (isStored !== undefined && !(await isStored)) {
        wanted?.reject(new RaftNodeError('RAFT_NODE_STOPPED', 'the node has ended before it could take the snapshot'));
        return;
      }
      if (storage.snapshots.isLost === true)
        report('warn', 'the file snapshot was missing or damaged, and is written again', {
          code: 'SB_RAFT_FILE_REWRITTEN',
          index,
        });
      const sizeBytes = await storage.saveSnapshot(metadata, snapshot, () => this.#keep());
      this.#failure = undefined;
      if (sizeBytes !== undefined) {
        observer.onSnapshot?.(clock.monotonicMs() - startMs, sizeBytes);
        this.#parts.onDurable(metadata.index, sizeBytes);
      }
      wanted?.resolve(metadata.index);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#notBeforeMs = clock.monotonicMs() + retryAfterMs;
      const err = toError(thrown);
      this.#failure = err;
      wanted?.reject(err);
      // The log is complete without the snapshot. Every replica runs the same code, so failing would stop them all.
      const isOfMachine = err instanceof StreamBusError && err.code === 'RAFT_NODE_STATE_MACHINE_FAILED';
      if (!(err instanceof StreamBusError) || (isOfMachine && isStrict)) this.#parts.onBroken(err);
      else
        report(isOfMachine ? 'error' : 'warn', 'cannot write a snapshot', {
          code: 'SB_RAFT_SNAPSHOT_FAILED',
          err,
          index,
        });
    }
  }
}
