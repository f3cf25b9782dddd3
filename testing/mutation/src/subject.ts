import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { repositoryRoot } from '../../../scripts/toolchain.mjs';
import { workspaceDirectories } from '../../../scripts/workspace.ts';

/** What the arguments of a command name: source files of one package. */
export interface Subject {
  /** As in `package.json`. */
  readonly name: string;
  readonly directory: string;
  /** Relative to the directory. Undefined if the arguments name the whole package. */
  readonly files: readonly string[] | undefined;
}

export function usageError(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Takes `log`, `@streambus/log` or `packages/log`, or files and directories in one package. */
export function findSubject(args: readonly string[]): Subject {
  const packages = workspaceDirectories(repositoryRoot).map((path) => {
    const directory = join(repositoryRoot, path);
    return { directory, name: JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')).name as string };
  });
  const paths = args.map((arg) => {
    const named = packages.find(({ name }) => name === arg || name === `@streambus/${arg}`);
    const path = named?.directory ?? resolve(process.env['INIT_CWD'] ?? '.', arg);
    return existsSync(path) ? path : usageError(`${arg} is neither a package, such as log, nor an existing path`);
  });
  const owner = packages.find(({ directory }) => paths.every((path) => (path + sep).startsWith(directory + sep)));
  if (owner === undefined) return usageError(`${args.join(', ')}: all paths must be in one package`);
  if (paths.includes(owner.directory)) return { ...owner, files: undefined };
  const patterns = paths.map((path) => relative(owner.directory, path));
  return { ...owner, files: sourceFiles(owner.directory, patterns) };
}

/** The product's source files that the patterns match. A directory stands for everything in it. */
export function sourceFiles(directory: string, patterns: readonly string[]): string[] {
  const files = patterns.flatMap((pattern) => {
    const isDirectory = statSync(join(directory, pattern), { throwIfNoEntry: false })?.isDirectory();
    const exclude = ['**/*.{test,d}.ts', ...(pattern === 'src' ? ['src/testing/**'] : [])];
    const found = globSync(isDirectory ? `${pattern}/**/*.ts` : pattern, { cwd: directory, exclude });
    return found.length > 0 ? found : usageError(`${pattern} matches no source file of ${basename(directory)}`);
  });
  return [...new Set(files)].sort();
}
