import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions } from '../../client/common-options.ts';
import { type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { alterSettings, planSettings, readOwnSettings } from '../../client/setting-plan.ts';
import { addPartitions } from '../../client/topics/topic-changes.ts';
import { createTransport } from '../../client/transport.ts';
import { requireTopics } from '../../client/unknown-topic.ts';
import { countOption } from '../../options/options.ts';
import {
  addSettingOptions,
  formatPlan,
  type PlannedChange,
  type SettingOptions,
  wantedSettings,
} from '../../options/setting-options.ts';
import type { StrictOption } from '../../options/strict.ts';
import { addTopicArgument, type TopicOption, theTopics } from '../../options/topic-argument.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { warnOfIdleValidation } from './config-option.ts';

const examples = `
Nothing is changed unless the broker accepts every change.

Examples:
  streambus topics alter orders --partitions 12 --dry-run
  streambus topics alter orders invoices --config retention.ms=3600000
  streambus topics alter orders --unset retention.ms`;

interface AlterOptions extends ResultOptions, TopicOption, SettingOptions, ConnectionOptions, StrictOption {
  readonly partitions?: number;
}

/** `streambus topics alter`: more partitions, other settings. */
export function defineAlter(command: Command, context: CliContext): void {
  addTopicArgument(command, { several: true });
  command
    .description('add partitions to topics, and change their settings')
    .option(
      '--partitions <N>',
      'the new number of partitions; new records of a key may then go to another partition',
      countOption(1, 100_000),
    );
  addSettingOptions(command, 'retention.ms=3600000');
  addCommonOptions(command);
  command.addHelpText('after', examples);
  command.action((names: readonly string[], options: AlterOptions) =>
    alter([...new Set(theTopics(names, options))], options, context),
  );
}

async function alter(topics: readonly string[], options: AlterOptions, context: CliContext): Promise<void> {
  const { partitions, dryRun = false } = options;
  const changes = wantedSettings(options);
  if (partitions === undefined && changes.length === 0) {
    throw new CliError('CLI_USAGE', 'nothing to change; allowed: --partitions, --config and --unset');
  }
  const connection = await readConnection(options, context);
  const what = `cannot change ${topics.join(', ')}`;
  const transport = createTransport(connection, what);
  const counts = await requireTopics(transport, what, topics);
  const plan = [
    ...(partitions === undefined ? [] : planPartitions(counts, partitions)),
    ...(await planSettings(transport, 'topic', topics, changes)),
  ];
  if (changes.some(({ key }) => key.includes('.schema.validation'))) {
    const changed = Object.fromEntries(changes.map(({ key, value }) => [key, value]));
    for (const [topic, own] of await readOwnSettings(transport, 'topic', topics))
      warnOfIdleValidation(context, options, topic, { ...own, ...changed });
  }
  // Validate first, so that a refused change leaves no other change applied.
  for (const validateOnly of dryRun ? [true] : [true, false]) {
    if (partitions !== undefined) await addPartitions(transport, topics, partitions, { validateOnly });
    if (changes.length > 0) await alterSettings(transport, 'topic', topics, changes, { validateOnly });
  }
  if (dryRun) return printResult(context, options, plan, formatPlan('TOPIC', plan));
  return printResult(context, options, topics, topics.map((topic) => `changed ${topic}\n`).join(''));
}

function planPartitions(counts: ReadonlyMap<string, number>, partitions: number): readonly PlannedChange[] {
  return Array.from(counts, ([name, count]) => ({
    name,
    setting: 'partitions',
    from: String(count),
    to: String(partitions),
  }));
}
