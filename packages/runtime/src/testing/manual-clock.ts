import { checkFields } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { assert } from '../base/assert.ts';
import { nodeClock } from '../node/node-clock.ts';
import type { Clock, Timer } from '../ports/clock.ts';

export interface ManualClockOptions {
  /** Unix time in milliseconds; default 2025-01-01T00:00Z. */
  readonly wallTimeMs?: number;
  /** Default 0. */
  readonly monotonicMs?: number;
  /**
   * Milliseconds by which each call of {@link Clock.monotonicMs} advances the time; default 0. With 1, time-sliced work
   * does a few steps per event-loop turn, and a test can count the turns with {@link ManualClock.turn}.
   */
  readonly msPerLook?: number;
}

/**
 * A clock that a test advances. Timers fire in order of their time, those with the same time in the order in which they
 * were set; the microtask queue is drained before each callback. An error thrown by a callback is thrown by the method
 * that advanced the time.
 */
export interface ManualClock extends Clock {
  /** Number of timers that have neither fired nor been cancelled. */
  readonly pendingTimers: number;
  /** Number of {@link Clock.nextTurn} callbacks so far. Each has a turn of its own. */
  readonly turn: number;
  /** Runs promises and {@link Clock.nextTurn} callbacks until none is left, without advancing the time. */
  settle(): Promise<void>;
  /** Advances the time by `durationMs` and runs everything that becomes due. */
  advance(durationMs: number): Promise<void>;
  /**
   * Advances the time from timer to timer until none is left.
   *
   * @param options.limitMs - throws after this much virtual time, because a timer keeps renewing itself; default one
   * hour
   */
  runUntilIdle(options?: { readonly limitMs?: number }): Promise<void>;
  /**
   * Advances the time until the promise settles, and settles with it. Rejects if nothing is left to run and the
   * promise is still pending, or after `limitMs` of virtual time (default one hour).
   */
  until<T>(promise: PromiseLike<T>, options?: { readonly limitMs?: number }): Promise<T>;
  /** Sets the wall clock; monotonic time and timers are not affected. */
  setWallTime(wallTimeMs: number): void;
}

/** Creates a {@link ManualClock}. */
export function createManualClock(options: ManualClockOptions = {}): ManualClock {
  const time = is.optional(is.number());
  checkFields('createManualClock', options, { wallTimeMs: time, monotonicMs: time, msPerLook: time });
  return new VirtualClock(options);
}

interface VirtualTimer {
  readonly dueMs: number;
  readonly callback: () => void;
}

const oneHourMs = 3_600_000;
const maxCallbacksPerMoment = 1_000_000;

class VirtualClock implements ManualClock {
  readonly #msPerLook: number;
  #monotonicMs: number;
  #turn = 0;
  #wallOffsetMs: number;
  /** Sorted by time; timers with the same time keep their order. */
  readonly #timers: VirtualTimer[] = [];
  readonly #turns: (() => void)[] = [];

  constructor(options: ManualClockOptions) {
    this.#msPerLook = options.msPerLook ?? 0;
    this.#monotonicMs = options.monotonicMs ?? 0;
    this.#wallOffsetMs = (options.wallTimeMs ?? Date.UTC(2025, 0, 1)) - this.#monotonicMs;
  }

  get pendingTimers(): number {
    return this.#timers.length;
  }

  get turn(): number {
    return this.#turn;
  }

  wallTimeMs(): number {
    return Math.floor(this.#wallOffsetMs + this.#monotonicMs);
  }

  setWallTime(wallTimeMs: number): void {
    this.#wallOffsetMs = wallTimeMs - this.#monotonicMs;
  }

  monotonicMs(): number {
    this.#monotonicMs += this.#msPerLook;
    return this.#monotonicMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    assert(Number.isFinite(delayMs), () => `delayMs is ${delayMs}; it must be a finite number`);
    const timer: VirtualTimer = { dueMs: this.#monotonicMs + Math.max(0, delayMs), callback };
    const notLater = this.#timers.findLastIndex((other) => other.dueMs <= timer.dueMs);
    this.#timers.splice(notLater + 1, 0, timer);
    return { cancel: () => this.#forget(timer) };
  }

  nextTurn(callback: () => void): void {
    this.#turns.push(callback);
  }

  async settle(): Promise<void> {
    for (let callbacks = 0; ; callbacks++) {
      await everyPromiseWentOn();
      const callback = this.#turns.shift();
      if (callback === undefined) return;
      assert(callbacks < maxCallbacksPerMoment, 'nextTurn callbacks call for each other without end');
      this.#turn++;
      callback();
    }
  }

  async advance(durationMs: number): Promise<void> {
    assert(durationMs >= 0, () => `durationMs is ${durationMs}; time does not go back`);
    const endMs = this.#monotonicMs + durationMs;
    await this.settle();
    while (await this.#fireNext(endMs));
    this.#monotonicMs = Math.max(this.#monotonicMs, endMs);
  }

  async runUntilIdle(options: { readonly limitMs?: number } = {}): Promise<void> {
    const endMs = this.#monotonicMs + (options.limitMs ?? oneHourMs);
    await this.settle();
    while (await this.#fireNext(endMs));
    assert(this.#timers.length === 0, () => `${this.#timers.length} timers are still set at ${endMs} ms`);
  }

  async until<T>(promise: PromiseLike<T>, options: { readonly limitMs?: number } = {}): Promise<T> {
    const endMs = this.#monotonicMs + (options.limitMs ?? oneHourMs);
    let settled = false;
    const onSettled = (): void => {
      settled = true;
    };
    promise.then(onSettled, onSettled);
    await this.settle();
    while (!settled) {
      const fired = await this.#fireNext(endMs);
      assert(fired || settled, () => this.#whyStuck(endMs));
    }
    return promise;
  }

  async #fireNext(endMs: number): Promise<boolean> {
    const timer = this.#timers[0];
    if (timer === undefined || timer.dueMs > endMs) return false;
    this.#timers.shift();
    this.#monotonicMs = Math.max(this.#monotonicMs, timer.dueMs);
    timer.callback();
    await this.settle();
    return true;
  }

  #forget(timer: VirtualTimer): void {
    const index = this.#timers.indexOf(timer);
    if (index >= 0) this.#timers.splice(index, 1);
  }

  #whyStuck(endMs: number): string {
    return this.#timers.length === 0
      ? 'the promise is pending and no timer is set: what it waits for cannot come'
      : `the promise is still pending at ${endMs} ms`;
  }
}

/** Waits for one turn of the real event loop: Node empties its promise queue before the next one. */
function everyPromiseWentOn(): Promise<void> {
  return new Promise((resolve) => nodeClock.nextTurn(resolve));
}
