import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions } from '../../client/common-options.ts';
import { followAlias, type RegistryOptions, warnIfUnused, withRegistry } from '../../client/schemas/with-registry.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';

const help = `
backward: consumers with the new schema can read old records. forward: those
with the old schema can read new records. full: both. With -transitive a schema
is compared with all earlier versions in place of the last one.

Examples:
  streambus schemas level
  streambus schemas level orders-value --set full`;

const levels = ['none', ...['backward', 'forward', 'full'].flatMap((level) => [level, `${level}-transitive`])];

interface LevelOptions extends RegistryOptions, ResultOptions {
  readonly set?: string;
}

export function defineLevel(command: Command, context: CliContext): void {
  command
    .description('show or change which new schemas are compatible')
    .argument('[SUBJECT]', 'a subject (default: the level of all subjects without one)')
    .addOption(new Option('--set <LEVEL>', 'the new level').choices(levels).argParser(levelOption))
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)');
  addCommonOptions(command);
  command
    .addHelpText('after', help)
    .action((subject: string | undefined, options: LevelOptions) => run(subject, options, context));
}

/** Also takes the spelling of the registry's API, such as `FULL_TRANSITIVE`. */
function levelOption(text: string): string {
  const level = text.toLowerCase().replace('_', '-');
  if (levels.includes(level)) return level;
  throw new InvalidArgumentError(`Allowed choices are ${levels.join(', ')}.`);
}

async function run(subject: string | undefined, options: LevelOptions, context: CliContext): Promise<void> {
  const { set } = options;
  if (subject === '' && set !== undefined)
    throw new CliError('CLI_USAGE', 'the subject is empty; omit it to change the level of all subjects');
  const what = `cannot ${set === undefined ? 'read' : 'change'} the compatibility level`;
  const level = await withRegistry(options, context, what, async (registry) => {
    // Registries store a level for an alias, but enforce that of its target.
    const path = subject ? `/config/${encodeURIComponent(await followAlias(registry, subject, context))}` : '/config';
    if (set !== undefined) await registry.ask('PUT', path, { compatibility: set.toUpperCase().replace('-', '_') });
    if (subject && set !== undefined) await warnIfUnused(registry, subject, context);
    const found = await registry.ask<{ readonly compatibilityLevel: string }>('GET', `${path}?defaultToGlobal=true`);
    return found.compatibilityLevel.toLowerCase().replace('_', '-');
  });
  printResult(context, options, { subject, level }, `${level}\n`);
}
