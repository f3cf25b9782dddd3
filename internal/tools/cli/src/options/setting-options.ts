import type { Command } from 'commander';
import { CliError } from '../base/errors.ts';
import { formatTable } from '../output/table.ts';
import { addAliases } from './kafka-options.ts';
import { pairsOption, textsOption } from './options.ts';

/** The options of commands that change settings of topics or groups. */
export interface SettingOptions {
  readonly config?: readonly (readonly [string, string])[];
  readonly unset?: readonly string[];
  readonly dryRun?: true;
}

/** A change of one setting. Null: the broker's default applies again. */
export interface WantedSetting {
  readonly key: string;
  readonly value: string | null;
}

/** The effect of a change on one topic or group. */
export interface PlannedChange {
  readonly name: string;
  readonly setting: string;
  /** The value in force; null if the broker does not say. */
  readonly from: string | null;
  readonly to: string | null;
}

/** @param example - such as `retention.ms=3600000` */
export function addSettingOptions(command: Command, example: string): void {
  command
    .option('--config <KEY=VALUE>', `change a setting, such as ${example}; may be repeated`, pairsOption)
    .option('--unset <KEY>', "remove a setting: the broker's value applies again; may be repeated", textsOption)
    .option('--dry-run', 'show what would change');
  addAliases(command, { '--add-config': '--config', '--delete-config': '--unset' });
}

/** @throws CliError for a setting that is named twice */
export function wantedSettings({ config = [], unset = [] }: SettingOptions): readonly WantedSetting[] {
  const changes = [...config.map(([key, value]) => ({ key, value })), ...unset.map((key) => ({ key, value: null }))];
  const twice = changes.find(({ key }, index) => changes.findIndex((each) => each.key === key) < index);
  if (twice !== undefined) throw new CliError('CLI_USAGE', `${twice.key} is given twice; allowed: one value`);
  return changes;
}

/** Formats the output of `--dry-run`. @param heading - the column heading of the names, such as `TOPIC` */
export function formatPlan(heading: string, plan: readonly PlannedChange[]): string {
  const rows = plan.map(({ name, setting, from, to }) => [name, setting, from ?? '-', to ?? 'the default']);
  return formatTable([heading, 'SETTING', 'FROM', 'TO'], rows);
}
