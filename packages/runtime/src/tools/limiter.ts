import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { Semaphore } from './semaphore.ts';

/** Limits how many tasks run concurrently; the others are queued. */
export type Limiter = <T>(work: () => Promise<T>) => Promise<T>;

/** Creates a {@link Limiter}. */
export function createLimiter(maxConcurrent: number): Limiter {
  checkArgument('maxConcurrent', maxConcurrent, is.number(1));
  const semaphore = new Semaphore(maxConcurrent);
  return async (work) => {
    if (!semaphore.tryAcquire()) await semaphore.acquire();
    try {
      return await work();
    } finally {
      semaphore.release();
    }
  };
}
