import { alterConfigs, type ConfigEntry, configSources, describeConfigs, kafkaErrorOf } from '@streambus/client/admin';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../base/errors.ts';
import type { PlannedChange, WantedSetting } from '../options/setting-options.ts';
import { throwFirst } from './refusals.ts';
import type { CommandTransport } from './transport.ts';

/** The prefix of the settings that Kafka lacks. It is easily forgotten, and too long to count as a typo. */
export const ownPrefix = 'streambus.';

type ConfiguredType = 'topic' | 'group';

/** Returns the settings that are set on each topic or group itself; empty if the user may not read them. */
export async function readOwnSettings(
  transport: CommandTransport,
  type: ConfiguredType,
  names: readonly string[],
): Promise<ReadonlyMap<string, Readonly<Record<string, string>>>> {
  const { values, errors } = await describeConfigs(transport, type, names);
  const failed = [...errors].filter(([, error]) => !kafkaErrorOf(error)?.endsWith('_AUTHORIZATION_FAILED'));
  throwFirst(new Map(failed), 'cannot read the settings of', transport.user, { operation: 'describeConfigs', type });
  return new Map(
    Array.from(values, ([resource, configs]) => {
      const own = configs.filter(({ configSource }) => configSource === configSources[type]);
      return [resource, Object.fromEntries(own.map(({ name, value }) => [name, value ?? '']))];
    }),
  );
}

/** Compares the settings in force with those after the change. @throws CliError for an unknown setting */
export async function planSettings(
  transport: CommandTransport,
  type: ConfiguredType,
  names: readonly string[],
  changes: readonly WantedSetting[],
): Promise<readonly PlannedChange[]> {
  if (changes.length === 0) return [];
  const { values, errors } = await describeConfigs(transport, type, names, { includeSynonyms: true });
  throwFirst(errors, 'cannot read the settings of', transport.user, { operation: 'describeConfigs', type });
  // Brokers list some settings only if they are set, or requested by name.
  const keys = changes.flatMap(({ key }) => [key, ownPrefix + key]);
  const named = await describeConfigs(transport, type, names, { includeSynonyms: true, keys });
  throwFirst(named.errors, 'cannot read the settings of', transport.user, { operation: 'describeConfigs', type });
  return [...values].flatMap(([name, listed]) => {
    const configs = [...listed, ...(named.values.get(name) ?? [])];
    for (const change of changes) requireSetting(change, configs, name);
    return changes.map(({ key, value }) => {
      const config = configs.find((each) => each.name === key);
      return { name, setting: key, from: config?.value ?? null, to: value ?? inherited(type, config) };
    });
  });
}

/** Brokers accept the removal of an unknown setting, and refuse its change with a list of all settings. */
function requireSetting({ key, value }: WantedSetting, configs: readonly ConfigEntry[], name: string): void {
  const known = configs.map((each) => each.name);
  const suggestion = didYouMean(known.includes(ownPrefix + key) ? ownPrefix + key : key, known);
  if (known.includes(key) || (value !== null && suggestion === '')) return;
  throw new CliError('CLI_FAILED', `cannot change ${name}: INVALID_CONFIG: there is no setting ${key}${suggestion}`);
}

/** The value that applies when the resource has none of its own. */
function inherited(type: ConfiguredType, config: ConfigEntry | undefined): string | null {
  if (config === undefined || config.configSource !== configSources[type]) return config?.value ?? null;
  return config.synonyms.find(({ source }) => source !== configSources[type])?.value ?? null;
}

/** Changes settings of topics or groups, or only validates the change. @throws CliError with the first error */
export async function alterSettings(
  transport: CommandTransport,
  type: ConfiguredType,
  names: readonly string[],
  changes: readonly WantedSetting[],
  options: { readonly validateOnly: boolean },
): Promise<void> {
  const entries = changes.map(({ key, value }) => [key, value] as const);
  const errors = await alterConfigs(transport, type, names, entries, options);
  throwFirst(errors, 'cannot change', transport.user, { operation: 'alterConfigs', type });
}
