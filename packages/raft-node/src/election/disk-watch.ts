import type { Clock, Logger } from '@streambus/runtime';

export interface DiskWatchOptions {
  readonly electionTimeoutTicks: number;
  readonly tickIntervalMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** A full disk is logged as that. */
  readonly isFull: () => boolean;
}

/** An append that takes more election timeouts than this is a stall, and a stalled leader steps down. */
const stallTimeouts = 2;
/** Election timeouts after a stall until the disk is trusted again, so that leadership does not flap. */
const trustTimeouts = 3;
/** A node stops applying ahead of a disk whose write takes this many election timeouts. */
const hungTimeouts = 5;

const warnAfterMs = 1000;
const warnIntervalMs = 60_000;

/** How long the duration of a finished append is reported, so that a slow disk also shows between rare writes. */
const rememberedTicks = 5;

/**
 * Watches how long appends take to become durable. A leader with a stalled disk cannot commit, but its heartbeats
 * prevent the election of another one.
 *
 * Time is counted in ticks, because there are none while the process is suspended, and that time says nothing about the
 * disk.
 */
export class DiskWatch {
  readonly #options: DiskWatchOptions;
  /** When each append in progress began, oldest first. */
  readonly #pendingSince: { readonly tick: number; readonly ms: number }[] = [];
  #slowest = { durationMs: 0, untilTick: 0 };
  #nextWarningMs = 0;
  #ticks = 0;
  #stalledUntil = 0;

  constructor(options: DiskWatchOptions) {
    this.#options = options;
  }

  tick(): void {
    this.#ticks++;
    this.#warnIfSlow();
    if (this.waitTicks <= stallTimeouts * this.#options.electionTimeoutTicks) return;
    this.#stalledUntil = this.#ticks + trustTimeouts * this.#options.electionTimeoutTicks;
  }

  /** An append has begun. */
  begin(): void {
    this.#pendingSince.push({ tick: this.#ticks, ms: this.#options.clock.monotonicMs() });
  }

  /** The oldest append is durable. */
  end(): void {
    const durationMs = this.#waitMs;
    this.#pendingSince.shift();
    if (durationMs >= this.#slowestMs) this.#slowest = { durationMs, untilTick: this.#ticks + rememberedTicks };
  }

  /** The number of appends in progress. */
  get pending(): number {
    return this.#pendingSince.length;
  }

  /** The age of the oldest append in progress. */
  get waitTicks(): number {
    return this.#ticks - (this.#pendingSince[0]?.tick ?? this.#ticks);
  }

  /** How long appends take at present, counting the unfinished ones. */
  get delayMs(): number {
    return Math.max(this.#waitMs, this.#slowestMs);
  }

  /** Whether an append is in progress. */
  get isWriting(): boolean {
    return this.#pendingSince.length > 0;
  }

  /** False while the disk is full or hangs. */
  get isWorking(): boolean {
    return !this.#options.isFull() && this.waitTicks < hungTimeouts * this.#options.electionTimeoutTicks;
  }

  /** Whether the disk is stalled, or was until recently. */
  isStalled(): boolean {
    return this.#ticks < this.#stalledUntil;
  }

  get #waitMs(): number {
    const [oldest] = this.#pendingSince;
    return oldest === undefined ? 0 : this.#options.clock.monotonicMs() - oldest.ms;
  }

  get #slowestMs(): number {
    return this.#ticks < this.#slowest.untilTick ? this.#slowest.durationMs : 0;
  }

  #warnIfSlow(): void {
    const { tickIntervalMs, clock, logger, isFull } = this.#options;
    // An append can begin just before a tick.
    if ((this.waitTicks - 1) * tickIntervalMs < warnAfterMs || isFull()) return;
    if (clock.monotonicMs() < this.#nextWarningMs) return;
    this.#nextWarningMs = clock.monotonicMs() + warnIntervalMs;
    logger.warn(
      { waitMs: Math.round(this.#waitMs) },
      'the disk is slow or hangs: a write of the Raft log has not finished',
    );
  }
}
