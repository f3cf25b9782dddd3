import { isJsonObject } from '@streambus/runtime';
import {
  type BrokerConfig,
  ConfigError,
  type ConfigProblem,
  configKeys,
  didYouMean,
  propertyOf,
  unknownKeyHint,
} from '@streambus/settings';

/** The allowed values of an option, as text and as a check. */
export interface OptionRule {
  readonly allowed: string;
  /** Whether messages must not contain the value. Default false. */
  readonly isSecret?: boolean;
  isAllowed(value: unknown): boolean;
}

/** A port number, 0 for any that is free. */
export const portRule: OptionRule = {
  allowed: 'an integer from 0 to 65535',
  isAllowed: (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= 65_535,
};

/** Whether a value is an object with a path in `dir`. */
export function isDirectoryChoice(value: unknown): boolean {
  return (
    typeof value === 'object' && value !== null && 'dir' in value && typeof value.dir === 'string' && value.dir !== ''
  );
}

/** An object of settings, whose values are checked like those of the command line. */
export const configRule: OptionRule = {
  allowed: 'an object of settings, such as { numPartitions: 6 }',
  isAllowed: isJsonObject,
};

/**
 * Refuses unknown options and invalid values: a mistyped option would otherwise be ignored.
 *
 * @param caller - name of the function with these options
 * @param taken - settings of `config` that the caller sets itself
 * @throws ConfigError with all problems
 */
export function checkOptions<Options extends { readonly config?: Partial<BrokerConfig> }>(
  caller: string,
  options: Options,
  rules: { readonly [Name in keyof Options]-?: OptionRule },
  taken: readonly (keyof BrokerConfig)[] = [],
): void {
  const problems = checkValues(caller, options, rules);
  const properties = configKeys.map(propertyOf);
  const names: readonly string[] = [...properties, ...configKeys];
  for (const name of Object.keys(options.config ?? {})) {
    if (!names.includes(name)) {
      const message = `config has no setting ${name}${unknownKeyHint(name, properties)}`;
      problems.push({ code: 'CONFIG_UNKNOWN_KEY', message });
    }
    const own = taken.find((property) => property === name);
    if (own === undefined) continue;
    problems.push({ code: 'CONFIG_CONFLICT', message: `config.${own} is set; allowed: none, as ${caller} chooses it` });
  }
  refuseProblems(problems);
}

/** @throws ConfigError if there are any problems */
export function refuseProblems([first, ...others]: readonly ConfigProblem[]): void {
  if (first !== undefined) throw new ConfigError(first, ...others);
}

/**
 * Compares options with their rules.
 *
 * @returns the problems
 * @throws ConfigError if `options` is not an object
 */
export function checkValues<Options extends object>(
  caller: string,
  options: Options,
  rules: { readonly [Name in keyof Options]-?: OptionRule },
): ConfigProblem[] {
  if (typeof options !== 'object' || options === null) {
    const message = `${caller} was given ${JSON.stringify(options)}; allowed: an object of options`;
    throw new ConfigError({ code: 'CONFIG_BAD_VALUE', message });
  }
  const problems: ConfigProblem[] = [];
  const known = new Map<string, OptionRule>(Object.entries(rules));
  for (const [name, value] of Object.entries(options)) {
    const rule = known.get(name);
    if (rule === undefined) problems.push(unknown(`${caller} has no option ${name}`, name, [...known.keys()]));
    else if (value !== undefined && !rule.isAllowed(value)) problems.push(badValue(caller, name, value, rule));
  }
  return problems;
}

function unknown(what: string, name: string, candidates: readonly string[]): ConfigProblem {
  const hint = didYouMean(name, candidates) || `; allowed: ${candidates.slice(0, 10).join(', ')}`;
  return { code: 'CONFIG_UNKNOWN_KEY', message: `${what}${hint}` };
}

function badValue(caller: string, name: string, value: unknown, { allowed, isSecret }: OptionRule): ConfigProblem {
  if (isSecret === true)
    return { code: 'CONFIG_BAD_VALUE', message: `${name} of ${caller} is invalid; allowed: ${allowed}` };
  const shown = typeof value === 'function' ? 'a function' : (JSON.stringify(value) ?? String(value));
  return { code: 'CONFIG_BAD_VALUE', message: `${name} of ${caller} is ${shown}; allowed: ${allowed}` };
}
