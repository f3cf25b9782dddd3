import { topicConfigDefinitions } from '@streambus/metadata';
import { suggest } from '@streambus/settings';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { ownPrefix } from '../../client/setting-plan.ts';
import { pairsOption } from '../../options/options.ts';
import { type StrictOption, warnOrRefuse } from '../../options/strict.ts';

/** The settings of a topic, as a command is given them. */
export interface ConfigOption extends StrictOption {
  readonly config?: readonly (readonly [string, string])[];
}

export function addConfigOption(command: Command): void {
  command.option(
    '--config <KEY=VALUE>',
    'a topic configuration, such as retention.ms=3600000; may be repeated',
    pairsOption,
  );
}

/** @param settings - all that a topic sets itself after a change @throws CliError CLI_USAGE with `--strict` */
export function warnOfIdleValidation(
  context: CliContext,
  options: StrictOption,
  topic: string,
  settings: Readonly<Record<string, string | null | undefined>>,
): void {
  const isOn = (name: string): boolean => settings[name]?.trim().toLowerCase() === 'true';
  const needed = ['confluent.value.schema.validation', 'confluent.key.schema.validation'];
  if (!isOn('streambus.schema.validation.content') || needed.some(isOn)) return;
  const problem = `streambus.schema.validation.content checks nothing in ${topic} without ${needed.join(' or ')}`;
  warnOrRefuse(context, options, problem, 'SB_IDLE_CONTENT_CHECK');
}

/** A broker refuses a mistyped setting by listing all settings. This error suggests the intended one instead. */
export function settingsError(error: CliError, { config = [] }: ConfigOption): CliError {
  const found = findMistypedTopicSetting(config.map(([key]) => key));
  if (found === undefined) return error;
  const message = error.message.replace(/(?<=INVALID_CONFIG: ).*$/s, () => found);
  return new CliError('CLI_FAILED', message, { cause: error });
}

/** Suggests the right name for an unknown topic setting; undefined if all are known. */
function findMistypedTopicSetting(keys: readonly string[]): string | undefined {
  const known = topicConfigDefinitions.map(({ name }) => name);
  for (const key of keys) {
    const name = known.includes(key)
      ? undefined
      : (known.find((each) => each === ownPrefix + key) ?? suggest(key, known));
    if (name !== undefined) return `there is no setting ${key}; did you mean ${name}?`;
  }
  return undefined;
}
