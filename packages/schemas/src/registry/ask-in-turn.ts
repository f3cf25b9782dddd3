import type { Clock, Timer } from '@streambus/runtime';

/** The next address is asked when the previous one has not responded for this long. */
const headStartMs = 400;
/** The wait between the repeats at one address grows by this much. */
const repeatStepMs = 100;
/** This many responses of one address span more than half a second, in which it can catch up with the others. */
const missesToTrust = 4;

/**
 * - `final`: no other address would do better.
 * - `missing`: it does not have the object, but may lag.
 * - `transient`: it may succeed later.
 * - `unreachable`: it has not responded.
 */
export type Verdict = 'final' | 'missing' | 'transient' | 'unreachable';

/**
 * Asks one address after another, without waiting for a silent one. An earlier request goes on, so a slow registry has
 * its whole timeout; meanwhile, the addresses that have responded are asked again.
 *
 * Resolves after a final verdict, when every address has given one, or when a majority keeps missing the object.
 *
 * @param ask - its signal is aborted when the response is no longer needed
 */
export async function askInTurn<Target>(
  targets: readonly Target[],
  clock: Clock,
  ask: (target: Target, signal: AbortSignal) => Promise<Verdict>,
): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const ended = new AbortController();
  const timers: Timer[] = [];
  const unasked = [...targets];
  /** For each address that has given a verdict: how many in a row were `missing`. */
  const misses = new Map<Target, number>();
  const attempt = async (target: Target, count: number): Promise<void> => {
    const verdict = await ask(target, ended.signal);
    if (ended.signal.aborted) return;
    misses.set(target, verdict === 'missing' ? (misses.get(target) ?? 0) + 1 : 0);
    const isMissing = [...misses.values()].filter((each) => each >= missesToTrust).length > targets.length / 2;
    if (verdict === 'final' || isMissing || misses.size === targets.length) {
      ended.abort();
      resolve();
    } else if (verdict !== 'unreachable')
      timers.push(clock.setTimer(count * repeatStepMs, () => void attempt(target, count + 1).catch(reject)));
  };
  const askNext = (): void => {
    const target = unasked.shift();
    if (target === undefined || ended.signal.aborted) return;
    const timer = clock.setTimer(headStartMs, askNext);
    timers.push(timer);
    attempt(target, 1).then(() => {
      timer.cancel();
      askNext();
    }, reject);
  };
  if (targets.length === 0) return;
  askNext();
  await promise.finally(() => {
    ended.abort();
    for (const timer of timers) timer.cancel();
  });
}
