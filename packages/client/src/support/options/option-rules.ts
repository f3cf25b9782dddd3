import { isObject } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import { warnOnce } from './warn-once.ts';

export interface OptionRule {
  readonly allowed: string;
  isAllowed(value: unknown): boolean;
  /** The value is omitted from error messages. */
  readonly isSecret?: boolean;
  /** Copies an allowed value that the caller could change later. */
  copy?(value: unknown): unknown;
}

/** Accepts signals of other realms too, such as those of jsdom. */
export const signalRule: OptionRule = {
  allowed: 'an AbortSignal',
  isAllowed: (value) => isObject(value) && 'aborted' in value && hasMethods(value, ['addEventListener']),
};

/**
 * Checks the options of a call. `undefined` stands for the default, and an unknown option causes a process warning.
 *
 * @param what - the call, such as `read`
 * @throws ClientError `CLIENT_INVALID` that names every problem
 */
export function checkOptions(
  what: string,
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  required: readonly string[] = [],
): void {
  if (!isObject(options))
    throw new ClientError('CLIENT_INVALID', `the options of ${what} are ${show(options)}; they must be an object`);
  const problems = findProblems(what, options, rules, (name) => `${name} of ${what}`);
  for (const name of required)
    if (Reflect.get(options, name) === undefined)
      problems.push(`${name} of ${what} is missing; allowed: ${rules[name]?.allowed}`);
  if (problems.length > 0) throw new ClientError('CLIENT_INVALID', problems.join('; '));
}

/**
 * Like {@link checkOptions}, for options that are read after the call has returned.
 *
 * @returns a copy of the known options, which later changes by the caller do not affect
 */
export function acceptOptions<Options extends object>(
  what: string,
  options: Options,
  rules: Readonly<Record<string, OptionRule>>,
  required?: readonly string[],
): Options {
  checkOptions(what, options, rules, required);
  const own = copyFields(options, Object.keys(rules));
  for (const [name, value] of Object.entries(own)) Reflect.set(own, name, rules[name]?.copy?.(value) ?? value);
  return own;
}

/** Copies those of the named fields that are defined. Unlike a spread, it includes getters and inherited fields. */
export function copyFields<Fields extends object>(source: Fields, names: readonly string[]): Fields {
  const entries = names.map((name) => [name, Reflect.get(source, name)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** Describes each invalid option, and warns of unknown ones. @param label - how a message refers to an option */
export function findProblems(
  what: string,
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  label: (name: string) => string,
): string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule !== undefined) {
      if (rule.isAllowed(value)) return [];
      return [`${label(name)} is ${rule.isSecret ? 'not valid' : show(value)}; allowed: ${rule.allowed}`];
    }
    // `ssl` is the kafkajs name. Ignoring it would send passwords and records unencrypted.
    if (name === 'ssl' && 'tls' in rules) return [`${what} has no option ssl; its name is tls`];
    const hint =
      name === 'until' && 'group' in rules
        ? 'a member of a group does not stop at the end, only a read without a group does'
        : `its options are ${Object.keys(rules).join(', ')}`;
    warnOnce(`${what} has no option ${name}, and ignores it; ${hint}`);
    return [];
  });
}

export function hasMethods(value: unknown, names: readonly string[]): boolean {
  return (isObject(value) || typeof value === 'function') && names.every((name) => isMethod(value, name));
}

function isMethod(value: object, name: string): boolean {
  return typeof Reflect.get(value, name) === 'function';
}

/** Formats any value for an error message. */
export function show(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value) && value.length === 0) return 'an empty array';
  // An object without a prototype cannot be converted to a string, and a plain one says only [object Object].
  const isPlain = isObject(value) && (!('toString' in value) || String(value) === '[object Object]');
  return isPlain ? 'an object' : String(value);
}
