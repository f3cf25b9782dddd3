import { checkFields, checkResult, conforms, is, type Rule, warnOnce } from '@streambus/runtime';

export const optionalSignal: Rule = is.optional(is.signal);

/** Checks the options of a call whose only option is `signal`. @throws TypeError */
export function signalOf(
  what: string,
  options: { readonly signal?: AbortSignal } | undefined,
): AbortSignal | undefined {
  if (options === undefined) return undefined;
  checkFields(what, options, { signal: optionalSignal });
  // The store and the messenger take `timeoutMs`. Here it would leave the call without a limit.
  if (options.signal === undefined && (conforms(options, is.signal) || Reflect.get(options, 'timeoutMs') !== undefined))
    warnOnce(
      `${what} ignores its options, and waits without a limit; pass { signal: AbortSignal.timeout(ms) }`,
      'SB_RAFT_TIMEOUT_IGNORED',
    );
  return options.signal;
}

const anything: Rule = [() => true, 'synchronously'];

/** Passes on the result of a callback that must have done its work when it returns. @throws TypeError for a promise */
export function synchronous<Result>(result: Result, callback: string): Result {
  return checkResult(callback, result, anything);
}
