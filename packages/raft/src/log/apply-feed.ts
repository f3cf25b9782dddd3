import { assert } from '@streambus/runtime';
import { type Entry, entriesBytes } from '../types/entry.ts';
import { asIndex, type LogIndex, maxIndex, minIndex } from '../types/identifiers.ts';
import type { LogWindow } from './log-window.ts';

/** The options that decide when committed entries are released. */
export interface ApplyLimits {
  readonly asyncStorageWrites: boolean;
  readonly applyBeforeStored?: boolean;
  readonly maxCommittedBytesPerReady: number;
}

/** Committed entries for the state machine, with their encoded size. */
export interface Release {
  readonly entries: readonly Entry[];
  readonly bytes: number;
}

/** How things stood just after a release. */
interface Checkpoint {
  lastIndex: LogIndex;
  /** The size of everything that was outstanding then, including that release. */
  backlogBytes: number;
  /** Whether the byte budget held back entries that were ready. */
  wasCutShort: boolean;
}

/**
 * Feeds committed entries to the state machine, no faster than it applies them.
 *
 * ```text
 *        applied        released       commit
 *           v              v              v
 *  ... 5    6  |  7   8    9  |  10  11  12  |  13 ...
 *                outstanding     to release
 * ```
 *
 * It records two facts: a checkpoint of the latest release, and what the state machine has reported since. Where the
 * next release starts and how large it may be follow from them. With a budget of 100 bytes and entries of 40:
 *
 * ```text
 * event                    backlog   cut short   reported since   room
 * 7 is released            40        no          nothing          60
 * 8 is released, 9 waits   80        yes         nothing          0: the 20 that are left did not fit entry 9
 * 7 is applied             80        yes         40               60
 * 9 is released            80        no          nothing          20
 * ```
 *
 * It asserts invariant 3: applied ≤ released ≤ commit, and none of them decreases.
 */
export class ApplyFeed {
  readonly #log: LogWindow;
  readonly #limits: ApplyLimits;
  readonly #checkpoint: Checkpoint;
  #applied: LogIndex;
  /** The bytes reported as applied since the checkpoint. Undefined without a report; that of a snapshot has 0. */
  #reportedBytes: number | undefined;

  constructor(log: LogWindow, applied: LogIndex, limits: ApplyLimits) {
    assert(applied <= log.commit, 'invariant 3: an entry is applied and not committed');
    this.#log = log;
    this.#limits = limits;
    this.#checkpoint = { lastIndex: applied, backlogBytes: 0, wasCutShort: false };
    this.#applied = applied;
  }

  get applied(): LogIndex {
    return this.#applied;
  }

  /** Whether {@link release} has entries. Those after a pending snapshot wait until it is installed. */
  get canRelease(): boolean {
    return this.#released < this.#releaseLimit && this.#room > 0 && !this.#log.hasPendingSnapshot;
  }

  /** Takes the next committed entries that fit in the byte budget. */
  release(): Release | undefined {
    if (!this.canRelease) return undefined;
    const entries = this.#log.page(asIndex(this.#released + 1), this.#releaseLimit, this.#room);
    const release = { entries, bytes: entriesBytes(entries) };
    this.#checkpointAfter(release);
    return release;
  }

  /** Records that the state machine has reached `index`, and has consumed `bytes` of released entries on the way. */
  confirm(index: LogIndex, bytes: number): void {
    assert(index <= this.#log.commit, () => `applied ${index} is beyond committed ${this.#log.commit}`);
    this.#applied = maxIndex(this.#applied, index);
    this.#reportedBytes = (this.#reportedBytes ?? 0) + bytes;
  }

  /** A snapshot takes the state machine past entries that were never released. */
  get #released(): LogIndex {
    return maxIndex(this.#checkpoint.lastIndex, this.#applied);
  }

  /** A duplicate report can claim more than the backlog. */
  get #backlogBytes(): number {
    return Math.max(0, this.#checkpoint.backlogBytes - (this.#reportedBytes ?? 0));
  }

  /** The byte limit of the next release. A page has at least one entry, so room that was too small is not used again. */
  get #room(): number {
    if (this.#checkpoint.wasCutShort && this.#reportedBytes === undefined) return 0;
    return this.#limits.maxCommittedBytesPerReady - this.#backlogBytes;
  }

  /** Overwrites the checkpoint in place, because most batches have a release. */
  #checkpointAfter({ entries, bytes }: Release): void {
    assert(this.#room > 0, 'entries are released although the byte budget is used up');
    const lastIndex = asIndex(this.#released + entries.length);
    assert(lastIndex <= this.#log.commit, 'invariant 3: an entry is released and not committed');
    this.#checkpoint.backlogBytes = this.#backlogBytes + bytes;
    this.#checkpoint.lastIndex = lastIndex;
    this.#checkpoint.wasCutShort = lastIndex < this.#releaseLimit;
    this.#reportedBytes = undefined;
  }

  /**
   * A synchronous caller stores a batch before it applies it. Two threads have no such order, and a crash could leave
   * the state machine ahead of the log, so there an entry waits until it is durable, unless the caller allows that.
   */
  get #releaseLimit(): LogIndex {
    const { commit } = this.#log;
    const { asyncStorageWrites, applyBeforeStored } = this.#limits;
    return asyncStorageWrites && !applyBeforeStored ? minIndex(commit, this.#log.durable) : commit;
  }
}
