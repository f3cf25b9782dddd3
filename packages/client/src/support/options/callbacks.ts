import { callSafely, type LogFields, type Logger, onAbort, toError } from '@streambus/runtime';

/** Whether a value is a promise, including one from another library or realm. */
export function isThenable<T>(value: T | PromiseLike<T>): value is PromiseLike<T> {
  return typeof value === 'object' && value !== null && typeof (value as PromiseLike<T>).then === 'function';
}

/** For a signal that limits a callback per record. It keeps its event listener, which saves about 1 µs per call. */
export function createCallbackController(): AbortController {
  const controller = new AbortController();
  onAbort(controller.signal, () => {});
  return controller;
}

/** Extracts a message from any thrown value, even an object that cannot be converted to a string. */
export function messageOf(thrown: unknown): string {
  try {
    return String(toError(thrown).message);
  } catch {
    return 'a value that is not an error was thrown';
  }
}

/** Wraps the application's logger, so that it never throws. */
export function guardLogger(logger: Omit<Logger, 'child'>, bound?: LogFields): Logger {
  const guard = (level: Exclude<keyof Logger, 'child'>) => (fields: LogFields, message: string) =>
    void callSafely(`logger.${level}`, () => logger[level](bound ? { ...bound, ...fields } : fields, message));
  return {
    debug: guard('debug'),
    info: guard('info'),
    warn: guard('warn'),
    error: guard('error'),
    child: (fields) => guardLogger(logger, { ...bound, ...fields }),
  };
}

/** Whether a callback has thrown a value with `retriable: true`. It may throw anything. */
export function isMarkedRetriable(thrown: unknown): boolean {
  return (thrown as { readonly retriable?: unknown } | null | undefined)?.retriable === true;
}

/**
 * A handler that returns `items.map(async …)` has succeeded only when all promises are fulfilled. Other synchronous
 * results pass through, which saves a promise for each record.
 */
export function awaitEach(result: unknown): unknown {
  return isThenable(result) ? Promise.resolve(result).then(awaitIfArray) : awaitIfArray(result);
}

function awaitIfArray(result: unknown): unknown {
  return Array.isArray(result) ? awaitAll(result) : result;
}

async function awaitAll(result: readonly unknown[]): Promise<unknown> {
  const outcomes = await Promise.allSettled(result.filter(isThenable));
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  return result;
}
