import { InvariantError } from '../base/assert.ts';
import { toError } from '../base/errors.ts';
import { type Logger, silentLogger } from '../base/logger.ts';
import { reportIfProgrammingError } from '../base/programming-errors.ts';
import { warnOnce } from '../base/warnings.ts';
import { is } from './rules.ts';

const [isThenable] = is.withMethods('a promise', 'then');

/**
 * Calls a listener of the application, whose failure must not affect the caller. What it throws or rejects with is
 * logged, or else becomes a process warning.
 *
 * @returns the listener's result; undefined if it threw
 */
export function callSafely<Result>(
  name: string,
  callback: () => Result,
  logger?: Pick<Logger, 'error'>,
): Result | undefined {
  const report = (thrown: unknown): void => reportFailure(name, thrown, logger);
  // A listener may return `items.map(async …)`, whose rejections would otherwise end the process.
  const watch = (result: unknown): void => {
    if (isThenable(result)) (result as PromiseLike<unknown>).then(watch, report);
    else if (Array.isArray(result)) for (const each of result) if (isThenable(each)) watch(each);
  };
  try {
    const result = callback();
    watch(result);
    return result;
  } catch (thrown) {
    report(thrown);
    return undefined;
  }
}

/**
 * Like {@link callSafely}, for a listener that may be a part of a broker: a programming error is also reported, and a
 * failed assertion is not caught.
 *
 * @returns the listener's result; undefined if it threw
 */
export function callListener(name: string, listener: () => unknown, logger: Logger): unknown {
  try {
    const result = listener();
    if (isThenable(result))
      (result as PromiseLike<unknown>).then(undefined, (thrown) => reportOfListener(name, thrown, logger));
    return result;
  } catch (thrown) {
    reportOfListener(name, thrown, logger);
    return undefined;
  }
}

function reportOfListener(name: string, thrown: unknown, logger: Logger): void {
  if (thrown instanceof InvariantError) throw thrown;
  reportIfProgrammingError(thrown);
  reportFailure(name, thrown, logger === silentLogger ? undefined : logger);
}

function reportFailure(name: string, thrown: unknown, logger: Pick<Logger, 'error'> | undefined): void {
  if (logger === undefined) warnOnce(`${name} threw: ${toError(thrown).message}`, 'SB_CALLBACK_THREW');
  else logger.error({ err: thrown }, `${name} threw`);
}
