import { backoffMs } from '@streambus/runtime';
import { maxTimerMs } from './max-timer.ts';

const maxRetryDelayMs = 5 * 60_000;

/** The exponential backoff after a number of failures. */
export function retryBackoffMs(
  { retryDelayMs: minMs = 1000 }: { readonly retryDelayMs?: number | undefined },
  failures: number,
): number {
  if (minMs === 0) return 0;
  return Math.min(backoffMs(failures, { minMs, maxMs: Math.max(minMs, maxRetryDelayMs) }), maxTimerMs);
}
