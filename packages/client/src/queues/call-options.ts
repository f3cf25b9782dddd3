import { isDeepStrictEqual } from 'node:util';
import { conforms, is, isObject, onAbort, type Rule, showValue } from '@streambus/runtime';
import type { RetryFailedOptions } from '../admin/operations/jobs.ts';
import { ClientError, invalid } from '../support/errors/client-error.ts';
import type { ClientSettings } from '../support/options/connect-options.ts';
import { check } from '../support/options/schemas.ts';
import { warnOrRefuse } from '../support/options/strict.ts';
import { namesIn, refuseAborted, withoutIteration } from '../support/options/surplus.ts';
import type { RateLimitOptions } from './queue.ts';

type Settings = Pick<ClientSettings, 'strict'>;

/** Returns the signal among the last arguments of a call. Anything else there is reported, since it has no effect. */
export function signalIn(
  settings: Settings,
  method: string,
  extra: readonly unknown[],
  otherOptions: readonly string[] = [],
): AbortSignal | undefined {
  const [options, ...rest] = withoutIteration(extra);
  const report = (message: string): void => warnOrRefuse(settings, invalid(message), 'SB_IGNORED_ARGUMENT');
  if (rest.some((each) => each !== undefined)) report(`${method} of a queue takes no argument after its options`);
  if (options === undefined) return undefined;
  if (!conforms(options, is.object) || conforms(options, is.signal)) {
    report(`the last argument of ${method} is not an object of options; it must be one such as { signal }`);
    return undefined;
  }
  refuseKey(`${method} of a queue does not select by key`, options);
  const { signal, ...others } = options as { readonly signal?: unknown };
  const known =
    otherOptions.length === 0
      ? 'its only option is signal'
      : `its options are ${['signal', ...otherOptions.slice(0, -1)].join(', ')} and ${otherOptions.at(-1)}`;
  for (const name of namesIn(others)) report(`${method} has no option ${name}; ${known}`);
  if (signal === undefined || conforms(signal, is.signal)) return signal as AbortSignal | undefined;
  report(`signal of ${method} is ${showValue(signal)}; it must be ${is.signal[1]}`);
  return undefined;
}

/** Like {@link signalIn}, for a call with further options. @throws ClientError `CLIENT_INVALID` */
export function optionsIn<Options extends { readonly signal?: AbortSignal | undefined }>(
  settings: Settings,
  method: string,
  extra: readonly unknown[],
  rules: Readonly<Record<Exclude<keyof Options, 'signal'>, Rule>>,
): Options {
  const [first, ...rest] = extra;
  const options: object = isObject(first) ? first : {};
  const found: Record<string, unknown> = {};
  for (const [name, rule] of Object.entries<Rule>(rules)) {
    const value: unknown = Reflect.get(options, name);
    // An AbortController is a valid argument, and its `abort` is a method.
    if (value === undefined || typeof value === 'function') continue;
    check(`${name} of ${method}`, value, rule);
    found[name] = value;
  }
  const names = Object.keys(rules);
  // Without its `addId`, a call would apply to another add of the id.
  const isMisspelled = namesIn(options).some((name) => name !== 'addId' && /^add[_-]?id$/i.test(name));
  if (Object.keys(found).length === 0 && !isMisspelled)
    return { signal: signalIn(settings, method, extra, names) } as Options;
  const others = Object.fromEntries(Object.entries(options).filter(([name]) => !(name in found)));
  others['signal'] = Reflect.get(options, 'signal');
  return { ...found, signal: signalIn({ strict: true }, method, [others, ...rest], names) } as Options;
}

/** Reports the arguments that a call ignores. @param rule - such as `pause takes no argument` */
export function reportExtra(settings: Settings, extra: readonly unknown[], rule: string): void {
  const ignored = withoutIteration(extra);
  for (const each of ignored) refuseKey(rule, each);
  if (ignored.some((each) => each !== undefined)) warnOrRefuse(settings, invalid(rule), 'SB_IGNORED_ARGUMENT');
}

/** Returns the options among the arguments of `retryFailed`, and reports anything else. */
export function retryOptionsIn(settings: Settings, extra: readonly unknown[]): RetryFailedOptions {
  const rule =
    'retryFailed takes no argument but the options { includeSuperseded }, and retries all failed jobs; for one, call retry() on the job that get(id) returns';
  const [options, ...rest] = extra;
  if (!isObject(options) || !('includeSuperseded' in options || isDeepStrictEqual(options, {}))) {
    const [name] = isObject(options) && !Array.isArray(options) ? namesIn(options) : [];
    reportExtra(settings, extra, name === undefined ? rule : `${rule}; it has no option ${name}`);
    return {};
  }
  const { includeSuperseded, ...others }: RetryFailedOptions = options;
  check('includeSuperseded of retryFailed', includeSuperseded, is.optional(is.boolean));
  const [unknown] = namesIn(others);
  if (unknown !== undefined)
    throw invalid(`retryFailed has no option ${unknown}; its only option is includeSuperseded`);
  reportExtra(settings, rest, rule);
  return { includeSuperseded };
}

/** Returns `eachKey` from the further arguments of `setRateLimit`, and reports anything else. */
export function eachKeyIn(settings: Settings, limit: unknown, extra: readonly unknown[]): boolean {
  const rule =
    'setRateLimit takes a limit, which applies to the whole queue unless the options { eachKey: true } follow';
  // A misplaced or misspelled option would limit all keys together.
  const hasOption = (value: unknown): value is RateLimitOptions =>
    isObject(value) && namesIn(value).some((name) => /^(each|per)[_-]?key$/i.test(name));
  if (hasOption(limit)) throw invalid(`${rule}; pass them as the second argument`);
  const [options, ...rest] = extra;
  if (!hasOption(options) && !(isObject(options) && ('eachKey' in options || isDeepStrictEqual(options, {})))) {
    const [name] = isObject(options) && !Array.isArray(options) ? namesIn(options) : [];
    reportExtra(settings, extra, name === undefined ? rule : `${rule}; it has no option ${name}`);
    return false;
  }
  const { eachKey, ...others }: RateLimitOptions = options;
  check('eachKey of setRateLimit', eachKey, is.optional(is.boolean));
  const [unknown] = namesIn(others);
  if (unknown !== undefined) throw invalid(`setRateLimit has no option ${unknown}; its only option is eachKey`);
  reportExtra(settings, rest, rule);
  return eachKey === true;
}

/** A call that is meant for the jobs of one tenant must not affect or return those of all. */
function refuseKey(rule: string, argument: unknown): void {
  if (
    !isObject(argument) ||
    namesIn(argument)
      .filter((name) => name !== 'signal')
      .join() !== 'key'
  )
    return;
  throw invalid(
    `${rule}; the call with { key } has done nothing, because it would apply to every key; the functions listJobs, countJobs and removeJobs select by key`,
  );
}

/** A further argument of `clear` probably selects some jobs, as in BullMQ's `clean`, and all would be deleted. */
export function checkClearArguments(settings: Settings, state: string, extra: readonly unknown[]): void {
  const rule = `clear takes only a state, and removes all ${state} jobs`;
  // `map` and `forEach` pass the index and the array.
  if (Array.isArray(extra[1]) && extra[1][extra[0] as number] === state) return;
  refuseAborted('clear', extra);
  const filter = extra.find(maySelect);
  if (filter === undefined) reportExtra(settings, extra, rule);
  else
    throw invalid(
      `${rule}; it has removed none, because a further argument is ${showValue(filter)}; the function removeJobs selects by key or age`,
    );
}

function maySelect(argument: unknown): boolean {
  if (!isObject(argument)) return argument !== undefined && argument !== null && typeof argument !== 'boolean';
  // A key that is undefined is a tenant that the caller has failed to find.
  if ('key' in argument) return true;
  return Object.getPrototypeOf(argument) !== Object.prototype || namesIn(argument).some((name) => name !== 'signal');
}

/**
 * Rejects as soon as the signal is aborted. A request that has been sent continues.
 *
 * @param what - such as `get of the queue mails`
 * @param outcome - of a call that has begun
 */
export function abortable<Result>(
  signal: AbortSignal | undefined,
  what: string,
  outcome: 'rejected' | 'unknown',
  call: () => Promise<Result>,
): Promise<Result> {
  if (signal === undefined) return call();
  const aborted = (known: typeof outcome): ClientError =>
    new ClientError('CLIENT_ABORTED', `${what} was aborted by its signal`, { cause: signal.reason, outcome: known });
  if (signal.aborted) return Promise.reject(aborted('rejected'));
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const stopListening = onAbort(signal, () => reject(aborted(outcome)));
  call().then(resolve, reject);
  return promise.finally(stopListening);
}
