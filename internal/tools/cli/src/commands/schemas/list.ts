import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addCommonOptions } from '../../client/common-options.ts';
import { type RegistryOptions, withRegistry } from '../../client/schemas/with-registry.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';

const help = `
Examples:
  streambus schemas list
  streambus schemas list orders- --json`;

interface ListedSchema {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  /** Missing for Avro. */
  readonly schemaType?: string;
}

export function defineList(command: Command, context: CliContext): void {
  command
    .description('list subjects with their latest versions')
    .argument('[PREFIX]', 'only subjects that begin with this')
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)');
  addCommonOptions(command);
  command
    .addHelpText('after', help)
    .action((prefix: string | undefined, options: RegistryOptions & ResultOptions) => run(prefix, options, context));
}

async function run(prefix = '', options: RegistryOptions & ResultOptions, context: CliContext): Promise<void> {
  const path = `/schemas?latestOnly=true&subjectPrefix=${encodeURIComponent(prefix)}`;
  const { found, isAuthenticated } = await withRegistry(options, context, 'cannot list schemas', async (registry) => ({
    found: await registry.list<ListedSchema>(path, ({ subject }) => subject),
    isAuthenticated: registry.hasCredentials,
  }));
  const none = `there are no schemas${isAuthenticated ? ' that this user has permission to see' : ''}\n`;
  const schemas = found
    .map(({ subject, version, id, schemaType = 'AVRO' }) => ({ subject, version, id, type: schemaType }))
    .toSorted((one, other) => (one.subject < other.subject ? -1 : 1));
  const rows = schemas.map(({ subject, version, id, type }) => [subject, String(version), String(id), type]);
  const table = formatTable(['SUBJECT', 'VERSION', 'ID', 'TYPE'], rows);
  printResult(context, options, schemas, rows.length === 0 ? none : table);
}
