import { reportIfProgrammingError } from '@streambus/runtime';
import type { DiskReliefDependencies } from './disk-relief.ts';

/**
 * Relieves the disk whenever it is full. The code for that is loaded at the first need.
 *
 * @returns a function that stops it, and resolves when nothing is running
 */
export function startDiskRelief(dependencies: DiskReliefDependencies): () => Promise<void> {
  const { disks, logger } = dependencies;
  const stopping = new AbortController();
  let running: Promise<void> | undefined;
  const relieve = async (): Promise<void> => {
    const { relieveFullDisk } = await import('./disk-relief.ts');
    while (disks.monitor.isFull && !stopping.signal.aborted) await relieveFullDisk(dependencies, stopping.signal);
  };
  const check = (): void => {
    if (!disks.monitor.isFull) return;
    running ??= relieve()
      .catch((thrown: unknown) => {
        reportIfProgrammingError(thrown);
        logger.error({ err: thrown }, 'cannot relieve the full disk');
      })
      .finally(() => {
        running = undefined;
      });
  };
  const stopListening = disks.monitor.onChange(check);
  check();
  return async () => {
    stopListening();
    stopping.abort();
    await running;
  };
}
