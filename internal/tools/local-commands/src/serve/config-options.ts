import type { CliContext } from '@streambus/cli';
import {
  assignmentsLayer,
  type BrokerConfig,
  type ConfigKey,
  type ConfigLayer,
  configKeys,
  type EffectiveConfig,
  environmentLayer,
  factsOfKey,
  flagOf,
  type Preset,
  propertyOf,
  resolveConfig,
} from '@streambus/settings';
import { type Command, Help, Option } from 'commander';
import { defaultMemoryBytes } from './default-memory.ts';
import { readIdentity } from './stored-data.ts';

export const namesInputFile: RegExp = /\.(?:(?:key|trust)store\.location|password\.file|key\.file)$/;

/** The help group of the flags that help omits. Unlike hidden flags, they are still completed and suggested. */
const otherSettings = 'Other settings:';

/** The settings that most brokers need. Help shows only these. */
const commonKeys: readonly ConfigKey[] = [
  'data.dir',
  'kafka.listen',
  'kafka.advertise',
  'admin.listen',
  'node.id',
  'num.partitions',
  'log.retention.ms',
  'log.level',
];

/** Adds a flag for every key, `--config` and `--set`. */
export function addConfigOptions(command: Command): void {
  for (const key of commonKeys) command.addOption(optionFor(key));
  command
    .option(
      '--config <FILE>',
      'a JSON file with configuration keys, or server.properties of Apache Kafka (environment: STREAMBUS_CONFIG)',
    )
    .option('--set <KEY=VALUE>', 'set a configuration key; may be repeated', (value, earlier: string[] = []) => [
      ...earlier,
      value,
    ]);
  for (const key of configKeys) {
    // Other users can read the arguments of a process.
    if (factsOfKey(key).isSecret || commonKeys.includes(key)) continue;
    command.addOption(optionFor(key).helpGroup(otherSettings));
  }
  command.configureHelp({
    ...command.configureHelp(),
    formatItemList: (heading, items, helper) =>
      heading === otherSettings ? [] : new Help().formatItemList(heading, items, helper),
  });
}

function optionFor(key: ConfigKey): Option {
  const { description, defaultText, placeholder, type } = factsOfKey(key);
  // A boolean flag needs no value: --listen-insecure means true.
  const value = type === 'boolean' ? `[${placeholder}]` : `<${placeholder}>`;
  return new Option(`${flagOf(key)} ${value}`, `${description.replace(/\.(?: .*)?$/s, '')} (default: ${defaultText})`);
}

/** The help text that {@link addConfigOptions} prints below the flags. */
export const configHelp = `
Every setting has a flag and a variable, such as --log-segment-bytes and
STREAMBUS_LOG_SEGMENT_BYTES. Precedence: flag, --set, environment, file, preset,
default. "streambus config" lists all settings with their values and sources.`;

/** The configuration that results from a command's flags, environment and file. @throws ConfigError */
export async function readEffectiveConfig(
  options: Readonly<Record<string, unknown>>,
  context: CliContext,
  preset?: { readonly name: string; readonly values: Preset },
): Promise<EffectiveConfig> {
  const layers: ConfigLayer[] = [flagsLayer(options), environmentLayer(context.environment)];
  if (preset !== undefined) layers.push({ kind: 'preset', ...preset });
  if (Array.isArray(options['set'])) layers.push(assignmentsLayer(options['set']));
  const path = options['config'] ?? context.environment['STREAMBUS_CONFIG'];
  if (typeof path === 'string' && path !== '') {
    // Loaded lazily: the tables of Kafka's settings are large, and most brokers have no file.
    layers.push(await (await import('./config-files.ts')).readConfigFile(context, path));
  } else if (options['config'] === '') {
    // An unset shell variable loses the settings just as an emptied file does.
    layers.push({ kind: 'file', name: '""', values: {} });
  }
  const memoryBytes = defaultMemoryBytes(context.environment, () => resolveConfig(layers).config.processes);
  const effective = resolveConfig(layers, memoryBytes);
  const files = effective.entries.filter(({ key, source }) => source !== 'default' && namesInputFile.test(key));
  if (files.length > 0) await (await import('./config-files.ts')).refusePipes(context, files);
  const { config, doubts } = effective;
  // The last start can reopen a doubt that seems settled.
  const hasDoubts = doubts.length > 0 || layers.some((layer) => layer.doubts?.length);
  if (!hasDoubts || config.storage === 'memory') return effective;
  const identity = await readIdentity(context.disk, config.dataDir + subdirectoryOf(options, config));
  return resolveConfig(layers, memoryBytes, identity?.lastStart);
}

/** The path of the first broker's data within `data.dir`: with `dev --brokers`, each broker has a subdirectory. */
export function subdirectoryOf(options: Readonly<Record<string, unknown>>, { nodeId }: BrokerConfig): string {
  return Number(options['brokers']) > 1 ? `/broker-${nodeId}` : '';
}

/** Commander names an option as the configuration names a property. */
function flagsLayer(options: Readonly<Record<string, unknown>>): ConfigLayer {
  const values: Record<string, unknown> = {};
  for (const key of configKeys) {
    const value = options[propertyOf(key)];
    if (value !== undefined) values[key] = value;
  }
  return { kind: 'flag', values };
}
