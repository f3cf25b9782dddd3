import { alignedDelayMs, type Clock } from '@streambus/runtime';
import { type StopTicker, startTicker } from './ticker.ts';

/** With the default settings, that is one beat of `alignedDelayMs`, and it contains at most four ticks. */
const restElectionTimeouts = 0.35;

/** The timeouts that an input starts have ended after this long. */
const calmElectionTimeouts = 2;

/** A busy process is likely to pause, so it keeps the whole margin between heartbeats and the election timeout. */
const maxBusyShare = 0.25;

const restingNodes = new WeakSet<object>();

/** Lets a node rest while it is idle. It must not replace slow leaders, because that measures the delays of ticks. */
export function allowRest(node: object): void {
  restingNodes.add(node);
}

export function mayRest(node: object): boolean {
  return restingNodes.has(node);
}

export interface RestingTickerDependencies {
  readonly tickIntervalMs: number;
  readonly electionTimeoutTicks: number;
  readonly clock: Clock;
  /** @param isReplayed - the tick was due during a rest, and needs no heartbeats */
  readonly onTick: (isReplayed: boolean) => void;
  /** Whether no timeout can end within half an election timeout, and nothing waits for a tick. */
  readonly isCalm: () => boolean;
}

/**
 * Ticks every interval. While the node is calm, it rests: it wakes once for several ticks, and a leader sends heartbeats
 * only at the last one. Missed ticks are replayed before any input, so the node sees both in their true order, and its
 * timeouts are as long as without a rest (decision 406).
 *
 * ```text
 * due        t   t   t   t   t   t   t   t   t        t: a tick
 * executed   T           rrT       r!T   T   T        T: with heartbeats   r: replayed   !: input ends the rest
 * ```
 */
export class RestingTicker {
  readonly #parts: RestingTickerDependencies;
  #cancel: StopTicker = () => {};
  #state: 'ticking' | 'resting' | 'executing' | 'stopped' = 'ticking';
  #nextTickMs: number;
  #restEndsMs = 0;
  #calmTicks = 0;
  #lastCalm = { atMs: 0, idleMs: 0 };

  constructor(parts: RestingTickerDependencies) {
    this.#parts = parts;
    this.#nextTickMs = parts.clock.monotonicMs() + parts.tickIntervalMs;
    this.#tickAfter(parts.tickIntervalMs);
  }

  /** By how much the next tick may be later than usual. */
  get gapMs(): number {
    const { tickIntervalMs, electionTimeoutTicks } = this.#parts;
    return this.#isSettled ? (restElectionTimeouts * electionTimeoutTicks - 1) * tickIntervalMs : 0;
  }

  get #isSettled(): boolean {
    return this.#calmTicks > calmElectionTimeouts * this.#parts.electionTimeoutTicks;
  }

  /** Call it before a heartbeat, a read, or a response to one of them. */
  catchUp(): void {
    if (this.#state !== 'resting') return;
    const { clock, tickIntervalMs } = this.#parts;
    // One tick is kept for the end of the rest. The limit also keeps a pause of the process from counting.
    const untilMs = Math.min(clock.monotonicMs(), this.#restEndsMs - tickIntervalMs);
    for (; this.#state === 'resting' && this.#nextTickMs <= untilMs; this.#nextTickMs += tickIntervalMs)
      this.#execute(true);
  }

  /** Call it before any other input. */
  wake(): void {
    if (this.#state === 'executing') return;
    this.#calmTicks = 0;
    this.catchUp();
    if (this.#state === 'resting') this.#endRest();
  }

  stop(): void {
    this.#state = 'stopped';
    this.#cancel();
  }

  #execute(isReplayed: boolean): void {
    const before = this.#state;
    this.#state = 'executing';
    try {
      this.#parts.onTick(isReplayed);
    } finally {
      if (this.#state === 'executing') this.#state = before;
    }
  }

  #tickAfter(delayMs: number): void {
    const { clock, tickIntervalMs } = this.#parts;
    const onTick = (): void => {
      const nowMs = clock.monotonicMs();
      const lateMs = nowMs - this.#nextTickMs;
      this.#nextTickMs = nowMs + tickIntervalMs;
      this.#execute(false);
      if (this.#state === 'ticking' && this.#canRest(nowMs, lateMs)) this.#rest(nowMs);
    };
    this.#cancel = startTicker(clock, tickIntervalMs, onTick, delayMs);
  }

  #rest(nowMs: number): void {
    const { clock, tickIntervalMs, electionTimeoutTicks } = this.#parts;
    const delayMs = alignedDelayMs(clock, restElectionTimeouts * electionTimeoutTicks * tickIntervalMs);
    this.#cancel();
    this.#state = 'resting';
    this.#restEndsMs = nowMs + delayMs;
    // No timeout ends during a rest, so these ticks need not wait for the input that has arrived.
    const timer = clock.setTimer(delayMs, () => this.#onRestTimer());
    this.#cancel = () => timer.cancel();
  }

  #onRestTimer(): void {
    const { clock, tickIntervalMs } = this.#parts;
    const nowMs = clock.monotonicMs();
    const lateMs = nowMs - this.#restEndsMs;
    this.catchUp();
    if (this.#state !== 'resting') return;
    this.#nextTickMs = (lateMs > tickIntervalMs ? nowMs : this.#nextTickMs) + tickIntervalMs;
    this.#execute(false);
    if (this.#state !== 'resting') return;
    if (this.#canRest(nowMs, lateMs)) this.#rest(nowMs);
    else this.#endRest();
  }

  #endRest(): void {
    this.#cancel();
    this.#state = 'ticking';
    this.#tickAfter(Math.max(0, this.#nextTickMs - this.#parts.clock.monotonicMs()));
  }

  #canRest(nowMs: number, lateMs: number): boolean {
    const { tickIntervalMs, isCalm } = this.#parts;
    this.#calmTicks = lateMs <= tickIntervalMs && isCalm() && !this.#wasBusy(nowMs) ? this.#calmTicks + 1 : 0;
    return this.#isSettled;
  }

  #wasBusy(atMs: number): boolean {
    const before = this.#lastCalm;
    const idleMs = this.#parts.clock.idleMs?.() ?? atMs;
    this.#lastCalm = { atMs, idleMs };
    const elapsedMs = atMs - before.atMs;
    return elapsedMs - (idleMs - before.idleMs) > maxBusyShare * Math.max(elapsedMs, this.#parts.tickIntervalMs);
  }
}
