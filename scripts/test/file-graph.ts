import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';

/** What the graph is made of. */
export interface SourceTree {
  /** Every file, from the root. */
  readonly files: readonly string[];
  /** The directories of the workspace's packages. */
  readonly packageDirectories: readonly string[];
  read(file: string): string;
}

/** The files that each file refers to; a directory is named with a slash at its end. */
export type FileGraph = ReadonlyMap<string, ReadonlySet<string>>;

/** A string that may be a path or the name of a package. A name counts only after a keyword, because `streambus` has many meanings. */
const quoted = /((?:from|import|require|resolve)[ (]\s*)?(['"])([\w@./-]+)\2/g;

/**
 * Reads which files refer to which: by an import, or by a relative path in any string, as in `new URL('./program.ts', import.meta.url)`.
 * The latter finds programs that a test runs as processes. What is built counts as the sources that it is built from.
 */
export function readFileGraph(tree: SourceTree): FileGraph {
  const known = new Set(tree.files);
  const entries = packageEntries(tree);
  const graph = new Map<string, ReadonlySet<string>>();
  for (const file of tree.files.filter((one) => /\.[cm]?[jt]s$/.test(one))) {
    const targets = new Set<string>();
    for (const [, keyword, , text = ''] of tree.read(file).matchAll(quoted)) {
      const isPath = /^\.\.?(\/|$)/.test(text);
      const target = isPath ? relativeTarget(file, text, known) : keyword && entries.get(text);
      if (target !== undefined && target !== file) targets.add(target);
    }
    graph.set(file, targets);
  }
  return graph;
}

function relativeTarget(file: string, reference: string, known: ReadonlySet<string>): string {
  const path = posix.join(posix.dirname(file), reference).replace(/\/$/, '');
  if (known.has(path)) return path;
  const [directory, built] = path.split(/\/dist(?:\/|$)/);
  return built === undefined ? `${path}/` : `${directory}/src/`;
}

/** The source behind each name that a package can be imported by, such as `@streambus/log/testing`. */
function packageEntries(tree: SourceTree): ReadonlyMap<string, string> {
  const entries = new Map<string, string>();
  for (const directory of tree.packageDirectories) {
    const { name, exports = {} } = JSON.parse(tree.read(`${directory}/package.json`)) as {
      name: string;
      exports?: Record<string, string | Record<string, string>>;
    };
    for (const [entry, target] of Object.entries(exports)) {
      const source = typeof target === 'string' ? target : target['@streambus/source'];
      if (source !== undefined) entries.set(posix.join(name, entry), posix.join(directory, source));
    }
  }
  return entries;
}

/**
 * The files that depend on one of `changed`, directly or not, and these themselves. A directory that a file refers to stands for its
 * files, except for tests. The root does not count: who reads the whole repository depends on everything.
 */
export function dependents(graph: FileGraph, changed: readonly string[]): ReadonlySet<string> {
  const users = new Map<string, string[]>();
  for (const [file, targets] of graph) {
    for (const target of targets) {
      if (!users.has(target)) users.set(target, []);
      users.get(target)?.push(file);
    }
  }
  const found = new Set(changed);
  // A set's iteration goes on with what is added meanwhile.
  for (const file of found) {
    for (const name of [file, ...directoriesAbove(file)]) for (const user of users.get(name) ?? []) found.add(user);
  }
  return found;
}

function directoriesAbove(file: string): string[] {
  if (isTest(file)) return [];
  const parts = file.split('/').slice(0, -1);
  return parts.map((_, index) => `${parts.slice(0, index + 1).join('/')}/`);
}

/** Whether a file is a test. */
export function isTest(file: string): boolean {
  return file.endsWith('.test.ts');
}

/** The repository at `root` for {@link readFileGraph}. */
export function readTree(root: string, files: readonly string[], packageDirectories: readonly string[]): SourceTree {
  return {
    files: files.filter((file) => existsSync(join(root, file)) && statSync(join(root, file)).isFile()),
    packageDirectories,
    read: (file) => readFileSync(join(root, file), 'utf8'),
  };
}
