import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import type { Clock } from '../ports/clock.ts';
import { turnTimeCounter } from './turn-time.ts';

/** How long work may occupy one turn of the event loop before it yields. */
const turnMs = 5;
/** The clock is read only once per this many calls, because reading it has a cost. */
const callsPerLook = 8;

/** For each clock, the time at which work started in the current turn. */
const beginnings = new WeakMap<Clock, number>();

/** Resolves in the next turn of the event loop, after pending I/O was processed. */
export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => clock.nextTurn(resolve));
}

/** Splits long work into several turns of the event loop, so that other work is not delayed. */
export interface Turns {
  /** Whether the time of this turn is used up, by this work or by other work that is split in the same way. */
  isOver(): boolean;
  /** Resolves in the next turn. */
  next(): Promise<void>;
}

/**
 * Splits work that begins now.
 *
 * @param maxMs - the longest time that work may take in one turn
 * @param everyCalls - number of calls of `isOver` between two reads of the clock
 */
export function createTurns(clock: Clock, maxMs: number = turnMs, everyCalls: number = callsPerLook): Turns {
  const count = turnTimeCounter();
  let startedMs = clock.monotonicMs();
  let calls = 0;
  return {
    isOver: () => ++calls % everyCalls === 0 && usedMs(clock, startedMs) >= maxMs,
    async next() {
      // Cap the time, because the work may have been waiting for the disk rather than using the CPU.
      count?.(Math.min(clock.monotonicMs() - startedMs, 2 * maxMs));
      await nextTurn(clock);
      startedMs = clock.monotonicMs();
    },
  };
}

/** @param startedMs - the start of the turn, unless other work has already recorded one */
function usedMs(clock: Clock, startedMs: number): number {
  const nowMs = clock.monotonicMs();
  const firstMs = beginnings.get(clock);
  if (firstMs !== undefined) return nowMs - firstMs;
  beginnings.set(clock, startedMs);
  clock.nextTurn(() => beginnings.delete(clock));
  return nowMs - startedMs;
}

/**
 * Runs a generator to its end, in as many turns as necessary.
 *
 * @param onStep - called after each step but the last; may throw to stop the work
 */
export async function runInTurns<Result>(
  clock: Clock,
  steps: Generator<void, Result>,
  onStep: () => void = () => {},
): Promise<Result> {
  const turns = createTurns(clock, turnMs, 1);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    onStep();
    if (turns.isOver()) await turns.next();
  }
}

/** Maps items one after the other, in as many turns as necessary. */
export async function mapInTurns<Item, Result>(
  clock: Clock,
  items: readonly Item[],
  work: (item: Item) => Result,
): Promise<Result[]> {
  const turns = createTurns(clock, turnMs, 1);
  const results: Result[] = [];
  for (const item of items) {
    if (results.length > 0 && turns.isOver()) await turns.next();
    results.push(work(item));
  }
  return results;
}

/** Maps items asynchronously with limited concurrency, in as many turns as necessary. */
export async function mapLimited<Item, Result>(
  clock: Clock,
  items: readonly Item[],
  maxConcurrent: number,
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  checkArgument('clock', clock, is.clock);
  checkArgument('items', items, is.array);
  checkArgument('maxConcurrent', maxConcurrent, is.number(1));
  checkArgument('work', work, is.function);
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += maxConcurrent) {
    // A promise that resolves immediately stays within the same turn.
    if (at > 0) await nextTurn(clock);
    results.push(...(await Promise.all(items.slice(at, at + maxConcurrent).map(work))));
  }
  return results;
}
