import { defineOptions, is, type OptionsReader, reworded, type WithDefaults } from '@streambus/runtime';
import {
  type BrokerConfig,
  ConfigError,
  type ConfigProblem,
  configKeys,
  propertyOf,
  unknownKeyHint,
} from '@streambus/settings';
import * as z from 'zod/mini';
import type { StartBrokerOptions } from './broker-options.ts';

/** Unknown options are errors here: a test with a mistyped option would pass without testing what it should. */
export function invalidOptions(message: string, problems: readonly string[] = []): ConfigError {
  const toProblem = (text: string): ConfigProblem => ({
    code: /^\w+ has no option/.test(text) ? 'CONFIG_UNKNOWN_KEY' : 'CONFIG_BAD_VALUE',
    message: text,
  });
  const [first = message, ...others] = problems;
  return new ConfigError(toProblem(first), ...others.map(toProblem));
}

export const directory = (): z.ZodMiniType<{ dir: string }> =>
  z.strictObject({ dir: z.string().check(z.minLength(1)) });
export const config = (): z.ZodMiniDefault<z.ZodMiniType<Partial<BrokerConfig>>> =>
  z._default(
    z.pipe(
      z.custom<Partial<BrokerConfig>>(...reworded(is.object, 'an object of settings, such as { numPartitions: 6 }')),
      z.transform(withoutUndefined),
    ),
    {},
  );

function withoutUndefined(settings: Partial<BrokerConfig>): Partial<BrokerConfig> {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}

export const readBrokerOptions: OptionsReader<
  StartBrokerOptions,
  WithDefaults<StartBrokerOptions, 'port' | 'adminPort' | 'logger'>
> = defineOptions(
  'startBroker',
  () => {
    const port = z.optional(z.custom<number>(...is.integer(0, 65_535)));
    return z.strictObject({
      port,
      adminPort: port,
      storage: z._default(
        z.union([z.enum(['memory', 'temp']), directory()], "'memory', 'temp' or { dir: 'a path' }"),
        'memory',
      ),
      config: config(),
      logger: z.optional(
        z.custom<StartBrokerOptions['logger']>(
          ...is.withMethods('a logger', 'debug', 'info', 'warn', 'error', 'child'),
        ),
      ),
    });
  },
  invalidOptions,
);

/**
 * Checks the names of settings. Their values are checked like those of the command line.
 *
 * @param taken - settings that the caller sets itself
 * @throws ConfigError with all problems
 */
export function checkSettingNames(
  caller: string,
  settings: Partial<BrokerConfig>,
  taken: readonly (keyof BrokerConfig)[],
): void {
  const problems: ConfigProblem[] = [];
  const properties = configKeys.map(propertyOf);
  const names: readonly string[] = [...properties, ...configKeys];
  for (const name of Object.keys(settings)) {
    if (!names.includes(name)) {
      const message = `config has no setting ${name}${unknownKeyHint(name, properties)}`;
      problems.push({ code: 'CONFIG_UNKNOWN_KEY', message });
    }
    const own = taken.find((property) => property === name);
    if (own === undefined) continue;
    problems.push({ code: 'CONFIG_CONFLICT', message: `config.${own} is set; allowed: none, as ${caller} chooses it` });
  }
  const [first, ...others] = problems;
  if (first !== undefined) throw new ConfigError(first, ...others);
}
