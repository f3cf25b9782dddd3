import { type Clock, type Disk, DiskError, delay } from '@streambus/runtime';
import { ObjectStoreError } from '../store/errors.ts';

const retryMs = 20;
const lockTimeoutMs = 10_000;

/** Runs `work` under a lock that excludes other processes and other calls. The OS releases it if the process exits. */
export async function withLock<Result>(
  path: string,
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
  work: () => Promise<Result>,
): Promise<Result> {
  const beganMs = clock.monotonicMs();
  for (;;) {
    try {
      const lock = await disk.lock(path);
      try {
        return await work();
      } finally {
        await lock.release();
      }
    } catch (thrown) {
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_LOCKED')) throw thrown;
      if (clock.monotonicMs() - beganMs > lockTimeoutMs) {
        const message = `another process has held the lock ${path} for ${lockTimeoutMs / 1000} s`;
        throw new ObjectStoreError('STORE_BUSY', message, { retriable: true, cause: thrown });
      }
    }
    await delay(clock, retryMs);
  }
}
