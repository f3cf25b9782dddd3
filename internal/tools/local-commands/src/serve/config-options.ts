import { type CliContext, decodeProperties, readTextFile } from '@streambus/cli';
import { readWholeFile, toError } from '@streambus/runtime';
import {
  assignmentsLayer,
  type BrokerConfig,
  ConfigError,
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
import { type Command, Option } from 'commander';

const message = 'settings of Apache Kafka that are not used, or work differently';

/** The settings that most brokers need. Help shows them before the sections of all others. */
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
    const { section, isSecret } = factsOfKey(key);
    // Other users can read the arguments of a process.
    if (isSecret || commonKeys.includes(key)) continue;
    command.addOption(optionFor(key).helpGroup(`${section}:`));
  }
}

function optionFor(key: ConfigKey): Option {
  const { description, defaultText, placeholder, type } = factsOfKey(key);
  // A boolean flag needs no value: --listen-insecure means true.
  const value = type === 'boolean' ? `[${placeholder}]` : `<${placeholder}>`;
  return new Option(`${flagOf(key)} ${value}`, `${description} (default: ${defaultText})`);
}

/** The help text that {@link addConfigOptions} prints below the flags. */
export const configHelp = `
Precedence: flag, --set, environment, file, preset, default. The environment
variable of log.segment.bytes is STREAMBUS_LOG_SEGMENT_BYTES. "streambus config"
with the same flags shows the configuration in effect, and its sources.`;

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
    const { fileLayer } = await import('@streambus/settings/files');
    layers.push(fileLayer(path, await readText(context, path)));
  }
  return resolveConfig(layers);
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

async function readText(context: CliContext, path: string): Promise<string> {
  try {
    return await readTextFile(context, path);
  } catch (error) {
    // Java reads its files as Latin-1.
    const isJava = /\.properties$/i.test(path);
    const text = isJava ? await readWholeFile(context.disk, path).then(decodeProperties, () => undefined) : undefined;
    if (text !== undefined && !text.includes('\0')) return text;
    throw new ConfigError({
      code: 'CONFIG_BAD_FILE',
      message: `the configuration file ${path} ${toError(error).message}`,
    });
  }
}

/** Reports once how Kafka's settings were handled: as text on a terminal, and as a log line otherwise. */
export function reportNotes(
  { config, notes }: Pick<EffectiveConfig, 'notes'> & { readonly config: Pick<BrokerConfig, 'logFormat' | 'logLevel'> },
  { stderr, clock }: Pick<CliContext, 'stderr' | 'clock'>,
): void {
  const isTerminal = stderr.isTTY === true;
  // On a terminal, show the notes even if the log level hides informational lines.
  if (notes.length === 0 || !(isTerminal || ['debug', 'info'].includes(config.logLevel))) return;
  const isText = config.logFormat === 'pretty' || (config.logFormat === 'auto' && isTerminal);
  const settings = Object.fromEntries(notes.flatMap(({ names, reason }) => names.map((name) => [name, reason])));
  const line = { level: 'info', time: clock.wallTimeMs(), settings, msg: message };
  stderr.write(isText ? formatNotes(notes) : `${JSON.stringify(line)}\n`);
}

/** The notes as text for a terminal. */
export function formatNotes(notes: EffectiveConfig['notes']): string {
  const lines = notes.map(({ names, reason }) => `  ${names.join(', ')}\n      ${reason}\n`);
  return notes.length === 0 ? '' : `${message}:\n${lines.join('')}`;
}
