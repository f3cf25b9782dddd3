import { type Clock, fallbackTo, type Timer } from '@streambus/runtime';

/** A healthy broker responds sooner, and a cluster replaces an unresponsive one within a few seconds. */
const silentMs = 1000;

/**
 * Checks each second whether the broker of an in-flight request was replaced. A machine without power or network never
 * closes its connections, so the request would otherwise wait for its timeout.
 *
 * @param isReplaced - asks other brokers. A failure is ignored, because the next check tries again
 * @returns a function that stops watching
 */
export function watchSilence(clock: Clock, isReplaced: () => Promise<boolean>, onReplaced: () => void): () => void {
  let isOver = false;
  let timer: Timer;
  const look = async (): Promise<void> => {
    const hasSuccessor = await isReplaced().catch(fallbackTo(false));
    if (isOver) return;
    if (hasSuccessor) onReplaced();
    else wait();
  };
  const wait = (): void => {
    timer = clock.setTimer(silentMs, () => void look());
  };
  wait();
  return () => {
    isOver = true;
    timer.cancel();
  };
}
