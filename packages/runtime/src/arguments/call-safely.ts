import { toError } from '../base/errors.ts';
import type { Logger } from '../ports/logger.ts';
import { is } from './rules.ts';
import { warnOnce } from './unknown-keys.ts';

const [isThenable] = is.withMethods('a promise', 'then');

/**
 * Calls a listener of the application, whose failure must not affect the caller. What it throws or rejects with is
 * logged, or else becomes a process warning.
 */
export function callSafely(name: string, callback: () => unknown, logger?: Pick<Logger, 'error'>): void {
  const report = (thrown: unknown): void => {
    if (logger === undefined) warnOnce(`${name} threw: ${toError(thrown).message}`);
    else logger.error({ err: thrown }, `${name} threw`);
  };
  try {
    const result = callback();
    if (isThenable(result)) (result as PromiseLike<unknown>).then(undefined, report);
  } catch (thrown) {
    report(thrown);
  }
}
