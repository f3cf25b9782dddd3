import { type Clock, checkArgument, conforms, is, type Rule, withDeadline } from '@streambus/runtime';
import { optionalSignal } from '../api/call-options.ts';
import { RaftNodeError } from '../errors/errors.ts';
import type { StoreCallOptions } from './api.ts';
import type { Wait } from './calls.ts';
import { keyRule } from './table.ts';

export const watchRules: Readonly<Record<string, Rule>> = {
  signal: optionalSignal,
  prefix: is.optional(keyRule),
  requireLeader: is.optional(is.boolean),
};
export const callRules: Readonly<Record<string, Rule>> = {
  signal: optionalSignal,
  timeoutMs: is.optional(is.number(0)),
};
export const exportRules: Readonly<Record<string, Rule>> = { ...callRules, local: is.optional(is.boolean) };

/** An ignored option could leave a call waiting forever, so unknown ones are refused. @throws TypeError */
export function checkOptions(call: string, options: unknown, rules: Readonly<Record<string, Rule>>): void {
  if (options === undefined) return;
  if (conforms(options, is.signal)) throw new TypeError(`the options of ${call} are an AbortSignal; pass { signal }`);
  checkArgument(`options of ${call}`, options, is.object);
  for (const [name, rule] of Object.entries(rules))
    checkArgument(`${name} of ${call}`, Reflect.get(options as object, name), rule);
  for (const [name, value] of Object.entries(options as object)) {
    if (value === undefined || Object.hasOwn(rules, name)) continue;
    throw new TypeError(`${call} has no option ${name}; its options are ${Object.keys(rules).join(', ')}`);
  }
}

/** Runs a call with one signal that stands for both options. */
export function withCallOptions<Result>(
  clock: Clock,
  { signal, timeoutMs = Number.POSITIVE_INFINITY }: StoreCallOptions = {},
  run: (wait: Wait) => Promise<Result>,
): Promise<Result> {
  if (timeoutMs === Number.POSITIVE_INFINITY || signal?.aborted) return run(signal === undefined ? {} : { signal });
  let timeout: DOMException | undefined;
  const timeoutError = (): Error => {
    timeout = new DOMException(`${timeoutMs} ms (timeoutMs) have passed`, 'TimeoutError');
    return timeout;
  };
  const nameTimeout = (thrown: unknown): never => {
    if (timeout === undefined || !(thrown instanceof RaftNodeError) || thrown.cause !== timeout) throw thrown;
    const { code, message, retriable, outcome, cause } = thrown;
    throw new RaftNodeError(code, `timed out after ${timeoutMs} ms (timeoutMs): ${message}`, {
      retriable,
      outcome,
      cause,
    });
  };
  return withDeadline((ended) => run({ signal: ended }), { clock, timeoutMs, timeoutError, signal }).catch(nameTimeout);
}
