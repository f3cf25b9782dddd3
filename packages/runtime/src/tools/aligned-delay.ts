import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import type { Clock } from '../ports/clock.ts';

const beatMs = 1000 / 3;

/** Timers and the wall clock are rounded to milliseconds, so a timer may seem to fire before its beat. */
const toleranceMs = 3;

const clockRule = /* @__PURE__ */ is.withMethods('a Clock', 'wallTimeMs');
const delayRule = /* @__PURE__ */ is.number(0);

/**
 * Shortens the delay of a periodic check, so that it ends at a beat. There are three beats in each second of the wall
 * clock. Waking a process costs more than most checks, and those that end at a beat share one wake-up, also with the
 * messages that other machines send then.
 *
 * @returns the time until the last beat within `delayMs`, give or take 3 ms; `delayMs` if beats are further apart
 */
export function alignedDelayMs(clock: Pick<Clock, 'wallTimeMs'>, delayMs: number): number {
  checkArgument('clock', clock, clockRule);
  checkArgument('delayMs', delayMs, delayRule);
  if (delayMs < beatMs + toleranceMs) return delayMs;
  const nowMs = clock.wallTimeMs();
  return Math.round(Math.floor((nowMs + delayMs + toleranceMs) / beatMs) * beatMs - nowMs);
}
