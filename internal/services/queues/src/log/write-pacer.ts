import type { Clock, Timer } from '@streambus/runtime';

/**
 * An add scores a point if it follows the commit of the one before within the time of a write. A late one, as after a
 * garbage collection of the caller, loses only some points: without pacing, each add takes twice as long.
 */
const score = { toHold: 5, max: 20, late: -3 };
/** How long changes wait for an add after the last one was committed. */
const waitMs = 2;
/** With shorter commits, CPU time is the limit, and a shared write gains nothing. */
const minCommitMs = 1;
/** A longer commit is likely to wait for the network, where changes delay no add. */
const maxCommitMs = 10;

/**
 * Lets changes of jobs wait for the next add of a caller that awaits each one, so that both share a write.
 *
 * With writes of 2 ms: add 1 is committed at 0, and the worker completes its job at 0.2. If that write began at once,
 * add 2 would arrive at 0.3, wait for it until 2.2, and be committed at 4.2 instead of 2.3.
 */
export class WritePacer {
  readonly #clock: Clock;
  /** The end of the last add; undefined once it is committed. */
  #endOffset: number | undefined;
  #addedAtMs = 0;
  #committedAtMs = 0;
  #score = 0;
  #held: (() => void) | undefined;
  #timer: Timer | undefined;
  /** Whether the write of the last add has not begun, so that changes can still join it. */
  #isOpen = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call when a producer's batch has been appended. */
  onAdd(endOffset: number): void {
    const nowMs = this.#clock.monotonicMs();
    this.#score = Math.max(0, Math.min(score.max, this.#score + (this.#isPrompt(nowMs) ? 1 : score.late)));
    this.#endOffset = endOffset;
    this.#addedAtMs = nowMs;
    if (this.#score < score.toHold && this.#held === undefined) return;
    this.#isOpen = true;
    this.#clock.nextTurn(() => {
      this.release();
      this.#isOpen = false;
    });
  }

  onCommit(highWatermark: number): void {
    if (this.#endOffset === undefined || highWatermark < this.#endOffset) return;
    this.#endOffset = undefined;
    this.#committedAtMs = this.#clock.monotonicMs();
    if (this.#held !== undefined) this.#giveUpAfter(waitMs);
  }

  /** Resolves when changes should be appended; undefined if that is now. */
  hold(): Promise<void> | undefined {
    if (this.#score < score.toHold || this.#isOpen) return undefined;
    // An add that the disk refuses is never committed.
    const untilMs = this.#endOffset === undefined ? this.#committedAtMs + waitMs : this.#addedAtMs + maxCommitMs;
    const remainingMs = untilMs - this.#clock.monotonicMs();
    if (remainingMs <= 0) return undefined;
    this.#giveUpAfter(Math.ceil(remainingMs));
    return new Promise((resolve) => {
      this.#held = resolve;
    });
  }

  /** Ends the wait if changes can join the write of an add now. */
  releaseIfOpen(): void {
    if (this.#isOpen) this.release();
  }

  release(): void {
    this.#timer?.cancel();
    this.#held?.();
    this.#timer = undefined;
    this.#held = undefined;
  }

  #isPrompt(nowMs: number): boolean {
    const commitMs = this.#committedAtMs - this.#addedAtMs;
    if (this.#endOffset !== undefined || commitMs < minCommitMs || commitMs > maxCommitMs) return false;
    return nowMs - this.#committedAtMs < Math.min(commitMs, waitMs);
  }

  #giveUpAfter(delayMs: number): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(delayMs, () => this.release());
  }
}
