import { toError } from '@streambus/runtime';
import {
  type CompatibilityLevel,
  checkCompatibility,
  type ParseOptions,
  parseSchema,
  type Schema,
  type SchemaReference,
  type SchemaType,
  type VersionProblem,
} from '@streambus/schemas';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { pairsOption } from '../../options/options.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { readTextFile } from '../../records/text-file.ts';
import { typeOfFile, typesByOption } from './file-type.ts';

const help = `
With several old versions, the new one is compared with each of them. The exit
code is 1 if the change breaks something, and 2 if a file is not a schema. No
broker is needed.

Examples:
  streambus schemas check old/order.avsc order.avsc
  streambus schemas check v1.proto v2.proto v3.proto --level full
  streambus schemas check v1.proto v2.proto --reference acme/a.proto=a.proto`;

const levels = ['backward', 'forward', 'full'] as const;

interface CheckOptions extends ResultOptions {
  readonly level: (typeof levels)[number];
  readonly type?: keyof typeof typesByOption;
  readonly reference?: readonly (readonly [string, string])[];
}

export function defineCheck(command: Command, context: CliContext): void {
  command
    .description('tell whether a new version of a schema breaks consumers')
    .usage('[options] <OLD...> <NEW>')
    .argument('<FILE...>', 'versions of an Avro, JSON or Protobuf schema, the new one last')
    .addOption(
      new Option(
        '--level <LEVEL>',
        'backward: new consumers read old records; forward: old ones read new records; full: both',
      )
        .choices(levels)
        .default('backward'),
    )
    .addOption(new Option('--type <TYPE>', 'the format, if it cannot be detected').choices(Object.keys(typesByOption)))
    .option(
      '--reference <NAME=FILE>',
      'a schema that the versions use; repeatable, those that others use first',
      pairsOption,
    )
    .option('--json', 'print JSON')
    .addHelpText('after', help)
    .action((files: readonly string[], options: CheckOptions) => run(files, options, context));
}

async function run(files: readonly string[], options: CheckOptions, context: CliContext): Promise<void> {
  const [next = '', ...earlier] = [...files].reverse();
  const old = earlier.reverse();
  if (old.length === 0)
    throw new CliError('CLI_USAGE', `${next} has to be compared with something: name the old version first`);
  const references: SchemaReference[] = [];
  for (const [name, file] of options.reference ?? []) references.push({ name, text: await readFile(file, context) });
  const versions: Schema[] = [];
  for (const file of old) versions.push(await readSchema(file, { ...options, lenient: true }, references, context));
  versions.push(await readSchema(next, options, references, context));
  const level = `${options.level.toUpperCase()}_TRANSITIVE` as CompatibilityLevel;
  const problems = compare(level, versions);
  const listed = problems.map(({ version, ...problem }) => ({ file: old[version] ?? '', ...problem }));
  const isCompatible = problems.length === 0;
  const text = isCompatible ? `${next} is compatible: ${meanings[options.level]}\n` : formatProblems(listed);
  printResult(context, options, { compatible: isCompatible, level: options.level, problems: listed }, text);
  if (!isCompatible)
    throw new CliError(
      'CLI_FAILED',
      `${next} is not compatible with ${[...new Set(listed.map(({ file }) => file))].join(', ')}`,
    );
}

const meanings = {
  backward: 'consumers that use it can read old records',
  forward: 'consumers with an old version can read new records',
  full: 'consumers with any version can read all records',
} as const;

function compare(level: CompatibilityLevel, versions: readonly Schema[]): VersionProblem[] {
  try {
    return checkCompatibility(level, versions.at(-1) as Schema, versions.slice(0, -1));
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `the schemas cannot be compared: ${toError(thrown).message}`, { cause: thrown });
  }
}

function formatProblems(problems: readonly (Omit<VersionProblem, 'version'> & { readonly file: string })[]): string {
  const lines = problems.map(({ file, direction, path, message }) => {
    const readers =
      direction === 'BACKWARD'
        ? `new consumers cannot read records of ${file}`
        : `consumers with ${file} cannot read new records`;
    return `${readers}: ${path === '' ? '' : `${path}: `}${message}\n`;
  });
  return lines.join('');
}

async function readSchema(
  file: string,
  options: CheckOptions & ParseOptions,
  references: readonly SchemaReference[],
  context: CliContext,
): Promise<Schema> {
  const text = await readFile(file, context);
  const type: SchemaType | undefined =
    options.type === undefined ? typeOfFile(file, text) : typesByOption[options.type];
  if (type === undefined)
    throw new CliError('CLI_USAGE', `the format of ${file} is unclear; name it with --type avro, json or protobuf`);
  try {
    return parseSchema(type, text, references, { lenient: options.lenient === true });
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `${file} is not a valid ${type} schema: ${toError(thrown).message}`, {
      cause: thrown,
    });
  }
}

async function readFile(file: string, context: CliContext): Promise<string> {
  try {
    return await readTextFile(context, file);
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `${file} ${toError(thrown).message}`, { cause: thrown });
  }
}
