import type { ShareServices } from './share-services.ts';
import type { SharedPartition, WaitingFetch } from './shared-partition.ts';

/** Resolves when a partition may have records for this fetch, the timeout expires, or a signal is aborted. */
export function waitForRecords(
  partitions: readonly SharedPartition[],
  { clock, continuations }: Pick<ShareServices, 'clock' | 'continuations'>,
  timeoutMs: number,
  signals: readonly AbortSignal[],
): Promise<void> {
  if (signals.some(({ aborted }) => aborted)) return Promise.resolve();
  return new Promise((resolve) => {
    const fetch: WaitingFetch = {
      wake() {
        timer.cancel();
        for (const partition of partitions) partition.stopWaiting(fetch);
        for (const signal of signals) signal.removeEventListener('abort', fetch.wake);
        continuations.add(resolve);
      },
    };
    const timer = clock.setTimer(timeoutMs, fetch.wake);
    for (const signal of signals) signal.addEventListener('abort', fetch.wake, { once: true });
    for (const partition of partitions) partition.wait(fetch);
  });
}
