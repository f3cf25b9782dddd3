import { CoordinatorError } from './errors.ts';

/** The default and the range of each option. */
export type OptionRules<Name extends string> = Readonly<
  Record<Name, readonly [fallback: number, lowest: number, highest: number]>
>;

/** Validates the options and adds the defaults. @throws CoordinatorError `COORDINATOR_OPTION_INVALID` */
export function resolveOptions<Name extends string>(
  rules: OptionRules<Name>,
  options: { readonly [Key in Name]?: number | undefined },
): Record<Name, number> {
  const resolved = (Object.keys(rules) as Name[]).map((name) => {
    const [fallback, lowest, highest] = rules[name];
    return [name, checkOption(name, options[name] ?? fallback, lowest, highest)];
  });
  return Object.fromEntries(resolved);
}

export function checkOption(name: string, value: number, lowest: number, highest: number = 2 ** 31 - 1): number {
  if (Number.isSafeInteger(value) && value >= lowest && value <= highest) return value;
  throw new CoordinatorError(
    'COORDINATOR_OPTION_INVALID',
    `${name} is ${value}; it must be an integer from ${lowest} to ${highest}`,
  );
}
