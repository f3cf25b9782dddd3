import { reportIfProgrammingError } from '@streambus/runtime';
import type { DiskRelief, DiskReliefDependencies } from './disk-relief.ts';

/**
 * Relieves the disk whenever it is full or near the floor. The code for that is loaded at the first need.
 *
 * @returns a function that stops it, and resolves when nothing is running
 */
export function startDiskRelief(dependencies: DiskReliefDependencies): () => Promise<void> {
  const { disks, logger } = dependencies;
  const stopping = new AbortController();
  const running = new Map<'freeSpace' | 'handOver', Promise<void>>();
  let relief: DiskRelief | undefined;
  const runWhile = (task: 'freeSpace' | 'handOver', isNeeded: () => boolean): void => {
    if (!isNeeded() || running.has(task)) return;
    const run = async (): Promise<void> => {
      const { DiskRelief } = await import('./disk-relief.ts');
      relief ??= new DiskRelief(dependencies);
      while (isNeeded() && !stopping.signal.aborted) await relief[task](stopping.signal);
    };
    const ended = run().catch((thrown: unknown) => {
      reportIfProgrammingError(thrown);
      logger.error({ err: thrown }, 'cannot relieve the full disk');
    });
    running.set(
      task,
      ended.finally(() => running.delete(task)),
    );
  };
  const check = (): void => {
    runWhile('freeSpace', () => disks.monitor.isNearFloor);
    runWhile('handOver', () => disks.monitor.isFull);
  };
  const stopListening = disks.monitor.onChange(check);
  check();
  return async () => {
    stopListening();
    stopping.abort();
    await Promise.all(running.values());
  };
}
