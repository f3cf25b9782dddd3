import { join, posix } from 'node:path';
import { fallbackTo, toError } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../../base/context.ts';
import { CliError } from '../../../base/errors.ts';
import { type StrictOption, warnOrRefuse } from '../../../options/strict.ts';
import { readSchemaFile, type SchemaFile } from '../schema-file.ts';

/** A schema in a directory. */
export interface DirectoryFile extends SchemaFile {
  /** The path below the directory, with `/` on all platforms. */
  readonly name: string;
}

export interface DirectoryOptions extends StrictOption {
  readonly exclude?: readonly string[];
}

export function addExcludeOption(command: Command): void {
  command.option(
    '--exclude <GLOB>',
    "files or directories to leave out, such as '**/examples'; repeatable",
    (glob: string, earlier: readonly string[] = []) => [...earlier, posix.normalize(glob).replace(/\/$/, '')],
  );
}

/**
 * Reads the .avsc, .proto and .json files at any depth, in the order of their names.
 *
 * @throws CliError CLI_USAGE
 */
export async function readFiles(
  context: CliContext,
  directory: string,
  options: DirectoryOptions,
): Promise<readonly DirectoryFile[]> {
  const { disk } = context;
  const files: DirectoryFile[] = [];
  const visit = async (parent: string): Promise<void> => {
    const entries = await disk.list(join(directory, parent)).catch((cause: unknown) => {
      throw new CliError('CLI_USAGE', `${join(directory, parent)} cannot be read: ${toError(cause).message}`, {
        cause,
      });
    });
    for (const entry of entries) {
      const name = posix.join(parent, entry.name);
      const path = join(directory, name);
      const isHidden = entry.name.startsWith('.') || entry.name === 'node_modules';
      if (isHidden || options.exclude?.some((glob) => posix.matchesGlob(name, glob))) continue;
      if (entry.kind === 'directory') await visit(name);
      else if (/\.(?:avsc|proto|json)$/i.test(name)) files.push({ ...(await readSchemaFile(context, path, {})), name });
      else if (entry.kind === 'other' && (await isDirectory(context, path)))
        warnOrRefuse(
          context,
          options,
          `${path} is a link to a directory, and is left out; --exclude confirms that`,
          'SB_SCHEMA_FILE_SKIPPED',
        );
    }
  };
  if (!(await isDirectory(context, directory))) throw new CliError('CLI_USAGE', `${directory} is not a directory`);
  await visit('');
  return files;
}

async function isDirectory({ disk }: CliContext, path: string): Promise<boolean> {
  return (await disk.stat(path).catch(fallbackTo(undefined)))?.kind === 'directory';
}
