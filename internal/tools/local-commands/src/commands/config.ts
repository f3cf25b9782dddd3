import {
  addBootstrapAliases,
  addSecurityOptions,
  type CliContext,
  type DynamicSetting,
  formatTable,
  printResult,
  type ResultOptions,
  readChangedSettings,
} from '@streambus/cli';
import { type ConfigEntry, developerCommandPreset } from '@streambus/settings';
import type { Command } from 'commander';
import { formatNotes } from '../serve/config-notes.ts';
import { addConfigOptions, configHelp, readEffectiveConfig } from '../serve/config-options.ts';

const examples = `
Dynamic settings ("streambus cluster settings") override all of these.
--bootstrap includes them.

Examples:
  streambus config
  STREAMBUS_NODE_ID=2 streambus config --set log.retention.ms=3600000
  streambus config --dev --json
  streambus config --config broker.json --bootstrap 127.0.0.1:9092`;

interface ConfigCommandOptions extends Readonly<Record<string, unknown>>, ResultOptions {
  readonly dev?: true;
  readonly bootstrap?: string;
}

/** `streambus config`: what would be in effect, and why. */
export function define(command: Command, context: CliContext): void {
  command
    .option('--json', 'print JSON')
    .option('--dev', 'include the preset of "streambus dev"')
    .option('--bootstrap <HOST:PORT>', 'a running broker, whose dynamic settings are included');
  addBootstrapAliases(command);
  addSecurityOptions(command);
  addConfigOptions(command);
  command.addHelpText('after', `${configHelp}\n${examples}`);
  command.action(async (options: ConfigCommandOptions) => {
    const preset = options.dev === true ? { name: 'dev', values: developerCommandPreset } : undefined;
    const effective = await readEffectiveConfig(options, context, preset);
    const { config, entries } = effective;
    context.stderr.write(formatNotes(effective));
    const changed = options.bootstrap === undefined ? [] : await readChangedSettings(config.nodeId, options, context);
    const inForce = entries.map((entry) => withChange(entry, changed));
    const byKey = inForce.map(({ key, value, source, from }) => [key, { value, source, from }]);
    printResult(context, options, Object.fromEntries(byKey), toTable(inForce));
  });
}

interface ShownEntry extends Pick<ConfigEntry, 'key' | 'value' | 'from'> {
  readonly source: string;
}

function withChange(entry: ConfigEntry, changed: readonly DynamicSetting[]): ShownEntry {
  const change = changed.find(({ key }) => key === entry.key);
  if (change === undefined) return entry;
  const scope = change.broker === null ? 'for all brokers' : `for broker ${change.broker}`;
  const from = `changed ${scope} while they ran, and not ${entry.value} (${entry.from})`;
  return { key: entry.key, value: change.value, source: 'changed', from };
}

function toTable(entries: readonly ShownEntry[]): string {
  return formatTable(
    ['KEY', 'VALUE', 'FROM'],
    entries.map(({ key, value, from }) => [key, value, from]),
  );
}
