import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { parseJson } from '../../base/parse-json.ts';
import { addConnectionOptions } from '../../client/connection.ts';
import { subjectPath } from '../../client/schemas/registered-versions.ts';
import { schemaPath } from '../../client/schemas/registry-client.ts';
import { type RegistryOptions, withRegistry } from '../../client/schemas/with-registry.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { versionOption } from './version-option.ts';

const help = `
Examples:
  streambus schemas show orders-value > order.avsc
  streambus schemas show orders-value --schema-version 2 --json
  streambus schemas show --id 7`;

interface ShowOptions extends RegistryOptions, ResultOptions {
  readonly schemaVersion: string;
  readonly id?: string;
}

export function defineShow(command: Command, context: CliContext): void {
  command
    .description('print the schema of a subject, or the one with an id')
    .argument('[SUBJECT]', 'such as orders-value; with --id, it selects the context')
    .option('--schema-version <N>', 'a version of the subject', versionOption, 'latest')
    .addOption(
      new Option('--id <ID>', 'the id or GUID that a record has').argParser(idOption).conflicts('schemaVersion'),
    )
    .option('--registry <URL>', 'the schema registry (default: that of the brokers)')
    .option('--json', 'print JSON, with id, version and references');
  addConnectionOptions(command);
  command
    .addHelpText('after', help)
    .action((subject: string | undefined, options: ShowOptions) => run(subject, options, context));
}

function idOption(text: string): string {
  if (/^(?:[1-9]\d{0,9}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/i.test(text)) return text;
  throw new InvalidArgumentError('Allowed: an integer of at least 1, or a GUID.');
}

function pathOf(subject: string | undefined, { id, schemaVersion }: ShowOptions): string {
  if (id !== undefined) return schemaPath(id.includes('-') ? id : Number(id), subject);
  if (subject === undefined) throw new CliError('CLI_USAGE', 'the schema is not named; allowed: SUBJECT, or --id ID');
  return `${subjectPath(subject)}/versions/${schemaVersion}`;
}

async function run(subject: string | undefined, options: ShowOptions, context: CliContext): Promise<void> {
  const path = pathOf(subject, options);
  const what = `cannot show the schema ${options.id ?? `of ${subject}`}`;
  const found = await withRegistry(options, context, what, (registry) =>
    registry.ask<{ readonly schema: string }>('GET', path),
  );
  printResult(context, options, found, `${indent(found.schema)}\n`);
}

/** Registries keep JSON in one line. Only whitespace changes, because `JSON.stringify` would round large numbers. */
function indent(schema: string): string {
  if (parseJson(schema) === undefined) return schema.trimEnd();
  let depth = 0;
  const newLine = (): string => `\n${'  '.repeat(depth)}`;
  return schema.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[{[]\s*[}\]]|[{}[\],:]|\s+/g, (token) => {
    if (token.startsWith('"')) return token;
    if (token === '}' || token === ']') {
      depth--;
      return `${newLine()}${token}`;
    }
    const opens = token === '{' || token === '[';
    if (opens) depth++;
    if (opens || token === ',') return `${token}${newLine()}`;
    return token === ':' ? ': ' : token.replace(/\s/g, '');
  });
}
