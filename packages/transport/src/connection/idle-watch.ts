import { alignedDelayMs, type Clock, type Timer } from '@streambus/runtime';

export interface IdleWatchOptions {
  /** Interval of {@link IdleWatchHandlers.onTick}. */
  readonly tickMs: number;
  readonly idleTimeoutMs: number;
}

export interface IdleWatchHandlers {
  onTick(): void;
  /** Nothing was received for the idle timeout. The watch has ended. */
  onIdle(): void;
}

/** A timer that fires this late shows that this process was stalled, not the peer. */
const stalledAfterMs = 50;

/**
 * Detects an idle timeout. A stall of this process does not count, because the peer got no ping to respond to during
 * it. Data that arrived during a stall is read only after the timer fires, so the watch checks once more.
 */
export class IdleWatch {
  readonly #clock: Clock;
  readonly #options: IdleWatchOptions;
  readonly #handlers: IdleWatchHandlers;
  #heardMs: number;
  #nextTickMs: number;
  #dueMs = 0;
  #timer: Timer | undefined;
  #stopped = false;

  constructor(clock: Clock, options: IdleWatchOptions, handlers: IdleWatchHandlers) {
    this.#clock = clock;
    this.#options = options;
    this.#handlers = handlers;
    this.#heardMs = clock.monotonicMs();
    this.#nextTickMs = this.#heardMs + options.tickMs;
    this.#arm(this.#heardMs);
  }

  /** Data were received. */
  heard(): void {
    this.#heardMs = this.#clock.monotonicMs();
  }

  /** Restarts the interval of ticks. A timer that is due is kept, because it measures the stall that has delayed it. */
  postponeTick(nowMs: number): void {
    if (nowMs >= this.#dueMs) return;
    this.#timer?.cancel();
    this.#nextTickMs = nowMs + alignedDelayMs(this.#clock, this.#options.tickMs);
    this.#arm(nowMs);
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  #arm(nowMs: number): void {
    const dueMs = Math.max(nowMs + 1, Math.min(this.#nextTickMs, this.#heardMs + this.#options.idleTimeoutMs));
    this.#dueMs = dueMs;
    this.#timer = this.#clock.setTimer(dueMs - nowMs, () => this.#fire(dueMs));
  }

  #fire(dueMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    const lateMs = nowMs - dueMs;
    const wasStalled = lateMs > stalledAfterMs;
    if (wasStalled) this.#heardMs = Math.min(nowMs, this.#heardMs + lateMs);
    const isIdle = nowMs - this.#heardMs >= this.#options.idleTimeoutMs;
    if (isIdle && !wasStalled) {
      this.stop();
      this.#handlers.onIdle();
      return;
    }
    const isTick = nowMs >= this.#nextTickMs;
    // Missed ticks count as one.
    if (isTick) this.#nextTickMs = nowMs + this.#options.tickMs;
    if (isIdle) this.#armAfterReading();
    else this.#arm(nowMs);
    if (isTick) this.#handlers.onTick();
  }

  /** Sets the timer in the next event-loop turn, so that it cannot fire before pending data is read. */
  #armAfterReading(): void {
    this.#clock.nextTurn(() => {
      if (!this.#stopped) this.#arm(this.#clock.monotonicMs());
    });
  }
}
