import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions } from '../../client/common-options.ts';
import { type RegistryOptions, warnIfUnused, withRegistry } from '../../client/schemas/with-registry.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';

const help = `
readwrite: clients can register schemas. readonly: they cannot. With
readonly-override, that also holds for subjects with a mode of their own.
import: schemas are registered with their ids, as "schemas import" does.

Examples:
  streambus schemas mode
  streambus schemas mode --set readonly --registry http://old-registry:8081
  streambus schemas mode orders-value --set readwrite`;

const modes = ['readwrite', 'readonly', 'readonly-override', 'import'];

interface ModeOptions extends RegistryOptions, ResultOptions {
  readonly set?: string;
  readonly force?: true;
}

export function defineMode(command: Command, context: CliContext): void {
  command
    .description('show or change whether schemas can be registered')
    .argument('[SUBJECT]', 'a subject (default: the mode of all subjects without one)')
    .addOption(new Option('--set <MODE>', 'the new mode').choices(modes))
    .option('--force', 'set the mode import although there are schemas')
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)');
  addCommonOptions(command);
  command
    .addHelpText('after', help)
    .action((subject: string | undefined, options: ModeOptions) => run(subject, options, context));
}

async function run(subject: string | undefined, options: ModeOptions, context: CliContext): Promise<void> {
  const { set, force } = options;
  if (subject === '') throw new CliError('CLI_USAGE', 'the subject is empty; omit it for the mode of all subjects');
  const path = subject === undefined ? '/mode' : `/mode/${encodeURIComponent(subject)}`;
  const what = `cannot ${set === undefined ? 'read' : 'change'} the mode`;
  const mode = await withRegistry(options, context, what, async (registry) => {
    if (set !== undefined)
      await registry.ask('PUT', `${path}?force=${force === true}`, { mode: set.toUpperCase().replace('-', '_') });
    if (subject && set !== undefined) await warnIfUnused(registry, subject, context);
    const found = await registry.ask<{ readonly mode: string }>('GET', `${path}?defaultToGlobal=true`);
    return found.mode.toLowerCase().replace('_', '-');
  });
  printResult(context, options, { subject, mode }, `${mode}\n`);
}
