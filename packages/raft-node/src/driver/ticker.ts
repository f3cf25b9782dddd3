import type { Clock, Timer } from '@streambus/runtime';

export type StopTicker = () => void;

/**
 * Ticks every `intervalMs`. After a stall of the event loop there is one tick for all that were missed, and it runs
 * after the input that has arrived meanwhile. Otherwise unread messages would look like a silent leader.
 */
export function startTicker(
  clock: Clock,
  intervalMs: number,
  onTick: () => void,
  firstDelayMs: number = intervalMs,
): StopTicker {
  let stopped = false;
  let timer: Timer;
  const arm = (delayMs: number): void => {
    timer = clock.setTimer(delayMs, () => {
      clock.nextTurn(() => {
        if (stopped) return;
        arm(intervalMs);
        onTick();
      });
    });
  };
  arm(firstDelayMs);
  return () => {
    stopped = true;
    timer.cancel();
  };
}
