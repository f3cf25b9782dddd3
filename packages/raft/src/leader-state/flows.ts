import { assert } from '@streambus/runtime';
import type { SnapshotStatus } from '../api/raft.ts';
import { type Entry, payloadBytes } from '../types/entry.ts';
import { asIndex, type LogIndex, maxIndex, minIndex, zeroIndex } from '../types/identifiers.ts';
import { SendWindow, type WindowLimits } from './send-window.ts';

export interface FlowLimits extends WindowLimits {
  readonly probeTimeoutTicks: number;
}

/** What may be sent to a member now. */
export type Allowance = 'entries' | 'emptyAppend' | 'nothing';

/**
 * How entries flow to a member. Only streaming has a window, and only the wait for a snapshot has a snapshot's index,
 * so most of invariant 8 holds by construction.
 *
 * ```text
 * from                  event                                         to
 * probing               an acknowledgement, or a matching position    streaming
 * streaming             a rejection, or the member is unreachable     probing
 * probing, streaming    the entries that it needs are compacted       awaiting a snapshot
 * awaiting a snapshot   the transport reports the result              probing
 * awaiting a snapshot   an acknowledgement that reaches the log       streaming
 * ```
 */
export type Flow = Probing | Streaming | AwaitingSnapshot;

/**
 * The events that every state handles. A handler returns the flow that follows, which may be the same one, or
 * undefined for a response that is outdated. `match` is the member's match index before the event.
 */
interface Transitions {
  /** The index that the next append follows. Each state has its own reason to expect it in the member's log. */
  readonly anchor: LogIndex;
  readonly allowance: Allowance;
  onAppendSent(entries: readonly Entry[], now: number): void;
  onAcknowledged(index: LogIndex, match: LogIndex, firstIndex: LogIndex): Flow | undefined;
  onRejected(index: LogIndex, match: LogIndex, bound: LogIndex): Flow | undefined;
  onHeartbeatResponse(now: number): void;
  onUnreachable(match: LogIndex, now: number): Flow;
}

/** Tests one guess of where the logs match, with one append at a time. Another guess is another `Probing`. */
export class Probing implements Transitions {
  readonly state = 'probe';
  readonly anchor: LogIndex;
  readonly #limits: FlowLimits;
  /** While a response is awaited: the time on the leader's clock from which a heartbeat response allows a retry. */
  #retryAt: number | undefined;

  constructor(guess: LogIndex, limits: FlowLimits, retryAt?: number) {
    this.anchor = guess;
    this.#limits = limits;
    this.#retryAt = retryAt;
  }

  get allowance(): Allowance {
    return this.#retryAt === undefined ? 'entries' : 'nothing';
  }

  onAppendSent(entries: readonly Entry[], now: number): void {
    if (entries.length > 0) this.#retryAt = now + this.#limits.probeTimeoutTicks;
  }

  /** Confirming the known match is news too: it ends the search. */
  onAcknowledged(index: LogIndex, match: LogIndex): Flow | undefined {
    // Index 0 also comes in response to a late message of an earlier term, and then says nothing about the log.
    if (index === 0 && this.anchor > 0) return undefined;
    return index >= match ? new Streaming(index, this.#limits) : undefined;
  }

  onRejected(index: LogIndex, match: LogIndex, bound: LogIndex): Flow | undefined {
    return index === this.anchor ? new Probing(guessBelow(index, match, bound), this.#limits) : undefined;
  }

  /** On a slow connection, heartbeats overtake a large probe. Sending it again at once would only add to the queue. */
  onHeartbeatResponse(now: number): void {
    if (this.#retryAt !== undefined && now >= this.#retryAt) this.#retryAt = undefined;
  }

  /** The probe is lost, so its timeout has nothing left to protect. */
  onUnreachable(_match: LogIndex, now: number): Flow {
    if (this.#retryAt !== undefined) this.#retryAt = now;
    return this;
  }
}

/** The logs match, so appends follow each other without waiting for responses (section 10.2.2). */
export class Streaming implements Transitions {
  readonly state = 'replicate';
  readonly window: SendWindow;
  readonly #limits: FlowLimits;
  /** The end of the pipeline. */
  #anchor: LogIndex;
  /**
   * A full window lets one empty append through for each sign of life from the member. The response to that append
   * shows whether the whole window was lost.
   */
  #allowanceWhenFull: Allowance = 'emptyAppend';
  /** An index that the member has reported and may not have stored. A probe from a `match` of 0 would need a snapshot. */
  readonly #reported: LogIndex;

  constructor(match: LogIndex, limits: FlowLimits, reported: LogIndex = zeroIndex) {
    this.#reported = reported;
    this.window = new SendWindow(limits);
    this.#limits = limits;
    this.#anchor = match;
  }

  get anchor(): LogIndex {
    return this.#anchor;
  }

  get allowance(): Allowance {
    return this.window.isFull ? this.#allowanceWhenFull : 'entries';
  }

  onAppendSent(entries: readonly Entry[]): void {
    this.#allowanceWhenFull = 'nothing';
    if (entries.length === 0) return;
    this.#anchor = asIndex(this.#anchor + entries.length);
    this.window.recordSent(this.#anchor, payloadBytes(entries));
  }

  onAcknowledged(index: LogIndex, match: LogIndex): Flow | undefined {
    if (index <= match) return undefined;
    this.window.acknowledge(index);
    this.#allowanceWhenFull = 'emptyAppend';
    // The response may be to an append from before this pipeline, which reached further.
    this.#anchor = maxIndex(this.#anchor, index);
    return this;
  }

  /** An append of the pipeline was lost. The logs still match up to `match`, so there is nothing to search for. */
  onRejected(index: LogIndex, match: LogIndex): Flow | undefined {
    return index > match ? this.onUnreachable(match) : undefined;
  }

  onHeartbeatResponse(): void {
    this.#allowanceWhenFull = 'emptyAppend';
  }

  onUnreachable(match: LogIndex): Flow {
    return new Probing(maxIndex(match, this.#reported), this.#limits);
  }
}

/** The transport is delivering a snapshot. Responses to earlier appends can still arrive. */
export class AwaitingSnapshot implements Transitions {
  readonly state = 'snapshot';
  readonly allowance = 'nothing';
  readonly snapshotIndex: LogIndex;
  readonly anchor: LogIndex;
  readonly #limits: FlowLimits;

  constructor(snapshotIndex: LogIndex, limits: FlowLimits, anchor: LogIndex = snapshotIndex) {
    this.snapshotIndex = snapshotIndex;
    this.anchor = anchor;
    this.#limits = limits;
  }

  onAppendSent(): void {
    assert(false, 'invariant 8: an append was sent while a snapshot is on its way');
  }

  /** However the member got there, it needs no snapshot once the leader's log continues its own. */
  onAcknowledged(index: LogIndex, match: LogIndex, firstIndex: LogIndex): Flow | undefined {
    if (index <= match) return undefined;
    if (index + 1 >= firstIndex) return new Streaming(index, this.#limits);
    return new AwaitingSnapshot(this.snapshotIndex, this.#limits, maxIndex(this.anchor, index));
  }

  /** No append was sent since the snapshot, so the rejection is of an earlier one. */
  onRejected(): undefined {
    return undefined;
  }

  onHeartbeatResponse(): void {
    // Only the transport knows whether the snapshot is still on its way.
  }

  onUnreachable(): Flow {
    return this;
  }

  /** The probe starts out waiting, so nothing more is sent until the member responds. */
  onTransferEnded(result: SnapshotStatus, match: LogIndex, now: number): Flow {
    return new Probing(result === 'finished' ? maxIndex(match, this.snapshotIndex) : match, this.#limits, now);
  }
}

/** The highest index at which the logs can still match, after a mismatch at `rejected`. They do match at `match`. */
export function guessBelow(rejected: LogIndex, match: LogIndex, bound: LogIndex): LogIndex {
  return maxIndex(match, minIndex(asIndex(rejected - 1), bound));
}
