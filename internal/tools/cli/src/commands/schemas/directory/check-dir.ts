import { toError } from '@streambus/runtime';
import type { Schema } from '@streambus/schemas';
import type { Command } from 'commander';
import type { CliContext } from '../../../base/context.ts';
import { CliError } from '../../../base/errors.ts';
import { onlyOnce } from '../../../options/options.ts';
import type { ResultOptions } from '../../../output/result.ts';
import { compare, type Level, levelOption } from '../compare.ts';
import { addExcludeOption, type DirectoryOptions } from './read-files.ts';
import {
  type FileReport,
  type Finding,
  findFailure,
  findingOf,
  printReports,
  requireSchemas,
  Validator,
} from './report.ts';
import { type LinkedFile, parseLinked, readDirectory } from './schema-directory.ts';

const help = `
Reads all .avsc, .proto and .json files, and finds their imports among them. It
needs no broker; "register-dir --dry-run" compares with a registry. The exit
code is 1 if a change breaks something, and 2 if a file is invalid.

Examples:
  streambus schemas check-dir schemas
  streambus schemas check-dir schemas --against ../main/schemas --strict`;

interface CheckDirOptions extends ResultOptions, DirectoryOptions {
  readonly against?: string;
  readonly level?: Level;
}

export function defineCheckDir(command: Command, context: CliContext): void {
  command
    .description('check all schemas of a directory, with their imports')
    .argument('<DIRECTORY>', 'the root of the imports')
    .option('--against <DIRECTORY>', 'compare with the old versions in this directory', onlyOnce(String))
    .addOption(levelOption())
    .option('--strict', 'also fail for a warning, or a change that is not proved compatible');
  addExcludeOption(command);
  command
    .option('--json', 'print JSON')
    .addHelpText('after', help)
    .action((directory: string, options: CheckDirOptions) => run(directory, options, context));
}

async function run(directory: string, options: CheckDirOptions, context: CliContext): Promise<void> {
  const { against, level = 'backward', exclude = [] } = options;
  if (against === undefined && options.level !== undefined)
    throw new CliError('CLI_USAGE', '--level needs --against, which names the old versions');
  const files = await readDirectory(context, directory, options);
  requireSchemas(directory, files);
  // The old directory cannot be corrected, so --strict does not apply to it.
  const old = against === undefined ? [] : await readDirectory(context, against, { exclude });
  const earlier = pairFiles(files, old);
  const validator = new Validator();
  const unchanged = new Set<LinkedFile>();
  const check = (file: LinkedFile): Finding => {
    const next = validator.parse(file);
    if ('status' in next) return next;
    const before = earlier.get(file);
    if (before === undefined) return { status: against === undefined ? 'valid' : 'new', messages: [] };
    const hasSameImports = file.imports.every(
      (each, index) => unchanged.has(each.file) && earlier.get(each.file) === before.imports[index]?.file,
    );
    if (hasSameImports && file.text === before.text) return { status: 'unchanged', messages: [] };
    return compareFiles(next, before, level, hasSameImports);
  };
  const reports = files.map((file): FileReport => {
    const finding = check(file);
    if (finding.status === 'unchanged') unchanged.add(file);
    return { file: file.name, type: file.type, ...finding };
  });
  const kept = new Set(earlier.values());
  for (const { name, type } of old.filter((file) => !kept.has(file)))
    reports.push({ file: name, type, status: 'removed', messages: [] });
  const failure = findFailure(reports, options);
  printReports(context, options, { passed: failure === undefined, files: reports });
  if (failure !== undefined) throw failure;
}

/** Finds the old version of each file by its path, or by the name of its Avro type if it was moved. */
function pairFiles(files: readonly LinkedFile[], old: readonly LinkedFile[]): ReadonlyMap<LinkedFile, LinkedFile> {
  const byName = new Map(old.map((file) => [file.name, file]));
  const bySubject = new Map(old.map((file) => [file.defaultSubject, file]));
  return new Map(
    files.flatMap((file) => {
      const before = byName.get(file.name) ?? bySubject.get(file.defaultSubject);
      return before === undefined ? [] : [[file, before] as const];
    }),
  );
}

function compareFiles(next: Schema, before: LinkedFile, level: Level, hasSameImports: boolean): Finding {
  try {
    const schema = parseLinked(before, { lenient: true });
    if (hasSameImports && schema.identity === next.identity) return { status: 'unchanged', messages: [] };
    return findingOf(compare(next, { level, versions: [{ name: before.path, schema }] }));
  } catch (thrown) {
    return { status: 'invalid', messages: [`cannot be compared with ${before.path}: ${toError(thrown).message}`] };
  }
}
