import { isObject, type OptionsReader, type Rule, showValue } from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalid } from '../errors/client-error.ts';
import { maxTimerMs } from '../max-timer.ts';

/** The schema of a value that is accepted as it is. */
export type Checked<Value> = z.ZodMiniCustom<Value, Value>;

export function required<Value>([test, allowed]: Rule): Checked<Value> {
  return z.custom<Value>(test, allowed);
}

export function optional<Value>(rule: Rule): z.ZodMiniOptional<Checked<Value>> {
  return z.optional(required<Value>(rule));
}

export function withDefault<Value>(rule: Rule, value: Value): z.ZodMiniDefault<Checked<Value>> {
  return z._default(required<Value>(rule), value as z.core.util.NoUndefined<Value>);
}

/** By default up to the longest delay of a timer. */
export function milliseconds(min: number, max: number = maxTimerMs): Rule {
  const end = max === Infinity ? ', or Infinity' : max >= Number.MAX_SAFE_INTEGER ? '' : ` to ${max}`;
  return [
    (value) => typeof value === 'number' && value >= min && value <= max,
    `a number of milliseconds from ${min}${end}`,
  ];
}

/** Checks one argument. @param name - such as `the codec of nullable` @throws ClientError `CLIENT_INVALID` */
export function check(name: string, value: unknown, [test, allowed]: Rule): void {
  if (!test(value)) throw invalid(`${name} is ${showValue(value)}; it must be ${allowed}`);
}

/** Refuses unknown options instead of warning. Unlike `z.strictObject`, it ignores those that are `undefined`. */
export function strictly<Options>(what: string, read: OptionsReader<Options>): (options: Options) => Options {
  let known: readonly string[] | undefined;
  return (options) => {
    known ??= read.describe().map(({ name }) => name);
    for (const name in isObject(options) && !Array.isArray(options) ? options : {})
      if (!known.includes(name) && Reflect.get(options as object, name) !== undefined)
        throw invalid(`${what} has no option ${name}; its options are ${known.join(', ')}`);
    return read(options);
  };
}
