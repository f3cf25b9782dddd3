import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';

/** Limits how many tasks run concurrently; the others are queued. */
export type Limiter = <T>(work: () => Promise<T>) => Promise<T>;

/** Creates a {@link Limiter}. */
export function createLimiter(maxConcurrent: number): Limiter {
  checkArgument('maxConcurrent', maxConcurrent, is.number(1));
  const waiting: (() => void)[] = [];
  let running = 0;
  return async (work) => {
    if (running >= maxConcurrent) await new Promise<void>((resolve) => waiting.push(resolve));
    else running++;
    try {
      return await work();
    } finally {
      // Passes the slot to the next waiting task, so that a new one cannot overtake it.
      const next = waiting.shift();
      if (next === undefined) running--;
      else next();
    }
  };
}
