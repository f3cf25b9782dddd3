import { wantsUpgradeNotices } from '@streambus/runtime';
import { parseSchema, type SchemaSource } from '@streambus/schemas';
import { readRegisteredSource } from '@streambus/schemas/registry';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addConnectionOptions } from '../../client/connection.ts';
import { subjectPath } from '../../client/schemas/registered-versions.ts';
import { type RegistryOptions, withRegistry } from '../../client/schemas/with-registry.ts';
import { printWarning } from '../../output/warning.ts';
import { versionOption } from './version-option.ts';

const help = `
The types are those of decoded records. The first one is that of the record.
--with-schema also exports the schema. Pass it to fromSubject, so that the
program keeps this version when the subject gets another.

Examples:
  streambus schemas types orders-value --with-schema > src/order.ts
  streambus schemas types orders-value --schema-version 3 --name Order`;

interface TypesOptions extends RegistryOptions {
  readonly schemaVersion: string;
  readonly name?: string;
  readonly withSchema?: true;
  readonly requireDefaults?: boolean;
  readonly plainNumbers?: true;
}

export function defineTypes(command: Command, context: CliContext): void {
  command
    .description('write TypeScript types for the records of a subject')
    .argument('<SUBJECT>', 'such as orders-value')
    .option('--schema-version <N>', 'a version of the subject', versionOption, 'latest')
    .option('--with-schema', 'also export the schema and its references, as the constant "schema"')
    .option('--name <NAME>', 'name of the type, if the schema has none')
    .option('--require-defaults', 'JSON Schema: keep a required property required if it has a default')
    .option('--no-require-defaults', 'make such a property optional, as older records may lack it (default)')
    .option(
      '--plain-numbers',
      'JSON Schema: leave bigint out of the type of a number, or of an integer with a small range',
    )
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)');
  addConnectionOptions(command);
  command.addHelpText('after', help).action((subject: string, options: TypesOptions) => run(subject, options, context));
}

async function run(subject: string, options: TypesOptions, context: CliContext): Promise<void> {
  const path = `${subjectPath(subject)}/versions/${options.schemaVersion}`;
  const { source, schema } = await withRegistry(
    options,
    context,
    `cannot read the schema of ${subject}`,
    async (registry) => {
      const { source } = await readRegisteredSource((place) => registry.ask('GET', place), path);
      return { source, schema: parseSchema(source.type, source.text, source.references, { lenient: true }) };
    },
  );
  const { name, plainNumbers = false } = options;
  const format = (requireDefaults: boolean): string => schema.formatTypes(name, { requireDefaults, plainNumbers });
  const types = format(options.requireDefaults ?? false);
  if (options.requireDefaults === undefined && wantsUpgradeNotices(context.environment) && types !== format(true)) {
    printWarning(
      context,
      'warning: required properties with a default are optional, because older records may lack them; choose with --require-defaults or --no-require-defaults',
      'SB_REQUIRE_DEFAULTS',
    );
  }
  context.stdout.write(options.withSchema ? `${types}\n${formatConstant(source)}` : types);
}

/** It has no id or version, because those differ between registries. */
function formatConstant(source: SchemaSource): string {
  return `/** For the option \`schema\` of \`fromSubject\`. */\nexport const schema = ${JSON.stringify(source, undefined, 2)} as const;\n`;
}
