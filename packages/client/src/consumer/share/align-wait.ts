import type { Clock } from '@streambus/runtime';

const gridMs = 1000;

/**
 * Shortens a long wait so that it ends at a full second of the clock. The workers of a process then wake up together,
 * which costs a fraction of separate wake-ups, in the client and in the broker.
 */
export function alignWait(clock: Clock, waitMs: number): number {
  return waitMs < 2 * gridMs ? waitMs : Math.ceil(waitMs - ((clock.monotonicMs() + waitMs) % gridMs));
}
