import type { Logger } from '../base/logger.ts';
import { inputError } from '../base/programming-errors.ts';
import { isPromise } from '../base/realms.ts';
import { conforms, is, type Rule, showValue } from './rules.ts';
import { warnOfUnknownKeys } from './unknown-keys.ts';

/**
 * Checks one argument. On a hot path, create the rule once.
 *
 * @throws TypeError that names the argument, its value and what is allowed
 */
export function checkArgument(name: string, value: unknown, rule: Rule): void {
  if (!conforms(value, rule)) throw new TypeError(`${name} is ${showValue(value, name)}; it must be ${rule[1]}`);
}

/**
 * Checks what a callback of the application has returned. The error is not taken for a bug in StreamBus.
 *
 * @throws TypeError
 */
export function checkResult<Result>(callback: string, result: Result, rule: Rule): Result {
  if (conforms(result, rule) && !isPromise(result)) return result;
  // The error below reports the mistake. A rejection would also end the process.
  if (isPromise(result)) result.catch(() => {});
  const shown = result === undefined ? 'nothing' : showValue(result, callback);
  throw inputError(new TypeError(`${callback} returned ${shown}; it must return ${rule[1]}`));
}

/**
 * Checks an object without zod, and warns of keys that look misspelled.
 *
 * @param what - the call, such as `createNodeNetwork`
 * @param createError - default: a TypeError
 */
export function checkFields<Options extends object>(
  what: string,
  options: Options,
  rules: { readonly [Name in keyof Options]-?: Rule },
  logger?: Pick<Logger, 'warn'>,
  createError: (message: string) => Error = (message) => new TypeError(message),
): void {
  if (!conforms(options, is.object))
    throw createError(`the options of ${what} are ${showValue(options, 'secret')}; they must be an object`);
  warnOfUnknownKeys(options, Object.keys(rules), { what, logger, isOpen: true });
  for (const name in rules) {
    const rule = rules[name];
    const value: unknown = Reflect.get(options, name);
    if (!conforms(value, rule))
      throw createError(`${name} of ${what} is ${showValue(value, name)}; it must be ${rule[1]}`);
  }
}
